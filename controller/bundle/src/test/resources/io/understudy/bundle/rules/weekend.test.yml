rule_files:
  - understudy.rules.yml

evaluation_interval: 30m
group_eval_order:
  - understudy-facts
  - understudy-connectivity
  - understudy-cluster
  - understudy-tap
  - understudy-login
  - understudy-trading
  - understudy-drawdown
  - understudy-orders
  - understudy-engine
  - understudy-upkeep

tests:
  # Eight alerts ask for an operator all the time. The windows, in UTC, are Friday's nightly one from 05:00 to 07:00, the weekly one on
  # Saturday from 04:00 to 08:00, and that of the REST drivers from 23:00, which Sunday's nightly one follows at 05:00.
  - interval: 30m
    input_series:
      - {series: 'understudy_login_tap_awaited{cluster="main", gateway="live", node="alpha", certain="true"}', values: '1x160'}
      - {series: 'understudy_cell_phase{cluster="main", gateway="live", node="alpha", phase="needs_operator"}', values: '1x160'}
      - {series: 'understudy_login_code_requested{cluster="main", gateway="live", node="alpha"}', values: '1x160'}
      - {series: 'understudy_window_open{cluster="main", gateway="live", node="alpha"}', values: '1x160'}
      - {series: 'understudy_login_locked{cluster="main", gateway="live", node="alpha"}', values: '1x160'}
      - {series: 'understudy_login_budget_left{cluster="main", gateway="live", node="alpha"}', values: '1x160'}
      - {series: 'understudy_login_failures_in_row{cluster="main", gateway="live", node="alpha"}', values: '2x160'}
      - {series: 'understudy_engine_condition{cluster="main", gateway="live", node="alpha", condition="needs_operator"}', values: '1x160'}
      - {series: 'understudy_engine_service_failing{cluster="main", gateway="live", node="alpha"}', values: '1x160'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x160'}
      - {series: 'understudy_maintenance{cluster="main", gateway="live", node="alpha"}', values: '0x57 1x3 0x41 1x7 0x29 1x15 0x2'}
      - {series: 'understudy_maintenance_weekly{cluster="main", gateway="live", node="alpha"}', values: '0x103 1x7 0x29 1x11 0x6'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname=~"LoginAwaitsTap|OperatorNeeded|SecondFactorMissed|WindowOpen|LoginLocked|LoginBudgetLow|EngineNeedsOperator|EngineServiceFailing", alertstate="firing"})', eval_time: 30h, exp_samples: [{labels: '{}', value: 8}]}
      - {expr: 'count(ALERTS{alertname=~"LoginAwaitsTap|OperatorNeeded|SecondFactorMissed|WindowOpen|LoginLocked|LoginBudgetLow|EngineNeedsOperator|EngineServiceFailing", alertstate="firing"})', eval_time: 51h30m, exp_samples: [{labels: '{}', value: 8}]}
      - {expr: 'count(ALERTS{alertname=~"LoginAwaitsTap|OperatorNeeded|SecondFactorMissed|WindowOpen|LoginLocked|LoginBudgetLow|EngineNeedsOperator|EngineServiceFailing", alertstate="firing"})', eval_time: 52h}
      - {expr: 'count(ALERTS{alertname=~"LoginAwaitsTap|OperatorNeeded|SecondFactorMissed|WindowOpen|LoginLocked|LoginBudgetLow|EngineNeedsOperator|EngineServiceFailing", alertstate="firing"})', eval_time: 55h30m}
      - {expr: 'count(ALERTS{alertname=~"LoginAwaitsTap|OperatorNeeded|SecondFactorMissed|WindowOpen|LoginLocked|LoginBudgetLow|EngineNeedsOperator|EngineServiceFailing", alertstate="firing"})', eval_time: 56h30m, exp_samples: [{labels: '{}', value: 8}]}
      - {expr: 'count(ALERTS{alertname=~"LoginAwaitsTap|OperatorNeeded|SecondFactorMissed|WindowOpen|LoginLocked|LoginBudgetLow|EngineNeedsOperator|EngineServiceFailing", alertstate="firing"})', eval_time: 71h}
      - {expr: 'count(ALERTS{alertname=~"LoginAwaitsTap|OperatorNeeded|SecondFactorMissed|WindowOpen|LoginLocked|LoginBudgetLow|EngineNeedsOperator|EngineServiceFailing", alertstate="firing"})', eval_time: 76h30m}
      - {expr: 'count(ALERTS{alertname=~"LoginAwaitsTap|OperatorNeeded|SecondFactorMissed|WindowOpen|LoginLocked|LoginBudgetLow|EngineNeedsOperator|EngineServiceFailing", alertstate="firing"})', eval_time: 77h30m, exp_samples: [{labels: '{}', value: 8}]}
