# shellcheck shell=bash disable=SC2154,SC2153,SC2016,SC2034,SC2317 # This shares its variables with engine-agent.sh, and jq has variables.
# For engine-agent.sh beside it, as GATEWAY.gateway: runs the user's own IB Gateway. Sourced, not run; it replaces functions of the agent.
#
# Each start is a login, so nothing is ever restarted. The daemon also sends:
#   ready          ok if a start could succeed, and then ADDRESS:PORT of each TCP port that it would take
#   hold MILLIS    ok; the gateway is stopped if no request follows within that time
#   stop MILLIS    ok once it has ended, or "ok killed" if that took longer
#
# $run/process names the container that this agent has started. That one is watched and stopped without Docker, which may hang.

own_process() {
  local pid id
  read -r pid id _ <"$run/process" && [[ $(<"/proc/$pid/cgroup") == *"$id"* ]] && echo "$pid"
} 2>/dev/null
has_process() { [[ -e $run/started.conf && -s $run/process ]]; }
list_parts() {
  if ! has_process; then all_parts; elif own_process >/dev/null; then echo up; else echo "down $own_service has ended"; fi
}

# It also stops a gateway that was started by hand, whose ports are open and whose logins nobody counts.
look() {
  local parts
  read_started
  if [[ -e $run/wanted && -e $run/starting ]]; then
    answer starting
  elif [[ -e $run/wanted && -s $run/failure ]]; then
    answer "failed $(<"$run/failure")"
  elif ! parts=$(list_parts 2>&1); then
    answer "unknown $(last_line <<<"$parts")"
  elif [ ! -e "$run/wanted" ]; then
    report_unwanted "$parts"
    ! alive "$parts" || (lock 0 && [ ! -e "$run/started.conf" ] && end_gateway "$fence_millis") </dev/null >&2 &
  elif alive "$parts" && [[ $parts != *down\ * ]]; then
    answer running
  else
    answer "failed $(first down "$parts")"
  fi
}

# Replacing a list of the user's file needs this version.
can_override() { is_modern && printf '2.24.4\n%s\n' "$(within 4 "${PROGRAM[@]}" version --short | tr -d v)" | sort --check=quiet --version-sort; }
# The user's ports that stay published. A project that was copied may name an address of another host, with which it would not start.
kept_ports() {
  query "$PROJECT" '[services.value.ports[]? | select(.target | IN(3389, 5800, 5900))
    | select(.host_ip // "::" | test("^(127\\.|0\\.|::1?$)") or IN($own | splits(" ")))]' --arg own "$(hostname -I)"
}
unready() { answer "error: $1 (run understudy cluster doctor on this node)"; exit; } # SENTENCE
ready() (
  local unit image file
  read_declared
  for unit in "${units[@]}"; do
    [ "$(ask_systemd show -p LoadState --value "$unit")" = loaded ] || unready "systemd cannot load $unit"
    [[ ! $(ask_systemd show -p ExecStart,RootDirectory,RootImage --value "$unit") =~ ^[[:space:]]*\{\ path=(/[^ ]+)\ \;.*\}$ || -x ${BASH_REMATCH[1]} ]] ||
      unready "$unit cannot run ${BASH_REMATCH[1]}"
  done
  has_compose || { answer "ok $published"; exit; }
  [ -f "$compose" ] || unready "$compose is missing"
  { find_compose && resolve; } >/dev/null 2>&1 || unready "Compose cannot read $compose"
  can_override || unready "Docker Compose is older than 2.24.4"
  image=$(images_used | cut -d' ' -f2)
  [ -n "$image" ] || unready "$compose has no service $own_service"
  containers 4 image inspect "$image" >/dev/null 2>&1 || unready "Docker does not answer, or lacks the image $image"
  while read -r file; do [ -e "$file" ] || unready "the secret $file is missing"; done < <(query "$PROJECT" '.secrets[services.value.secrets[]?.source].file // empty')
  answer "ok $published $(kept_ports | jq -j '.[] | select(.protocol != "udp") | "\(.host_ip // "0.0.0.0"):\(.published) "')"
)

hold() { # MILLIS
  printf -v HOLD '%d.%03d' $(($1 / 1000)) $(($1 % 1000))
  answer ok
}

# The container gets a bridge of its own, which the firewall closes. Only its API and its screen are published.
# IBGA's first process ignores the signal to stop. Around midnight in New York, ibg-controller would wait longer than a login may take.
write_override() {
  local text
  text=$(query "$PROJECT" '{services: (.services | map_values({restart: "no", "depends_on!": {}, "links!": [], "networks!": ["understudy"],
      "ports!": ($kept + ["\($published):\($api)"]),
      environment: {CCP_MAINTENANCE_RECOVERY_DELAY_SECONDS: "0"}}
      + (if .environment.IB_USERNAME then {init: true} else {} end) + if .network_mode then {network_mode: "!reset"} else {} end)),
    networks: {understudy: {name: $bridge, driver_opts: {($option): $bridge}}}}' --arg published "$published" --arg api "$api_port" --argjson kept "$(kept_ports)") &&
    keep_override <<<"${text//\"!reset\"/!reset null}"
}
starts() { inventory | awk '$2 != "created" { print $7 }'; }
compose_start() (
  local name before after
  rm -f "$run/process"
  remove_replacements
  before=$(starts) && find_compose && resolve && write_override || exit
  # A failure is free only if the tool has certainly not run.
  bring_up 60 --no-deps "$own_service" || { [ $? = 124 ] || ! after=$(starts) || [[ $before != *"$after"* ]]; } || exit
  name=$(living) && [ -n "$name" ] || exit 0
  containers 4 inspect "$name" | jq -er '.[] | "\(.State.Pid) \(.Id) \(.Config.StopSignal // "TERM")"' >"$run/process.next" &&
    mv "$run/process.next" "$run/process"
  exit 0
)

