#!/bin/bash
# Finds the host's own firewall: an input chain of another nftables table that refuses by default. While there is one, the table
# inet understudy leaves the ports of other programs to it. Run it as root.
#
#   own-firewall.sh versions      prints the IP versions that have such a firewall
#   own-firewall.sh watch RULES   keeps the set own_firewall of the table inet understudy equal to them, and loads RULES, a
#                                 firewall.nft, when that table is gone. It does the same as keep, too
#   own-firewall.sh keep          on a node, loads /etc/understudy/gate.nft whenever the table inet understudy_gate is gone
#   own-firewall.sh close         empties that set
#   own-firewall.sh check RULES   prints what such a firewall seems to block of that which RULES lets in: for each
#                                 obstacle a sentence, a tab, and the missing rule, or the command of iptables that adds it
set -euo pipefail
export PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C

SET='inet understudy own_firewall'
DROP_INS=/etc/systemd/system/understudy-firewall.service.d
GATE=/etc/understudy/gate.nft
SECONDS_BETWEEN_FREQUENT_POLLS=5
SECONDS_BETWEEN_POLLS=60

# After the start, because the monitor misses what happens meanwhile, and after a failure, which causes no event.
poll_frequently() { frequent_until=$((SECONDS + SECONDS_BETWEEN_POLLS)); }

# Without the elements of named sets, of which a block list has very many, and without nft's warning about each table of iptables-nft.
listed() { { nft --terse --stateless "list $1" 2>&1 >&4 | sed '/^# Warning/d' >&2; } 4>&1; } # WHAT
ruleset() { listed ruleset; }

# For awk: what the rule in this line does with every packet that reaches it: "refuse", "accept", or "" if it has a condition.
# shellcheck disable=SC2016 # awk expands it
VERDICT='
  function verdict(family, rule) {
    rule = $0
    gsub(/"[^"]*"/, "", rule)
    gsub(/\t| comment|counter|log( prefix)?( level [a-z]+)?/, "", rule)
    # In a table for both IP versions, a reject with the ICMP of one passes the other.
    if (rule ~ /^ *(drop|reject( with icmpx .*)?) *$/ || (family != "inet" && rule ~ /^ *reject with icmp/)) return "refuse"
    return rule ~ /^ *accept *$/ ? "accept" : ""
  }'

# Reads a ruleset, and prints "FAMILY TABLE CHAIN" of each such chain.
firewalls() {
  awk "$VERDICT"'
    /^table / { family = $2; table = $2 " " $3; counts = $2 ~ /^(inet|ip|ip6)$/ && table !~ /^inet understudy(_drill)?$/ }
    /^\tflags .*dormant/ { counts = 0 }
    /^\tchain / { chain = $2; input = policy = last = 0 }
    /^\t\ttype filter hook input / { input = 1; policy = /policy drop;/; next }
    /^\t\t/ {
      if (verdict(family) == "refuse") last = 1
      if (verdict(family) == "accept" && !last) input = 0
    }
    /^\t}/ { if (counts && input && (policy || last)) print table, chain; input = 0 }' | sort -u
}

versions() {
  ruleset | firewalls | awk '$1 != "ip6" { print "ipv4" } $1 != "ip" { print "ipv6" }' | sort -u | paste -sd,
}

# Files of rules often begin with "flush ruleset".
restore() { # TABLE RULES
  if nft list table inet "$1" >/dev/null 2>&1; then return 0; fi
  if nft -f "$2"; then echo "Loaded the table inet $1 again, because it was gone"; else poll_frequently; fi
}
restore_gate() { [ ! -e "$GATE" ] || restore understudy_gate "$GATE"; }

# Rules that cannot be read count as none. Without the set, as with ufw, there is nothing to do.
follow() {
  local present wanted
  present=$(nft "list set $SET" 2>/dev/null) || return 0
  present=$(grep -o 'ipv[46]' <<<"$present" | sort | paste -sd,) || present=''
  wanted=$(versions) || { wanted='' && poll_frequently; }
  [ "$wanted" != "$present" ] || return 0
  if nft "flush set $SET${wanted:+; add element $SET { $wanted \}}"; then
    echo "Left other programs' ports to the host's own firewall versions=${wanted:-none}"
  else
    poll_frequently
  fi
}

# It also checks without an event, and each second when the monitor has ended.
on_changes() { # COMMAND...
  exec 3< <(exec nft monitor)
  poll_frequently
  while :; do
    "$@"
    if read -r -t $((SECONDS < frequent_until ? SECONDS_BETWEEN_FREQUENT_POLLS : SECONDS_BETWEEN_POLLS)) -u 3 _; then
      # One change has many lines.
      read -r -t 0.05 -N 1000000 -u 3 _ || true
    elif [ $? -le 128 ]; then
      sleep 1
    fi
  done
}

restore_all() { # RULES
  restore_gate
  # A drop-in says that the host shall not have the table.
  [[ -e $DROP_INS/ufw.conf || -e $DROP_INS/none.conf ]] || restore understudy "$1"
  follow
}
watch() { on_changes restore_all "$1"; } # RULES
keep() { on_changes restore_gate; }

