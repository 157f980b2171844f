# shellcheck shell=bash
# For the scripts of this folder: finds a JDK 25 and Maven, builds when something has changed. Sourced, not run.
# Sets ROOT; find_jdk sets JAVA_HOME and MAVEN_OPTS.

ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
JDK_MIN=25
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

# jdk_version FOLDER: prints the major version of the JDK there; fails when there is none, or no compiler.
jdk_version() {
  local version
  [ -x "$1/bin/java" ] && [ -x "$1/bin/javac" ] && [ -r "$1/release" ] || return 1
  version=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release")
  [ -n "$version" ] && echo "$version"
}

# Prints the folder of a JDK 25, or else of a newer one; fails when there is none.
locate_jdk() {
  local candidate found='' version on_path=''
  if command -v java >/dev/null; then
    on_path=$(dirname "$(dirname "$(readlink -f "$(command -v java)")")")
  fi
  for candidate in "${JAVA_HOME:-}" "$on_path" /usr/lib/jvm/* /opt/java/* /opt/jdk* "${HOME:-/nonexistent}"/.sdkman/candidates/java/* \
    "${HOME:-/nonexistent}"/.jdks/*; do
    version=$(jdk_version "$candidate") || continue
    if [ "$version" -eq "$JDK_MIN" ]; then
      found=$candidate
      break
    elif [ "$version" -gt "$JDK_MIN" ] && [ -z "$found" ]; then
      found=$candidate
    fi
  done
  [ -n "$found" ] && echo "$found"
}

find_jdk() {
  local found
  found=$(locate_jdk) || die "no JDK $JDK_MIN found in JAVA_HOME, on the PATH or in /usr/lib/jvm; install one (Debian 13: apt-get install" \
    "openjdk-25-jdk-headless; elsewhere https://adoptium.net) or set JAVA_HOME to it"
  export JAVA_HOME=$found
  export MAVEN_OPTS="${MAVEN_OPTS:-} ${QUIET_JVM[*]}"
}

find_maven() {
  command -v mvn >/dev/null || die "Maven (mvn) is not on the PATH; install version 3.8.7 or later (Debian: apt-get install maven)"
}

# What the build is made of, for git.
SOURCES=(':(glob)**/src/main/**' ':(glob)**/pom.xml' ops/host)

pom_version() {
  sed -n '/<artifactId>understudy<\/artifactId>/{n;s/.*<version>\(.*\)<\/version>.*/\1/p;q}' "$ROOT/pom.xml"
}

# What the programs of a build say that they are: a snapshot with the commit that last changed its sources, as far as git knows, so that
# an operator can tell one from another.
build_version() {
  local version commit dirty
  version=$(pom_version)
  commit=$(git -C "$ROOT" log -1 --abbrev=8 --format=%h -- "${SOURCES[@]}" 2>/dev/null) || commit=''
  if [[ $version == *-SNAPSHOT && -n $commit ]]; then
    dirty=$(git -C "$ROOT" status --porcelain -- "${SOURCES[@]}")
    version+="+$commit${dirty:+.dirty}"
  fi
  echo "$version"
}

# class_path MODULE: the class path of a built module.
class_path() {
  echo "$ROOT/$1/target/classes:$ROOT/$1/target/lib/*"
}

build_is_current() {
  local stamp=$ROOT/target/built module
  [ -e "$stamp" ] && [ "$(<"$stamp")" = "$(build_version)" ] || return 1
  for module in node controller ops/proof/broker ops/proof/lab; do
    [ -d "$ROOT/$module/target/lib" ] && [ -d "$ROOT/$module/target/classes" ] || return 1
  done
  [ -z "$(find "$ROOT/pom.xml" "$ROOT/proto" "$ROOT/node" "$ROOT/controller" "$ROOT/ops" -name target -prune \
    -o -type f \( -path '*/src/main/*' -o -path '*/ops/host/*' -o -name pom.xml \) -newer "$stamp" -print -quit)" ]
}

# After a build: makes the start-up caches. The command line's first call would otherwise make its own in the background; the others make
# none by the way.
mark_built() {
  local program
  for program in controller/bin/understudy node/bin/undertaker node/bin/understudyd node/bin/understudy-zookeeper; do
    "$ROOT/$program" --make-cache </dev/null || echo "${program##*/} starts slower without its cache." >&2
  done
  # What the lab's programs share of their classes is made again by their next run.
  rm -rf "$ROOT/target/lab/classes"
  mkdir -p "$ROOT/target"
  build_version >"$ROOT/target/built"
}

# After a build that may have changed nothing.
ensure_caches() { build_is_current || mark_built; }

# The compiler runs in Maven's JVM, and Error Prone needs its internals. A build needs less CPU time without the JVM's second compiler.
MAVEN_JVM=(-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC -XX:MaxRAMPercentage=50 -Xms512m -Xmn300m
  -XX:+UseTransparentHugePages -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote
  "--add-exports=jdk.compiler/com.sun.tools.javac."{api,file,main,model,parser,processing,tree,util}"=ALL-UNNAMED"
  "--add-opens=jdk.compiler/com.sun.tools.javac."{code,comp}"=ALL-UNNAMED")

# Maven leaves the jar of a removed module in target/lib, and that of a library's former version. Their classes can hide the right ones.
remove_stale_jars() {
  local folder jar name
  for folder in "$ROOT"/{node,controller,ops/bundle,ops/proof/*}/target/lib; do
    [ ! "$ROOT/pom.xml" -nt "$folder" ] || rm -rf "$folder"
  done
  for jar in "$ROOT"/{node,controller,ops/bundle,ops/proof/*}/target/lib/understudy-*.jar; do
    name=${jar##*/}
    grep -qF "<artifactId>${name%%-[0-9]*}</artifactId>" "$ROOT/pom.xml" || rm -f "$jar"
  done
}

# run_maven ARGUMENT...: builds independent modules side by side.
# A jar names the version, so a new version makes all jars again. Otherwise they stay, or everything that uses them would be compiled again.
run_maven() {
  local version stamp=$ROOT/target/packaged force=true
  version=$(build_version)
  # A newer jar comes from another call of Maven, with a version of its own.
  if [ -e "$stamp" ] && [ "$(<"$stamp")" = "$version" ] &&
    [ -z "$(find "$ROOT" -name .git -prune -o -path '*/target/understudy-*.jar' -newer "$stamp" -print -quit)" ]; then
    force=false
  fi
  rm -f "$stamp"
  remove_stale_jars
  # The start-up caches fit only the jars that they were made of.
  ! "$force" || rm -f "$ROOT/target/built"
  (cd "$ROOT" && MAVEN_OPTS="$MAVEN_OPTS ${MAVEN_JVM[*]}" \
    mvn -B -ntp -T 1C -Dmaven.compiler.fork=false -Derrorprone.options=@ops/lib/lint/errorprone-unused.args -Dstyle.color=never \
      -Dunderstudy.version="$version" -Dmaven.jar.forceCreation="$force" "$@" </dev/null) || return
  mkdir -p "$ROOT/target"
  echo "$version" >"$stamp"
}

# Builds without tests, unless the last build is newer than every source.
build_if_needed() {
  build_is_current && return
  find_maven
  echo "Building (the first time Maven fetches what it needs, which takes a minute or two) ..." >&2
  run_maven -q -Dmaven.test.skip=true -Dspotless.check.skip=true package >&2 || die "the build failed, see above"
  mark_built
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