signal_gateway() { # TERM|KILL
  local pid usual name
  if has_units; then
    if [ "$1" = TERM ]; then ask_systemd stop --no-block "${units[@]}"; else units_kill; fi
  elif has_process; then
    read -r _ _ usual <"$run/process"
    ! pid=$(own_process) || kill -s "${1/TERM/$usual}" "$pid"
  else
    living | while read -r name; do containers 4 kill --signal "$1" "$name"; done
  fi
}
# Sets KILLED. A gateway that is killed may leave its session occupied, so the user's last own run gets all the time of a logout.
end_gateway() { # MILLIS
  local begun limit=$(($1 / 10)) name
  KILLED=''
  read_started
  [[ -e $run/started.conf || -e $run/known ]] || limit=$((stop_seconds * 100))
  rm -f "$run/wanted"
  if [ -e "$run/starting" ]; then
    kill -KILL -- "-$(<"$run/starter")" 2>/dev/null
    rm -f "$run/process"
    # Docker would complete a start whose caller is gone.
    ! has_compose || inventory | while read -r name _; do containers 4 rm --force "$name" >&2; done
  fi
  rm -f "$run"/{starting,failure}
  if ! ended; then
    echo "Stopping the program of ${GATEWAY%.*}" >&2
    begun=$(now)
    signal_gateway TERM >&2
    until ended; do
      (($(now) - begun < limit + KILL_SECONDS * 100)) || return 1
      if (($(now) - begun >= limit)); then
        [ -n "$KILLED" ] || echo "<4>Killing the program of ${GATEWAY%.*}, which has not stopped in time" >&2
        KILLED=killed
        signal_gateway KILL >&2
      fi
      sleep 0.05
    done
  fi
  rm -f "$run"/{started.conf,process}
  touch "$run/known"
}
# It does not wait for the lock: a fence must overtake a start or a logout.
stop() { # [MILLIS]
  HOLD=''
  lock 0
  if end_gateway "${1:-$fence_millis}"; then answer "ok $KILLED"; else answer "error: it has not ended, or Docker or systemd does not answer"; fi
  unlock
}
release() { ! ours || stop "$fence_millis"; }
