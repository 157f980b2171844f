# shellcheck shell=bash disable=SC2154 # What is set in install.sh, uninstall.sh and host.sh is used here.
# For install.sh and uninstall.sh beside it: the agents of trading engines. Sourced, not run.

engines() { printf '%s\n' "$@" | sed -n 's|^/etc/understudy/engine-\(.*\)\.conf$|\1|p' | sort -u; } # TARGET...: their gateways

ENGINE_AGENT=/etc/understudy/engine-agent.sh

bundled() { bash "$BUNDLE/files$ENGINE_AGENT" "$@"; } # GATEWAY VERB
has_supervisor() { [ -x "${UNDERSTUDY_HOME:-/opt/understudy}/node/bin/understudy-supervisor" ]; }
has_compose_engine() { grep -qs '^compose=.' "$BUNDLE"/files/etc/understudy/engine-*.conf; }

# Docker may be installed later, unless Podman is here, which may run the project already.
check_docker() {
  has_compose_engine || return 0
  if command -v docker >/dev/null; then
    # Behind a link, Podman takes the link's name. Docker writes its own with a capital.
    [[ $(docker --version 2>/dev/null || true) =~ ^(podman|docker)\ version ]] || return 0
  else
    command -v podman >/dev/null || return 0
  fi
  fail "a compose project needs Docker, and this host has only Podman; install Docker, and move the project and its volumes there" NoDocker
}

# A connection outlives its socket. Its end stops the engine, which needs the agent's files.
retire_engine() { # GATEWAY
  local name=understudy-engine-$1
  [ -d /run/systemd/system ] || return 0
  if systemctl is-active --quiet "$name.socket"; then change "unit $name.socket is stopped" systemctl stop "$name.socket"; fi
  [ -z "$(systemctl list-units --no-legend "$name.service")" ] || change "the engine of $1 is stopped" systemctl stop "$name.service"
  $CHECK || rm -rf "/run/understudy-engine/$1"
}
retire_former_engines() {
  local gateway
  $START || return 0
  for gateway in $(engines "${FORMER[@]}"); do
    among "/etc/understudy/engine-$gateway.conf" "${TARGETS[@]}" || retire_engine "$gateway"
  done
}

run_engine_sockets() {
  local gateway
  for gateway in $(engines "${TARGETS[@]}"); do
    # A restart would take the override away from the owner's project. systemd reads a changed ExecStop at its reload.
    start_unit "understudy-override-$gateway.service"
    # systemd would refuse to start the socket again while its service runs.
    run_unit "understudy-engine-$gateway.socket" "$(active "understudy-engine-$gateway.service" && echo false || echo true)"
  done
}

# systemd starts what a unit requires even if the unit's condition fails. Not `systemctl disable`, which also removes a linked unit.
keep_engines_from_boot() {
  local target unit link
  for target in "${TARGETS[@]}"; do
    # The firewall has a drop-in of that name too.
    if [[ $target != "$UNITS"/*.d/understudy.conf ]] || ! grep -q '^ConditionPathExists=/run/understudy-engine/' "$BUNDLE/files$target"; then continue; fi
    unit=${target#"$UNITS"/}
    for link in "$UNITS"/*.target.{wants,requires,upholds}/"${unit%.d/*}"; do remove_file "$link"; done
  done
}

# With Persistent=false, systemd has not kept a timer's stamp up to date. It would run the job again once the drop-in no longer says so.
forget_unkept_stamps() {
  local target unit
  for target in "${TARGETS[@]}"; do
    if [[ $target != "$UNITS"/*.timer.d/understudy.conf ]] || ! grep -qsx Persistent=false "$target" || grep -qx Persistent=false "$BUNDLE/files$target"; then continue; fi
    unit=${target#"$UNITS"/}
    remove_file "/var/lib/systemd/timers/stamp-${unit%.d/*}"
  done
}

# The daemon, the agent and the copier take new answers while they run. So such a file keeps its time, and no restart of the daemon is due.
differs_only_in_answers() { # TARGET
  local changes
  case $1 in
    */engine-*.conf) changes='^[<>] (state|stays|code|lacks_state|slice)=' ;;
    # The daemon finds the first state by itself. Only a restart takes the last one away.
    */understudyd.yaml) changes='^> +state-socket: ' ;;
    */understudyd.service) changes='^[<>] TimeoutStopSec=' ;;
    *) return 1 ;;
  esac
  [[ -f $1 && ! -L $1 ]] && ! cmp -s "$1" "$BUNDLE/files$1" &&
    ! grep -qEv "$changes" <(diff "$1" "$BUNDLE/files$1" | grep '^[<>]')
}

# What an engine could write to before its bundle had answers is not new. The agent replaces the star by those places.
inherit_places() {
  local gateway conf record
  for gateway in $(engines "${TARGETS[@]}"); do
    conf=${ENGINE_AGENT%/*}/engine-$gateway.conf
    record=$(sed -n 's|^placing=\(.*\)/placing$|\1/inherited-places|p' "$BUNDLE/files$conf")
    if [[ -z $record || -e $record || ! -e $conf ]] || grep -q '^stays=' "$conf"; then continue; fi
    CODE=Inherit change "file $record" install -D -m 0644 <(echo '*') "$record"
  done
}

# A new folder of the state may lie in one that only the next deployment brings, and the copier would refuse all state until then.
# The project's first copy makes its own folders, with the rights that they have at its source.
create_state_parents() {
  local gateway conf compose folder above
  for gateway in $(engines "${TARGETS[@]}"); do
    conf=$BUNDLE/files${ENGINE_AGENT%/*}/engine-$gateway.conf
    compose=$(sed -n 's/^compose=//p' "$conf")
    [ -e "$compose" ] || continue
    while read -r folder; do
      above=$(dirname "$folder")
      [[ $folder != */_data && ! -e $above ]] || continue
      until [ -e "$above" ]; do above=$(dirname "$above"); done
      change "folder ${folder%/*}" \
        setpriv --reuid "$(stat -Lc %u "$above")" --regid "$(stat -Lc %g "$above")" --clear-groups mkdir -p "${folder%/*}"
    done < <(sed -n 's/^state=(\(..*\))$/\1/p' "$conf" | tr ' ' '\n')
  done
}

