rule_files:
  - understudy.rules.yml

evaluation_interval: 30s

tests:
  # The engine waits for an operator, runs, and is unhealthy for a while. The standby's is stopped all the time, and its copy falls behind.
  - interval: 30s
    input_series:
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x30'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x30'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x30'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x30'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="beta"}', values: '0x30'}
      - {series: 'understudy_engine_condition{cluster="main", gateway="live", node="alpha", condition="needs_operator"}', values: '1x7 0x22'}
      - {series: 'understudy_engine_message{cluster="main", gateway="live", node="alpha", message="an order is newer than the copy"}', values: '1x7 stale'}
      - {series: 'understudy_engine_healthy{cluster="main", gateway="live", node="alpha"}', values: '0x7 1x3 0x7 1x10'}
      - {series: 'understudy_engine_healthy{cluster="main", gateway="live", node="beta"}', values: '0x30'}
      - {series: 'understudy_engine_copy_behind{cluster="main", gateway="live", node="beta"}', values: '0x1 1x13 0x14'}
      - {series: 'understudy:engine_rules_broken{cluster="main", gateway="live", node="beta"}', values: '_x4 1x3 stale'}
      - {series: 'understudy_engine_service_failing{cluster="main", gateway="live", node="alpha"}', values: '0x3 1x1 0x24'}
    alert_rule_test:
      - alertname: EngineServiceFailing
        eval_time: 1m
      - alertname: EngineServiceFailing
        eval_time: 6m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: alpha, severity: warning}
            exp_annotations:
              summary: "A service of the engine of gateway live of cluster main has ended on node alpha"
              description: "The other services go on. `understudy history` says which one it was."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/EngineServiceFailing.md"
      - alertname: EngineServiceFailing
        eval_time: 9m
      - alertname: EngineNeedsOperator
        eval_time: 0s
      - alertname: EngineNeedsOperator
        eval_time: 1m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: alpha, severity: critical}
            exp_annotations:
              summary: "The engine of gateway live of cluster main waits for an operator on node alpha"
              description: "It does not trade. The node says: an order is newer than the copy."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/EngineNeedsOperator.md"
      - alertname: EngineNeedsOperator
        eval_time: 5m
      - alertname: EngineDown
        eval_time: 3m
      - alertname: EngineDown
        eval_time: 7m30s
      - alertname: EngineDown
        eval_time: 8m30s
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: alpha, severity: critical}
            exp_annotations:
              summary: "The engine of gateway live of cluster main does not run, or is unhealthy, on node alpha"
              description: "The gate is open. The node restarts the engine, and tries it once on another node."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/EngineDown.md"
      - alertname: EngineDown
        eval_time: 11m
      - alertname: EngineCopyBehind
        eval_time: 5m
      - alertname: EngineCopyBehind
        eval_time: 7m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: beta, severity: warning}
            exp_annotations:
              summary: "The copy of the engine's state of gateway live of cluster main is old or fails on node beta"
              description: "Trading continues. A switchover would fail, and after a crash the engine may wait for an operator."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/EngineCopyBehind.md"
      - alertname: EngineCopyBehind
        eval_time: 9m
      - alertname: EngineRulesBroken
        eval_time: 1m
      - alertname: EngineRulesBroken
        eval_time: 3m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: beta, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "Node beta of cluster main could not load your alert rules for the engine of gateway live"
              description: "It uses their last good version, if it has one. The cluster's own alerts work. `journalctl -u understudy-prometheus` there says what to correct."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/EngineRulesBroken.md"
      - alertname: EngineRulesBroken
        eval_time: 5m

  # A place has no answer for 35 minutes.
  - interval: 1m
    input_series:
      - {series: 'understudy_engine_unanswered_places{cluster="main", gateway="live", node="alpha"}', values: '2x35 0x20'}
      - {series: 'understudy_engine_unanswered_places{cluster="main", gateway="live", node="beta"}', values: '1x35 0x20'}
    alert_rule_test:
      - alertname: UnansweredPlace
        eval_time: 29m
      - alertname: UnansweredPlace
        eval_time: 31m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning}
            exp_annotations:
              summary: "The engine of gateway live of cluster main can write to a place that does not move with it"
              description: "A takeover would leave that data behind. `understudy status` names the place, and `understudy cluster apply` proposes an answer."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/UnansweredPlace.md"
      - alertname: UnansweredPlace
        eval_time: 40m

  # The nodes differ until alpha is lost after 35 minutes. From then on, beta has no node to compare with.
  - interval: 1m
    input_series:
      - {series: 'understudy_project_differs{cluster="main", gateway="live", node="beta"}', values: '1x35 stale'}
      - {series: 'understudy_leader_changes_total{cluster="main", gateway="live", node="beta", reason="lost"}', values: '0x35 1x20'}
    alert_rule_test:
      - alertname: ProjectDiffers
        eval_time: 29m
      - alertname: ProjectDiffers
        eval_time: 31m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning}
            exp_annotations:
              summary: "The nodes of cluster main have different versions of the project of gateway live"
              description: "After a takeover, the other version would trade. `understudy status` says what differs, and `understudy cluster sync --deploy` deploys the right one on all nodes."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/ProjectDiffers.md"
      - alertname: ProjectDiffers
        eval_time: 40m
      - alertname: TakeoverHappened
        eval_time: 45m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: beta, severity: warning}
            exp_annotations:
              summary: "Node beta took gateway live of cluster main over"
              description: "The former leader was lost. Orders that rested at IBKR may have filled meanwhile; `understudy positions` lists the fills. The versions differ: this node has another version of your project than the former leader had. Deploy from any node with `understudy cluster sync --deploy`."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/TakeoverHappened.md"

  # A deployment of 4 minutes, and from minute 6 to 20 a stopped service. During both, the engine is unhealthy and a service fails.
  - interval: 1m
    input_series:
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x25'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x25'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x25'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x25'}
      - {series: 'understudy_engine_deploying{cluster="main", gateway="live", node="alpha"}', values: '1x3 0x21'}
      - {series: 'understudy_engine_stopped_services{cluster="main", gateway="live", node="alpha"}', values: '0x5 2x13 0x5'}
      - {series: 'understudy_engine_healthy{cluster="main", gateway="live", node="alpha"}', values: '0x3 1x1 0x13 1x5'}
      - {series: 'understudy_engine_service_failing{cluster="main", gateway="live", node="alpha"}', values: '1x3 0x1 1x5 0x13'}
    alert_rule_test:
      - alertname: EngineDown
        eval_time: 3m
      - alertname: EngineServiceFailing
        eval_time: 5m
      - alertname: EngineDown
        eval_time: 15m
      - alertname: EngineServiceFailing
        eval_time: 15m
      - alertname: EngineStopped
        eval_time: 15m
      - alertname: EngineStopped
        eval_time: 17m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning}
            exp_annotations:
              summary: "Services of the engine of gateway live of cluster main have been stopped for 10 minutes"
              description: >-
                Their owner has stopped them, or a deployment has not ended. No node starts them, or restarts an unhealthy engine.
                Start them on the leader, or run `understudy engine start`.
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/EngineStopped.md"
      - alertname: EngineStopped
        eval_time: 21m

  # From minute 1, the owner keeps the gateway stopped. In minute 7 that becomes a logout, which ends in minute 14.
  - interval: 1m
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x20'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x20'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x20'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x20'}
      - {series: 'understudy_gateway_stopped{cluster="main", gateway="live", node="alpha"}', values: '0 1x12 0x6'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1 0x12 1x6'}
      - {series: 'ib_connection_up{cluster="main", gateway="live", node="alpha"}', values: '1 0x12 1x6'}
      - {series: 'understudy_engine_service_failing{cluster="main", gateway="live", node="alpha"}', values: '0 1x12 0x6'}
      - {series: 'understudy_directive{cluster="main", gateway="live", node="alpha", directive="compose_down"}', values: '0x6 1x6 0x6'}
    alert_rule_test:
      - alertname: LeaderWithoutGate
        eval_time: 10m
      - alertname: GatewayDown
        eval_time: 10m
      - alertname: ProjectDown
        eval_time: 10m
      - alertname: EngineServiceFailing
        eval_time: 10m
      - alertname: GatewayStopped
        eval_time: 10m
      - alertname: GatewayStopped
        eval_time: 12m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: critical}
            exp_annotations:
              summary: "Gateway live of cluster main has been stopped by its owner for 10 minutes"
              description: "No node logs in, and no order passes. Start it on the node that `understudy status` names, or run `understudy login`."
              now: "Leading: alpha (live, epoch 7). Orders pass through: no node."
              runbook_url: "runbooks/alerts/GatewayStopped.md"
      - alertname: GatewayStopped
        eval_time: 15m
