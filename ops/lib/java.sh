# shellcheck shell=bash
# For the scripts of this folder: finds a JDK 25 and Maven, builds when something has changed. Sourced, not run.
# Sets ROOT; find_jdk sets JAVA_HOME and MAVEN_OPTS.

ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source-path=SCRIPTDIR source=jdk.sh
. "$ROOT/ops/lib/jdk.sh"
# shellcheck source-path=SCRIPTDIR source=version.sh
. "$ROOT/ops/lib/version.sh"
# Options that keep Netty and protobuf from printing warnings on a JVM of that version.
QUIET_JVM=(--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow)

die() {
  echo "${0##*/}: $*" >&2
  exit 2
}

# help_if_asked ARGUMENT...: prints the head of the running script if the first argument asks for help.
help_if_asked() {
  case ${1:-} in
    -h | --help)
      sed -n '2,/^set /{/^set /d;s/^# \{0,1\}//;p}' "$0"
      exit 0
      ;;
  esac
}

require_linux() {
  [ "$(uname -s)" = Linux ] || die "Understudy runs only on Linux, and this is $(uname -s); use a virtual machine with Debian"
}

# with_progress WHAT COMMAND...: for a command that is silent for long. Prints a line every 20 s while it runs.
with_progress() {
  local what=$1 begun=$SECONDS ticker status
  shift
  echo "$what ..." >&2
  exec {ticker}> >(exec >&2 && until read -rt 20 || [ $? -le 128 ]; do echo "  still working, after $((SECONDS - begun)) s"; done)
  "$@"
  status=$?
  echo >&"$ticker"
  exec {ticker}>&-
  return "$status"
}

# locked NAME COMMAND...: in a subshell, after another script of this checkout has released the lock of that name.
locked() {
  mkdir -p "$ROOT/target"
  (flock 9 && "${@:2}" 9>&-) 9>"$ROOT/target/$1.lock"
}

# checksum_of PATH...: of the names and contents of the source files there, relative to the checkout.
checksum_of() {
  (cd "$ROOT" && find "$@" \( -name target -o -name .git \) -prune -o -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum | cut -d' ' -f1)
}

# end_groups GROUP...: ends these process groups, and gives their processes time to clean up.
end_groups() {
  local group end=$((SECONDS + 60))
  for group in "$@"; do
    kill -- "-$group" 2>/dev/null || :
  done
  for group in "$@"; do
    wait "$group" 2>/dev/null || :
    while kill -0 -- "-$group" 2>/dev/null && [ "$SECONDS" -lt "$end" ]; do sleep 0.1; done
  done
}

find_jdk() {
  local jdk
  locate_jdk || die "no JDK $JDK_MIN was found; ./ops/demo installs one, or set JAVA_HOME to yours"
  export JAVA_HOME=$jdk
  # Maven's library Jansi 2.4.0 resets the colours whenever it lets go of a stream, even if that is no terminal.
  export MAVEN_OPTS="${MAVEN_OPTS:-} ${QUIET_JVM[*]} -Djansi.noreset=true"
}

MAVEN_MIN=3.10
# Below a home folder.
FETCHED_MAVEN=.m2/maven-$MAVEN_MIN

# Whether the PATH has a Maven that is new enough, after a fetched one was put in front. Call find_jdk first.
locate_maven() {
  local caller folder version
  find_caller
  for folder in {"$caller","${HOME:-/nonexistent}"}/$FETCHED_MAVEN/bin; do
    [[ ! -x $folder/mvn || :$PATH: == *":$folder:"* ]] || PATH=$folder:$PATH
  done
  version=$(mvn --batch-mode --quiet --version 2>/dev/null </dev/null) && [[ $version =~ ^[0-9]+\.[0-9]+ ]] &&
    printf '%s\n' "$MAVEN_MIN" "${BASH_REMATCH[0]}" | sort --check=quiet --version-sort
}

find_maven() {
  locate_maven || die "no Maven $MAVEN_MIN or later was found; ./ops/test quick fetches one, or put yours on the PATH"
}

# class_path MODULE: the class path of a built module.
class_path() {
  echo "$ROOT/$1/target/classes:$ROOT/$1/target/lib/*"
}

# Whether the two jars that name the version name today's. A jar that is newer than the stamp comes from another call of Maven.
version_is_current() {
  local stamp=$ROOT/target/built jar
  [ -e "$stamp" ] && [ "$(<"$stamp")" = "$(build_version)" ] || return 1
  for jar in "$ROOT"/{node/daemon,controller/cli}/target/understudy-*.jar; do
    [[ -e $jar && ! $jar -nt $stamp ]] || return 1
  done
}

build_is_current() {
  local folder
  version_is_current && [ -e "$ROOT/target/build-begun" ] || return 1
  for folder in {node/{daemon,supervisor},controller/cli,ops/proof/{broker,lab}}/target/{lib,classes} \
    node/{copier,supervisor-api,undertaker}/target/classes; do
    [ -d "$ROOT/$folder" ] || return 1
  done
  # A folder is newer when a file was removed from it.
  [ -z "$(cd "$ROOT" && find pom.xml proto node controller ops -name target -prune \
    -o \( -path '*/src/main/*' -o -name pom.xml \) -newer target/build-begun -print -quit)" ] || return 1
  # The pages that node/manual renders.
  [ -z "$(cd "$ROOT" && find runbooks docs {README,CHANGELOG,SECURITY,controller/README}.md -path docs/development -prune \
    -o -newer target/build-begun -print -quit)" ]
}

