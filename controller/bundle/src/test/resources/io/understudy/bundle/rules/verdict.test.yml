rule_files:
  - understudy.rules.yml

evaluation_interval: 15s

tests:
  # A push waits on the new leader. The former one is cut off, and has the older epoch. Another gateway is well.
  - interval: 15s
    input_series:
      - {series: 'understudy_login_tap_awaited{cluster="main", gateway="live", node="beta", certain="true"}', values: '0x1 1x7 0x4'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '0x14'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x14'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x14'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="beta"}', values: '8x14'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="paper", node="beta"}', values: '1x14'}
      - {series: 'understudy_verdict_message{cluster="main", gateway="live", node="alpha", message="Orders may still pass"}', values: '1x14'}
      - {series: 'understudy_verdict_message{cluster="main", gateway="live", node="beta", message="It waits • confirm {{ 1 }} <b>"}', values: '1x14'}
      - {series: 'understudy_verdict_message{cluster="main", gateway="paper", node="beta", message="Orders pass"}', values: '1x14'}
    alert_rule_test:
      - alertname: LoginAwaitsTap
        eval_time: 15s
      - alertname: LoginAwaitsTap
        eval_time: 30s
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: beta, certain: "true", severity: critical}
            exp_annotations:
              summary: "The login of gateway live on node beta of cluster main waits for a tap on your phone"
              description: "Confirm it if IBKR Mobile asks. IBKR allows about three minutes, and counts a missed tap as a failed login."
              now: "live: It waits • confirm {{ 1 }} <b>"
              afterwards: "If the tap was missed, another alert follows."
              runbook_url: "runbooks/alerts/LoginAwaitsTap.md"
      - alertname: LoginAwaitsTap
        eval_time: 3m

  # This Prometheus has restarted, so the leader's former verdicts have not become stale.
  - interval: 15s
    input_series:
      - {series: 'understudy_login_tap_awaited{cluster="main", gateway="live", node="beta", certain="true"}', values: '_ _ 1'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1 _ 1'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="beta"}', values: '0 _ 8'}
      - {series: 'understudy_verdict_message{cluster="main", gateway="live", node="beta", message="All is well"}', values: '1'}
      - {series: 'understudy_verdict_message{cluster="main", gateway="live", node="beta", message="It waits"}', values: '_ _ 1'}
    alert_rule_test:
      - alertname: LoginAwaitsTap
        eval_time: 30s
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: beta, certain: "true", severity: critical}
            exp_annotations:
              summary: "The login of gateway live on node beta of cluster main waits for a tap on your phone"
              description: "Confirm it if IBKR Mobile asks. IBKR allows about three minutes, and counts a missed tap as a failed login."
              now: "live: It waits"
              afterwards: "If the tap was missed, another alert follows."
              runbook_url: "runbooks/alerts/LoginAwaitsTap.md"

  # The node cannot see the push. The verdict of the standby lags behind.
  - interval: 15s
    input_series:
      - {series: 'understudy_login_tap_awaited{cluster="main", gateway="live", node="beta", certain="false"}', values: '1x2'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x2'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x2'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '0x2'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="beta"}', values: '8x2'}
      - {series: 'understudy_verdict_message{cluster="main", gateway="live", node="alpha", message="It logs in"}', values: '1x2'}
      - {series: 'understudy_verdict_message{cluster="main", gateway="live", node="beta", message="It may wait"}', values: '1x2'}
    alert_rule_test:
      - alertname: LoginAwaitsTap
        eval_time: 15s
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: beta, certain: "false", severity: critical}
            exp_annotations:
              summary: "The login of gateway live on node beta of cluster main may be waiting for a tap on your phone"
              description: "Confirm it if IBKR Mobile asks. IBKR allows about three minutes, and counts a missed tap as a failed login."
              now: "live: It may wait"
              afterwards: "If the tap was missed, another alert follows."
              runbook_url: "runbooks/alerts/LoginAwaitsTap.md"

  # An alert about a node has the verdicts of three gateways. One of them changes, and the alert's minute does not begin again.
  - interval: 15s
    input_series:
      - {series: 'up{cluster="main", job="understudy", node="alpha"}', values: '0x6'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x6'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="a", node="beta"}', values: '0x6'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="b", node="beta"}', values: '0x6'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="c", node="beta"}', values: '0x6'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="d", node="beta"}', values: '0x6'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="e", node="beta"}', values: '0x6'}
      - {series: 'understudy_verdict_message{cluster="main", gateway="a", node="beta", message="No orders pass"}', values: '1x2 stale'}
      - {series: 'understudy_verdict_message{cluster="main", gateway="a", node="beta", message="Orders pass again"}', values: '_x3 1x3'}
      - {series: 'understudy_verdict_message{cluster="main", gateway="b", node="beta", message="Orders pass"}', values: '1x6'}
      - {series: 'understudy_verdict_message{cluster="main", gateway="c", node="beta", message="Orders pass"}', values: '1x6'}
      - {series: 'understudy_verdict_message{cluster="main", gateway="d", node="beta", message="Orders pass"}', values: '1x6'}
      - {series: 'understudy_verdict_message{cluster="main", gateway="e", node="beta", message="Orders pass"}', values: '1x6'}
    alert_rule_test:
      - alertname: NodeDown
        eval_time: 1m
        exp_alerts:
          - exp_labels: {cluster: main, node: alpha, severity: critical}
            exp_annotations:
              summary: "Node alpha of cluster main does not answer"
              description: "Host, tunnel or daemon of alpha is down. If it led, a ready standby takes over; a node that is cut off ends its own session first. The loss of another node would stop trading."
              now: "a: Orders pass again\nb: Orders pass\nc: Orders pass\nThe status page has the other gateways."
              runbook_url: "runbooks/alerts/NodeDown.md"
