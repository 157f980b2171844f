rule_files:
  - understudy.rules.yml

evaluation_interval: 30s

tests:
  # The probes disagree; then they agree.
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
      - {series: 'understudy_peer_condition{cluster="main", node="alpha", peer="beta", condition="split_view"}', values: '0x4 1x16 0x30'}
    alert_rule_test:
      - alertname: SplitView
        eval_time: 1m45s
      - alertname: SplitView
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: main, severity: critical}
            exp_annotations:
              summary: "The nodes of cluster main disagree about who leads"
              description: "Their answers to each other's probes name different leaders or epochs. The lease and custody still ensure a single session: one node's view is out of date, or this is a serious fault. Open each node's status page: if two serve, stop the one with the lower epoch."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/SplitView.md"
      - alertname: SplitView
        eval_time: 8m

  # Two nodes in touch with coordination both say that they lead.
  - interval: 15s
    input_series:
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_elected{cluster="main", gateway="live", node="beta"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0x4 1x16 0x30'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x500'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x500'}
      - {series: 'understudy_gate_open{cluster="main", gateway="live", node="alpha"}', values: '1x500'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="beta"}', values: '0x4 8x16 0x30'}
    alert_rule_test:
      - alertname: SplitView
        eval_time: 1m45s
      - alertname: SplitView
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: main, severity: critical}
            exp_annotations:
              summary: "The nodes of cluster main disagree about who leads"
              description: "Their answers to each other's probes name different leaders or epochs. The lease and custody still ensure a single session: one node's view is out of date, or this is a serious fault. Open each node's status page: if two serve, stop the one with the lower epoch."
              now: "Leading: alpha (live, epoch 7) beta (live, epoch 8). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/SplitView.md"
      - alertname: SplitView
        eval_time: 8m

  # The leader reboots with this Prometheus, which then marks no former series as stale. Its daemon returns as a standby.
  - interval: 15s
    input_series:
      - {series: 'understudy:leader_epoch{cluster="main", gateway="live", node="alpha"}', values: '7'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '_ 0x40'}
      - {series: 'understudy_inputs_unusable{cluster="main", gateway="live", node="alpha"}', values: '_ 1x40'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0 1x40'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="beta"}', values: '0 8x40'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1x40'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x40'}
    alert_rule_test:
      - alertname: SplitView
        eval_time: 3m
      - alertname: InputUnusable
        eval_time: 3m

  # The same, but its daemon does not return.
  - interval: 15s
    input_series:
      - {series: 'up{job="understudy", cluster="main", node="alpha"}', values: '1 0x40'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="alpha"}', values: '1'}
      - {series: 'understudy_cell_leader{cluster="main", gateway="live", node="beta"}', values: '0 1x40'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="alpha"}', values: '7'}
      - {series: 'understudy_cell_epoch{cluster="main", gateway="live", node="beta"}', values: '0 8x40'}
      - {series: 'understudy_coordination_connected{cluster="main", node="alpha"}', values: '1'}
      - {series: 'understudy_coordination_connected{cluster="main", node="beta"}', values: '1x40'}
    alert_rule_test:
      - alertname: SplitView
        eval_time: 3m

  # A node that does not reach another one (peer unreachable but registered), for a while.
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
      - {series: 'understudy_peer_condition{cluster="main", node="alpha", peer="beta", condition="peer_unreachable_but_registered"}', values: '0x4 1x16 0x30'}
    alert_rule_test:
      - alertname: PeerUnreachable
        eval_time: 2m45s
      - alertname: PeerUnreachable
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: main, node: alpha, peer: beta, severity: warning}
            exp_annotations:
              summary: "Node alpha of cluster main does not reach node beta, which is registered"
              description: "Both reach coordination, but not each other. Trading continues. A takeover between them would wait for the whole session timeout."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/PeerUnreachable.md"
      - alertname: PeerUnreachable
        eval_time: 8m

  # A node that does not reach another one (peer registered elsewhere), for a while.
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
      - {series: 'understudy_peer_condition{cluster="main", node="alpha", peer="beta", condition="peer_registered_elsewhere"}', values: '0x4 1x16 0x30'}
    alert_rule_test:
      - alertname: PeerUnreachable
        eval_time: 2m45s
      - alertname: PeerUnreachable
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: main, node: alpha, peer: beta, severity: warning}
            exp_annotations:
              summary: "Node alpha of cluster main does not reach node beta, which is registered"
              description: "Both reach coordination, but not each other. Trading continues. A takeover between them would wait for the whole session timeout."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/PeerUnreachable.md"
      - alertname: PeerUnreachable
        eval_time: 8m

  # Clocks that differ, until they are set.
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
      - {series: 'understudy_peer_condition{cluster="main", node="alpha", peer="beta", condition="clock_skew"}', values: '0x4 1x16 0x30'}
      - {series: 'understudy_peer_condition{cluster="main", node="beta", peer="alpha", condition="clock_skew"}', values: '0x4 1x16 0x30'}
      - {series: 'understudy_peer_clock_offset_seconds{cluster="main", node="alpha", peer="beta"}', values: '0.01x4 2.5x16 0.01x30'}
      - {series: 'understudy_peer_clock_offset_seconds{cluster="main", node="beta", peer="alpha"}', values: '-0.01x4 -2.5x16 -0.01x30'}
    alert_rule_test:
      - alertname: ClockSkew
        eval_time: 2m45s
      - alertname: ClockSkew
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: main, severity: warning}
            exp_annotations:
              summary: "The clocks of the nodes of cluster main differ"
              description: "Seen from alpha, the clock of beta is 2.5 s ahead. Seen from beta, the clock of alpha is -2.5 s ahead. Leases do not depend on it. One-time codes do: a login with a wrong clock is refused."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/ClockSkew.md"
      - alertname: ClockSkew
        eval_time: 8m

  # A tunnel without handshakes, for a while.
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
      - {series: 'understudy_peer_condition{cluster="main", node="alpha", peer="beta", condition="tunnel_stale"}', values: '0x4 1x16 0x30'}
    alert_rule_test:
      - alertname: TunnelStale
        eval_time: 2m45s
      - alertname: TunnelStale
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: main, node: alpha, peer: beta, severity: warning}
            exp_annotations:
              summary: "The tunnel between nodes alpha and beta of cluster main is stale"
              description: "WireGuard has made no handshake recently. If nothing passes, each side continues alone, and the lease decides which one leads."
              now: "Leading: alpha (live, epoch 7). Orders pass through: alpha (live)."
              runbook_url: "runbooks/alerts/TunnelStale.md"
      - alertname: TunnelStale
        eval_time: 8m
