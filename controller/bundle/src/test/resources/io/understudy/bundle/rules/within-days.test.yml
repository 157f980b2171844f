rule_files:
  - understudy.rules.yml

evaluation_interval: 10m

tests:
  # The count stands still because a bug fails each reading of the account.
  - interval: 10m
    input_series:
      - {series: 'ib_orders_submitted_total{cluster="main", gateway="live", node="alpha"}', values: '0x3 4x156'}
      - {series: 'understudy_reading_bug{cluster="main", node="alpha"}', values: '0x4 1x155'}
    alert_rule_test:
      - alertname: NoOrders
        eval_time: 25h30m

  # No order from Thursday 01:00 to Friday 03:00. From then on they pass regularly, and two days later the alert ends.
  - interval: 10m
    input_series:
      - {series: 'ib_orders_submitted_total{cluster="main", gateway="live", node="alpha"}', values: '0x3 4x156 5+1x300'}
      - {series: 'ib_orders_submitted_total{cluster="main", gateway="live", node="beta"}', values: '0x460'}
    alert_rule_test:
      - alertname: NoOrders
        eval_time: 23h
      - alertname: NoOrders
        eval_time: 25h30m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "No order went through gateway live of cluster main for 24 hours"
              description: "The engine may be idle on purpose, stopped, or connected to something else. This ends after 48 hours without such a gap. If it seldom trades, change `alerts.no-orders-days` in cluster.yaml, or run `understudy alerts silence NoOrders --for 4w`."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/NoOrders.md"
      - alertname: NoOrders
        eval_time: 76h

  # The same, while the orders are left to trading programs.
  - interval: 10m
    input_series:
      - {series: 'ib_orders_submitted_total{cluster="main", gateway="live", node="alpha"}', values: '0x3 4x216'}
      - {series: 'understudy_orders_counted{cluster="main", gateway="live", node="alpha"}', values: '0x220'}
    alert_rule_test:
      - alertname: NoOrders
        eval_time: 25h30m

  # A weekend without orders is a weekend: the last one comes on Friday at 15:00.
  - interval: 10m
    input_series:
      - {series: 'ib_orders_submitted_total{cluster="main", gateway="live", node="alpha"}', values: '0+1x234 234x480'}
    alert_rule_test:
      - alertname: NoOrders
        eval_time: 119h

  # The last order of Monday is at 20:00, Tuesday is a holiday of the exchange, the next order comes on Wednesday at 15:00. Then the engine, still
  # connected, sends nothing until Friday at 20:00.
  - interval: 10m
    input_series:
      - {series: 'ib_orders_submitted_total{cluster="main", gateway="live", node="alpha"}', values: '0+1x696 696x256 697x317 698x30'}
      - {series: 'understudy_relay_bytes_total{cluster="main", gateway="live", node="alpha", direction="to_gateway"}', values: '0+100x1320'}
    alert_rule_test:
      - alertname: NoOrders
        eval_time: 158h
      - alertname: NoOrders
        eval_time: 206h
      - alertname: NoOrders
        eval_time: 209h
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "No order went through gateway live of cluster main for 24 hours"
              description: "The engine may be idle on purpose, stopped, or connected to something else. This ends after 48 hours without such a gap. If it seldom trades, change `alerts.no-orders-days` in cluster.yaml, or run `understudy alerts silence NoOrders --for 4w`."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/NoOrders.md"

  # Certificates that end after 20, 5 and 90 days.
  - interval: 10m
    input_series:
      - {series: 'understudy_certificate_expiry_timestamp_seconds{cluster="main", node="alpha", certificate="api"}', values: '1728000x60'}
      - {series: 'understudy_certificate_expiry_timestamp_seconds{cluster="main", node="beta", certificate="coordination"}', values: '432000x60'}
      - {series: 'understudy_certificate_expiry_timestamp_seconds{cluster="main", node="gamma", certificate="api"}', values: '7776000x60'}
    alert_rule_test:
      - alertname: CertificateExpiring
        eval_time: 10m
      - alertname: CertificateExpiring
        eval_time: 30m
        exp_alerts:
          - exp_labels: {certificate: api, cluster: main, node: alpha, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "The certificate api of node alpha of cluster main ends in 19d 23h"
              description: "Everything works until then. `understudy cluster apply` renews it."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/CertificateExpiring.md"
          - exp_labels: {certificate: coordination, cluster: main, node: beta, severity: critical}
            exp_annotations:
              summary: "The certificate coordination of node beta of cluster main ends in 4d 23h; then its node is cut off"
              description: "Everything works until then. `understudy cluster apply` renews it."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/CertificateExpiring.md"
          - exp_labels: {certificate: coordination, cluster: main, node: beta, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "The certificate coordination of node beta of cluster main ends in 4d 23h"
              description: "Everything works until then. `understudy cluster apply` renews it."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/CertificateExpiring.md"

  # A version that ends in a week and an hour, a password without a date, and a node without a warning. Then logins bring no warning.
  - interval: 5m
    input_series:
      - {series: 'understudy_ibkr_deadline_timestamp_seconds{cluster="main", gateway="live", node="alpha", subject="version"}', values: '608400x24 0x24'}
      - {series: 'understudy_ibkr_deadline_timestamp_seconds{cluster="main", gateway="live", node="alpha", subject="password"}', values: 'Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf 0x28'}
      - {series: 'understudy_ibkr_deadline_timestamp_seconds{cluster="main", gateway="live", node="beta", subject="version"}', values: '0x48'}
    alert_rule_test:
      - alertname: IbkrDeadline
        eval_time: 0m
      - alertname: IbkrDeadline
        eval_time: 30m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: alpha, subject: version, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "IBKR ends the version that node alpha uses for gateway live of cluster main on 1970-01-08"
              description: "Orders pass until then. Afterwards IBKR refuses the login."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/IbkrDeadline.md"
          - exp_labels: {cluster: main, gateway: live, node: alpha, subject: password, severity: warning}
            exp_annotations:
              summary: "IBKR ends the password that node alpha uses for gateway live of cluster main on an unknown date"
              description: "Orders pass until then. Afterwards IBKR refuses the login."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/IbkrDeadline.md"
      - alertname: IbkrDeadline
        eval_time: 90m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, node: alpha, subject: version, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "IBKR ends the version that node alpha uses for gateway live of cluster main on 1970-01-08"
              description: "Orders pass until then. Afterwards IBKR refuses the login."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/IbkrDeadline.md"
          - exp_labels: {cluster: main, gateway: live, node: alpha, subject: version, severity: critical}
            exp_annotations:
              summary: "IBKR ends the version that node alpha uses for gateway live of cluster main on 1970-01-08"
              description: "Orders pass until then. Afterwards IBKR refuses the login."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/IbkrDeadline.md"
          - exp_labels: {cluster: main, gateway: live, node: alpha, subject: password, severity: warning}
            exp_annotations:
              summary: "IBKR ends the password that node alpha uses for gateway live of cluster main on an unknown date"
              description: "Orders pass until then. Afterwards IBKR refuses the login."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/IbkrDeadline.md"
      - alertname: IbkrDeadline
        eval_time: 3h

  # A new certificate ends the alert.
  - interval: 10m
    input_series:
      - {series: 'understudy_certificate_expiry_timestamp_seconds{cluster="main", node="alpha", certificate="api"}', values: '432000x6 34300800x20'}
    alert_rule_test:
      - alertname: CertificateExpiring
        eval_time: 10m
      - alertname: CertificateExpiring
        eval_time: 1h
        exp_alerts:
          - exp_labels: {certificate: api, cluster: main, node: alpha, severity: critical}
            exp_annotations:
              summary: "The certificate api of node alpha of cluster main ends in 4d 23h; then its node is cut off"
              description: "Everything works until then. `understudy cluster apply` renews it."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/CertificateExpiring.md"
          - exp_labels: {certificate: api, cluster: main, node: alpha, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "The certificate api of node alpha of cluster main ends in 4d 23h"
              description: "Everything works until then. `understudy cluster apply` renews it."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/CertificateExpiring.md"
      - alertname: CertificateExpiring
        eval_time: 2h

  # The last drill was 100 days ago, a little less, and then there is one. (Its time lies before 1970 here.)
  - interval: 10m
    input_series:
      - {series: 'understudy_drill_last_timestamp_seconds{cluster="main", gateway="live", node="alpha"}', values: '-8636400x18 10800x20'}
      - {series: 'understudy_drill_last_timestamp_seconds{cluster="main", gateway="live", node="beta"}', values: '-9000000x38'}
    alert_rule_test:
      - alertname: DrillOverdue
        eval_time: 1h
      - alertname: DrillOverdue
        eval_time: 2h30m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "Gateway live of cluster main has had no drill for 100 days"
              description: "Practise a takeover, to know that it works. `understudy drill plan` shows what a drill would do, and changes nothing."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/DrillOverdue.md"
      - alertname: DrillOverdue
        eval_time: 4h

  # A logout without an end lasts for two hours. A node that is cut off never learns of the login.
  - interval: 5m
    input_series:
      - {series: 'understudy_logout_without_end{cluster="main", gateway="live", node="alpha"}', values: '1x23 0x6'}
      - {series: 'understudy_logout_without_end{cluster="main", gateway="live", node="beta"}', values: '1x30'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x30'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '0x30'}
    alert_rule_test:
      - alertname: StillLoggedOut
        eval_time: 50m
      - alertname: StillLoggedOut
        eval_time: 1h
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning}
            exp_annotations:
              summary: "Gateway live of cluster main has been logged out for an hour, and the logout has no end"
              description: "No order passes until you press \"Log in\" on the status page, or run `understudy login`."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/StillLoggedOut.md"
      - alertname: StillLoggedOut
        eval_time: 2h10m

  # The first login was almost 30 days ago. The first drill takes place after three hours. Another cluster has a single node.
  - interval: 10m
    input_series:
      - {series: 'understudy_drill_none_since_timestamp_seconds{cluster="main", gateway="live", node="alpha"}', values: '-2589000x17 stale'}
      - {series: 'understudy_drill_last_timestamp_seconds{cluster="main", gateway="live", node="alpha"}', values: '_x19 11400x3'}
      - {series: 'understudy_drill_none_since_timestamp_seconds{cluster="single", gateway="live", node="alpha"}', values: '-2589000x20'}
      - {series: 'up{cluster="single", job="understudy", node="alpha"}', values: '1x20'}
    alert_rule_test:
      - alertname: DrillOverdue
        eval_time: 1h30m
      - alertname: DrillOverdue
        eval_time: 2h30m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "Gateway live of cluster main has had no drill for 30 days"
              description: "Practise a takeover, to know that it works. `understudy drill plan` shows what a drill would do, and changes nothing."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/DrillOverdue.md"
      - alertname: DrillOverdue
        eval_time: 3h10m

  # A pause without an end lasts for two hours. A node that is cut off never learns of its end.
  - interval: 5m
    input_series:
      - {series: 'understudy_pause_without_end{cluster="main", gateway="live", node="alpha"}', values: '1x23 0x6'}
      - {series: 'understudy_pause_without_end{cluster="main", gateway="live", node="beta"}', values: '1x30'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x30'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '0x30'}
    alert_rule_test:
      - alertname: StillPaused
        eval_time: 50m
      - alertname: StillPaused
        eval_time: 1h
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning}
            exp_annotations:
              summary: "Gateway live of cluster main has been paused for an hour, and the pause has no end"
              description: "An established session continues. No node takes over or logs in by itself until you run `understudy resume`."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/StillPaused.md"
      - alertname: StillPaused
        eval_time: 2h10m

  # An account falls by 6 % and by 12 %, and is not read for an hour. The next leader sees 4 %, and then the mark is reset. Then it falls by 4 %.
  - interval: 10m
    input_series:
      - {series: 'strategy_drawdown_pct{cluster="main", gateway="live", node="alpha", account="1"}', values: '4 6 12 stale'}
      - {series: 'strategy_drawdown_pct{cluster="main", gateway="live", node="beta", account="1"}', values: '_x9 4 0 4'}
    alert_rule_test:
      - alertname: Drawdown
        eval_time: 0m
      - alertname: Drawdown
        eval_time: 10m
        exp_alerts:
          - exp_labels: {account: "1", cluster: main, gateway: live, limit: "5", severity: warning, repeat: weekly}
            exp_annotations:
              summary: "Account 1 behind gateway live of cluster main has reached the limit of 5 %, and is 6.0 % below its highest value"
              description: "Understudy only watches the account. \"Halt\" on the status page stops all new orders, also those that would close positions. After a withdrawal, run `understudy drawdown reset`."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/Drawdown.md"
      - alertname: Drawdown
        eval_time: 20m
        exp_alerts:
          - exp_labels: {account: "1", cluster: main, gateway: live, limit: "5", severity: warning, repeat: weekly}
            exp_annotations:
              summary: "Account 1 behind gateway live of cluster main has reached the limit of 5 %, and is 12.0 % below its highest value"
              description: "Understudy only watches the account. \"Halt\" on the status page stops all new orders, also those that would close positions. After a withdrawal, run `understudy drawdown reset`."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/Drawdown.md"
          - exp_labels: {account: "1", cluster: main, gateway: live, limit: "10", severity: warning, repeat: weekly}
            exp_annotations:
              summary: "Account 1 behind gateway live of cluster main has reached the limit of 10 %, and is 12.0 % below its highest value"
              description: "Understudy only watches the account. \"Halt\" on the status page stops all new orders, also those that would close positions. After a withdrawal, run `understudy drawdown reset`."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/Drawdown.md"
      - alertname: Drawdown
        eval_time: 80m
        exp_alerts:
          - exp_labels: {account: "1", cluster: main, gateway: live, limit: "5", severity: warning, repeat: weekly}
            exp_annotations:
              summary: "Account 1 behind gateway live of cluster main has reached the limit of 5 %, and is 12.0 % below its highest value"
              description: "Understudy only watches the account. \"Halt\" on the status page stops all new orders, also those that would close positions. After a withdrawal, run `understudy drawdown reset`."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/Drawdown.md"
          - exp_labels: {account: "1", cluster: main, gateway: live, limit: "10", severity: warning, repeat: weekly}
            exp_annotations:
              summary: "Account 1 behind gateway live of cluster main has reached the limit of 10 %, and is 12.0 % below its highest value"
              description: "Understudy only watches the account. \"Halt\" on the status page stops all new orders, also those that would close positions. After a withdrawal, run `understudy drawdown reset`."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/Drawdown.md"
      - alertname: Drawdown
        eval_time: 90m
        exp_alerts:
          - exp_labels: {account: "1", cluster: main, gateway: live, limit: "5", severity: warning, repeat: weekly}
            exp_annotations:
              summary: "Account 1 behind gateway live of cluster main has reached the limit of 5 %, and is 4.0 % below its highest value"
              description: "Understudy only watches the account. \"Halt\" on the status page stops all new orders, also those that would close positions. After a withdrawal, run `understudy drawdown reset`."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/Drawdown.md"
      - alertname: Drawdown
        eval_time: 100m
      - alertname: Drawdown
        eval_time: 110m

  # The page's certificate expires after two hours, and is never critical. The daemon's restart does not end the alert.
  - interval: 10m
    input_series:
      - {series: 'understudy_certificate_expiry_timestamp_seconds{cluster="main", node="alpha", certificate="page"}', values: '7200x14 stale 7200x3'}
    alert_rule_test:
      - alertname: CertificateExpiring
        eval_time: 30m
        exp_alerts:
          - exp_labels: {certificate: page, cluster: main, node: alpha, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "The certificate page of node alpha of cluster main ends in 1h"
              description: "Trading does not need it, but a browser may refuse the status page without it. `understudy cluster apply` renews it."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/CertificateExpiring.md"
      - alertname: CertificateExpiring
        eval_time: 150m
        exp_alerts:
          - exp_labels: {certificate: page, cluster: main, node: alpha, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "The certificate page of node alpha of cluster main has expired"
              description: "Trading does not need it, but a browser may refuse the status page without it. `understudy cluster apply` renews it."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/CertificateExpiring.md"
