rule_files:
  - understudy.rules.yml

evaluation_interval: 1m

tests:
  # A takeover after a loss is a message for a quarter of an hour.
  - interval: 1m
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x5 0x60'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x5 0x60'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x5 0x60'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x5 1x60'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x5 stale'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x5 0x60'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="beta"}', values: '0x5 8x60'}
      - {series: 'understudy_leader_changes_total{cluster="main", gateway="live", node="beta", reason="lost"}', values: '0x5 1x60'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="beta"}', values: '0x5 1x60'}
      - {series: 'understudy_leader_changes_total{cluster="main", gateway="live", node="beta", reason="switchover"}', values: '0x65'}
    alert_rule_test:
      - alertname: TakeoverHappened
        eval_time: 7m
      - alertname: TakeoverHappened
        eval_time: 10m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: beta, severity: warning}
            exp_annotations:
              summary: "Node beta took gateway live of cluster main over"
              description: "The former leader was lost. Orders that rested at IBKR may have filled meanwhile; `understudy positions` lists the fills."
              now: "Leading: beta (live, epoch 8). Orders pass through: beta (live)."
              runbook_url: "runbooks/alerts/TakeoverHappened.md"
      - alertname: LeadershipFlapping
        eval_time: 10m
      - alertname: TakeoverHappened
        eval_time: 30m

  # A hand-over is worth a note.
  - interval: 1m
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x5 0x60'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x5 0x60'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x5 0x60'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x5 1x60'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x5 stale'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x5 0x60'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="beta"}', values: '0x5 8x60'}
      - {series: 'understudy_leader_changes_total{cluster="main", gateway="live", node="beta", reason="switchover"}', values: '0x5 1x60'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="beta"}', values: '0x5 1x60'}
    alert_rule_test:
      - alertname: TakeoverHappened
        eval_time: 5m
      - alertname: TakeoverHappened
        eval_time: 10m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: beta, severity: info}
            exp_annotations:
              summary: "Node beta leads gateway live of cluster main after a hand-over"
              description: "The former leader logged out cleanly, because an operator asked for it or because it could not serve."
              now: "Leading: beta (live, epoch 8). Orders pass through: beta (live)."
              runbook_url: "runbooks/alerts/TakeoverHappened.md"
      - alertname: TakeoverHappened
        eval_time: 30m

  # Three losses of the leader within an hour; two are no alert.
  - interval: 1m
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_leader_changes_total{cluster="main", gateway="live", node="alpha", reason="lost"}', values: '0x20 1x20 2x200'}
      - {series: 'understudy_leader_changes_total{cluster="main", gateway="live", node="beta", reason="lost"}', values: '0x30 1x200'}
    alert_rule_test:
      - alertname: LeadershipFlapping
        eval_time: 35m
      - alertname: LeadershipFlapping
        eval_time: 45m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: critical}
            exp_annotations:
              summary: "Gateway live of cluster main changed its leader 3 times within an hour"
              description: "Each change costs a login and interrupts trading. If hosts or their lines stall now and then, raise `timings.session-timeout`."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/LeadershipFlapping.md"
      - alertname: LeadershipFlapping
        eval_time: 120m

  # Five reconnects within an hour, and then none; four are no alert.
  - interval: 1m
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'ib_reconnect_total{cluster="main", gateway="live", node="alpha"}', values: '0x10 1+1x4 5x120'}
      - {series: 'ib_reconnect_total{cluster="main", gateway="paper", node="alpha"}', values: '0x10 1+1x3 4x120'}
    alert_rule_test:
      - alertname: FrequentReconnects
        eval_time: 12m
      - alertname: FrequentReconnects
        eval_time: 30m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning}
            exp_annotations:
              summary: "Gateway live of cluster main was connected again 5 times within an hour"
              description: "The session is lost and comes back. No order passes meanwhile. If it happens on one node only, switch over. Otherwise suspect IBKR, or another login with the same username."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/FrequentReconnects.md"
      - alertname: FrequentReconnects
        eval_time: 90m

  # Reconnects in a maintenance window are what one expects, also when it is over and they are less than an hour ago.
  - interval: 1m
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'ib_reconnect_total{cluster="main", gateway="live", node="alpha"}', values: '0x10 1+1x9 10x60'}
      - {series: 'understudy_maintenance{cluster="main", gateway="live", node="alpha"}', values: '1x30 0x60'}
    alert_rule_test:
      - alertname: FrequentReconnects
        eval_time: 30m
      - alertname: FrequentReconnects
        eval_time: 40m
      - alertname: FrequentReconnects
        eval_time: 75m

  # An update that was left unfinished; then it is finished.
  - interval: 1m
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_build_info{cluster="main", node="alpha", version="1.4.0"}', values: '1x200'}
      - {series: 'understudy_build_info{cluster="main", node="beta", version="1.3.0"}', values: '1x90 stale'}
      - {series: 'understudy_build_info{cluster="main", node="beta", version="1.4.0"}', values: '_x90 1x100'}
    alert_rule_test:
      - alertname: VersionSkew
        eval_time: 50m
      - alertname: VersionSkew
        eval_time: 70m
        exp_alerts:
          - exp_labels: {cluster: main, severity: info, repeat: weekly}
            exp_annotations:
              summary: "The nodes of cluster main have run different versions for an hour"
              description: "alpha runs 1.4.0. beta runs 1.3.0. Neighbouring versions work together. Finish the update."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/VersionSkew.md"
      - alertname: VersionSkew
        eval_time: 100m

  # Three orders are rejected within a quarter of an hour; two are no alert.
  - interval: 1m
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'ib_orders_rejected_total{cluster="main", gateway="live", node="alpha"}', values: '0x5 3x60'}
      - {series: 'ib_orders_rejected_total{cluster="main", gateway="paper", node="alpha"}', values: '0x5 2x60'}
    alert_rule_test:
      - alertname: OrdersRejected
        eval_time: 5m
      - alertname: OrdersRejected
        eval_time: 10m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning}
            exp_annotations:
              summary: "IBKR rejected 3 orders of gateway live of cluster main within 15 minutes"
              description: "The gate stays open; the trading engine sees each rejection itself. Its log has IBKR's reasons. \"Halt\" on the status page stops its orders."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/OrdersRejected.md"
      - alertname: OrdersRejected
        eval_time: 30m

  # A channel fails for a while.
  - interval: 1m
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'alertmanager_notifications_failed_total{cluster="main", node="alpha", integration="telegram"}', values: '0x4 1+1x10 11x60'}
      - {series: 'alertmanager_notifications_failed_total{cluster="main", node="alpha", integration="webhook"}', values: '0x80'}
    alert_rule_test:
      - alertname: NotificationsFailing
        eval_time: 8m
      - alertname: NotificationsFailing
        eval_time: 14m
        exp_alerts:
          - exp_labels: {cluster: main, integration: telegram, node: alpha, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "The Alertmanager on node alpha of cluster main could not deliver by telegram"
              description: "It tries again. Messages by other channels, and by the other node, are not affected. `sudo understudy alerts test` on that node says why it fails."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/NotificationsFailing.md"
      - alertname: NotificationsFailing
        eval_time: 40m

  # A setting is corrected at the second try; later another one stays wrong for ten minutes.
  - interval: 1m
    input_series:
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x40'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x40'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x40'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x40'}
      - {series: 'understudy_gateway_settings_differ{cluster="main", gateway="live", node="alpha"}', values: '1 0x8 1x10 0x19'}
    alert_rule_test:
      - alertname: SettingsDiffer
        eval_time: 0m
      - alertname: SettingsDiffer
        eval_time: 15m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: alpha, severity: warning}
            exp_annotations:
              summary: "The settings of gateway live on node alpha of cluster main are not as declared"
              description: "IB Gateway may refuse orders that you expect to pass, or pass orders that you expect it to refuse."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/SettingsDiffer.md"
      - alertname: SettingsDiffer
        eval_time: 30m
  # The gateway has never logged in from beta; after two hours a switchover shows that it can.
  - interval: 1m
    input_series:
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_standby_untried{cluster="main", gateway="live", node="alpha"}', values: '0x300'}
      - {series: 'understudy_standby_untried{cluster="main", gateway="live", node="beta"}', values: '1x119 0x180'}
    alert_rule_test:
      - alertname: UntriedStandby
        eval_time: 55m
      - alertname: UntriedStandby
        eval_time: 1h30m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: beta, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "Gateway live of cluster main has not logged in from node beta for 100 days, or never"
              description: "IBKR may refuse the first login from an unknown address until it is confirmed by e-mail. Then beta could not take over. A drill shows whether it can: `understudy drill plan` changes nothing."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/UntriedStandby.md"
      - alertname: UntriedStandby
        eval_time: 2h30m
