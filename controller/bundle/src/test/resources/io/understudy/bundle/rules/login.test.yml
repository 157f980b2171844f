rule_files:
  - understudy.rules.yml

evaluation_interval: 30s

tests:
  # Two of three logins failed; one more is left. Then one succeeds.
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
      - {series: 'understudy_login_budget_left{cluster="main", gateway="live", node="alpha"}', values: '2x4 1x20 3x20'}
      - {series: 'understudy_login_failures_in_row{cluster="main", gateway="live", node="alpha"}', values: '1x4 2x20 0x20'}
    alert_rule_test:
      - alertname: LoginBudgetLow
        eval_time: 1m
      - alertname: LoginBudgetLow
        eval_time: 3m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning}
            exp_annotations:
              summary: "Gateway live of cluster main is close to a lock of its logins (attempts left: 1)"
              description: "The nodes wait longer before each further attempt. After the last one they stop, so that IBKR does not lock the user."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/LoginBudgetLow.md"
      - alertname: LoginBudgetLow
        eval_time: 8m
      - alertname: LoginLocked
        eval_time: 3m

  # IBKR's words change, and the alert stays. The gateway in its maintenance window has none.
  - interval: 15s
    input_series:
      - {series: 'understudy_login_outage_message{cluster="main", gateway="live", node="alpha", message="no answer"}', values: '1x5 stale'}
      - {series: 'understudy_login_outage_message{cluster="main", gateway="live", node="alpha", message="Server disconnected"}', values: '_x6 1x14 stale'}
      - {series: 'understudy_login_outage_message{cluster="main", gateway="paper", node="alpha", message="servers not ready"}', values: '1x40'}
      - {series: 'understudy_maintenance{cluster="main", gateway="paper", node="alpha"}', values: '1x40'}
    alert_rule_test:
      - alertname: IbkrAway
        eval_time: 1m
      - alertname: IbkrAway
        eval_time: 3m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning}
            exp_annotations:
              summary: "Gateway live of cluster main cannot log in to IBKR for now"
              description: "Server disconnected. The leader keeps trying without an operator."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/IbkrAway.md"
      - alertname: IbkrAway
        eval_time: 7m

  # A budget of one that nobody has touched is not low.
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
      - {series: 'understudy_login_budget_left{cluster="main", gateway="live", node="alpha"}', values: '1x20'}
      - {series: 'understudy_login_failures_in_row{cluster="main", gateway="live", node="alpha"}', values: '0x20'}
    alert_rule_test:
      - alertname: LoginBudgetLow
        eval_time: 4m

  # The budget is spent; then an operator unlocks.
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
      - {series: 'understudy_login_budget_left{cluster="main", gateway="live", node="alpha"}', values: '1x4 0x20 3x20'}
      - {series: 'understudy_login_failures_in_row{cluster="main", gateway="live", node="alpha"}', values: '2x4 3x20 0x20'}
      - {series: 'understudy_login_locked{cluster="main", gateway="live", node="alpha"}', values: '0x50'}
    alert_rule_test:
      - alertname: LoginLocked
        eval_time: 1m
      - alertname: LoginLocked
        eval_time: 3m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: critical}
            exp_annotations:
              summary: "Logins of gateway live of cluster main are locked"
              description: "Too many failed in a row, or IBKR has locked the user. No node logs in until an operator unlocks logins. An established session continues."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/LoginLocked.md"
      - alertname: LoginLocked
        eval_time: 8m

  # IBKR has locked the user; both nodes say so, and it is one alert.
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
      - {series: 'understudy_login_locked{cluster="main", gateway="live", node="alpha"}', values: '0x4 1x20 0x20'}
      - {series: 'understudy_login_locked{cluster="main", gateway="live", node="beta"}', values: '0x4 1x20 0x20'}
    alert_rule_test:
      - alertname: LoginLocked
        eval_time: 1m
      - alertname: LoginLocked
        eval_time: 3m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: critical}
            exp_annotations:
              summary: "Logins of gateway live of cluster main are locked"
              description: "Too many failed in a row, or IBKR has locked the user. No node logs in until an operator unlocks logins. An established session continues."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/LoginLocked.md"
      - alertname: LoginLocked
        eval_time: 8m

  # Nobody enters the code; then somebody does.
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
      - {series: 'understudy_login_code_requested{cluster="main", gateway="live", node="alpha"}', values: '0x4 1x16 0x20'}
    alert_rule_test:
      - alertname: SecondFactorMissed
        eval_time: 1m45s
      - alertname: SecondFactorMissed
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: alpha, severity: critical}
            exp_annotations:
              summary: "The login of gateway live on node alpha of cluster main waits for a one-time code"
              description: "The node has waited for a code for a minute. Without the code the login fails."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/SecondFactorMissed.md"
      - alertname: SecondFactorMissed
        eval_time: 8m

  # A login is refused.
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
      - {series: 'understudy_login_attempts_total{cluster="main", gateway="live", node="alpha", verdict="refused"}', values: '0x4 1x80'}
      - {series: 'understudy_login_attempts_total{cluster="main", gateway="live", node="alpha", verdict="succeeded"}', values: '1x90'}
    alert_rule_test:
      - alertname: SecondFactorMissed
        eval_time: 1m
      - alertname: SecondFactorMissed
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: alpha, severity: warning}
            exp_annotations:
              summary: "A login of gateway live on node alpha of cluster main was refused"
              description: "Usually the second factor was not confirmed in time. The attempt counts against the login budget."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/SecondFactorMissed.md"
      - alertname: SecondFactorMissed
        eval_time: 15m

  # A leader that waits for a person, until one has acted.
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
      - {series: 'understudy_cell_phase{cluster="main", gateway="live", node="alpha", phase="needs_operator"}', values: '0x4 1x16 0x20'}
      - {series: 'understudy_cell_phase{cluster="main", gateway="live", node="alpha", phase="serving"}', values: '1x4 0x16 1x20'}
    alert_rule_test:
      - alertname: OperatorNeeded
        eval_time: 1m45s
      - alertname: OperatorNeeded
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: alpha, severity: critical}
            exp_annotations:
              summary: "Node alpha waits for an operator to decide about gateway live of cluster main"
              description: "It leads and has shut the gate. It does nothing more by itself, because a program cannot safely fix the problem."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/OperatorNeeded.md"
      - alertname: OperatorNeeded
        eval_time: 8m

  # Somebody else logs in, once.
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
      - {series: 'understudy_competing_sessions_total{cluster="main", gateway="live", node="alpha"}', values: '0x4 1x100'}
    alert_rule_test:
      - alertname: CompetingSession
        eval_time: 1m
      - alertname: CompetingSession
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning}
            exp_annotations:
              summary: "Another login uses the username of gateway live of cluster main"
              description: "IBKR ended the cluster's session. The node takes it back once, or logs in when the other has left, as cluster.yaml says. If you do not know who it is, change the password and call IBKR."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/CompetingSession.md"
      - alertname: CompetingSession
        eval_time: 20m

  # A node that is cut off still shows the lock and the spent budget of before; an operator has unlocked since.
  - interval: 15s
    input_series:
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '0x500'}
      - {series: 'understudy_login_locked{cluster="main", gateway="live", node="alpha"}', values: '0x500'}
      - {series: 'understudy_login_locked{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_login_budget_left{cluster="main", gateway="live", node="alpha"}', values: '3x500'}
      - {series: 'understudy_login_budget_left{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_login_failures_in_row{cluster="main", gateway="live", node="alpha"}', values: '0x500'}
      - {series: 'understudy_login_failures_in_row{cluster="main", gateway="live", node="beta"}', values: '3x500'}
    alert_rule_test:
      - alertname: LoginLocked
        eval_time: 10m
      - alertname: LoginBudgetLow
        eval_time: 10m

  # Node beta asked too much of IBKR: its two gateways are shut out for ten minutes, and it is one alert. Alpha never was.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_shut_out_until_timestamp_seconds{cluster="main", gateway="live", node="beta"}', values: '0x4 660x500'}
      - {series: 'understudy_shut_out_until_timestamp_seconds{cluster="main", gateway="paper", node="beta"}', values: '0x4 650x500'}
      - {series: 'understudy_shut_out_until_timestamp_seconds{cluster="main", gateway="live", node="alpha"}', values: '0x500'}
    alert_rule_test:
      - alertname: GatewayShutOut
        eval_time: 1m
      - alertname: GatewayShutOut
        eval_time: 2m
        exp_alerts:
          - exp_labels: {cluster: main, node: beta, severity: warning}
            exp_annotations:
              summary: "IBKR refuses all requests from node beta of cluster main for up to 9m 0s"
              description: "Its address sent more requests than IBKR allows. The node sends only cancellations and probes until IBKR answers again. A ready standby with another public address takes over."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/GatewayShutOut.md"
      - alertname: GatewayShutOut
        eval_time: 11m
