rule_files:
  - understudy.rules.yml

evaluation_interval: 30s

tests:
  # A session that is lost for 5 minutes, and comes back.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x4 0x35 1x20'}
      - {series: 'ib_connection_up{cluster="main", gateway="live", node="alpha"}', values: '1x4 0x35 1x20'}
      - {series: 'ib_connection_up{cluster="main", gateway="live", node="beta"}', values: '0x60'}
    alert_rule_test:
      - alertname: GatewayDown
        eval_time: 5m
      - alertname: GatewayDown
        eval_time: 8m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: critical}
            exp_annotations:
              summary: "Gateway live of cluster main has been without a brokerage session for 5 minutes"
              description: "No node is logged in. The leader keeps trying within the login budget, and hands over to a ready standby when it cannot. If an order is urgent, call IBKR's trade desk."
              now: "Leading: alpha (live, epoch 7). Orders pass through: no node."
              runbook_url: "runbooks/alerts/GatewayDown.md"
      - alertname: GatewayDown
        eval_time: 12m

  # Nobody is called while IBKR works on its servers; when it has finished, the five minutes begin.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '0x100'}
      - {series: 'ib_connection_up{cluster="main", gateway="live", node="alpha"}', values: '0x100'}
      - {series: 'understudy_maintenance{cluster="main", gateway="live", node="alpha"}', values: '1x40 0x60'}
    alert_rule_test:
      - alertname: GatewayDown
        eval_time: 9m
      - alertname: LeaderWithoutGate
        eval_time: 9m
      - alertname: GatewayDown
        eval_time: 14m
      - alertname: GatewayDown
        eval_time: 17m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: critical}
            exp_annotations:
              summary: "Gateway live of cluster main has been without a brokerage session for 5 minutes"
              description: "No node is logged in. The leader keeps trying within the login budget, and hands over to a ready standby when it cannot. If an order is urgent, call IBKR's trade desk."
              now: "Leading: alpha (live, epoch 7). Orders pass through: no node."
              runbook_url: "runbooks/alerts/GatewayDown.md"

  # Nobody is called when an operator has logged the gateway out.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '0x60'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '0x60'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '0x60'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '0x60'}
      - {series: 'ib_connection_up{cluster="main", gateway="live", node="alpha"}', values: '0x60'}
      - {series: 'understudy_directive{cluster="main", gateway="live", node="alpha", directive="logged_out"}', values: '1x60'}
    alert_rule_test:
      - alertname: GatewayDown
        eval_time: 10m
      - alertname: NoLeader
        eval_time: 10m

  # A logout that only a node that is cut off still shows keeps nobody from hearing that nobody leads and that no session stands.
  - interval: 15s
    input_series:
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '0x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'ib_connection_up{cluster="main", gateway="live", node="alpha"}', values: '0x500'}
      - {series: 'understudy_directive{cluster="main", gateway="live", node="alpha", directive="logged_out"}', values: '0x500'}
      - {series: 'understudy_directive{cluster="main", gateway="live", node="beta", directive="logged_out"}', values: '1x500'}
    alert_rule_test:
      - alertname: NoLeader
        eval_time: 10m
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
