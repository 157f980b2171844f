# shellcheck shell=bash disable=SC2154 # What is set in install.sh, uninstall.sh and host.sh is used here.
# For install.sh and uninstall.sh beside it: the agents of trading engines. Sourced, not run.

engines() { printf '%s\n' "$@" | sed -n 's|^/etc/understudy/engine-\(.*\)\.conf$|\1|p' | sort -u; } # TARGET...: their gateways

# A connection outlives its socket. Its end stops the engine, which needs the agent's files.
retire_engine() { # GATEWAY
  local name=understudy-engine-$1
  [ -d /run/systemd/system ] || return 0
  if systemctl is-active --quiet "$name.socket"; then change "unit $name.socket is stopped" systemctl stop "$name.socket"; fi
  if [ -n "$(systemctl list-units --no-legend "$name@*.service")" ]; then change "the engine of $1 is stopped" systemctl stop "$name@*.service"; fi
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
  for gateway in $(engines "${TARGETS[@]}"); do run_unit "understudy-engine-$gateway.socket" true; done
}

# Only warnings, because the engine may be installed after the bundle.
tell_engine_problems() {
  local gateway sentence remedy
  $START && ! $CHECK || return 0
  for gateway in $(engines "${TARGETS[@]}"); do
    while IFS=$'\t' read -r _ sentence remedy; do
      echo "warning: $sentence Remedy: $remedy"
    done < <(/etc/understudy/engine-agent.sh "$gateway" check || true)
  done
}

remove_drop_in_folder() { # TARGET: the folder of an engine's drop-in, unless the user has files in it
  if [[ $1 == "$UNITS"/*.d/understudy.conf && -d ${1%/*} ]]; then rmdir --ignore-fail-on-non-empty "${1%/*}"; fi
}
