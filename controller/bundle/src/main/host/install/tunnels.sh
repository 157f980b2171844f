# shellcheck shell=bash
# For install.sh beside it: it changes WireGuard interfaces in place, and removes none before the remaining one carries its traffic. Sourced,
# not run; needs host.sh, and of install.sh TARGETS, FORMER, CHANGED, START, FIREWALL, FORCE, FORCE_SUBNET and enable.

# The last handshake of a healthy tunnel is never older.
HANDSHAKE_MAX=180

is_up() { [ -e "/sys/class/net/$1" ]; }
preferred() { # FOLDER INTERFACE...: the one whose routes win
  local folder=$1 each
  shift
  for each; do
    if grep -q '^PostUp = .* metric 100 ' "$folder/etc/wireguard/$each.conf" 2>/dev/null; then echo "$each"; fi
  done
}
# conf_peers FILE: a line for each peer: public key, pre-shared key, allowed address, keepalive, endpoint or -, name.
conf_peers() {
  awk 'function flush() { if (key != "") print key, shared, allowed, alive, endpoint, name; key = ""; shared = "(none)"; alive = "off"; endpoint = "-" }
    /^# / { comment = $2 } /^\[/ { flush(); name = comment }
    /^PublicKey/ { key = $3 } /^PresharedKey/ { shared = $3 } /^AllowedIPs/ { allowed = $3 } /^PersistentKeepalive/ { alive = $3 } /^Endpoint/ { endpoint = $3 }
    /^# Endpoint = / { endpoint = $4 }
    END { flush() }' "$1"
}
# heard INTERFACE FIELD VALUE: whether a peer with that key (1) or address (4) was heard lately.
heard() {
  wg show "$1" dump 2>/dev/null | awk -v now="$(date +%s)" -v max=$HANDSHAKE_MAX -v field="$2" -v value="$3" \
    'NR > 1 && $field == value && now - $5 <= max { found = 1 } END { exit !found }'
}

# all_routes: those of all tables, where each address of the host has one too. A host that lacks ip has no tunnel of ours yet.
all_routes() {
  if command -v ip >/dev/null; then
    ip -4 -o route show table all
  else
    awk '$1 == "|--" { network = $2 } $1 ~ /^\// && $3 ~ /^(UNICAST|LOCAL)$/ { print network $1 }' /proc/net/fib_trie
  fi
}
# overlap SUBNET INTERFACE...: prints the first address or route that overlaps the subnet and belongs to none of these interfaces. A prefix
# of less than 8 bits is a default route, or a part of one as VPNs set them. The doctor's SubnetCheck has the same rule.
overlap() {
  all_routes | awk -v subnet="$1" -v own=" ${*:2} " '
    function bits(network, parts) { return split(network, parts, "/") == 2 ? parts[2] + 0 : 32 }
    function prefix(network, kept, parts) {
      split(network, parts, "[./]")
      return int((((parts[1] * 256 + parts[2]) * 256 + parts[3]) * 256 + parts[4]) / 2 ^ (32 - kept))
    }
    {
      network = $1 == "local" ? $2 : $1; device = ""
      for (i = 1; i < NF; i++) if ($i == "dev") device = $(i + 1)
      if (found || network !~ /^[0-9]/ || bits(network) < 8 || (device != "" && index(own, " " device " "))) next
      shared = bits(network) < bits(subnet) ? bits(network) : bits(subnet)
      if (prefix(network, shared) == prefix(subnet, shared)) found = network (device == "" ? "" : " on " device)
    }
    END { if (found) print found }'
}
# nothing_new_is_dropped SUBNET: whether the host has that subnet already, and does not get our firewall only now.
nothing_new_is_dropped() {
  [ -e "$INSTALLED" ] && [ "$(json_text "$INSTALLED" subnet)" = "$1" ] && [[ $FIREWALL == none || ! -e $FIREWALL_DROP_INS/none.conf ]]
}
# The firewall drops the subnet's addresses on all other interfaces, ssh included. Where it does so already, a refusal would only hold up
# an upgrade or new keys.
check_subnet() {
  local subnet own found sentence
  subnet=$(json_text "$BUNDLE/files$INSTALLED" subnet)
  mapfile -t own < <(tunnels "${TARGETS[@]}" "${FORMER[@]}")
  found=$(overlap "$subnet" "${own[@]}")
  [ -n "$found" ] || return 0
  sentence="the tunnel's subnet $subnet overlaps this host's $found, and the firewall drops these addresses outside the tunnel, also for ssh; choose another tunnel.subnet in cluster.yaml and render again"
  $FORCE_SUBNET || nothing_new_is_dropped "$subnet" ||
    fail "$sentence, or add --force-subnet if nothing there uses an address of $subnet"
  advise warning "$sentence"
}

