#!/usr/bin/env bash
# Runs the trading engine of one gateway for understudyd, which has no rights to do so. What it starts and stops comes only from
# engine-GATEWAY.conf beside it.
#
#   engine-agent.sh GATEWAY serve     one connection of the daemon; answers each line with one line
#       look                          stopped, starting, running, stopping, failed or unknown, and then a detail. It also restarts the services
#                                     that have ended; the detail then begins with "failing: ", and for a minute afterwards with "recovering: "
#                                     A code may follow, see engine-owner.sh
#       images                        ok, and SERVICE=DIGEST of each image, as of the last minute
#       project                       ok, and the digests of engine-project.sh, as of the last minute
#       undeclared                    ok, and the places that may hold state while engine.state is absent, as of the last hour; or unknown
#       start EPOCH clean|unclean     ok, once the start has begun
#       skipped                       ok, and the jobs that were due between its last end and this start, and will not run
#       jobs_ran SECONDS              its timers have run until then on some node; ok, and the newest such time unless its state has that
#       finish                        stops its timers; busy while a job runs, and then ok
#       stop                          ok, once the end was observed
#   engine-agent.sh GATEWAY release   after that connection, however it ended: stops the engine if the connection had started it
#   engine-agent.sh GATEWAY check     for install.sh and the doctor; prints FINDING, SENTENCE and REMEDY, separated by tabs.
#                                     A line "Tool" has facts instead, which AgentReport judges
#   engine-agent.sh GATEWAY preview   the same from a bundle that is not installed yet, without what its installation corrects. It adds
#                                     Place, "SERVICE IMAGE" and PATH for all that the engine can write to
#   engine-agent.sh GATEWAY restore   from a bundle, after uninstall.sh: starts it as its owner does
#   engine-agent.sh GATEWAY volumes   for install.sh; prints NAME PROJECT KEY of each named volume of the state that is missing
#   engine-agent.sh GATEWAY sync STEP for understudy cluster sync, see engine-sync.sh
#
# As GATEWAY.gateway it runs the user's own IB Gateway instead, see engine-gateway.sh.
#
# An answer that begins with "error: " explains what was not done.
#
# Files in $run, which a reboot empties:
#   lock          held during a start or stop
#   wanted        exists while the engine may run, and names the connection that started it
#   started.conf  the configuration and the connection of that start, kept until the end: a new bundle must not orphan what runs
#   starting      exists during a start, and starter names its process group; failure then says why it failed
#   finishing     exists from "finish" until the stop
#   skipped       the answer to that request
#   environment   what the engine is told
#   bridged       the network that is the bridge; occupied instead, if other containers have kept it from becoming that
#   strayed       its time is when containers that were made by hand last ran without being wanted
#   failing/NAME  the pause of a service that has ended; beside it the lock and the output of its restart
set -uo pipefail
export LC_ALL=C
umask 022

HERE=${BASH_SOURCE[0]%/*}
# shellcheck source-path=SCRIPTDIR source=engine-units.sh
. "$HERE/engine-units.sh"
# shellcheck source-path=SCRIPTDIR source=engine-compose.sh
. "$HERE/engine-compose.sh"
# shellcheck source-path=SCRIPTDIR source=engine-owner.sh
. "$HERE/engine-owner.sh"

GATEWAY=${1:-}
# shellcheck source-path=SCRIPTDIR source=engine-project.sh
. "$HERE/engine-project.sh"
# shellcheck source-path=SCRIPTDIR source=engine-sync.sh
. "$HERE/engine-sync.sh"
CONNECTION=${INVOCATION_ID:-$$}
LOCK_SECONDS=4
# After stop-timeout: for the engine's own database to stop too, and for what was killed to end.
GRACE_SECONDS=3 KILL_SECONDS=4
# With the daemon's probes and the start itself, a service is away for less than a minute.
PAUSE_MAX_SECONDS=45
# A service counts as failing until it has run for so long.
STEADY_SECONDS=60
# After a run of this length, its pauses begin again.
RAN_SECONDS=20
HOLD='' OWNER='' LISTING='' LISTED=''
own_service='' gateway_service='' gateway_units=() state=() recorded=() unadopted='' lacks_state=false no_state='^- ' supplied='' other_ports='' peers=()
run='' placing='' slice='' compose='' relay_host='' relay_port='' stop_seconds=0 units=()

# shellcheck source=/dev/null
read_declared() { . "$HERE/engine-$GATEWAY.conf"; }
# shellcheck source=/dev/null
read_started() { slice='' gateway_service='' recorded=(); . "$run/started.conf" 2>/dev/null || read_declared; }

answer() {
  local text=${*//[^[:print:]]/ }
  printf '%.400s%s\n' "${text% }" "${OWNER:+ [Compose $OWNER]}"
}
finding() { printf '%s\t%.400s\t%s\n' "$1" "${2//[^[:print:]]/ }" "$3"; } # FINDING SENTENCE REMEDY
last_line() { sed '/^\s*$/d' | tail -n 1 | tail -c 300; }
now() { # in hundredths of a second, by a clock that nobody sets
  local up
  read -r up _ </proc/uptime
  echo "$((10#${up/./}))"
}

