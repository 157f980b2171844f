# shellcheck shell=bash disable=SC2034 # The start scripts use what is set here.
# Derives the heap of each long-running program from its memory limit. Sourced after start.sh, not run.
#
# The serial collector may fill the whole heap with garbage before it collects the old objects. So the largest heap must fit into
# the limit, together with the direct buffers and the JVM itself.
#
# A unit names the limit in UNDERSTUDY_MEMORY_MIB. Without it, a program has the limit of an installed cluster with one gateway.

# fit_memory PROGRAM: sets memory_options.
fit_memory() {
  local limit=${UNDERSTUDY_MEMORY_MIB:-}
  [[ -z $limit || ($limit =~ ^[1-9][0-9]{2,4}$ && $limit -ge 256 && $limit -le 16384) ]] ||
    fail "UNDERSTUDY_MEMORY_MIB is \"$limit\"; set it to a number of MiB from 256 to 16384, without a unit"
  case $1 in
    # Java allows as much again for direct buffers, which hold what the relay passes on.
    daemon) memory_options=(-Xms32m -Xmn8m "-Xmx$((${limit:-384} / 4))m") ;;
    # It keeps its last 500 writes up to three times. Its largest answer has 32 MiB.
    zookeeper) memory_options=(-Xms64m -Xmn16m "-Xmx$((${limit:-320} - 144))m" -XX:MaxDirectMemorySize=72m) ;;
    # It keeps each file's name and checksums, for each engine and standby.
    copier) memory_options=(-Xms8m -Xmn4m "-Xmx$((${limit:-640} - 128))m") ;;
  esac
}
