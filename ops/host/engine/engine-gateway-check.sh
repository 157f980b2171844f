# shellcheck shell=bash disable=SC2154,SC2153,SC2016,SC2317 # This shares its variables with engine-agent.sh, and jq has variables.
# For engine-check.sh beside it, as GATEWAY.gateway: what safety needs of the user's own gateway. Sourced, not run; it replaces checks of an engine.
# The names of the settings are those of ib-gateway-docker with IBC or ibcontroller, of ibg-controller, and of IBGA. No value is ever shown.

# On which IB Gateway, TWS and the proxies of those images offer the API.
API_PORTS='400[0-4]|749[6-9]|9000'
BY_HAND="give it ExistingSessionDetectedAction=primaryoverride, the master client id 10007, and no new login after a missed second factor"

finding() { # FINDING SENTENCE REMEDY
  local sentence=${2//he engine/he gateway} remedy=${3//engine.compose/external.compose}
  printf '%s\t%.400s\t%s\n' "$1" "${sentence//[^[:print:]]/ }" "${remedy//engine.units/external.units}"
}
is_gateway() { false; }
left_behind() { :; }

# ---- Units

check_end() { # SERVICE
  local group port
  if [[ $(property ExecStart "$1") =~ (docker|podman|compose)\ (run|start|up|compose|-) ]]; then
    finding ToolUnsafe "$1 starts a container, whose address the firewall cannot close." "declare its compose file as external.compose instead"
  fi
  group=$(property ControlGroup "$1")
  [ -z "$group" ] || for port in $(ss -Hltn --cgroup | grep -F "cgroup:$group" | awk '{ sub(/.*:/, "", $4); print $4 }' | grep -xE "$API_PORTS" | sort -u); do
    [ "$port" = "${published#*:}" ] ||
      finding GateBypassed "$1 also listens on port $port, where any local user can place orders during a halt." "let its API listen only on ${published#*:}, without a proxy"
  done
  finding ToolUnchecked "The doctor cannot read the settings of a tool that runs as a unit." "$BY_HAND"
}

# ---- A service of a compose project

# Prints the first of these variables that has a value, as NAME=VALUE in lower case, or else the first name.
setting() { # NAME...
  query "$PROJECT" 'services.value.environment // {} | . as $all | $names | split(" ") | (map(select($all[.] // "" | . != "")) + .)[0]
    | "\(.)=\($all[.] // "" | ascii_downcase)"' --arg names "$*"
}
is_set() { [[ $(setting "$@") == *=?* ]]; } # NAME...
# Reports a setting whose value matches.
refuse() { # FINDING PATTERN CONSEQUENCE VALUE NAME...
  local found
  found=$(setting "${@:5}")
  [[ ! ${found#*=} =~ ^($2)$ ]] || finding "$1" "With its ${found%%=*}, $own_service $3." "set ${found%%=*}=$4 for that service"
}
# Reports a setting that has any other value.
expect() { # FINDING VALUE CONSEQUENCE NAME
  [ "$(setting "$4")" = "$4=$2" ] || refuse "$1" '.*' "$3" "$2" "$4"
}

check_settings() {
  local session=EXISTING_SESSION_DETECTED_ACTION master=TWS_MASTER_CLIENT_ID level=ToolSetting again='logs in again and again, which can lock the user'
  [ ${#peers[@]} -eq 0 ] || level=ToolUnsafe
  refuse ToolUnsafe 'yes|both' 'offers its API on another host, where a halt does not hold' no SSH_TUNNEL
  refuse ToolUnsafe 'both' 'runs a second login that no node controls' 'live (or paper)' TRADING_MODE IBC_TRADING_MODE
  refuse ToolUnsafe yes 'runs a second login that no node controls' no DUAL_MODE
  if is_set IB_USERNAME; then
    finding ToolSetting "IBGA always takes a session back, and sets no master client id." "set Master API client ID to 10007 in its windows on each node, or the node cannot read fills"
    return
  elif [ "$(setting CUSTOM_CONFIG)" = CUSTOM_CONFIG=yes ] || ! is_set {TWS,IBC}_USERID{,_FILE}; then
    finding ToolUnchecked "The doctor cannot read the settings of the tool in $own_service." "$BY_HAND"
    return
  elif is_set IBC_USERID{,_FILE}; then
    session=IBC_EXISTING_SESSION_ACTION master=IBKR_MASTER_API_CLIENT_ID
    [[ $(setting IBC_RESTART_CAP) =~ =[012]$ ]] || refuse ToolSetting '.*' 'may submit a password more than three times in one start' 2 IBC_RESTART_CAP
  fi
  expect "$level" primaryoverride 'would keep its session against the next leader, or not take it over' "$session"
  expect ToolSetting 10007 'shows the node no fills, so each fill during a takeover needs an operator' "$master"
  refuse ToolSetting 'yes|true' "$again" no RELOGIN_AFTER_TWOFA_TIMEOUT IBC_RELOGIN_AFTER_MFA_TIMEOUT
  refuse ToolSetting restart "$again" exit TWOFA_TIMEOUT_ACTION IBC_MFA_TIMEOUT_ACTION
  refuse ToolSetting '0*[1-9][0-9]*' "$again" 0 CCP_LOCKOUT_MAX_JVM_RESTARTS
}

# Root may not connect either.
check_closed() {
  local name target
  for name in $(living); do
    for target in "$published" $(containers 4 inspect --format "{{range .NetworkSettings.Networks}}{{.IPAddress}}:$api_port {{end}}" "$name"); do
      # Docker's proxy may accept a connection that it cannot pass on, so only an answer counts there.
      timeout 2 bash -c 'exec 3<>"/dev/tcp/${1%:*}/${1##*:}" && [ "$1" != "$2" ] || { printf "API\0\0\0\0\11v100..200" >&3 && read -r -n 1 -d "" _ <&3; }' knock "$target" "$published" 2>/dev/null &&
        finding GateBypassed "Other users than the daemon reach the gateway at $target, and can place orders there during a halt." \
          "understudy cluster apply; if it was started by hand, run understudy failover, or logout and login"
    done
  done
}

check_network() {
  local open
  if [ -z "$SERVICES" ]; then
    finding EngineMissing "$compose has no service $own_service that runs." "correct external.service"
    return
  fi
  can_override || finding EngineMissing "The gateway needs Docker Compose 2.24.4 or later." "install it; Debian 13 has it as docker-compose"
  [[ $(query "$PROJECT" 'services.value.network_mode // ""') != *:* ]] ||
    finding ToolUnsafe "$own_service shares the network of another container, and needs one of its own." "remove its network_mode"
  open=$(query "$PROJECT" 'services.value.ports[]? | select(.host_ip // "" | test("^(127\\.|::1$)") | not).target' | grep -xE "$API_PORTS|$api_port" | xargs)
  [ -z "$open" ] || finding ToolSetting "$compose publishes the API ($open) on all addresses. The node does not, but a start by hand would." \
    "put 127.0.0.1: before those ports, or remove them"
  open=$(query "$PROJECT" 'services.value.ports[]?.host_ip // empty' | grep -vE '^(127\.|0\.|::1?$)' | grep -vxFf <(hostname -I | tr ' ' '\n') | sort -u | xargs)
  [ -z "$open" ] || finding ToolUnchecked "This host lacks the address $open, so $own_service starts without its ports there." "name an address of this host in $compose"
  check_settings
  if ! $PREVIEW && [[ -e $run/wanted && ! -e $run/starting ]]; then check_closed; fi
}
