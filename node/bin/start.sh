# shellcheck shell=bash disable=SC2034 # What is set here is used by the start scripts.
# For the start scripts beside it: finds Java and the program. Sourced, not run.
#
# In a checkout the jars stand in target/ of the module and Java is one that is installed; in a package
# they stand beside bin/, and Java is the run time that the packages bring.

rehearsal_seconds_max=300
# Keeps machine code out of the start-up caches: a machine may move to another processor.
portable_cache=(-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching)

fail() {
  echo "${0##*/}: $1" >&2
  exit 1
}

# Says that jars are missing, and what brings them.
fail_incomplete() {
  $packaged || fail "nothing is built yet; run \`mvn package -DskipTests -Dunchecked\` in ${home%/*}"
  fail "$home is not complete; run \`apt-get install --reinstall $package\`"
}

# find_installation PACKAGE MODULE: sets home, the folder above bin/; packaged; target, the folder with
# the jars; java_home; cache_default, the folder for start-up caches. In a checkout, MODULE lies in home.
find_installation() {
  local self=${BASH_SOURCE[0]}
  package=$1
  # In one form however it is called, because a cache fits only the very same class path.
  home=$(cd "${self%/*}/.." && pwd -P)
  if [[ -d $home/lib ]]; then
    packaged=true target=$home cache_default=/var/cache/understudy
    find_packaged_java
  else
    packaged=false target=$home/$2/target cache_default=$home/$2/target/cache
    find_java
  fi
}

find_packaged_java() {
  java_home=${home%/*}/runtime
  [[ -x $java_home/bin/java ]] ||
    fail "$java_home is not complete; run \`apt-get install --reinstall understudy-runtime\`"
}

# As the scripts that built the checkout do.
find_java() {
  local jdk
  # shellcheck source=ops/lib/jdk.sh
  . "${home%/*}/ops/lib/jdk.sh"
  locate_jdk || fail "no JDK $JDK_MIN was found; ./ops/demo installs one, or set JAVA_HOME to yours"
  java_home=$jdk
}

# make_certificates FOLDER: an authority and a certificate of it that live as long as a rehearsal,
# so that the rehearsal checks what a real call checks.
make_certificates() {
  # The options spare keytool's JVM what it needs only for long runs.
  local common=(-J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -keyalg EC -groupname secp256r1 -validity 1
    -storetype PKCS12 -keystore "$1/rehearsal.p12" -storepass rehearsal)
  "$java_home/bin/keytool" -genkeypair -alias authority -dname CN=authority -ext bc:critical=ca:true \
    "${common[@]}" &&
    "$java_home/bin/keytool" -genkeypair -alias rehearsal -dname CN=rehearsal,OU=node -signer authority \
      -ext san=ip:127.0.0.1 "${common[@]}"
}

# cache_inputs OPTION...: prints a checksum of all that a cache depends on. The last option is the
# class path. Contents count, because the files of all packages have the same time.
cache_inputs() {
  local files
  IFS=: read -ra files <<<"${!#}"
  files+=("$java_home"/{release,lib/modules,lib/server/libjvm.so})
  { echo "$*" && stat -Lc %Y "${files[@]}" && cksum "${files[@]}"; } | sha256sum
}

# rehearse REQUEST CACHE CLASS OPTION...: makes a start-up cache from a run of the class, which gets the
# folder with the certificates; the options are those of the real run. Everybody may read the cache.
# With the request --ensure-cache, a cache that fits stays.
# It tries twice, because a busy machine can be too slow, and another program can take a free port.
rehearse() {
  local request=$1 inputs
  shift
  inputs=$(cache_inputs "${@:3}")
  if [[ $request == --ensure-cache ]]; then
    # A start compares only the times.
    [[ -s $1 && -r $1.inputs && $(<"$1.inputs") == "$inputs $(cksum <"$1")" ]] && touch "$1" && return
    echo "Making the start-up cache of ${0##*/} ..."
  fi
  { rehearse_once "$@" || rehearse_once "$@"; } && echo "$inputs $(cksum <"$1")" >"$1.inputs"
}

rehearse_once() {
  local cache=$1 class=$2 work result=1
  shift 2
  mkdir -p "${cache%/*}" 2>/dev/null || return 1
  work=$(mktemp -d "${cache%/*}/work.XXXXXX" 2>/dev/null) || return 1
  # One that went wrong would make a cache of the little that it has loaded.
  if make_certificates "$work" >/dev/null 2>&1 &&
    timeout -k 60 "$rehearsal_seconds_max" "$java_home/bin/java" "$@" -XX:AOTCacheOutput="$work/cache.aot" "$class" "$work" >/dev/null 2>&1 &&
    [[ -s $work/cache.aot ]] && chmod 0644 "$work/cache.aot"; then
    mv -f "$work/cache.aot" "$cache" && result=0
  fi
  rm -rf "$work"
  return $result
}
