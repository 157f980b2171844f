rule_files:
  - understudy.rules.yml

evaluation_interval: 30s

tests:
  # An Alertmanager does not answer; then it does.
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
      - {series: 'up{cluster="main", node="beta", job="understudy-alertmanager"}', values: '1x4 0x40 1x20'}
      - {series: 'up{cluster="main", node="alpha", job="understudy-alertmanager"}', values: '1x70'}
      - {series: 'up{cluster="main", node="beta", job="understudy-prometheus"}', values: '1x70'}
    alert_rule_test:
      - alertname: MonitoringDown
        eval_time: 5m
      - alertname: MonitoringDown
        eval_time: 8m
        exp_alerts:
          - exp_labels: {cluster: main, job: understudy-alertmanager, node: beta, severity: warning}
            exp_annotations:
              summary: "The monitoring (understudy-alertmanager) on node beta of cluster main does not answer"
              description: "The other node still watches both. If it failed too, you would receive no alerts. `understudy cluster doctor` on that host finds the cause."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/MonitoringDown.md"
      - alertname: MonitoringDown
        eval_time: 14m

  # Both nodes meet the same bug, which is one alert.
  - interval: 1m
    input_series:
      - {series: 'understudy_reading_bug{cluster="main", node="alpha"}', values: '0 0 1 1 1 0 0'}
      - {series: 'understudy_reading_bug{cluster="main", node="beta"}', values: '0 0 0 1 1 0 0'}
    alert_rule_test:
      - alertname: ReadingBug
        eval_time: 1m
      - alertname: ReadingBug
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: main, severity: warning}
            exp_annotations:
              summary: "A bug in Understudy has failed a reading in cluster main"
              description: "The node keeps running, and tries again. Run `sudo understudy support-bundle` on it, and report the bug in an issue of Understudy's repository."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/ReadingBug.md"
      - alertname: ReadingBug
        eval_time: 6m

  # A disk has 2 GiB, 900 MiB, 100 MiB, and 2 GiB again.
  - interval: 1m
    input_series:
      - {series: 'disk_free_bytes{cluster="main", node="alpha", path="/var/lib/understudy"}', values: '2147483648x4 943718400x24 104857600x10 2147483648x10'}
      - {series: 'disk_free_bytes{cluster="main", node="beta", path="/var/lib/understudy"}', values: '2147483648x60'}
    alert_rule_test:
      - alertname: DiskFilling
        eval_time: 10m
      - alertname: DiskFilling
        eval_time: 25m
        exp_alerts:
          - exp_labels: {cluster: main, node: alpha, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "The disk of node alpha of cluster main has only 900MiB left"
              description: "Everything works until it is full. The cluster's own files are bounded, so find what else grows there."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/DiskFilling.md"
      - alertname: DiskFilling
        eval_time: 35m
        exp_alerts:
          - exp_labels: {cluster: main, node: alpha, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "The disk of node alpha of cluster main has only 100MiB left"
              description: "Everything works until it is full. The cluster's own files are bounded, so find what else grows there."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/DiskFilling.md"
          - exp_labels: {cluster: main, node: alpha, severity: critical}
            exp_annotations:
              summary: "The disk of node alpha of cluster main is nearly full, 100MiB are left"
              description: "When it is full, the coordination server of that host ends, and a node there can neither log in nor take over. Make room now, but remove nothing from /var/lib/understudy-zookeeper."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/DiskFilling.md"
      - alertname: DiskFilling
        eval_time: 45m

  # The same for a witness's /var. Its small /boot/efi does not count, nor does an exporter of somebody else.
  - interval: 1m
    input_series:
      - {series: 'node_filesystem_avail_bytes{cluster="main", node="gamma", job="understudy-witness", mountpoint="/"}', values: '2147483648x60'}
      - {series: 'node_filesystem_avail_bytes{cluster="main", node="gamma", job="understudy-witness", mountpoint="/var"}', values: '2147483648x4 943718400x24 104857600x10 2147483648x10'}
      - {series: 'node_filesystem_avail_bytes{cluster="main", node="gamma", job="understudy-witness", mountpoint="/boot/efi"}', values: '1048576x60'}
      - {series: 'node_filesystem_avail_bytes{cluster="main", node="other", job="node", mountpoint="/"}', values: '1048576x60'}
    alert_rule_test:
      - alertname: DiskFilling
        eval_time: 10m
      - alertname: DiskFilling
        eval_time: 25m
        exp_alerts:
          - exp_labels: {cluster: main, node: gamma, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "The disk of node gamma of cluster main has only 900MiB left"
              description: "Everything works until it is full. The cluster's own files are bounded, so find what else grows there."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/DiskFilling.md"
      - alertname: DiskFilling
        eval_time: 35m
        exp_alerts:
          - exp_labels: {cluster: main, node: gamma, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "The disk of node gamma of cluster main has only 100MiB left"
              description: "Everything works until it is full. The cluster's own files are bounded, so find what else grows there."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/DiskFilling.md"
          - exp_labels: {cluster: main, node: gamma, severity: critical}
            exp_annotations:
              summary: "The disk of node gamma of cluster main is nearly full, 100MiB are left"
              description: "When it is full, the coordination server of that host ends, and a node there can neither log in nor take over. Make room now, but remove nothing from /var/lib/understudy-zookeeper."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/DiskFilling.md"
      - alertname: DiskFilling
        eval_time: 45m

  # The disk metrics of a witness fail and come back. Another witness never had any.
  - interval: 1m
    input_series:
      - {series: 'up{cluster="main", node="gamma", job="understudy-witness"}', values: '1x2 0x8 1x10'}
      - {series: 'up{cluster="main", node="delta", job="understudy-witness"}', values: '0x20'}
    alert_rule_test:
      - alertname: MonitoringDown
        eval_time: 6m
      - alertname: MonitoringDown
        eval_time: 10m
        exp_alerts:
          - exp_labels: {cluster: main, job: understudy-witness, node: gamma, severity: warning, repeat: weekly}
            exp_annotations:
              summary: "The disk metrics of witness gamma of cluster main do not answer"
              description: "If its disk filled now, you would receive no alert before its coordination server ends. `understudy cluster doctor` on that host finds the cause."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/MonitoringDown.md"
      - alertname: MonitoringDown
        eval_time: 14m

  # The dead-man's switch fires while a node answers, and stops when none does.
  - interval: 15s
    input_series:
      - {series: 'up{cluster="main", node="alpha", job="understudy"}', values: '_x4 1x10 0x500'}
      - {series: 'up{cluster="main", node="beta", job="understudy"}', values: '_x4 1x20 0x500'}
    alert_rule_test:
      - alertname: Watchdog
        eval_time: 30s
      - alertname: Watchdog
        eval_time: 5m
        exp_alerts: &beating
          - exp_labels: {cluster: main, severity: none}
            exp_annotations:
              summary: "The monitoring of cluster main works"
              description: "This alert fires while any node answers. When it stops, the nodes or their monitoring are down, or alerts cannot be delivered."
              runbook_url: "runbooks/alerts/Watchdog.md"
      - alertname: Watchdog
        eval_time: 7m

  # Telegram fails on both nodes from minute 2 to minute 20: the heartbeat stops, and goes on soon after.
  - interval: 30s
    input_series:
      - {series: 'up{cluster="main", node="alpha", job="understudy"}', values: '1x60'}
      - {series: 'alertmanager_notifications_failed_total{cluster="main", node="alpha", integration="telegram"}', values: '0x4 1+1x35 36x20'}
      - {series: 'alertmanager_notifications_failed_total{cluster="main", node="beta", integration="telegram"}', values: '0x4 1+1x35 36x20'}
      - {series: 'alertmanager_notifications_failed_total{cluster="main", node="alpha", integration="email"}', values: '0x60'}
      - {series: 'alertmanager_notifications_failed_total{cluster="main", node="beta", integration="email"}', values: '0x60'}
    alert_rule_test:
      - {alertname: Watchdog, eval_time: 6m, exp_alerts: *beating}
      - {alertname: Watchdog, eval_time: 8m}
      - {alertname: Watchdog, eval_time: 20m}
      - {alertname: Watchdog, eval_time: 24m, exp_alerts: *beating}

  # Telegram fails for a minute on both nodes, and mail all the time on one: the alerts arrive, so the heartbeat goes on.
  - interval: 30s
    input_series:
      - {series: 'up{cluster="main", node="alpha", job="understudy"}', values: '1x60'}
      - {series: 'alertmanager_notifications_failed_total{cluster="main", node="alpha", integration="telegram"}', values: '0x4 1 2x55'}
      - {series: 'alertmanager_notifications_failed_total{cluster="main", node="beta", integration="telegram"}', values: '0x4 1 2x55'}
      - {series: 'alertmanager_notifications_failed_total{cluster="main", node="alpha", integration="email"}', values: '0+1x60'}
      - {series: 'alertmanager_notifications_failed_total{cluster="main", node="beta", integration="email"}', values: '0x60'}
    alert_rule_test:
      - {alertname: Watchdog, eval_time: 4m, exp_alerts: *beating}
      - {alertname: Watchdog, eval_time: 8m, exp_alerts: *beating}
      - {alertname: Watchdog, eval_time: 15m, exp_alerts: *beating}

  # The heartbeat's own receiver fails until the heartbeat stops. Its earlier failures do not keep it from trying again.
  - interval: 30s
    input_series:
      - {series: 'up{cluster="main", node="alpha", job="understudy"}', values: '1x60'}
      - {series: 'alertmanager_notifications_failed_total{cluster="main", node="alpha", integration="webhook"}', values: '0x4 1+1x10 11x45'}
    alert_rule_test:
      - {alertname: Watchdog, eval_time: 8m}
      - {alertname: Watchdog, eval_time: 11m, exp_alerts: *beating}

  # A drill fails, is made again (nothing is known meanwhile), and passes. Another gateway's has passed all along.
  - interval: 1m
    input_series:
      - {series: 'understudy_drill_last_passed{cluster="main", gateway="live", node="alpha"}', values: '1x4 0x10 _x5 1x10'}
      - {series: 'understudy_drill_last_passed{cluster="main", gateway="live", node="beta"}', values: '1x4 0x10 _x5 1x10'}
      - {series: 'understudy_drill_last_passed{cluster="main", gateway="paper", node="alpha"}', values: '1x30'}
    alert_rule_test:
      - alertname: DrillFailed
        eval_time: 4m
      - alertname: DrillFailed
        eval_time: 10m
        exp_alerts:
          - exp_labels: {cluster: main, gateway: live, severity: warning}
            exp_annotations:
              summary: "The last drill of live of cluster main did not pass"
              description: "A real takeover would probably fail too. `understudy drill report` says why. This ends when a drill passes."
              now: "Leading: no node that can be seen. Orders pass through: no node."
              runbook_url: "runbooks/alerts/DrillFailed.md"
      - alertname: DrillFailed
        eval_time: 25m

  # A disk has 900 MiB, then 1100 MiB, and then 1400 MiB. Another one always has 1100 MiB.
  - interval: 1m
    input_series:
      - {series: 'disk_free_bytes{cluster="main", node="alpha"}', values: '943718400x16 1153433600x4 1468006400x2'}
      - {series: 'disk_free_bytes{cluster="main", node="beta"}', values: '1153433600x24'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="DiskFilling", alertstate="firing"})', eval_time: 20m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="DiskFilling", alertstate="firing"})', eval_time: 23m}
