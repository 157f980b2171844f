#!/usr/bin/env bash
# Does for understudyd what needs root: the daemon itself has no rights over the network. Run by understudy-tunnel@.service,
# one connection each: reads one line, answers, and exits.
#
#   allowed-ips, latest-handshakes   the table of that name of `wg show all`; neither contains a secret
#   cut SECONDS                      for a drill: no traffic passes the tunnels for 1 to 300 seconds. The kernel
#                                    keeps the time, so the cut ends even if every program dies; a reboot ends it too
#
# An answer that begins with "error: " explains why nothing was done.
set -euo pipefail

refuse() { # SENTENCE
  echo "error: $*"
  exit 0
}

cut_tunnels() { # SECONDS
  nft -f - <<EOF
table inet understudy_drill
delete table inet understudy_drill
table inet understudy_drill {
  set cut_tunnels {
    type ifname
    flags timeout
    elements = { "wg0" timeout $1s, "wg1" timeout $1s }
  }
  chain on_prerouting {
    type filter hook prerouting priority raw
    iifname @cut_tunnels drop
  }
  chain on_output {
    type filter hook output priority raw
    oifname @cut_tunnels drop
  }
}
EOF
}

IFS= read -r -t 5 -n 64 line || refuse "received no complete line within 5 s"
case $line in
  allowed-ips | latest-handshakes)
    table=$(wg show all "$line") || refuse "wg show all $line failed; is WireGuard up on this host?"
    printf '%s\n' "$table"
    ;;
  'cut '*)
    seconds=${line#cut }
    if ! [[ $seconds =~ ^[1-9][0-9]{0,2}$ ]] || ((seconds > 300)); then refuse "cut '$seconds' (expected: 1 to 300 seconds)"; fi
    cut_tunnels "$seconds" || refuse "nft rejected the rules; does this kernel have nf_tables?"
    echo "<4>Blocking all tunnel traffic for $seconds s at the request of understudyd" >&2
    echo "cut for $seconds s"
    ;;
  *) refuse "unknown request '$line' (expected: allowed-ips, latest-handshakes or cut SECONDS)" ;;
esac
