rule_files:
  - understudy.rules.yml

evaluation_interval: 30s

tests:
  # One window closes by itself, and the next one waits until an operator answers it.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x50'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x50'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x50'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x50'}
      - {series: 'understudy_window_open{cluster="main", gateway="live", node="alpha"}', values: '1x2 0x4 1x11 0x20'}
      - {series: 'understudy_window_open{cluster="main", gateway="live", node="beta"}', values: '0x50'}
    alert_rule_test:
      - alertname: WindowOpen
        eval_time: 30s
      - alertname: WindowOpen
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: alpha, severity: critical}
            exp_annotations:
              summary: "A window of gateway live of cluster main waits for an answer, and may hold up orders"
              description: "Node alpha does not answer it, and leaves the trading gate as it is. `understudy gateway windows live` shows its text and buttons."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/WindowOpen.md"
      - alertname: WindowOpen
        eval_time: 6m
  # The gateway takes no new connection. Later a program tries, and the leader replaces the gateway.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x50'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x50'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x50'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x50'}
      - {series: 'understudy_new_connections_fail{cluster="main", gateway="live", node="alpha"}', values: '1x35 0x14'}
      - {series: 'understudy_programs_turned_away{cluster="main", gateway="live", node="alpha"}', values: '0x27 1x7 0x14'}
    alert_rule_test:
      - alertname: NewConnectionsFail
        eval_time: 4m
      - alertname: NewConnectionsFail
        eval_time: 6m
        exp_alerts:
          - &closed
            exp_labels: {cluster: main, gateway: live, node: alpha, severity: warning}
            exp_annotations:
              summary: "Gateway live of cluster main takes no new connection on node alpha"
              description: "Programs that are connected continue to trade. One that starts or reconnects could not."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/NewConnectionsFail.md"
      - alertname: NewConnectionsFail
        eval_time: 7m30s
        exp_alerts:
          - *closed
          - exp_labels: {cluster: main, gateway: live, node: alpha, severity: critical}
            exp_annotations:
              summary: "Trading programs cannot connect to gateway live of cluster main on node alpha"
              description: "The leader replaces its gateway after 2 minutes, unless a connected program sends orders, the gateway may be full, or the login needs a person."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/NewConnectionsFail.md"
      - alertname: NewConnectionsFail
        eval_time: 10m
  # Positions differ, until an operator accepts that. What a standby compared last is of no interest.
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
      - {series: 'understudy_discrepancies{cluster="main", gateway="live", node="alpha"}', values: '0x4 2x16 0x20'}
      - {series: 'understudy_discrepancies{cluster="main", gateway="live", node="beta"}', values: '1x50'}
      - {series: 'understudy_positions_differ_message{cluster="main", gateway="live", node="alpha", message="265598 (AAPL), 8314 ({{ 1 }} <b>)"}', values: '_x5 1x16 stale'}
      - {series: 'understudy_positions_differ_message{cluster="main", gateway="live", node="beta", message="52197301 (VT)"}', values: '1x70'}
      - {series: 'understudy_positions_drift{cluster="main", gateway="live", node="alpha"}', values: '0x40 1x16 0x20'}
      - {series: 'understudy_inputs_unusable{cluster="main", gateway="live", node="alpha"}', values: '0x40 1x16 0x20'}
      - {series: 'understudy_inputs_unusable{cluster="main", gateway="live", node="beta"}', values: '1x76'}
    alert_rule_test:
      - alertname: ReconciliationMismatch
        eval_time: 1m15s
      - alertname: ReconciliationMismatch
        eval_time: 3m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: alpha, severity: critical}
            exp_annotations:
              summary: "Positions of gateway live of cluster main differ from what the trading engine expects (2 in all)"
              description: "Node alpha is logged in and lets no order pass until they agree or an operator accepts the differences. Look first at 265598 (AAPL), 8314 ({{ 1 }} <b>)."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/ReconciliationMismatch.md"
      - alertname: ReconciliationMismatch
        eval_time: 8m
      # Later they drift while orders pass. An earlier version names no holding.
      - alertname: PositionsDrift
        eval_time: 12m
      - alertname: PositionsDrift
        eval_time: 13m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: alpha, severity: warning}
            exp_annotations:
              summary: "Positions of gateway live of cluster main have drifted from what the trading engine expects (1 in all)"
              description: "Orders still pass through node alpha. The next login or outage of IBKR may stop them."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/PositionsDrift.md"
      - alertname: PositionsDrift
        eval_time: 16m
      # Meanwhile the source of the positions fails. For a standby, StandbyNotReady says so.
      - alertname: InputUnusable
        eval_time: 12m
      - alertname: InputUnusable
        eval_time: 13m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: alpha, severity: warning}
            exp_annotations:
              summary: "The leader of gateway live of cluster main cannot use its source of positions, or a program or port"
              description: "Node alpha compares with the last known books, as long as IBKR agrees with them or fills explain the rest."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/InputUnusable.md"
      - alertname: InputUnusable
        eval_time: 16m

  # An operator halts trading, and resumes it.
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
      - {series: 'understudy_directive{cluster="main", gateway="live", node="alpha", directive="trading_halted"}', values: '0x4 1x16 0x20'}
      - {series: 'understudy_directive{cluster="main", gateway="live", node="beta", directive="trading_halted"}', values: '0x4 1x16 0x20'}
      - {series: 'understudy_directive{cluster="main", gateway="live", node="alpha", directive="paused"}', values: '1x50'}
      - {series: 'understudy_directive{cluster="main", gateway="live", node="beta", directive="compose_down"}', values: '0x4 1x16 0x20'}
    alert_rule_test:
      - alertname: ProjectDown
        eval_time: 1m30s
      - alertname: ProjectDown
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: critical}
            exp_annotations:
              summary: "The compose project of gateway live of cluster main was taken down"
              description: "No node logs in or runs the engine. To go on, run `understudy login`, or `docker compose up -d` on the node that `understudy status` names."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/ProjectDown.md"
      - alertname: ProjectDown
        eval_time: 8m
      - alertname: TradingHalted
        eval_time: 1m
      - alertname: TradingHalted
        eval_time: 3m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning}
            exp_annotations:
              summary: "Trading through gateway live of cluster main is halted by an operator"
              description: "The gateway stays logged in. The gate stays shut on every node, even after a takeover, until you press \"Unhalt\" on the status page, or run `understudy unhalt`."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/TradingHalted.md"
      - alertname: TradingHalted
        eval_time: 8m

  # Alpha closes a silent connection each minute. Beta gets a flood of them. Later a program finds no place for seven minutes.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_relay_refusals_total{cluster="main", gateway="live", node="alpha", reason="silent"}', values: '0+0.25x100'}
      - {series: 'understudy_relay_refusals_total{cluster="main", gateway="live", node="beta", reason="silent"}', values: '0x7 1000x92'}
      - {series: 'understudy_relay_refusals_total{cluster="main", gateway="live", node="alpha", reason="full"}', values: '0x39 1+1x27 28x32'}
    alert_rule_test:
      - alertname: ClientsRefused
        eval_time: 1m30s
      - alertname: ClientsRefused
        eval_time: 3m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: beta, reason: silent, severity: warning}
            exp_annotations:
              summary: "The relay of gateway live on node beta of cluster main closed many connections that sent nothing"
              description: "Programs that are connected continue to trade. The node's log names the addresses that were refused. Look for a program that opens connections and does not close them."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/ClientsRefused.md"
      - alertname: ClientsRefused
        eval_time: 9m
      - alertname: ClientsRefused
        eval_time: 10m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: alpha, reason: full, severity: warning}
            exp_annotations:
              summary: "The relay of gateway live on node alpha of cluster main had no place for a trading program"
              description: "Programs that are connected continue to trade. The node's log names the addresses that were refused. Look for a program that opens connections and does not close them."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/ClientsRefused.md"
      - alertname: ClientsRefused
        eval_time: 16m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: alpha, reason: full, severity: warning}
            exp_annotations:
              summary: "The relay of gateway live on node alpha of cluster main had no place for a trading program"
              description: "Programs that are connected continue to trade. The node's log names the addresses that were refused. Look for a program that opens connections and does not close them."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/ClientsRefused.md"
          - exp_labels: {cluster: main, gateway: live, node: alpha, reason: full, severity: critical}
            exp_annotations:
              summary: "The relay of gateway live on node alpha of cluster main had no place for a trading program"
              description: "Programs that are connected continue to trade. The node's log names the addresses that were refused. Look for a program that opens connections and does not close them."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/ClientsRefused.md"
      - alertname: ClientsRefused
        eval_time: 23m

  # A node that is cut off still shows the halt of before; an operator has resumed trading since.
  - interval: 15s
    input_series:
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '0x500'}
      - {series: 'understudy_directive{cluster="main", gateway="live", node="alpha", directive="trading_halted"}', values: '0x500'}
      - {series: 'understudy_directive{cluster="main", gateway="live", node="beta", directive="trading_halted"}', values: '1x500'}
    alert_rule_test:
      - alertname: TradingHalted
        eval_time: 10m
