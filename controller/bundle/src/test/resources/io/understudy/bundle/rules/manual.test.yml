rule_files:
  - understudy.rules.yml

evaluation_interval: 5s
group_eval_order:
  - understudy-facts
  - understudy-connectivity
  - understudy-cluster
  - understudy-takeover
  - understudy-tap
  - understudy-login
  - understudy-trading
  - understudy-drawdown
  - understudy-orders
  - understudy-engine
  - understudy-upkeep

tests:
  # Alpha is lost just after 0:45, so the scrape at 1:45 is a moment too early. After 8 minutes, the takeover is forced.
  - interval: 15s
    input_series:
      - {series: 'up{cluster="main", node="alpha", job="understudy"}', values: '1x3 0x40'}
      - {series: 'up{cluster="main", node="beta", job="understudy"}', values: '1x44'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x44'}
      - {series: 'understudy_takeover_manual{cluster="main", gateway="live", node="beta"}', values: '1x44'}
      - {series: 'understudy_holder_silence_seconds{cluster="main", gateway="live", node="beta"}', values: '0x3 15+15x28 0x11'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x44'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x7 1x36'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="beta"}', values: '0x44'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="beta"}', values: '0x44'}
      - {series: 'ib_connection_up{cluster="main", gateway="live", node="beta"}', values: '0x44'}
    alert_rule_test:
      - {alertname: TakeoverNeeded, eval_time: 1m55s}
      - alertname: TakeoverNeeded
        eval_time: 2m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: critical, takeover: manual}
            exp_annotations:
              summary: "The leader of gateway live of cluster main is silent, and no takeover will happen by itself"
              description: "The leader may still be trading. Switch its host off at its provider, or confirm that it cannot reach IBKR: a failed ssh or ping proves nothing. Then force the takeover on the status page."
              now: "Leading: beta (live, epoch 0). Orders pass through: no node."
              runbook_url: "runbooks/alerts/TakeoverNeeded.md"
      - alertname: NodeDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {cluster: main, node: alpha, severity: critical}
            exp_annotations:
              summary: "Node alpha of cluster main does not answer"
              description: "Host, tunnel or daemon of alpha is down. With a manual takeover, a leader that is cut off may still be trading, and no standby replaces it by itself."
              now: "Leading: beta (live, epoch 0). Orders pass through: no node."
              runbook_url: "runbooks/alerts/NodeDown.md"
      - {alertname: TakeoverNeeded, eval_time: 8m20s}
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing", severity!="none"}[1h]))
        eval_time: 9m45s
        exp_samples: [{labels: '{alertname="TakeoverNeeded"}', value: 1}, {labels: '{alertname="NodeDown"}', value: 1}]

  # A dead line of 45 s, as the standby sees it. The tunnel needs 10 s more.
  - interval: 15s
    input_series:
      - {series: 'up{cluster="main", node="alpha", job="understudy"}', values: '1x3 0x3 1x12'}
      - {series: 'up{cluster="main", node="beta", job="understudy"}', values: '1x20'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x20'}
      - {series: 'understudy_takeover_manual{cluster="main", gateway="live", node="beta"}', values: '1x20'}
      - {series: 'understudy_holder_silence_seconds{cluster="main", gateway="live", node="beta"}', values: '0x3 10 25 40 55 0x12'}
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing", severity!="none"}[1h]))
        eval_time: 5m
        exp_samples: []

  # The same as the leader sees it, which needs 30 s more to join ZooKeeper again.
  - interval: 15s
    input_series:
      - {series: 'up{cluster="main", node="alpha", job="understudy"}', values: '1x20'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x3 0x4 1x11'}
      - {series: 'understudy_takeover_manual{cluster="main", gateway="live", node="alpha"}', values: '1x20'}
      - {series: 'understudy_cell_alone{cluster="main", gateway="live", node="alpha"}', values: '1x20'}
      - {series: 'understudy_cell_without_coordination{cluster="main", gateway="live", node="alpha"}', values: '0x3 1x4 0x11'}
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing", severity!="none"}[1h]))
        eval_time: 5m
        exp_samples: []

  # The leader is cut off for three minutes.
  - interval: 15s
    input_series:
      - {series: 'up{cluster="main", node="alpha", job="understudy"}', values: '1x24'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x3 0x11 1x8'}
      - {series: 'understudy_takeover_manual{cluster="main", gateway="live", node="alpha"}', values: '1x24'}
      - {series: 'understudy_cell_without_coordination{cluster="main", gateway="live", node="alpha"}', values: '0x3 1x11 0x8'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x24'}
    alert_rule_test:
      - {alertname: ServingWithoutCoordination, eval_time: 2m25s}
      - alertname: ServingWithoutCoordination
        eval_time: 2m30s
        exp_alerts:
          - exp_labels: {cluster: main, severity: critical, takeover: manual}
            exp_annotations:
              summary: "A leader of cluster main keeps its session without ZooKeeper"
              description: "It is cut off from the other hosts, or they are down. It cannot log in again or continue after a restart of its gateway. If it has also lost IBKR, it passes no order until it reaches ZooKeeper. No takeover will happen by itself."
              now: "Leading: no node that can be seen. Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/ServingWithoutCoordination.md"
      - {alertname: ServingWithoutCoordination, eval_time: 5m}
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing", severity!="none"}[1h]))
        eval_time: 6m
        exp_samples: [{labels: '{alertname="ServingWithoutCoordination"}', value: 1}]

  # The leader trades on without a quorum, and shuts its gate after five minutes. A halt, or a single node, is another matter.
  - interval: 1m
    input_series:
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '0x10 1x3'}
      - {series: 'understudy_takeover_manual{cluster="main", gateway="live", node="alpha"}', values: '1x14'}
      - {series: 'understudy_cell_alone{cluster="main", gateway="live", node="alpha"}', values: '1x14'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x4 0x9'}
      - {series: 'understudy_takeover_manual{cluster="main", gateway="held", node="alpha"}', values: '1x14'}
      - {series: 'understudy_cell_alone{cluster="main", gateway="held", node="alpha"}', values: '1x14'}
      - {series: 'understudy_gate_open{cluster="main", gateway="held", node="alpha"}', values: '0x14'}
      - {series: 'understudy_directive{cluster="main", gateway="held", node="alpha", directive="trading_halted"}', values: '1x14'}
      - {series: 'understudy_takeover_manual{cluster="main", gateway="single", node="alpha"}', values: '0x14'}
      - {series: 'understudy_cell_alone{cluster="main", gateway="single", node="alpha"}', values: '1x14'}
      - {series: 'understudy_gate_open{cluster="main", gateway="single", node="alpha"}', values: '0x14'}
    alert_rule_test:
      - {alertname: GateShutWithoutCoordination, eval_time: 6m30s}
      - alertname: GateShutWithoutCoordination
        eval_time: 7m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: critical}
            exp_annotations:
              summary: "No order of gateway live of cluster main passes until ZooKeeper is back"
              description: "Its leader has no quorum, and has shut its gate. Bring a second ZooKeeper server back, or repair the leader's tunnels."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/GateShutWithoutCoordination.md"
      - {alertname: GateShutWithoutCoordination, eval_time: 12m}

  # The standby has no quorum either.
  - interval: 15s
    input_series:
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '0x12'}
      - {series: 'understudy_takeover_manual{cluster="main", gateway="live", node="beta"}', values: '1x12'}
      - {series: 'understudy_holder_silence_seconds{cluster="main", gateway="live", node="beta"}', values: '0+15x12'}
    alert_rule_test:
      - alertname: TakeoverNeeded
        eval_time: 1m15s
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: critical, takeover: manual}
            exp_annotations:
              summary: "The leader of gateway live of cluster main is silent, and no takeover will happen by itself"
              description: "The leader may still be trading. The standby has no quorum, and may itself be cut off. Try the leader's status page. A takeover can be forced only when a second ZooKeeper server is back."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/TakeoverNeeded.md"
      - alertname: QuorumLost
        eval_time: 2m
        exp_alerts:
          - exp_labels: {cluster: main, severity: critical}
            exp_annotations:
              summary: "No node that can be seen reaches the coordination of cluster main"
              description: "Most of the ZooKeeper servers are down, or this monitoring is cut off from them. With a manual takeover, the leader may still be trading, and no takeover will happen by itself."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/QuorumLost.md"
      - alertname: CoordinationUnreachable
        eval_time: 2m
        exp_alerts:
          - exp_labels: {cluster: main, node: beta, severity: warning}
            exp_annotations:
              summary: "Node beta of cluster main does not reach coordination"
              description: "It can neither log in nor take over."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/CoordinationUnreachable.md"

  # A gateway with automatic takeover keeps the alerts on the cluster. A restart of the standby does not end the alert.
  - interval: 15s
    input_series:
      - {series: 'up{cluster="main", node="alpha", job="understudy"}', values: '0x12'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x12'}
      - {series: 'understudy_takeover_manual{cluster="main", gateway="live", node="beta"}', values: '1x12'}
      - {series: 'understudy_takeover_manual{cluster="main", gateway="paper", node="beta"}', values: '0x12'}
      - {series: 'understudy_holder_silence_seconds{cluster="main", gateway="live", node="beta"}', values: '0+15x6 stale _ 999x3'}
    alert_rule_test:
      - alertname: TakeoverNeeded
        eval_time: 2m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: critical, takeover: mixed}
            exp_annotations:
              summary: "The leader of gateway live of cluster main is silent, and no takeover will happen by itself"
              description: "The leader may still be trading. Switch its host off at its provider, or confirm that it cannot reach IBKR: a failed ssh or ping proves nothing. Then force the takeover on the status page."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/TakeoverNeeded.md"
      - alertname: NodeDown
        eval_time: 2m
        exp_alerts:
          - exp_labels: {cluster: main, node: alpha, severity: critical}
            exp_annotations:
              summary: "Node alpha of cluster main does not answer"
              description: "Host, tunnel or daemon of alpha is down. If it led, a ready standby takes over; a node that is cut off ends its own session first. The loss of another node would stop trading. With a manual takeover, a leader that is cut off may still be trading, and no standby replaces it by itself."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/NodeDown.md"

  # There, a leader without coordination has ended the other gateway's session.
  - interval: 15s
    input_series:
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '0x12'}
      - {series: 'understudy_takeover_manual{cluster="main", gateway="live", node="alpha"}', values: '1x12'}
      - {series: 'understudy_takeover_manual{cluster="main", gateway="paper", node="alpha"}', values: '0x12'}
      - {series: 'understudy_cell_without_coordination{cluster="main", gateway="live", node="alpha"}', values: '1x12'}
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing", severity!="none"}[1h]))
        eval_time: 3m
        exp_samples: [{labels: '{alertname="ServingWithoutCoordination"}', value: 1}, {labels: '{alertname="QuorumLost"}', value: 1}, {labels: '{alertname="CoordinationUnreachable"}', value: 1}]

  # Only the standby misses the leader.
  - interval: 15s
    input_series:
      - {series: 'understudy_takeover_manual{cluster="main", gateway="live", node="beta"}', values: '1x12'}
      - {series: 'understudy_holder_silence_seconds{cluster="main", gateway="live", node="beta"}', values: '0+15x12'}
      - {series: 'understudy_cell_alone{cluster="main", gateway="live", node="alpha"}', values: '1x12'}
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing", severity!="none"}[1h]))
        eval_time: 3m
        exp_samples: []
