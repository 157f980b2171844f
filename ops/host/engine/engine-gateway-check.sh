# shellcheck shell=bash disable=SC2154,SC2153,SC2016,SC2317 # This shares its variables with engine-agent.sh, and jq has variables.
# For engine-check.sh beside it, as GATEWAY.gateway: what safety needs of the user's own gateway. Sourced, not run; it replaces checks of an engine.

# On which IB Gateway, TWS and the proxies of those images offer the API.
API_PORTS='400[0-4]|749[6-9]|9000'

finding() { # FINDING SENTENCE REMEDY
  local sentence=${2//he engine/he gateway} remedy=${3//engine.compose/external.compose}
  printf '%s\t%.400s\t%s\n' "$1" "${sentence//[^[:print:]]/ }" "${remedy//engine.units/external.units}"
}
is_gateway() { false; }
place() { :; }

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
  printf 'Tool\tservice=%s\n' "$1"
}

# ---- A service of a compose project

# The settings that ToolSettings knows, as the container gets them. A user name only shows which tool it is.
report_tool() {
  query "$PROJECT" 'services | {service: .key, image: .value.image, $peers} + (.value.environment + supplied // {} | with_entries(select(.value // "" | . != "")
      | if .key | test("_USER(ID|NAME)") then .value = "set" else select(.key | test("((TRADING|DUAL)_MODE|ACTION|TIMEOUT|_CAP|RESTARTS|^SSH_TUNNEL|^CUSTOM_CONFIG|MASTER.*ID)$"; "i")) end))
    | ["Tool", (to_entries[] | select(.value != "") | "\(.key)=\(.value)")] | @tsv' --arg peers "${peers[*]}"
}

# Without jq, which a new host may lack.
check_former_gateways() {
  ! { is_unadopted || { $PREVIEW && has_compose && [[ ${#peers[@]} -gt 0 && ! -e /etc/understudy/engine-$GATEWAY.conf && -n $(living 2>/dev/null) ]]; }; } ||
    finding Unadopted "$own_service is not under the cluster's control yet." "$(is_unadopted && echo understudy login || echo "stop it with docker compose stop")"
}

# Root may not connect either.
check_closed() {
  local name target
  for name in $(living); do
    for target in "$published" $(containers 4 inspect --format "{{range .NetworkSettings.Networks}}$(tr , '\n' <<<"$api_port,$other_ports" | xargs printf '{{.IPAddress}}:%s '){{end}}" "$name"); do
      # Docker's proxy may accept a connection that it cannot pass on, and other ports are open, so only the API's answer counts there.
      timeout 2 bash -c 'exec 3<>"/dev/tcp/${1%:*}/${1##*:}" && [[ $1 != "$2" && $1 == *:$3 ]] || { printf "API\0\0\0\0\11v100..200" >&3 && read -r -n 1 -d "" <&3 && [ -z "$REPLY" ]; }' knock "$target" "$published" "$api_port" 2>/dev/null &&
        finding GateBypassed "Other users than the daemon reach the gateway at $target, and can place orders there during a halt." \
          "remove it from external.other-ports, and run understudy cluster apply; if it was started by hand, run understudy failover, or logout and login"
    done
  done
}

check_network() {
  local open
  [ -n "$SERVICES" ] || { finding EngineMissing "$compose has no service $own_service that runs." "correct external.service"; return; }
  can_override || finding EngineMissing "The gateway needs Docker Compose 2.24.4 or later." "install it; Debian 13 has it as docker-compose"
  [[ $(query "$PROJECT" 'services.value.network_mode // ""') != *:* ]] ||
    finding ToolUnsafe "$own_service shares the network of another container, and needs one of its own." "remove its network_mode"
  open=$(query "$PROJECT" 'services.value.ports[]?.host_ip // empty' | grep -vE '^(127\.|0\.|::1?$)' | grep -vxFf <(hostname -I | tr ' ' '\n') | sort -u | xargs)
  [ -z "$open" ] || finding ToolUnchecked "This host lacks the address $open, so $own_service starts without its ports there." "name an address of this host in $compose"
  report_tool
  if ! $PREVIEW && [[ -e $run/wanted && ! -e $run/starting ]]; then check_closed; fi
}