is_own_gateway() { [[ $GATEWAY == *.gateway ]]; }
# Until the first login, what runs is its owner's: the agents neither see nor touch it.
is_unadopted() { [[ -e $unadopted && -z ${ADOPTING:-} ]]; }
has_units() { [ ${#units[@]} -gt 0 ]; }
has_compose() { [ -n "$compose" ]; }

variables() { # EPOCH HANDOVER
  printf '%s\n' "UNDERSTUDY_RELAY=$relay_host:$relay_port" "UNDERSTUDY_RELAY_HOST=$relay_host" "UNDERSTUDY_RELAY_PORT=$relay_port" \
    "UNDERSTUDY_EPOCH=$1" "UNDERSTUDY_HANDOVER=$2"
}

# Prints a line for each unit or container: up, rising, falling, done (ended as it should) or down, and then a detail. That of "down" begins
# with the name by which it is restarted. A line "shaky" reports a failure after which this agent restarts nothing, and "again" a unit that
# systemd has just restarted.
all_parts() { is_unadopted || { { ! has_units || units_parts; } && { ! has_compose || compose_parts; }; }; }
list_parts() { all_parts; }
alive() { grep -qE '^(up|rising|falling)' <<<"$1"; } # PARTS
first() { sed -n "s/^$1 \(..*\)/\1/p" <<<"$2" | head -n 1; } # STATE PARTS
report_stray() { # PARTS
  if alive "$1"; then
    ! has_running "$(by_hand <<<"$LISTING")" || { mkdir -p "$run" && touch "$run/strayed"; }
    answer running it was not started by Understudy
  elif ! is_own_gateway && [[ -e $run/strayed && -n $(find "$run/strayed" -mtime -1) ]]; then
    answer "stopped what Compose has started here is not the deployment that trades; deploy on the leader"
  else
    answer stopped
  fi
}
report_unwanted() { # PARTS
  if [ ! -e "$run/started.conf" ]; then
    report_stray "$1"
  # It may end after a stop has given up.
  elif ! alive "$1" && lock 0 && [ ! -e "$run/wanted" ] && ended; then
    rm -f "$run/started.conf"
    answer stopped
  else
    answer stopping
  fi
  unlock
}
look() {
  local parts sentence='' wanted=false OWNER='' LISTING=''
  read_started
  if [ -e "$run/wanted" ]; then
    wanted=true
    if [ -e "$run/starting" ]; then sentence=starting
    elif [ -s "$run/failure" ]; then sentence="failed $(<"$run/failure")"
    elif [ -e "$run/finishing" ]; then sentence='stopping its jobs are finishing'
    else note_runs; fi
  fi
  watch_owner
  if [ -n "$sentence" ]; then
    answer "$sentence"
  elif ! parts=$(LISTED=$LISTING list_parts 2>&1); then
    answer "unknown $(last_line <<<"$parts")"
  elif ! $wanted || [ ! -e "$run/wanted" ]; then
    report_unwanted "$parts"
  elif [ -e "$run/down" ]; then
    answer failed Compose has taken its project down
  elif [[ $OWNER != busy* ]] && sentence=$(off_bridge "$run/bridged"); then
    answer "failed $sentence"
  elif ! alive "$parts" && [[ $parts == *shaky\ * && $parts != *down\ * ]]; then
    answer "failed $(first shaky "$parts")"
  elif supervise "$parts"; then
    if grep -q '^up' <<<"$parts" && [[ $parts != *"$CUT_OFF"* ]]; then answer "running $FAILING"; else answer "starting $FAILING"; fi
  elif grep -qE '^(rising|falling)' <<<"$parts"; then
    answer "starting $(first '[rf][a-z]*ing' "$parts")"
  elif ! alive "$parts"; then
    answer "running all of its jobs are done"
  else
    answer "running $(first '[ud][a-z]*' "$parts")"
  fi
}

# In the background, and only for as long as the engine is wanted.
restart() { # NAME DETAIL
  local kind=compose
  [[ -e $run/wanted && ! -e $run/starting && ! -e $run/finishing ]] || return 0
  ! is_listed "$1" || kind=units
  set -m
  "${kind}_restart" "$@" >"$run/failing/$1.output" 2>&1 8>&- &
  while kill -0 $! 2>/dev/null; do
    [ -e "$run/wanted" ] || kill -KILL -- "-$!"
    sleep 0.1
  done
  if wait $!; then rm -f "$run/failing/$1.output"; else cat "$run/failing/$1.output"; fi
}
# The first restart is at once, and then the pause doubles. The lock is held during a restart.
schedule() { # NAME DETAIL
  local file=$run/failing/$1 pause=0 due=0 seen=0 detail="$1 $2" at
  at=$(now)
  flock --nonblock 8 || return 0
  [ ! -s "$file" ] || read -r pause due seen _ <"$file"
  [ ! -s "$file.output" ] || detail+=": $(last_line <"$file.output")"
  if ((due == 0)); then
    pause=$((seen == 0 || at - seen > RAN_SECONDS * 100 ? 0 : pause == 0 ? 2 : pause * 2 < PAUSE_MAX_SECONDS ? pause * 2 : PAUSE_MAX_SECONDS))
    due=$((at + pause * 100))
    echo "<4>Restarting a service of $GATEWAY in $pause s: $detail"
  fi
  ((at < due)) || due=0
  echo "$pause $due $at $detail" >"$file"
  ((due > 0)) || restart "$@" &
} >&2 8>"$run/failing/$1.lock"
# Restarts what has ended. Succeeds if a service is failing, and says in FAILING how.
supervise() { # PARTS
  local state name detail file seen away lately
  away=$(first shaky "$1") lately=$(first again "$1")
  while read -r state name detail; do
    [ "$state" = down ] || continue
    away="$name $detail"
    [[ $OWNER == busy* ]] || { mkdir -p "$run/failing" && schedule "$name" "$detail" </dev/null; }
  done <<<"$1"
  for file in "$run"/failing/*.lock; do
    file=${file%.lock}
    read -r _ _ seen detail 2>/dev/null <"$file" || continue
    if (($(now) - seen > STEADY_SECONDS * 100)) && flock --nonblock "$file.lock" true; then rm -f "$file"{,.output}; else lately=$detail; fi
    # With the reason why its last restart has failed.
    [[ -z $away || $detail != "$away"* ]] || away=$detail
  done
  if [ -n "$away" ]; then FAILING="failing: $away"; else FAILING="recovering: $lately"; fi
  [ -n "$away$lately" ]
}
# From a file, because the daemon's probes must not wait for Compose.
images() {
  read_declared
  answer "ok $(cat "$run/images" 2>/dev/null)"
  if has_compose && mkdir -p "$run" && { [ -z "$(find "$run/images" -mmin -1 2>/dev/null)" ] || grep -q =missing "$run/images"; }; then
    touch "$run/images"
    { find_compose && resolve && image_digests >"$run/images.next" && mv "$run/images.next" "$run/images"; } >/dev/null 2>&1 &
  fi
}
undeclared() {
  local file=$run/undeclared
  read_declared
  if $lacks_state; then answer "$(cat "$file" 2>/dev/null || echo unknown)"; else answer ok; return; fi
  [[ $compose -nt $file.begun || -z $(find "$file.begun" -newer "$HERE/engine-$GATEWAY.conf" -mmin "-$([ -e "$file" ] && echo 60 || echo 1)" 2>/dev/null) ]] || return 0
  mkdir -p "$run" && touch "$file.begun"
  { nice bash "$0" "$GATEWAY" preview | awk -F'\t' -v no_state="$no_state" '$1 ~ /^(EngineMissing|ToolFailed)$/ { blind = 1 }
    $1 == "Place" && ($2 " " $3) !~ no_state && !seen[$3]++ { all = all (all ? "," : " ") $3 } END { print "ok" all; exit blind && !all }' >"$file.next" &&
    mv "$file.next" "$file"; } >/dev/null 2>&1 &
}

ended() {
  local parts
  parts=$(list_parts 2>&1) && ! alive "$parts"
}
# The caller holds the lock.
end_engine() {
  local begun file killed=''
  read_started
  [[ ! -e $run/wanted || -e $run/starting ]] || note_runs
  rm -f "$run"/{wanted,starting,failure,finishing}
  for file in "$run"/failing/*.lock; do [ ! -e "$file" ] || flock --wait 1 "$file" true; done
  if ! ended; then
    echo "Stopping the engine of $GATEWAY" >&2
    (
      ! has_units || units_stop &
      ! has_compose || compose_stop
      wait
    ) >&2
    begun=$(now)
    until ended; do
      (($(now) - begun < KILL_SECONDS * 100)) || return 1
      [ -n "$killed" ] || echo "<4>Killing the engine of $GATEWAY, which has not stopped within $stop_seconds s" >&2
      killed=yes
      ! has_units || units_kill >&2
      ! has_compose || compose_kill >&2
      sleep 0.1
    done
  fi
  rm -f "$run/started.conf"
}
lock() { mkdir -p "$run" && exec 9>"$run/lock" && flock --wait "$1" 9; } # SECONDS
unlock() { exec 9>&-; }
lock_for_stop() { lock $((stop_seconds + GRACE_SECONDS + KILL_SECONDS)); }

# In the background, because the end of the connection must be noticed during a slow start.
begin() {
  local said
  rm -rf "$run"/{failing,crashed,skipped,strayed,down,up}
  settle_project
  # The project first, because a timer's job needs its override.
  said=$({ { ! has_compose || compose_start; } && { ! has_units || units_start; }; } 2>&1) ||
    echo "it could not be started: $(last_line <<<"$said")" >"$run/failure"
  [ -z "$said" ] || printf '%s\n' "$said" >&2
  rm -f "$run/starting"
}
start() { # EPOCH HANDOVER
  # What became of the project before this node led is no decision about it.
  [ "$1" = "$(started_epoch)" ] || rm -f "$run"/{seen,gone}
  if ! lock "$LOCK_SECONDS" || is_unadopted || [ -e "$run/started.conf" ]; then
    answer "error: its previous run has not ended yet"
  elif [ -e "$placing" ]; then
    answer "error: its state is only partly in place"
  elif ! { read_declared && variables "$1" "$2" >"$run/environment" && cp "$HERE/engine-$GATEWAY.conf" "$run/next.conf" &&
    echo "# $CONNECTION" >>"$run/next.conf" && rm -f "$run/starter" &&
    mv "$run/next.conf" "$run/started.conf" && touch "$run/starting" && echo "$CONNECTION" >"$run/wanted"; }; then
    rm -f "$run"/{wanted,starting,started.conf}
    answer "error: $run cannot be written (free some space in /run)"
  else
    if is_own_gateway; then echo "Starting the program of ${GATEWAY%.*}: epoch=$1"; else echo "Starting the engine of $GATEWAY: epoch=$1 handover=$2"; fi >&2
    set -m
    begin </dev/null >&2 &
    echo $! >"$run/starter"
    set +m
    answer ok
  fi
  unlock
}
skipped() { answer "ok $(paste -sd';' "$run/skipped" 2>/dev/null)"; }
finish() {
  read_started
  if [[ -e $run/wanted && ! -e $run/starting ]] && has_timers && touch "$run/finishing" && units_busy; then answer busy; else answer ok; fi
}
stop() {
  if [[ -e $run/starting && -s $run/starter ]]; then kill -TERM -- "-$(<"$run/starter")" 2>/dev/null; fi
  # Also without the lock: nothing may keep the engine from being stopped.
  lock_for_stop
  if end_engine; then answer ok; else answer "error: it has not ended: $(list_parts 2>&1 | grep -vE '^(down|done|shaky|again)' | sed -E 's/^(up|rising|falling) *//' | last_line)"; fi
  unlock
}

serve() {
  local line
  while IFS= read -r -n 64 ${HOLD:+-t "$HOLD"} line; do
    if [[ $line =~ ^start\ ([1-9][0-9]{0,18})\ (clean|unclean)$ ]]; then
      start "${BASH_REMATCH[1]}" "${BASH_REMATCH[2]}"
      ! is_own_gateway || hold 2000 >/dev/null
    elif [[ $line =~ ^jobs_ran\ (0|[1-9][0-9]{0,10})$ ]] || { is_own_gateway && [[ $line =~ ^(ready|adopt|log|(hold|stop)\ (0|[1-9][0-9]{0,8}))$ ]]; }; then
      "${line% *}" "${line#* }"
    elif [[ $line =~ ^(look|images|project|undeclared|skipped|finish|stop)$ ]]; then
      "$line"
    else
      answer "error: unknown request '$line' (expected: look, images, skipped, finish, stop, or start EPOCH clean|unclean)"
      return
    fi </dev/null
  done
}

# A container that was stopped and never recreated has lost its restart policy too.
# shellcheck disable=SC2086 # One word for each.
restore() {
  run=$HERE slice=''
  { ! has_compose || { find_compose && unset "${!UNDERSTUDY_@}" && resolve && { [ -z "$SERVICES" ] || "${COMPOSE[@]}" up --detach --force-recreate --no-build "${NO_PULL[@]}" $SERVICES; }; }; } && { ! has_units || units_start; }
}

# Until the end was seen: a stop removes "wanted" first, and may be cut short. An older agent names the connection only there.
ours() { grep -qsxF -e "$CONNECTION" -e "# $CONNECTION" "$run/wanted" "$run/started.conf"; }
# A newer connection may have stopped the engine, and started it again, before this one gets the lock.
release() {
  ours || return 0
  lock_for_stop
  ! ours || end_engine
}

if [[ ! $GATEWAY =~ ^[a-z][a-z0-9-]*(\.gateway)?$ || ! ${2:-} =~ ^(serve|release|check|preview|volumes|restore|sync)$ ]]; then
  echo "usage: ${0##*/} GATEWAY serve|release|check|preview|volumes|restore|sync" >&2
  exit 2
fi
read_declared || exit 1
# shellcheck source-path=SCRIPTDIR source=engine-gateway.sh
! is_own_gateway || . "$HERE/engine-gateway.sh"
case $2 in
  serve) serve ;;
  release) release </dev/null >&2 ;;
  *)
    # The caller's variables must not change the project.
    for name in $(compgen -e); do [[ $name =~ ^(PATH|LC_ALL|DOCKER_HOST)$ ]] || export -n "${name?}"; done
    # shellcheck source-path=SCRIPTDIR source=engine-check.sh
    . "$HERE/engine-check.sh"
    # shellcheck source-path=SCRIPTDIR source=engine-gateway-check.sh
    ! is_own_gateway || . "$HERE/engine-gateway-check.sh"
    if [ "$2" = sync ]; then "sync_${3:-}" "${@:4}"; else "$2" </dev/null; fi ;;
esac