# A copy of the state needs its volume before Compose has run here. Docker may be installed later, which the doctor reports.
create_engine_volumes() {
  local gateway name project key
  # A check may come before the packages.
  $START && command -v docker >/dev/null && has_supervisor || return 0
  for gateway in $(engines "${TARGETS[@]}"); do
    # A gateway has no state.
    [[ $gateway != *.gateway ]] || continue
    while read -r name project key; do
      change "volume $name" quietly docker volume create --label "com.docker.compose.project=$project" --label "com.docker.compose.volume=$key" "$name"
    done < <(bundled "$gateway" volumes || true)
  done
}

# On one machine, the owner's containers run on until the first login, at which the agent removes this file. Only a new agent gets one.
leave_gateways_to_owner() {
  local conf marker
  for conf in "$BUNDLE"/files/etc/understudy/engine-*.gateway.conf; do
    marker=$(grep -qs '^compose=.' "$conf" && sed -n 's/^unadopted=//p' "$conf") || continue
    $CHECK || [ ! -e "$marker" ] || grep -qx 'peers=()' "$conf" || fail "your gateway is not under the cluster's control yet; run understudy login before you add a node"
    [ -e "${conf#"$BUNDLE/files"}" ] || ! grep -qx 'peers=()' "$conf" || change "file $marker" install -D -m 0644 /dev/null "$marker"
  done
}

# Reads what an agent has found. With --codes, the caller judges it.
tell_findings() { # GATEWAY
  awk -F'\t' -v codes="$CODES" -v gateway="$1" 'codes == "true" { print "@Agent " gateway "\t" $0; next }
    $1 == "Tool" { print "note: understudy cluster doctor checks the settings of your gateway." }
    $1 !~ /^(State|Place|Tool)$/ { print "engine: " $2 ($3 == "-" ? "" : " Remedy: " $3) }'
}
# Both agents of a gateway report what concerns their common project.
each_line_once() { awk '!seen[$0]++'; }
# The preview needs the supervisor of this bundle's version before that is installed. So it unpacks the packages that are offered.
unpack_supervisor() { # FOLDER
  local package deb
  deb=$([ -z "$DEBS" ] || ! $PACKAGES || deb_of understudy-node)
  [ -n "$deb" ] && ! older understudy-node "$deb" && ! same_package understudy-node "$deb" || return 0
  for package in understudy-node understudy-runtime; do
    deb=$(deb_of "$package")
    if [ -n "$deb" ] && ! same_package "$package" "$deb"; then dpkg-deb --extract "$deb" "$1" || return 0; fi
  done
  [ -d "$1/opt/understudy/runtime" ] || ln -s /opt/understudy/runtime "$1/opt/understudy/runtime"
  # The folder's file system may be full, or forbid programs.
  if "$1/opt/understudy/runtime/bin/java" -version &>/dev/null; then export UNDERSTUDY_HOME=$1/opt/understudy; fi
}
preview_engine() { # GATEWAY
  ! grep -qs '^node ' "$BUNDLE/files/etc/understudy/state-$1.conf" || [ -e /sys/fs/cgroup/cgroup.controllers ] ||
    printf '%s\t%s\t%s\n' EngineMissing 'Its state cannot be copied without control groups of version 2.' \
      'boot with systemd.unified_cgroup_hierarchy=1'
  if has_supervisor; then
    bundled "$1" preview || true
  else
    printf 'Changes\tWhat %s runs is checked when the packages have been installed, before the daemon restarts.\t-\n' "${1%.gateway}"
  fi
}
# For setup and cluster apply, which stop at an error before they change anything.
preview_engines() (
  [[ -d /run/systemd/system && -n $(engines "${TARGETS[@]}") ]] && $CHECK || exit 0
  if unpacked=$(mktemp -d /var/tmp/understudy-preview.XXXXXX); then
    trap 'rm -rf "$unpacked"' EXIT
    unpack_supervisor "$unpacked" 2>/dev/null
  fi
  for gateway in $(engines "${TARGETS[@]}"); do preview_engine "$gateway" | tell_findings "$gateway"; done | each_line_once
)

# No failure, because the engine may be installed after the bundle. setup and cluster apply run the doctor next.
tell_engine_problems() {
  local gateway
  $START && ! $CHECK && ! $CODES && [ -z "${UNDERSTUDY_CALLER:-}" ] || return 0
  for gateway in $(engines "${TARGETS[@]}"); do
    "$ENGINE_AGENT" "$gateway" check | tell_findings "$gateway" || true
  done | each_line_once
}

remove_drop_in_folder() { # TARGET: the folder of an engine's drop-in, unless the user has files in it
  if [[ $1 == "$UNITS"/*.d/understudy.conf && -d ${1%/*} ]]; then rmdir --ignore-fail-on-non-empty "${1%/*}"; fi
}
