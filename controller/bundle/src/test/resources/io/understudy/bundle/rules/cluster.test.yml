rule_files:
  - understudy.rules.yml

evaluation_interval: 30s

tests:
  # A node is cut off, and the other one leads from then on; the node comes back.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x8 stale _x19 1x20'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x60'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x8 stale _x19 0x20'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x9 1x60'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x8 stale'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x8 stale _x19 1x20'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x8 stale _x19 0x20'}
      - {series: 'up{cluster="main", node="alpha", job="understudy"}', values: '1x8 0x20 1x20'}
      - {series: 'up{cluster="main", node="beta", job="understudy"}', values: '1x60'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="beta"}', values: '0x9 8x60'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="beta"}', values: '0x10 1x60'}
    alert_rule_test:
      - alertname: NodeDown
        eval_time: 2m45s
      - alertname: NodeDown
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: main, node: alpha, severity: critical}
            exp_annotations:
              summary: "Node alpha of cluster main does not answer"
              description: "Host, tunnel or daemon of alpha is down. If it led, a ready standby takes over; a node that is cut off ends its own session first. The loss of another node would stop trading."
              now: "Leading: beta (live, epoch 8). Orders pass through: beta (live)."
              runbook_url: "runbooks/alerts/NodeDown.md"
      - alertname: NodeDown
        eval_time: 9m
      - alertname: NoLeader
        eval_time: 4m

  # Nobody leads, then somebody does.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x4 0x16 1x30'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x4 0x16 1x30'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x4 0x16 1x30'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x4 0x16 1x30'}
    alert_rule_test:
      - alertname: NoLeader
        eval_time: 1m45s
      - alertname: NoLeader
        eval_time: 3m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: critical}
            exp_annotations:
              summary: "No node leads gateway live of cluster main"
              description: "No node is logged in, and no order passes. No standby takes over; the status page shows the reason for each."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/NoLeader.md"
      - alertname: NoLeader
        eval_time: 7m

  # A node that is cut off from coordination and still thinks that it leads does not count.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '0x40'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
    alert_rule_test:
      - alertname: NoLeader
        eval_time: 5m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: critical}
            exp_annotations:
              summary: "No node leads gateway live of cluster main"
              description: "No node is logged in, and no order passes. No standby takes over; the status page shows the reason for each."
              now: "Leading: no node that can be seen. Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/NoLeader.md"
      - alertname: SplitView
        eval_time: 5m

  # The leader lives, and this Prometheus cannot see it: the standby knows that somebody leads. Of the node NodeDown speaks.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x4 stale'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x4 stale'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x4 stale'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x4 stale'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_cell_ready{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x4 stale'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'ib_connection_up{cluster="main", gateway="live", node="alpha"}', values: '1x4 stale'}
      - {series: 'ib_connection_up{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'up{cluster="main", node="alpha", job="understudy"}', values: '1x4 0x500'}
      - {series: 'up{cluster="main", node="beta", job="understudy"}', values: '1x500'}
    alert_rule_test:
      - alertname: NoLeader
        eval_time: 20m
      - alertname: GatewayDown
        eval_time: 20m
      - alertname: LeaderWithoutGate
        eval_time: 20m
      - alertname: StandbyNotReady
        eval_time: 20m
      - alertname: NodeDown
        eval_time: 20m
        exp_alerts:
          - exp_labels: {cluster: main, node: alpha, severity: critical}
            exp_annotations:
              summary: "Node alpha of cluster main does not answer"
              description: "Host, tunnel or daemon of alpha is down. If it led, a ready standby takes over; a node that is cut off ends its own session first. The loss of another node would stop trading."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/NodeDown.md"

  # The same, but nobody leads any more: the standby says so.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x4 stale'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x5 0x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x4 stale'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'ib_connection_up{cluster="main", gateway="live", node="beta"}', values: '0x500'}
    alert_rule_test:
      - alertname: NoLeader
        eval_time: 5m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: critical}
            exp_annotations:
              summary: "No node leads gateway live of cluster main"
              description: "No node is logged in, and no order passes. No standby takes over; the status page shows the reason for each."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/NoLeader.md"
      - alertname: GatewayDown
        eval_time: 10m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: critical}
            exp_annotations:
              summary: "Gateway live of cluster main has been without a brokerage session for 5 minutes"
              description: "No node is logged in. The leader keeps trying within the login budget, and hands over to a ready standby when it cannot. If an order is urgent, call IBKR's trade desk."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/GatewayDown.md"

  # A leader that lets no order pass; then it does.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x4 0x20 1x30'}
      - {series: 'understudy_cell_phase{cluster="main", gateway="live", node="alpha", phase="logging_in"}', values: '0x4 1x20 0x30'}
      - {series: 'ib_connection_up{cluster="main", gateway="live", node="alpha"}', values: '1x4 0x20 1x30'}
    alert_rule_test:
      - alertname: LeaderWithoutGate
        eval_time: 4m
      - alertname: LeaderWithoutGate
        eval_time: 5m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: critical}
            exp_annotations:
              summary: "Gateway live of cluster main has a leader, and no order has passed for 3 minutes"
              description: "The trading gate is shut. alpha is in the phase logging_in. The brokerage session on alpha is down. The cluster keeps trying within the login budget. If an order is urgent, call IBKR's trade desk."
              now: "Leading: alpha (live, epoch 7). Orders pass through: no node."
              runbook_url: "runbooks/alerts/LeaderWithoutGate.md"
      - alertname: LeaderWithoutGate
        eval_time: 8m

  # Halted trading is no riddle.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '0x60'}
      - {series: 'understudy_directive{cluster="main", gateway="live", node="alpha", directive="trading_halted"}', values: '1x60'}
    alert_rule_test:
      - alertname: LeaderWithoutGate
        eval_time: 10m

  # No standby is ready; then one is.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_ready{cluster="main", gateway="live", node="alpha"}', values: '0x100'}
      - {series: 'understudy_cell_ready{cluster="main", gateway="live", node="beta"}', values: '1x4 0x50 1x30'}
      - {series: 'understudy_cell_not_ready{cluster="main", gateway="live", node="alpha", reason="gateway_does_not_start"}', values: '0x100'}
      - {series: 'understudy_cell_not_ready{cluster="main", gateway="live", node="beta", reason="gateway_does_not_start"}', values: '0x4 1x50 0x30'}
      - {series: 'understudy_cell_not_ready{cluster="main", gateway="live", node="beta", reason="other"}', values: '0x100'}
    alert_rule_test:
      - alertname: StandbyNotReady
        eval_time: 10m
      - alertname: StandbyNotReady
        eval_time: 13m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning}
            exp_annotations:
              summary: "No standby of cluster main could take gateway live over"
              description: "Trading continues. If the leader were lost now, no node could take over. Node beta: gateway does not start. The status page has the details."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/StandbyNotReady.md"
      - alertname: StandbyNotReady
        eval_time: 18m

  # The alert has the standby's latest message. A new text neither delays it nor makes a second one.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x100'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x100'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x100'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x100'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x100'}
      - {series: 'understudy_cell_ready{cluster="main", gateway="live", node="beta"}', values: '0x100'}
      - {series: 'understudy_cell_not_ready{cluster="main", gateway="live", node="beta", reason="gateway_does_not_start"}', values: '1x100'}
      - {series: 'understudy_cell_not_ready_message{cluster="main", gateway="live", node="beta", message="port 5000 is in use"}', values: '1x23 stale'}
      - {series: 'understudy_cell_not_ready_message{cluster="main", gateway="live", node="beta", message="there is no program in /opt/gw"}', values: '_x24 1x23 stale'}
      - {series: 'understudy_cell_not_ready_message{cluster="main", gateway="live", node="beta", message="it ended with status 1"}', values: '_x48 1x50'}
      - {series: 'understudy_cell_not_ready_message{cluster="main", gateway="paper", node="beta", message="about another gateway"}', values: '1x100'}
    alert_rule_test:
      - alertname: StandbyNotReady
        eval_time: 11m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning}
            exp_annotations:
              summary: "No standby of cluster main could take gateway live over"
              description: "Trading continues. If the leader were lost now, no node could take over. Node beta: there is no program in /opt/gw. The status page has the details."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/StandbyNotReady.md"
      - alertname: StandbyNotReady
        eval_time: 13m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning}
            exp_annotations:
              summary: "No standby of cluster main could take gateway live over"
              description: "Trading continues. If the leader were lost now, no node could take over. Node beta: it ended with status 1. The status page has the details."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/StandbyNotReady.md"

  # A standby that is gone is none.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_ready{cluster="main", gateway="live", node="alpha"}', values: '0x100'}
      - {series: 'understudy_cell_ready{cluster="main", gateway="live", node="beta"}', values: '1x4 stale'}
    alert_rule_test:
      - alertname: StandbyNotReady
        eval_time: 13m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning}
            exp_annotations:
              summary: "No standby of cluster main could take gateway live over"
              description: "Trading continues. If the leader were lost now, no node could take over. The status page has the details."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/StandbyNotReady.md"

  # No node reaches coordination; then they do.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x4 0x50'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x4 0x50'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x4 0x50'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x4 0x16 1x30'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x4 0x16 1x30'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x4 0x50'}
    alert_rule_test:
      - alertname: QuorumLost
        eval_time: 1m45s
      - alertname: QuorumLost
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: main, severity: critical}
            exp_annotations:
              summary: "No node that can be seen reaches the coordination of cluster main"
              description: "Most of the ZooKeeper servers are down, or this monitoring is cut off from them. Without coordination a leader ends its session when its lease ends, and no node takes over."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/QuorumLost.md"
      - alertname: QuorumLost
        eval_time: 8m

  # One of three servers is away; then it is back.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_servers{cluster="main", node="alpha"}', values: '3x100'}
      - {series: 'understudy_coordination_server_up{cluster="main", node="alpha", server="10.77.0.1:2281"}', values: '1x100'}
      - {series: 'understudy_coordination_server_up{cluster="main", node="alpha", server="10.77.0.2:2281"}', values: '1x100'}
      - {series: 'understudy_coordination_server_up{cluster="main", node="alpha", server="10.77.0.3:2281"}', values: '1x4 0x20 1x30'}
    alert_rule_test:
      - alertname: QuorumAtRisk
        eval_time: 3m
      - alertname: QuorumAtRisk
        eval_time: 5m
        exp_alerts:
          - exp_labels: {cluster: main, severity: warning}
            exp_annotations:
              summary: "Only 2 ZooKeeper servers of cluster main serve"
              description: "Away: 10.77.0.3:2281. Trading continues. The loss of another server would stop it."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/QuorumAtRisk.md"
      - alertname: QuorumAtRisk
        eval_time: 8m

  # One of five servers is away: another one may go, too.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_servers{cluster="main", node="alpha"}', values: '5x100'}
      - {series: 'understudy_coordination_server_up{cluster="main", node="alpha", server="10.77.0.1:2281"}', values: '1x100'}
      - {series: 'understudy_coordination_server_up{cluster="main", node="alpha", server="10.77.0.2:2281"}', values: '1x100'}
      - {series: 'understudy_coordination_server_up{cluster="main", node="alpha", server="10.77.0.3:2281"}', values: '1x100'}
      - {series: 'understudy_coordination_server_up{cluster="main", node="alpha", server="10.77.0.4:2281"}', values: '1x100'}
      - {series: 'understudy_coordination_server_up{cluster="main", node="alpha", server="10.77.0.5:2281"}', values: '0x100'}
    alert_rule_test:
      - alertname: QuorumAtRisk
        eval_time: 10m

  # One node does not reach coordination; then it does.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x4 0x16 1x30'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
    alert_rule_test:
      - alertname: CoordinationUnreachable
        eval_time: 1m45s
      - alertname: CoordinationUnreachable
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: main, node: beta, severity: warning}
            exp_annotations:
              summary: "Node beta of cluster main does not reach coordination"
              description: "It leads nothing and cannot take over. If it led, it has ended its own session and another node has taken over."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/CoordinationUnreachable.md"
      - alertname: CoordinationUnreachable
        eval_time: 8m
      - alertname: QuorumLost
        eval_time: 4m

  # The ZooKeeper of a single machine is away for some minutes.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x50'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x50'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x50'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x4 0x16 1x30'}
      - {series: 'understudy_cell_without_coordination{cluster="main", gateway="live", node="alpha"}', values: '0x4 1x16 0x30'}
    alert_rule_test:
      - alertname: ServingWithoutCoordination
        eval_time: 1m30s
      - alertname: ServingWithoutCoordination
        eval_time: 2m
        exp_alerts:
          - exp_labels: {cluster: main, severity: critical}
            exp_annotations:
              summary: "The only node of cluster main serves without ZooKeeper"
              description: "ZooKeeper is down or stands still, or its disk is full. The node keeps its session, but cannot log in again or continue after a restart of its gateway."
              now: "Leading: no node that can be seen. Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/ServingWithoutCoordination.md"
      - alertname: ServingWithoutCoordination
        eval_time: 8m

  # A cluster of one machine has no standby and no second server to lose.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_ready{cluster="main", gateway="live", node="alpha"}', values: '0x500'}
      - {series: 'understudy_coordination_servers{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_server_up{cluster="main", node="alpha", server="1"}', values: '1x500'}
      - {series: 'up{cluster="main", node="alpha", job="understudy"}', values: '1x500'}
    alert_rule_test:
      - alertname: StandbyNotReady
        eval_time: 1h
      - alertname: QuorumAtRisk
        eval_time: 1h