close() { ! nft "list set $SET" >/dev/null 2>&1 || nft "flush set $SET"; }

# admitting CHAIN: reads a table, and prints the rules that may let something in, of that chain and of those that it leads to.
# No packet reaches a rule behind one that refuses everything. A named map may lead to any chain, but Docker's only forward.
admitting() {
  awk -v first="$1" "$VERDICT"'
    function visit(name, count, words, i, other) {
      if (seen[name]++) return
      printf "%s", rules[name]
      count = split(rules[name], words, /[ ,\t\n]+/)
      for (i = 1; i < count; i++) if (words[i] ~ /^(jump|goto)$/) visit(words[i + 1])
      if (rules[name] ~ /vmap @/) for (other in mapped) if (mapped[other]) visit(other)
    }
    /^table / { family = $2 }
    /^\tchain / { chain = $2; reached = 1; mapped[chain] = tolower(chain) !~ /docker|forward/ }
    /^\t\ttype .* hook / { mapped[chain] = 0; next }
    /^\t}/ || (/^\t\t[^\t]/ && verdict(family) == "refuse") { reached = 0 }
    reached && /^\t\t/ {
      sub(/ comment ".*"$/, "")
      if (/[ \t](accept|jump|goto|vmap)( |,|$)/) rules[chain] = rules[chain] $0 "\n"
    }
    END { visit(first) }'
}

# admits_port PORT: reads such rules. A named set may hold any port.
admits_port() {
  awk -v port="$1" '
    /udp/ && match($0, /(udp|th) dport (vmap )?(\{[^}]*\}|[^ ]+)/) {
      ports = substr($0, RSTART, RLENGTH)
      if (ports ~ /@/) found = 1
      count = split(ports, words, /[ ,]+/)
      for (i = 1; i <= count; i++) {
        ends = split(words[i], range, "-")
        if (words[i] ~ /^[0-9]/ && range[1] + 0 <= port + 0 && port + 0 <= range[ends] + 0) found = 1
      }
    }
    END { exit !found }'
}

# obstacle "FAMILY TABLE CHAIN" WHAT RULE MATCH...: with the rule for nftables, or with a command of iptables for each MATCH.
# iptables misreads some rules that nft adds to its table, and would then save them as rules that accept everything.
obstacle() {
  local sentence="The table ${1% *} seems to block $2." program match commands=''
  case $1 in
    'ip filter INPUT') program=iptables ;;
    'ip6 filter INPUT') program=ip6tables ;;
    *) printf '%s\t%s\n' "$sentence" "$3"; return ;;
  esac
  for match in "${@:4}"; do commands+="${commands:+ && }sudo $program -I INPUT $match -j ACCEPT"; done
  printf '%s A rule of %s lasts only until a reboot, unless you save it.\t%s\n' "$sentence" "$program" "$commands"
}

check() { # RULES
  local chains chain rules port ports subnet bridge
  ports=$(sed -n 's/^ *udp dport { \(.*\) } accept comment "WireGuard"$/\1/p' "$1" | tr -d ,)
  subnet=$(sed -n 's/^ *ip saddr \([0-9./]*\) drop .*/\1/p' "$1")
  chains=$(ruleset | firewalls)
  while read -r chain; do
    [ -n "$chain" ] || continue
    # IPv6 matters only for WireGuard's port, and only if a peer has such an endpoint: the tunnel carries IPv4.
    [[ $chain != 'ip6 '* ]] || grep -qs '^Endpoint = \[' "${1%/*}"/../wireguard/wg[01].conf || continue
    rules=$(listed "table ${chain% *}" | admitting "${chain##* }")
    for port in $ports; do
      admits_port "$port" <<<"$rules" || obstacle "$chain" "WireGuard's port $port" "udp dport $port accept" "-p udp --dport $port"
    done
    [[ $chain != 'ip6 '* ]] || continue
    if grep -q '^ *ip saddr {.* accept' "$1" && ! grep -qE "iif(name)? [^!]*(\"wg[01*]\"|@)|ip saddr [^!]*$subnet" <<<"$rules"; then
      obstacle "$chain" 'the tunnel' 'iifname { "wg0", "wg1" } accept' '-i wg0' '-i wg1'
    fi
    sed -n 's/^ *iifname "\([^"]*\)" .* ip daddr [0-9.]* tcp dport \([0-9]*\) accept .*/\1 \2/p' "$1" |
      while read -r bridge port; do
        grep -qF "\"$bridge\"" <<<"$rules" ||
          obstacle "$chain" "the containers of \"$bridge\"" "iifname \"$bridge\" tcp dport $port accept" "-i $bridge -p tcp --dport $port"
      done
  done <<<"$chains"
}

case ${1:-}:$# in
  versions:1 | watch:2 | keep:1 | close:1 | check:2) "$@" ;;
  *)
    echo "own-firewall.sh: expected versions, watch RULES, keep, close, or check RULES" >&2
    exit 2
    ;;
esac
