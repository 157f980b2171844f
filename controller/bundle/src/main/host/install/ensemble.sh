# shellcheck shell=bash
# For install.sh beside it: it restarts a ZooKeeper server only while all others serve, and gives a node another session timeout only
# when all servers grant it. Sourced, not run; needs host.sh, and of install.sh FORCE and RESTART_ZOOKEEPER.

ZOO_CFG=/etc/understudy-zookeeper/zoo.cfg
# Seconds until a restarted server serves again: Java's start and an election.
SERVING_MAX=60

voters() { sed -n 's/^server\.\([0-9]*\)=.*/\1/p' "$ZOO_CFG"; }
session_timeout() { sed -n 's/^ *"session-timeout-millis" : \([0-9]*\).*/\1/p' "$1"; } # HOST.JSON
# server_findings [OPTION...]: the doctor's, as lines of a finding and a host. A node's doctor asks all servers, a witness's its own.
server_findings() {
  { understudy cluster doctor -o json "$@" </dev/null 2>/dev/null || true; } | tr '\n' ' ' | { grep -o '{[^{}]*}' || true; } |
    sed -n 's/.*"finding" *: *"\([^"]*\)".*"subject" *: *"ZooKeeper on \([^"]*\)".*/\1 \2/p'
}
hosts_with() { sed -n "s/^$1 //p" | uniq; } # FINDING: of such lines
# serving: the hosts whose servers answered and serve.
serving() { server_findings | hosts_with Healthy; }

# grows: this was the only server, and has not yet been restarted to meet the new ones. It then serves although none of them does.
grows() { [[ $(voters | wc -l) -gt 1 && $(serving) == "$(installed_host)" && -e $BUNDLE/files$UNITS/understudyd.service ]]; }

# ask_for_timeout MILLISECONDS: server_findings for that session timeout.
ask_for_timeout() {
  local manifest
  manifest=$(mktemp)
  sed "s/\(\"session-timeout-millis\" : \)[0-9]*/\1$1/" "$INSTALLED" >"$manifest"
  server_findings --host-file "$manifest"
  rm -f "$manifest"
}
# A server shortens the session of a node that connects with more than it grants. That session could end before the node's lease does.
check_session_timeout() {
  local now next findings refusing step keep
  if $FORCE || [[ ! -e $INSTALLED || ! -e $ZOO_CFG || ! -e $BUNDLE/files$ZOO_CFG ]]; then return 0; fi
  now=$(session_timeout "$INSTALLED") next=$(session_timeout "$BUNDLE/files$INSTALLED")
  [ "$now" != "$next" ] || return 0
  step="the session timeout changes from $now to $next ms" keep="keep it for now with timings.session-timeout: ${now}ms in cluster.yaml"
  ! $CHECK || say Timeout "note: $step"
  [ -e "$BUNDLE/files$UNITS/understudyd.service" ] || return 0
  findings=$(ask_for_timeout "$next")
  # A shorter one is safe with any server, and is the way back if a host is lost halfway.
  ((next < now || $(hosts_with Healthy <<<"$findings" | wc -l) >= $(voters | wc -l))) ||
    fail "$step, but not all ZooKeeper servers are known to serve; see sudo understudy cluster doctor, or $keep"
  refusing=$(hosts_with SessionTimeoutOther <<<"$findings" | xargs)
  [ -z "$refusing" ] || fail "$step, which the ZooKeeper server on $refusing does not grant; see sudo understudy cluster doctor, or $keep"
}

# may_restart_zookeeper: the others keep their quorum without this server, or an operator allows it.
may_restart_zookeeper() {
  local all answered
  if $RESTART_ZOOKEEPER; then return 0; fi
  all=$(voters | wc -l) answered=$(serving | wc -l)
  # Nobody stands in for a single server, so an operator chooses the moment.
  [ "$all" -ne 1 ] && [ "$answered" -ge "$all" ]
}
restart_zookeeper() { # UNIT
  local end=$((SECONDS + SERVING_MAX)) answered
  systemctl restart "$1"
  # A single server is a trial set-up, and the doctor needs host.json.
  [[ -n $(voters) && -e $INSTALLED ]] || return 0
  while ((SECONDS < end)); do
    mapfile -t answered < <(serving)
    if among "$(installed_host)" "${answered[@]}"; then return 0; fi
    sleep 1
  done
  fail "the ZooKeeper server was restarted and does not serve after $SERVING_MAX s; restart no other one until it does, and check journalctl -u understudy-zookeeper"
}
