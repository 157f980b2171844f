# shellcheck shell=bash
# For install.sh beside it: it restarts a ZooKeeper server only while all others serve, and changes the session timeout on no single host. Sourced,
# not run; needs host.sh, and of install.sh FORCE and RESTART_ZOOKEEPER.

ZOO_CFG=/etc/understudy-zookeeper/zoo.cfg
# Seconds until a restarted server serves again: Java's start and an election.
SERVING_MAX=60

voters() { sed -n 's/^server\.\([0-9]*\)=.*/\1/p' "$ZOO_CFG"; }
session_timeout() { sed -n "s/^$1SessionTimeout=//p" "$2"; } # min|max FILE
# serving: the hosts whose servers answered and serve. The doctor of a node asks all of them, that of the witness its own.
serving() {
  { understudy cluster doctor -o json </dev/null 2>/dev/null || true; } | tr '\n' ' ' | { grep -o '{[^{}]*}' || true; } |
    sed -n '/"finding" *: *"Healthy"/s/.*"subject" *: *"ZooKeeper on \([^"]*\)".*/\1/p' | uniq
}

# grows: this was the only server, and has not yet been restarted to meet the new ones. It then serves although none of them does.
grows() { [[ $(voters | wc -l) -gt 1 && $(serving) == "$(installed_host)" && -e $BUNDLE/files$UNITS/understudyd.service ]]; }

# A node refuses a timeout other than the one of its lease, and servers must not disagree about it.
check_session_timeout() {
  local now next
  if $FORCE || [ ! -e "$ZOO_CFG" ] || [ ! -e "$BUNDLE/files$ZOO_CFG" ]; then return 0; fi
  now=$(session_timeout min "$ZOO_CFG") next=$(session_timeout min "$BUNDLE/files$ZOO_CFG")
  # The node of a single server has the maximum, and keeps it after the cluster has grown, until it restarts.
  if [ "$now" = "$next" ]; then
    now=$(session_timeout max "$ZOO_CFG") next=$(session_timeout max "$BUNDLE/files$ZOO_CFG")
  fi
  [ "$now" = "$next" ] ||
    fail "this bundle changes the session timeout from $now to $next ms, which all hosts must do together; while markets are closed, stop understudyd on all nodes (systemctl stop understudyd, which logs out), then run install.sh --force --restart-zookeeper on every host"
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
