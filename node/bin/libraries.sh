# shellcheck shell=bash disable=SC2034,SC2154 # The start scripts use what is set here; start.sh sets the rest.
# For understudyd and understudy-zookeeper, which run from the same libraries: finds these, and the
# start-up cache of each program. Sourced, not run.
#
# A cache fits one JVM, one class path and some of the options, so these are set here alone. Its name
# tells the JVM, and no jar may be newer. The JVM checks for itself, and starts without one that is
# wrong; it notices a damaged one by its checksums.

# find_libraries CACHE: sets java_home, class_path, java_options, cache with the path of that name, and
# cache_options, empty where the cache does not fit.
find_libraries() {
  local jar picocli='' fresh=true
  # A name sorts alike in each locale.
  local LC_ALL=C
  find_installation understudy-node daemon
  cache=$cache_default/$1${java_home//\//_}.aot
  [[ -s $cache && ! $java_home/release -nt $cache ]] || fresh=false
  class_path=''
  for jar in "$target"/understudy-node-*.jar "$target"/lib/*.jar; do
    [[ -e $jar ]] || continue
    case ${jar##*/} in
      *-undertaker.jar) continue ;;
      picocli-*) picocli=$jar ;;
      *) class_path+=${class_path:+:}$jar ;;
    esac
    [[ ! $jar -nt $cache ]] || fresh=false
  done
  [[ -n $picocli && $class_path == *understudy-node-* ]] || fail_incomplete
  java_options=(
    -XX:+UseSerialGC
    -XX:TieredStopAtLevel=1
    -XX:+UseCompactObjectHeaders
    -XX:-UsePerfData
    "${portable_cache[@]}"
    -XX:+ExitOnOutOfMemoryError
    # As in the command line: no cache can hold its old class files, and the boot loader does not
    # verify them.
    -Xbootclasspath/a:"$picocli"
    # Else Java makes a class for each method that is called by its name, which takes longer.
    -Djdk.reflect.useNativeAccessorOnly=true
    # The memory limits are made for this allocator.
    -Dio.netty.allocator.type=pooled
    --enable-native-access=ALL-UNNAMED
    --sun-misc-unsafe-memory-access=allow
  )
  cache_options=()
  # At a random address, Java rewrites most of the cache, and the kernel can no longer drop its pages.
  ! $fresh || cache_options=(-XX:AOTCache="$cache" -XX:+VerifySharedSpaces
    -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0)
}
