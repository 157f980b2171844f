#!/usr/bin/env bash
# Sets the endpoints that are names, which stand as comments in the tunnels' files, and sets one again while its peer is silent. Each peer
# has a process of its own, so a name that does not resolve delays no other. Run by understudy-tunnel-names.service, or by the tunnel's
# container; both start it again when the files change.
set -euo pipefail
shopt -s nullglob

# Seconds. The last handshake of a healthy tunnel is never older.
HANDSHAKE_MAX=150
RESOLVE_MAX=30
POLL_PAUSE=2
RESOLVE_PAUSE=5

# silent INTERFACE KEY: whether the interface is up, has that peer, and has not heard from it lately.
silent() {
  local key handshake
  while read -r key handshake; do
    # A handshake is in the future after the clock was set back.
    if [ "$key" = "$2" ] && ((EPOCHSECONDS - handshake > HANDSHAKE_MAX || handshake - EPOCHSECONDS > HANDSHAKE_MAX)); then return 0; fi
  done < <(wg show "$1" latest-handshakes 2>/dev/null)
  return 1
}

set_endpoint() { # INTERFACE KEY NAME:PORT; prints the result
  local error
  if error=$(WG_ENDPOINT_RESOLUTION_RETRIES=0 timeout --foreground $RESOLVE_MAX wg set "$1" peer "$2" endpoint "$3" 2>&1); then
    echo "Resolved interface=$1 name=$3 address=$(wg show "$1" endpoints | awk -v key="$2" '$1 == key { print $2 }')"
  else
    echo "Could not resolve interface=$1 name=$3 reason=${error:-no answer within $RESOLVE_MAX s}"
  fi
}

follow() { # INTERFACE KEY NAME:PORT
  local result logged=''
  while :; do
    if silent "$1" "$2"; then
      result=$(set_endpoint "$@")
      [ "$result" = "$logged" ] || echo "$result"
      logged=$result
      sleep $RESOLVE_PAUSE
    else
      sleep $POLL_PAUSE
    fi
  done
}

for file in /etc/wireguard/wg[01].conf; do
  name=${file##*/}
  while read -r key endpoint; do
    follow "${name%.conf}" "$key" "$endpoint" </dev/null &
  done < <(awk '/^PublicKey = / { key = $3 } /^# Endpoint = .* is set by / { print key, $4 }' "$file")
done
# None of them ends by itself. If one does, all are started again.
wait -n || true
exit 1