# Those with a start-up cache, the slowest first.
PROGRAMS=(node/bin/understudyd node/bin/understudy-zookeeper controller/bin/understudy node/bin/undertaker)

# ensure_caches FOLDER PROGRAM...: makes those that are outdated, side by side.
ensure_caches() {
  local program maker makers=() status=0
  for program in "${@:2}"; do
    "$1/$program" --ensure-cache </dev/null >&2 &
    makers+=($!)
  done
  for maker in "${makers[@]}"; do wait "$maker" || status=1; done
  return "$status"
}

# The compiler runs in Maven's JVM, and Error Prone needs its internals. A build needs less CPU time without the JVM's second compiler.
MAVEN_JVM=(-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC -XX:MaxRAMPercentage=50 -Xms512m -Xmn300m
  -XX:+UseTransparentHugePages -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote
  "--add-exports=jdk.compiler/com.sun.tools.javac."{api,file,main,model,parser,processing,tree,util}"=ALL-UNNAMED"
  "--add-opens=jdk.compiler/com.sun.tools.javac."{code,comp}"=ALL-UNNAMED")

# Maven leaves the jar of a removed module in target/lib, and that of a library's former version. Their classes can hide the right ones.
remove_stale_jars() {
  local folder jar name
  for folder in "$ROOT"/{node/{core,daemon,supervisor},controller/{bundle,cli},ops/proof/*}/target/lib; do
    [ ! "$ROOT/pom.xml" -nt "$folder" ] || rm -rf "$folder"
  done
  for jar in "$ROOT"/{node/{core,daemon},controller/{bundle,cli},ops/proof/*}/target/lib/understudy-*.jar; do
    name=${jar##*/}
    grep -qF "<artifactId>${name%%-[0-9]*}</artifactId>" "$ROOT/pom.xml" || rm -f "$jar"
  done
}

# run_maven ARGUMENT...: builds independent modules side by side, one for each core unless MAVEN_THREADS says otherwise.
run_maven() {
  find_maven
  (cd "$ROOT" && MAVEN_OPTS="$MAVEN_OPTS ${MAVEN_JVM[*]}" \
    mvn -B -ntp -T "${MAVEN_THREADS:-1C}" -Dmaven.compiler.fork=false -Derrorprone.options=@ops/lib/lint/errorprone-unused.args \
      -Dstyle.color=never -Dunderstudy.version="$(build_version)" -Dunderstudy.version.changed="${version_changed:-false}" "$@" </dev/null)
}

# For a build that is only run: no static analysis, and no list of components.
UNCHECKED=(-Dunchecked -Dcyclonedx.skip=true)

# build_all OPTION...: packages every module. Jars that have not changed stay, and with them the start-up caches.
build_all() {
  local version version_changed=false
  version=$(build_version)
  version_is_current || version_changed=true
  # What the lab's programs share of their classes is made again by their next run.
  build_is_current || rm -rf "$ROOT/target/lab/classes"
  remove_stale_jars
  # A file that is edited during the build must count as newer.
  touch "$ROOT/target/build-begun.new"
  run_maven "$@" package || return
  mv "$ROOT/target/build-begun.new" "$ROOT/target/build-begun"
  echo "$version" >"$ROOT/target/built"
}

build_jars_if_needed() {
  build_is_current || with_progress "Building (the first time, Maven also fetches what it needs)" \
    locked build build_all -q "${UNCHECKED[@]}" -Dmaven.test.skip=true >&2 || die "the build failed, see above"
}

# Builds without tests, unless the last build is newer than every source, and provides the start-up caches. With UNDERSTUDY_CACHE=off, it
# makes none.
build_if_needed() {
  build_jars_if_needed
  [ "${UNDERSTUDY_CACHE:-}" != off ] || return 0
  locked build ensure_caches "$ROOT" "${PROGRAMS[@]}" || echo "Without its cache, a program only starts more slowly." >&2
}

# Builds the core and its simulation alone, unless their sources are those of the last time.
build_simulation_if_needed() {
  local stamp=$ROOT/node/core/target/test-classes/sources.sha256 sources
  sources=$(checksum_of pom.xml node/core)
  [ ! -e "$stamp" ] || [ "$(<"$stamp")" != "$sources" ] ||
    [ -n "$(find "$ROOT"/node/core/target/{,test-}classes -name '*.class' -newer "$stamp" -print -quit)" ] || return 0
  with_progress "Building the simulation" locked build run_maven -q "${UNCHECKED[@]}" -DskipTests -pl node/core -am package >&2 ||
    die "the build failed, see above"
  echo "$sources" >"$stamp"
}

# run_lab MAIN ARGUMENT...: replaces this shell by a program of the lab, which reads no input.
run_lab() {
  run_lab_with_input "$@" </dev/null
}

# run_lab_with_input MAIN ARGUMENT...: the same for one that reads the terminal.
run_lab_with_input() {
  local main=$1
  shift
  exec "$JAVA_HOME/bin/java" "${QUIET_JVM[@]}" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -cp "$(class_path ops/proof/lab)" \
    -Duser.language=en -Duser.country=US "-Dunderstudy.root=$ROOT" "io.understudy.lab.$main" "$@"
}