# Before another interface is preferred, or one removed, the remaining one must reach the same peers.
check_handshakes() {
  local now next kept present key allowed endpoint name silent=()
  mapfile -t present < <(tunnels "${FORMER[@]}")
  mapfile -t kept < <(tunnels "${TARGETS[@]}")
  now=$(preferred '' "${present[@]}") next=$(preferred "$BUNDLE/files" "${kept[@]}")
  if $FORCE || [ -z "$now" ] || ! is_up "$now"; then return 0; fi
  if [ "$now" = "$next" ] && [ -z "$(comm -23 <(printf '%s\n' "${present[@]}" | sort) <(printf '%s\n' "${kept[@]}" | sort))" ]; then return 0; fi
  is_up "$next" || fail "$next, which this bundle prefers, is not up here; install the bundle of the previous stage first, or add --force"
  while read -r key _ allowed _ endpoint name; do
    # An operator's device, OPERATOR.DEVICE, can have only one of the two tunnels.
    if [[ $name == *.* ]]; then continue; fi
    if [ "$endpoint" != - ] || heard "$now" 4 "$allowed"; then heard "$next" 1 "$key" || silent+=("$name"); fi
  done < <(conf_peers "$BUNDLE/files/etc/wireguard/$next.conf")
  [ ${#silent[@]} -eq 0 ] ||
    fail "$next, which this bundle prefers, has not heard from ${silent[*]} for $HANDSHAKE_MAX s; install the previous stage on that host and check \`wg show $next\`, or add --force"
}

live_differs() { # INTERFACE: whether the kernel's keys, peers or port differ from the file
  local file=/etc/wireguard/$1.conf port
  port=$(sed -n 's/^ListenPort = //p' "$file")
  # Compare public keys: the file may contain another encoding of the same private key.
  [ "$(wg show "$1" public-key)" = "$(sed -n 's/^PrivateKey = //p' "$file" | wg pubkey)" ] || return 0
  [ -z "$port" ] || [ "$(wg show "$1" listen-port)" = "$port" ] || return 0
  ! cmp -s <(conf_peers "$file" | cut -d' ' -f1-4 | sort) <(wg show "$1" dump | awk 'NR > 1 { print $1, $2, $4, $8 }' | sort)
}
wanted_routes() { sed -n 's|^PostUp = ip route replace \([0-9.]*\)/32 dev %i metric \([0-9]*\) .*|\1 \2|p' "/etc/wireguard/$1.conf" | sort; }
live_routes() { ip -4 route show dev "$1" | sed -n 's/^\([0-9.]*\) .*metric \([0-9]*\).*/\1 \2/p' | sort; }

apply_tunnel() { # INTERFACE: in place, so that nothing that runs through it is interrupted
  local name=$1 file=/etc/wireguard/$1.conf line route
  wg syncconf "$name" <(wg-quick strip "$name")
  ip link set dev "$name" mtu "$(sed -n 's/^MTU = //p' "$file")"
  ip -4 address replace "$(sed -n 's/^Address = //p' "$file")" dev "$name"
  while read -r line; do bash -c "${line//%i/$name}" </dev/null; done < <(sed -n 's/^PostUp = //p' "$file")
  while read -r route; do ip -4 route del "${route% *}/32" dev "$name" metric "${route#* }"; done < <(comm -13 <(wanted_routes "$name") <(live_routes "$name"))
}

put_tunnels_into_force() {
  local name
  while read -r name; do
    enable "wg-quick@$name.service"
    if ! $START; then
      continue
    elif ! is_up "$name"; then
      change "tunnel $name is up" systemctl start "wg-quick@$name.service"
    elif among "/etc/wireguard/$name.conf" "${CHANGED[@]}" || live_differs "$name" || ! cmp -s <(wanted_routes "$name") <(live_routes "$name"); then
      change "tunnel $name runs with its file's keys, peers and routes" apply_tunnel "$name"
    fi
  done < <(tunnels "${TARGETS[@]}")
}
