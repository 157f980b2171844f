# One fault is one message: what follows from another alert is kept quiet while that one fires. An alert that keeps another one quiet has to
# fire no later than that one, which is why the followers wait longer.
inhibit_rules:
  # A node that is away explains what the others miss.
  - source_matchers: [alertname="NodeDown"]
    target_matchers: [alertname=~"StandbyNotReady|QuorumAtRisk|TunnelStale|PeerUnreachable|TakeoverHappened|MonitoringDown|ClockSkew"]
    equal: [cluster]
  # A witness that is away has no disk metrics either.
  - source_matchers: [alertname=~"QuorumAtRisk|QuorumLost"]
    target_matchers: [alertname="MonitoringDown", job="understudy-witness"]
    equal: [cluster]
  # Without a quorum no node leads.
  - source_matchers: [alertname="QuorumLost"]
    target_matchers: [alertname=~"NoLeader|LeaderWithoutGate|GatewayDown|StandbyNotReady|QuorumAtRisk|CoordinationUnreachable"]
    equal: [cluster]
  # A single node goes on without one.
  - source_matchers: [alertname="ServingWithoutCoordination"]
    target_matchers: [alertname=~"QuorumLost|CoordinationUnreachable"]
    equal: [cluster]
  - source_matchers: [alertname="CoordinationUnreachable"]
    target_matchers: [alertname=~"StandbyNotReady|TakeoverHappened"]
    equal: [cluster]
  # Who knows why no order passes speaks for those who only see that.
  - source_matchers: [alertname="NoLeader"]
    target_matchers: [alertname=~"LeaderWithoutGate|GatewayDown|StandbyNotReady"]
    equal: [cluster, gateway]
  - source_matchers: [alertname="LoginLocked"]
    target_matchers: [alertname=~"LeaderWithoutGate|GatewayDown|OperatorNeeded|LoginBudgetLow|SecondFactorMissed"]
    equal: [cluster, gateway]
  - source_matchers: [alertname="SecondFactorMissed", severity="critical"]
    target_matchers: [alertname=~"LeaderWithoutGate|GatewayDown|OperatorNeeded"]
    equal: [cluster, gateway]
  - source_matchers: [alertname="ReconciliationMismatch"]
    target_matchers: [alertname=~"LeaderWithoutGate|OperatorNeeded"]
    equal: [cluster, gateway]
  - source_matchers: [alertname="OperatorNeeded"]
    target_matchers: [alertname=~"LeaderWithoutGate|GatewayDown"]
    equal: [cluster, gateway]
  - source_matchers: [alertname="LeaderWithoutGate"]
    target_matchers: [alertname="GatewayDown"]
    equal: [cluster, gateway]
  - source_matchers: [alertname="LeadershipFlapping"]
    target_matchers: [alertname=~"TakeoverHappened|FrequentReconnects"]
    equal: [cluster, gateway]
  # The graver of two that say the same.
  - source_matchers: [severity="critical"]
    target_matchers: [alertname=~"CertificateExpiring|ClientsRefused|DiskFilling|Drawdown", severity="warning"]
    equal: [alertname, cluster, gateway, node, account, certificate]
