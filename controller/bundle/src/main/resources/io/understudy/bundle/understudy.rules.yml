# Alerts of an Understudy cluster. Each has a runbook of its name in runbooks/alerts.
#
# critical: somebody has to act now. warning: somebody has to act today. info: good to know.
# Only what stops orders, or soon will, and what costs safety or the failover is repeated within hours. All else is upkeep, and has
# `repeat: weekly`. An alert that ends and begins again sends two messages, so upkeep outlasts restarts, takeovers and IBKR's resets.
# Labels say what and where, the same ones on every Prometheus, so that what two of them report is one alert. `summary` says what
# happened and where, `description` what it means and what the cluster does about it, `now` the verdict and its advice.
# If nodes disagree, those that reach coordination count: a node that is cut off does not know who leads.
# In IBKR's maintenance windows (understudy_maintenance) gateways are unavailable, and no alert fires because of that.
# In its weekly window, alerts that ask for an operator's help with the login or the engine wait too.
groups:
  - name: understudy-facts
    rules:
      # Who leads which gateway under which epoch.
      - record: understudy:leader_epoch
        expr: >-
          max by (cluster, gateway, node) (understudy_cell_epoch)
          and on (cluster, gateway, node) understudy_cell_leader == 1
          and on (cluster, node) understudy_coordination_connected == 1
      # 1 while a node leads a gateway, else 0. Every node knows that, so it does not matter whether the leader itself can be seen.
      - record: understudy:led
        expr: >-
          max by (cluster, gateway) (
          understudy_cell_elected and on (cluster, node) understudy_coordination_connected == 1)
      # Somebody leads who cannot be seen from here, so that nothing is known of the session and the gate. Of that NodeDown speaks.
      - record: understudy:leader_unseen
        expr: understudy:led == 1 unless on (cluster, gateway) understudy:leader_epoch
      # What the operators want and what is known of logins, as nodes in touch with coordination read it: the others know what was true before.
      - record: understudy:directive
        expr: >-
          max by (cluster, gateway, directive) (
          understudy_directive and on (cluster, node) understudy_coordination_connected == 1)
      - record: understudy:login_locked
        expr: >-
          max by (cluster, gateway) (
          understudy_login_locked and on (cluster, node) understudy_coordination_connected == 1)
      - record: understudy:login_budget_left
        expr: >-
          min by (cluster, gateway) (
          understudy_login_budget_left and on (cluster, node) understudy_coordination_connected == 1)
      - record: understudy:login_failures_in_row
        expr: >-
          max by (cluster, gateway) (
          understudy_login_failures_in_row and on (cluster, node) understudy_coordination_connected == 1)
      # Gateways that their owner has stopped. GatewayStopped speaks of those, and no other alert does.
      - record: understudy:gateway_stopped
        expr: >-
          max by (cluster, gateway) (
          understudy_gateway_stopped and on (cluster, node) understudy_coordination_connected == 1) == 1
      # Gateways that rest because IBKR works on its servers.
      - record: understudy:resting
        expr: max by (cluster, gateway) (understudy_maintenance) == 1
      - record: understudy:weekend
        expr: max by (cluster, gateway) (understudy_maintenance_weekly) == 1
      # Gateways whose leader needs no lease, and clusters that have no others.
      - record: understudy:manual
        expr: max by (cluster, gateway) (understudy_takeover_manual) == 1
      - record: understudy:all_manual
        expr: min by (cluster) (max by (cluster, gateway) (understudy_takeover_manual)) == 1
      # Such a leader may be trading unseen. TakeoverNeeded speaks of that, and no alert says that orders have stopped.
      - record: understudy:holder_silent
        expr: max by (cluster, gateway) (understudy_holder_silence_seconds > 0)
      # ServingWithoutCoordination speaks of these nodes, later than the other alerts on coordination would.
      - record: understudy:manual_without_coordination
        expr: max by (cluster, node) (understudy_cell_without_coordination) == 1 and on (cluster) understudy:all_manual

  - name: understudy-connectivity
    rules:
      - alert: GatewayDown
        expr: >-
          max by (cluster, gateway) (ib_connection_up) == 0
          unless on (cluster, gateway) understudy:holder_silent
          unless on (cluster, gateway) understudy:leader_unseen
          unless on (cluster, gateway) understudy:resting
          unless on (cluster, gateway) understudy:directive{directive="logged_out"} == 1
          unless on (cluster, gateway) understudy:gateway_stopped
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} has been without a brokerage session for 5 minutes
          description: >-
            No node is logged in. The leader keeps trying within the login budget, and hands over to a ready standby when it cannot.
            If an order is urgent, call IBKR's trade desk.
          # The newest verdict of each of at most three gateways, from the leader if it can be seen.
          now: &now >-
            {{ range $i, $verdict := query (printf "topk by (gateway) (1, timestamp(understudy_verdict_message{cluster=%q, gateway=~%q})
            * on (cluster, gateway, node) group_left () max by (cluster, gateway, node) (understudy_cell_epoch + 1)
            * on (cluster, node) group_left () max by (cluster, node) (understudy_coordination_connected))"
            $labels.cluster (or $labels.gateway ".+")) | sortByLabel "gateway" }}
            {{- if lt $i 3 }}{{ if $i }}{{ "\n" }}{{ end }}{{ $verdict.Labels.gateway }}: {{ $verdict.Labels.message }}
            {{- else if eq $i 3 }}{{ "\n" }}The status page has the other gateways.{{ end }}
            {{- else }}Leading:
            {{- range query (printf "understudy:leader_epoch{cluster=%q}" $labels.cluster) | sortByLabel "node" }}
            {{ .Labels.node }} ({{ .Labels.gateway }}, epoch {{ .Value }}){{ else }} no node that can be seen{{ end }}.
            Orders pass through:
            {{- range query (printf "understudy_gate_open{cluster=%q} == 1 unless understudy_gate_refuses_orders == 1" $labels.cluster) | sortByLabel "node" }}
            {{ .Labels.node }} ({{ .Labels.gateway }}){{ else }} no node{{ end }}.{{ end }}
          runbook_url: runbooks/alerts/GatewayDown.md
      - alert: FrequentReconnects
        expr: >-
          sum by (cluster, gateway) (increase(ib_reconnect_total[1h])) > 4.5
          unless on (cluster, gateway) max_over_time(understudy:resting[1h])
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            Gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} was connected again
            {{ printf "%.0f" $value }} times within an hour
          description: >-
            The session is lost and comes back. No order passes meanwhile.
            If it happens on one node only, switch over. Otherwise suspect IBKR, or another login with the same username.
          now: *now
          runbook_url: runbooks/alerts/FrequentReconnects.md

  - name: understudy-cluster
    rules:
      - alert: NodeDown
        expr: max by (cluster, node) (up{job="understudy"}) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.node }} of cluster {{ $labels.cluster }} does not answer
          description: >-
            Host, tunnel or daemon of {{ $labels.node }} is down.
            {{- if not (query (printf "understudy:all_manual{cluster=%q}" $labels.cluster)) }}
            If it led, a ready standby takes over; a node that is cut off ends its own session first.
            The loss of another node would stop trading.{{ end }}
            {{- if query (printf "understudy:manual{cluster=%q}" $labels.cluster) }}
            With a manual takeover, a leader that is cut off may still be trading, and no standby replaces it by itself.{{ end }}
          now: *now
          runbook_url: runbooks/alerts/NodeDown.md
      - alert: NoLeader
        expr: >-
          understudy:led == 0
          unless on (cluster, gateway) understudy:holder_silent
          unless on (cluster, gateway) understudy:directive{directive="logged_out"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No node leads gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }}
          description: >-
            No node is logged in, and no order passes. No standby takes over; the status page shows the reason for each.
          now: *now
          runbook_url: runbooks/alerts/NoLeader.md
      - alert: LeaderWithoutGate
        expr: >-
          max by (cluster, gateway) (understudy_gate_open) == 0
          and on (cluster, gateway) understudy:leader_epoch
          unless on (cluster, gateway) understudy:holder_silent
          unless on (cluster, gateway) understudy:resting
          unless on (cluster, gateway) understudy:directive{directive=~"logged_out|trading_halted"} == 1
          unless on (cluster, gateway) understudy:gateway_stopped
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: >-
            Gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} has a leader, and no order has passed for 3 minutes
          description: >-
            The trading gate is shut.
            {{ range query (printf "understudy_cell_phase{cluster=%q, gateway=%q, phase!~\"standby|self_fencing\"} == 1" $labels.cluster $labels.gateway) | sortByLabel "node" -}}
            {{ .Labels.node }} is in the phase {{ .Labels.phase }}. {{ end }}
            {{- range query (printf "max by (node) (ib_connection_up{cluster=%q, gateway=%q})" $labels.cluster $labels.gateway) | sortByLabel "node" -}}
            The brokerage session on {{ .Labels.node }} is {{ if eq .Value 1.0 }}up{{ else }}down{{ end }}. {{ end -}}
            The cluster keeps trying within the login budget.
            If an order is urgent, call IBKR's trade desk.
          now: *now
          runbook_url: runbooks/alerts/LeaderWithoutGate.md
      # The node's message is no label of the alert: a new text would begin a new alert.
      - alert: StandbyNotReady
        expr: >-
          understudy:led == 1
          unless on (cluster, gateway) sum by (cluster, gateway) (understudy_cell_ready) > 0
          unless on (cluster) count by (cluster) (max by (cluster, node) (up{job="understudy"})) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: No standby of cluster {{ $labels.cluster }} could take gateway {{ $labels.gateway }} over
          description: >-
            Trading continues. If the leader were lost now, no node could take over.
            {{ range query (printf "understudy_cell_not_ready{cluster=%q, gateway=%q} == 1" $labels.cluster $labels.gateway) | sortByLabel "node" -}}
            Node {{ .Labels.node }}:
            {{ with query (printf "understudy_cell_not_ready_message{cluster=%q, gateway=%q, node=%q}" $labels.cluster $labels.gateway .Labels.node) -}}
            {{ . | first | label "message" }}{{ else }}{{ reReplaceAll "_" " " .Labels.reason }}{{ end }}. {{ end -}}
            The status page has the details.
          now: *now
          runbook_url: runbooks/alerts/StandbyNotReady.md
      - alert: WindowOpen
        expr: >-
          max by (cluster, gateway, node) (understudy_window_open) == 1
          unless on (cluster, gateway) understudy:weekend
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: A window of gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} waits for an answer, and may hold up orders
          description: >-
            Node {{ $labels.node }} does not answer it, and leaves the trading gate as it is.
            `understudy gateway windows {{ $labels.gateway }}` shows its text and buttons.
          now: *now
          runbook_url: runbooks/alerts/WindowOpen.md
      - alert: QuorumLost
        expr: >-
          max by (cluster) (understudy_coordination_connected) == 0
          unless on (cluster) understudy:manual_without_coordination
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No node that can be seen reaches the coordination of cluster {{ $labels.cluster }}
          description: >-
            Most of the ZooKeeper servers are down, or this monitoring is cut off from them.
            {{- if not (query (printf "understudy:all_manual{cluster=%q}" $labels.cluster)) }}
            Without coordination a leader ends its session when its lease ends, and no node takes over.{{ end }}
            {{- if query (printf "understudy:manual{cluster=%q}" $labels.cluster) }}
            With a manual takeover, the leader may still be trading, and no takeover will happen by itself.{{ end }}
          now: *now
          runbook_url: runbooks/alerts/QuorumLost.md
      - alert: ServingWithoutCoordination
        expr: max by (cluster) (understudy_cell_without_coordination unless understudy_takeover_manual == 1) == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: The only node of cluster {{ $labels.cluster }} serves without ZooKeeper
          description: >-
            ZooKeeper is down or stands still, or its disk is full. The node keeps its session, but cannot log in again or continue after a
            restart of its gateway.
          now: *now
          runbook_url: runbooks/alerts/ServingWithoutCoordination.md
      # A dead line of 45 s, and the time to join ZooKeeper again, wake nobody.
      - alert: ServingWithoutCoordination
        expr: max by (cluster) (understudy_cell_without_coordination and understudy_takeover_manual == 1) == 1
        for: 90s
        labels:
          severity: critical
          # Alerts on the whole cluster stay as they are while it has a gateway with automatic takeover.
          takeover: &takeover '{{ if query (printf "understudy:all_manual{cluster=%q}" $labels.cluster) }}manual{{ else }}mixed{{ end }}'
        annotations:
          summary: A leader of cluster {{ $labels.cluster }} keeps its session without ZooKeeper
          description: >-
            It is cut off from the other hosts, or they are down. It cannot log in again or continue after a restart of its gateway.
            If it has also lost IBKR, it passes no order until it reaches ZooKeeper. No takeover will happen by itself.
          now: *now
          runbook_url: runbooks/alerts/ServingWithoutCoordination.md
      # An owner may sleep on while such a leader trades, so the end of that is a message of its own.
      - alert: GateShutWithoutCoordination
        expr: >-
          max by (cluster, gateway) (
          understudy_cell_alone == 1
          and on (cluster, gateway, node) understudy_takeover_manual == 1
          and on (cluster, gateway, node) understudy_gate_open == 0
          and on (cluster, node) understudy_coordination_connected == 0)
          unless on (cluster, gateway) understudy:resting
          unless on (cluster, gateway) understudy_directive{directive=~"logged_out|trading_halted"} == 1
          unless on (cluster, gateway) understudy:gateway_stopped
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: No order of gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} passes until ZooKeeper is back
          description: >-
            Its leader has no quorum, and has shut its gate. Bring a second ZooKeeper server back, or repair the leader's tunnels.
          now: *now
          runbook_url: runbooks/alerts/GateShutWithoutCoordination.md
      - alert: QuorumAtRisk
        expr: >-
          count by (cluster) (max by (cluster, server) (understudy_coordination_server_up) == 1)
          <= on (cluster) floor(max by (cluster) (understudy_coordination_servers) / 2) + 1
          unless on (cluster) max by (cluster) (understudy_coordination_servers) == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Only {{ $value }} ZooKeeper servers of cluster {{ $labels.cluster }} serve
          description: >-
            Away:{{ range query (printf "max by (server) (understudy_coordination_server_up{cluster=%q}) == 0" $labels.cluster) | sortByLabel "server" }}
            {{ .Labels.server }}{{ end }}. Trading continues.
            The loss of another server would stop {{ if query (printf "understudy:all_manual{cluster=%q}" $labels.cluster) }}logins{{ else }}it{{ end }}.
          now: *now
          runbook_url: runbooks/alerts/QuorumAtRisk.md
      - alert: CoordinationUnreachable
        expr: >-
          max by (cluster, node) (understudy_coordination_connected) == 0
          unless on (cluster, node) understudy:manual_without_coordination
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.node }} of cluster {{ $labels.cluster }} does not reach coordination
          description: >-
            {{ if query (printf "understudy:all_manual{cluster=%q}" $labels.cluster) }}It can neither log in nor take over.
            {{- else }}It leads nothing and cannot take over. If it led, it has ended its own session and another node has taken over.
            {{- if query (printf "understudy:manual{cluster=%q}" $labels.cluster) }}
            That does not apply to a gateway with a manual takeover, whose session it keeps.{{ end }}{{ end }}
          now: *now
          runbook_url: runbooks/alerts/CoordinationUnreachable.md
      # After its own restart, Prometheus keeps each series that has ended for five minutes. So only what a node says now counts.
      - alert: SplitView
        expr: >-
          max by (cluster) (understudy_peer_condition{condition="split_view"}) == 1
          or max by (cluster) (count by (cluster, gateway) (
          understudy:leader_epoch
          and on (cluster, gateway, node) understudy_cell_leader == 1
          unless on (cluster, node) up{job="understudy"} == 0)) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The nodes of cluster {{ $labels.cluster }} disagree about who leads
          description: >-
            Their answers to each other's probes name different leaders or epochs. The lease and custody still ensure a single session: one
            node's view is out of date, or this is a serious fault.
            Open each node's status page: if two serve, stop the one with the lower epoch.
          now: *now
          runbook_url: runbooks/alerts/SplitView.md
      - alert: PeerUnreachable
        expr: >-
          max by (cluster, node, peer) (
          understudy_peer_condition{condition=~"peer_unreachable_but_registered|peer_registered_elsewhere"}) == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.node }} of cluster {{ $labels.cluster }} does not reach node {{ $labels.peer }}, which is registered
          description: >-
            Both reach coordination, but not each other. Trading continues. A takeover between them would wait for the whole session timeout.
          now: *now
          runbook_url: runbooks/alerts/PeerUnreachable.md
      # One for the cluster: all nodes run the same code on the same answers.
      - alert: ReadingBug
        expr: max by (cluster) (understudy_reading_bug) == 1
        labels: {severity: warning}
        annotations:
          summary: A bug in Understudy has failed a reading in cluster {{ $labels.cluster }}
          description: >-
            The node keeps running, and tries again. Run `sudo understudy support-bundle` on it, and report the bug in an issue of
            Understudy's repository.
          now: *now
          runbook_url: runbooks/alerts/ReadingBug.md
      - alert: VersionSkew
        expr: count by (cluster) (count by (cluster, version) (understudy_build_info)) > 1
        for: 1h
        labels: {severity: info, repeat: weekly}
        annotations:
          summary: The nodes of cluster {{ $labels.cluster }} have run different versions for an hour
          description: >-
            {{ range query (printf "understudy_build_info{cluster=%q}" $labels.cluster) | sortByLabel "node" }}{{ .Labels.node }} runs {{ .Labels.version }}. {{ end -}}
            Neighbouring versions work together. Finish the update.
          now: *now
          runbook_url: runbooks/alerts/VersionSkew.md
      - alert: ClockSkew
        expr: max by (cluster) (understudy_peer_condition{condition="clock_skew"}) == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The clocks of the nodes of cluster {{ $labels.cluster }} differ
          description: >-
            {{ range query (printf "understudy_peer_clock_offset_seconds{cluster=%q}" $labels.cluster) | sortByLabel "node" -}}
            Seen from {{ .Labels.node }}, the clock of {{ .Labels.peer }} is {{ .Value | humanize }} s ahead. {{ end -}}
            Leases do not depend on it. One-time codes do: a login with a wrong clock is refused.
          now: *now
          runbook_url: runbooks/alerts/ClockSkew.md
      - alert: TunnelStale
        expr: max by (cluster, node, peer) (understudy_peer_condition{condition="tunnel_stale"}) == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The tunnel between nodes {{ $labels.node }} and {{ $labels.peer }} of cluster {{ $labels.cluster }} is stale
          description: >-
            WireGuard has made no handshake recently. If nothing passes, each side continues alone, and the lease decides which one leads.
          now: *now
          runbook_url: runbooks/alerts/TunnelStale.md
      - alert: TakeoverHappened
        expr: sum by (cluster, gateway, node) (increase(understudy_leader_changes_total{reason="lost"}[15m])) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.node }} took gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} over
          description: >-
            The former leader was lost. Orders that rested at IBKR may have filled meanwhile; `understudy positions` lists the fills.
            {{- range query (printf "max(last_over_time(understudy_project_differs{cluster=%q,gateway=%q,node=%q}[20m]))" $labels.cluster $labels.gateway $labels.node) }}
            {{- if .Value }} The versions differ: this node has another version of your project than the former leader had.{{ end }}
            Deploy from any node with `understudy cluster sync --deploy`.{{ end }}
          now: *now
          runbook_url: runbooks/alerts/TakeoverHappened.md
      - alert: TakeoverHappened
        expr: sum by (cluster, gateway, node) (increase(understudy_leader_changes_total{reason=~"ceded|switchover"}[15m])) > 0
        labels: {severity: info}
        annotations:
          summary: Node {{ $labels.node }} leads gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} after a hand-over
          description: >-
            The former leader logged out cleanly, because an operator asked for it or because it could not serve.
            {{- range query (printf "max(last_over_time(understudy_project_differs{cluster=%q,gateway=%q,node=%q}[20m]))" $labels.cluster $labels.gateway $labels.node) }}
            {{- if .Value }} The versions differ: this node has another version of your project than the former leader had.{{ end }}
            Deploy from any node with `understudy cluster sync --deploy`.{{ end }}
          now: *now
          runbook_url: runbooks/alerts/TakeoverHappened.md
      - alert: LeadershipFlapping
        expr: sum by (cluster, gateway) (increase(understudy_leader_changes_total{reason=~"lost|ceded"}[1h])) > 2.5
        labels: {severity: critical}
        annotations:
          summary: >-
            Gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} changed its leader {{ printf "%.0f" $value }} times within an hour
          description: >-
            Each change costs a login and interrupts trading. If hosts or their lines stall now and then, raise `timings.session-timeout`.
          now: *now
          runbook_url: runbooks/alerts/LeadershipFlapping.md

  # The node measures the silence, so the session timeout adds nothing: 60 s, a scrape (15 s), an evaluation (5 s) and group_wait (10 s)
  # are 90 s. The last value outlasts a restart of the standby. A leader that answers this Prometheus is not silent.
  - name: understudy-takeover
    interval: 5s
    rules:
      - alert: TakeoverNeeded
        expr: >-
          max by (cluster, gateway) (last_over_time(understudy_holder_silence_seconds[1m]) > 60)
          unless on (cluster, gateway) understudy_cell_alone == 1
        labels: {severity: critical, takeover: *takeover}
        annotations:
          summary: >-
            The leader of gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} is silent, and no takeover will happen by itself
          description: >-
            The leader may still be trading.
            {{ if query (printf "understudy_coordination_connected{cluster=%q} == 1" $labels.cluster) -}}
            Switch its host off at its provider, or confirm that it cannot reach IBKR: a failed ssh or ping proves nothing.
            Then force the takeover on the status page.
            {{- else -}}
            The standby has no quorum, and may itself be cut off. Try the leader's status page.
            A takeover can be forced only when a second ZooKeeper server is back.
            {{- end }}
          now: *now
          runbook_url: runbooks/alerts/TakeoverNeeded.md

  # IBKR allows three minutes for the tap. So this is evaluated often, reads no recorded fact, and has a route without waiting.
  - name: understudy-tap
    interval: 5s
    rules:
      - alert: LoginAwaitsTap
        expr: >-
          max by (cluster, gateway, node, certain) (understudy_login_tap_awaited) == 1
          unless on (cluster, gateway) understudy_maintenance_weekly == 1
        labels: {severity: critical}
        annotations:
          summary: >-
            The login of gateway {{ $labels.gateway }} on node {{ $labels.node }} of cluster {{ $labels.cluster }}
            {{ if eq $labels.certain "true" }}waits{{ else }}may be waiting{{ end }} for a tap on your phone
          description: Confirm it if IBKR Mobile asks. IBKR allows about three minutes, and counts a missed tap as a failed login.
          now: *now
          afterwards: If the tap was missed, another alert follows.
          runbook_url: runbooks/alerts/LoginAwaitsTap.md

  - name: understudy-login
    rules:
      - alert: IbkrAway
        expr: >-
          max by (cluster, gateway) (max_over_time(understudy_login_outage_message[1m])) == 1
          unless on (cluster, gateway) understudy:resting
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} cannot log in to IBKR for now
          description: >-
            {{ with query (printf "understudy_login_outage_message{cluster=%q, gateway=%q}" $labels.cluster $labels.gateway) -}}
            {{ . | first | label "message" }}. {{ end -}}
            The leader keeps trying without an operator.
          now: *now
          runbook_url: runbooks/alerts/IbkrAway.md
      - alert: LoginBudgetLow
        expr: >-
          understudy:login_budget_left <= 1
          and on (cluster, gateway) understudy:login_failures_in_row > 0
          unless on (cluster, gateway) understudy:weekend
        labels: {severity: warning}
        annotations:
          summary: >-
            Gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} is close to a lock of its logins (attempts left: {{ $value }})
          description: The nodes wait longer before each further attempt. After the last one they stop, so that IBKR does not lock the user.
          now: *now
          runbook_url: runbooks/alerts/LoginBudgetLow.md
      - alert: LoginLocked
        expr: >-
          (understudy:login_locked == 1 or understudy:login_budget_left == 0)
          unless on (cluster, gateway) understudy:weekend
        labels: {severity: critical}
        annotations:
          summary: Logins of gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} are locked
          description: >-
            Too many failed in a row, or IBKR has locked the user. No node logs in until an operator unlocks logins. An established session continues.
          now: *now
          runbook_url: runbooks/alerts/LoginLocked.md
      - alert: SecondFactorMissed
        expr: >-
          max by (cluster, gateway, node) (understudy_login_code_requested) == 1
          unless on (cluster, gateway) understudy:weekend
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: >-
            The login of gateway {{ $labels.gateway }} on node {{ $labels.node }} of cluster {{ $labels.cluster }} waits for a one-time code
          description: The node has waited for a code for a minute. Without the code the login fails.
          now: *now
          runbook_url: runbooks/alerts/SecondFactorMissed.md
      - alert: SecondFactorMissed
        expr: >-
          sum by (cluster, gateway, node) (increase(understudy_login_attempts_total{verdict="refused"}[10m])) > 0
          unless on (cluster, gateway) understudy:weekend
        labels: {severity: warning}
        annotations:
          summary: A login of gateway {{ $labels.gateway }} on node {{ $labels.node }} of cluster {{ $labels.cluster }} was refused
          description: >-
            Usually the second factor was not confirmed in time. The attempt counts against the login budget.
          now: *now
          runbook_url: runbooks/alerts/SecondFactorMissed.md
      # The address is that of the node, so all its gateways are shut out together.
      - alert: GatewayShutOut
        expr: max by (cluster, node) (understudy_shut_out_until_timestamp_seconds) - time() > 0
        labels: {severity: warning}
        annotations:
          summary: >-
            IBKR refuses all requests from node {{ $labels.node }} of cluster {{ $labels.cluster }} for up to
            {{ $value | humanizeDuration }}
          description: >-
            Its address sent more requests than IBKR allows. The node sends only cancellations and probes until IBKR answers again.
            A ready standby with another public address takes over.
          now: *now
          runbook_url: runbooks/alerts/GatewayShutOut.md
      - alert: OperatorNeeded
        expr: >-
          max by (cluster, gateway, node) (understudy_cell_phase{phase="needs_operator"}) == 1
          unless on (cluster, gateway) understudy:weekend
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.node }} waits for an operator to decide about gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }}
          description: >-
            It leads and has shut the gate. It does nothing more by itself, because a program cannot safely fix the problem.
          now: *now
          runbook_url: runbooks/alerts/OperatorNeeded.md
      - alert: CompetingSession
        expr: sum by (cluster, gateway) (increase(understudy_competing_sessions_total[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: Another login uses the username of gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }}
          description: >-
            IBKR ended the cluster's session. The node takes it back once, or logs in when the other has left, as cluster.yaml says.
            If you do not know who it is, change the password and call IBKR.
          now: *now
          runbook_url: runbooks/alerts/CompetingSession.md

  - name: understudy-trading
    rules:
      - alert: ReconciliationMismatch
        expr: >-
          max by (cluster, gateway, node) (understudy_discrepancies) > 0
          and on (cluster, gateway, node) understudy:leader_epoch
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: >-
            Positions of gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} differ from what the trading engine expects ({{ $value }} in all)
          description: >-
            Node {{ $labels.node }} is logged in and lets no order pass until they agree or an operator accepts the differences.
            {{- with query (printf "understudy_positions_differ_message{cluster=%q, gateway=%q, node=%q}" $labels.cluster $labels.gateway $labels.node) }}
            Look first at {{ . | first | label "message" }}.{{ end }}
          now: *now
          runbook_url: runbooks/alerts/ReconciliationMismatch.md
      - alert: PositionsDrift
        expr: >-
          max by (cluster, gateway, node) (understudy_positions_drift) > 0
          and on (cluster, gateway, node) understudy:leader_epoch
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: >-
            Positions of gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} have drifted from what the trading engine expects ({{ $value }} in all)
          description: >-
            Orders still pass through node {{ $labels.node }}. The next login or outage of IBKR may stop them.
            {{- with query (printf "understudy_positions_differ_message{cluster=%q, gateway=%q, node=%q}" $labels.cluster $labels.gateway $labels.node) }}
            Look first at {{ . | first | label "message" }}.{{ end }}
          now: *now
          runbook_url: runbooks/alerts/PositionsDrift.md
      - alert: InputUnusable
        expr: >-
          max by (cluster, gateway, node) (understudy_inputs_unusable) > 0
          and on (cluster, gateway, node) understudy:leader_epoch
          and on (cluster, gateway, node) understudy_cell_leader == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: >-
            The leader of gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} cannot use its source of positions, or a program or port
          description: Node {{ $labels.node }} compares with the last known books, as long as IBKR agrees with them or fills explain the rest.
          now: *now
          runbook_url: runbooks/alerts/InputUnusable.md
      - alert: TradingHalted
        expr: max by (cluster, gateway) (understudy:directive{directive="trading_halted"}) == 1
        labels: {severity: warning}
        annotations:
          summary: Trading through gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} is halted by an operator
          description: >-
            The gateway stays logged in. The gate stays shut on every node, even after a takeover, until you press "Unhalt" on the status page,
            or run `understudy unhalt`.
          now: *now
          runbook_url: runbooks/alerts/TradingHalted.md
      - alert: StillLoggedOut
        expr: >-
          max by (cluster, gateway) (
          understudy_logout_without_end and on (cluster, node) understudy_coordination_connected == 1) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: Gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} has been logged out for an hour, and the logout has no end
          description: No order passes until you press "Log in" on the status page, or run `understudy login`.
          now: *now
          runbook_url: runbooks/alerts/StillLoggedOut.md
      - alert: StillPaused
        expr: >-
          max by (cluster, gateway) (
          understudy_pause_without_end and on (cluster, node) understudy_coordination_connected == 1) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: Gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} has been paused for an hour, and the pause has no end
          description: An established session continues. No node takes over or logs in by itself until you run `understudy resume`.
          now: *now
          runbook_url: runbooks/alerts/StillPaused.md
      - alert: ProjectDown
        expr: >-
          max by (cluster, gateway) (understudy:directive{directive="compose_down"}) == 1
          unless on (cluster, gateway) understudy:gateway_stopped
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The compose project of gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} was taken down
          description: >-
            No node logs in or runs the engine. To go on, run `understudy login`,
            or `docker compose up -d` on the node that `understudy status` names.
          now: *now
          runbook_url: runbooks/alerts/ProjectDown.md
      - alert: GatewayStopped
        expr: understudy:gateway_stopped
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: Gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} has been stopped by its owner for 10 minutes
          description: No node logs in, and no order passes. Start it on the node that `understudy status` names, or run `understudy login`.
          now: *now
          runbook_url: runbooks/alerts/GatewayStopped.md
      # A client that finds the gate shut is not counted. A few silent connections are ordinary.
      - alert: SettingsDiffer
        expr: max by (cluster, gateway, node) (understudy_gateway_settings_differ) == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The settings of gateway {{ $labels.gateway }} on node {{ $labels.node }} of cluster {{ $labels.cluster }} are not as declared
          description: >-
            IB Gateway may refuse orders that you expect to pass, or pass orders that you expect it to refuse.
          now: *now
          runbook_url: runbooks/alerts/SettingsDiffer.md
      - alert: ClientsRefused
        expr: >-
          sum by (cluster, gateway, node, reason) (increase(understudy_relay_refusals_total{reason="full"}[5m])) > 0
          or sum by (cluster, gateway, node, reason) (increase(understudy_relay_refusals_total{reason="silent"}[5m])) > 19.5
        labels: {severity: warning}
        annotations: &refused
          summary: >-
            The relay of gateway {{ $labels.gateway }} on node {{ $labels.node }} of cluster {{ $labels.cluster }}
            {{ if eq $labels.reason "full" }}had no place for a trading program{{ else }}closed many connections that sent nothing{{ end }}
          description: >-
            Programs that are connected continue to trade. The node's log names the addresses that were refused.
            Look for a program that opens connections and does not close them.
          now: *now
          runbook_url: runbooks/alerts/ClientsRefused.md
      - alert: ClientsRefused
        expr: sum by (cluster, gateway, node, reason) (increase(understudy_relay_refusals_total{reason="full"}[1m])) > 0
        for: 2m
        labels: {severity: critical}
        annotations: *refused
      - alert: NewConnectionsFail
        expr: >-
          max by (cluster, gateway, node) (understudy_new_connections_fail) == 1
          unless on (cluster, gateway) understudy:resting
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} takes no new connection on node {{ $labels.node }}
          description: Programs that are connected continue to trade. One that starts or reconnects could not.
          now: *now
          runbook_url: runbooks/alerts/NewConnectionsFail.md
      - alert: NewConnectionsFail
        expr: >-
          max by (cluster, gateway, node) (understudy_programs_turned_away) == 1
          unless on (cluster, gateway) understudy:resting
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: Trading programs cannot connect to gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} on node {{ $labels.node }}
          description: >-
            The leader replaces its gateway after 2 minutes, unless a connected program sends orders, the gateway may be full, or the login
            needs a person.
          now: *now
          runbook_url: runbooks/alerts/NewConnectionsFail.md
      # The rules on orders and drawdown are asleep where the account is not read: their metrics do not exist.
      - alert: OrdersRejected
        expr: sum by (cluster, gateway) (increase(ib_orders_rejected_total[15m])) > 2.5
        labels: {severity: warning}
        annotations:
          summary: >-
            IBKR rejected {{ printf "%.0f" $value }} orders of gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} within 15 minutes
          description: >-
            The gate stays open; the trading engine sees each rejection itself.
            Its log has IBKR's reasons. "Halt" on the status page stops its orders.
          now: *now
          runbook_url: runbooks/alerts/OrdersRejected.md

  - name: understudy-drawdown
    rules:
      - record: understudy:drawdown_read
        expr: max by (cluster, gateway, account) (strategy_drawdown_pct)
      # The account is not read while no node serves, and that is no recovery.
      - record: understudy:drawdown
        expr: last_over_time(understudy:drawdown_read[7d])
      # A bundle has one such line for each limit of alerts.drawdown-percent.
      - {record: "understudy:drawdown_of_limit", expr: "understudy:drawdown / 5", labels: {limit: "5"}}
      - {record: "understudy:drawdown_of_limit", expr: "understudy:drawdown / 10", labels: {limit: "10"}}
      # 1 from the limit on, 0 below half of it, and unchanged in between: an account's value often moves around a limit.
      - record: understudy:drawdown_reached
        expr: >-
          (understudy:drawdown_of_limit >= bool 1) == 1
          or (understudy:drawdown_of_limit >= bool 0.5) == 0
          or last_over_time(understudy:drawdown_reached[12h]) and understudy:drawdown_of_limit
      - alert: Drawdown
        expr: (understudy:drawdown_reached == 1) * on (cluster, gateway, account) group_left () understudy:drawdown
        labels: {severity: warning, repeat: weekly}
        annotations:
          summary: >-
            Account {{ $labels.account }} behind gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} has reached the limit of
            {{ $labels.limit }} %, and is {{ printf "%.1f" $value }} % below its highest value
          description: >-
            Understudy only watches the account. "Halt" on the status page stops all new orders, also those that would close positions.
            After a withdrawal, run `understudy drawdown reset`.
          now: *now
          runbook_url: runbooks/alerts/Drawdown.md

  # A bundle has alerts.no-orders-days in place of one day, and one more in place of two.
  - name: understudy-orders
    interval: 1m
    rules:
      # A bug that keeps the orders from being counted has its own alert.
      - record: understudy:without_orders
        expr: >-
          sum by (cluster, gateway) (increase(ib_orders_submitted_total[1d])) == 0
          and on (cluster, gateway) ib_orders_submitted_total offset 1d
          unless on (cluster, gateway) max by (cluster, gateway) (understudy_orders_counted) == 0
          unless on (cluster, gateway) (
            ib_orders_submitted_total and on (cluster) understudy_reading_bug == 1 unless on (cluster, gateway) understudy_orders_counted)
          and on (cluster, gateway) ib_orders_submitted_total
      # Tuesday to Friday: the day before was a weekday too. It may have been a holiday of the exchange: as long as a trading program is
      # connected, a further day has to pass without an order.
      - record: understudy:orders_missing
        expr: >-
          understudy:without_orders
          and on () (day_of_week() >= 2 and day_of_week() <= 5)
          unless on (cluster, gateway) sum by (cluster, gateway) (increase(understudy_relay_bytes_total[12h])) > 0
          or
          understudy:without_orders
          and on (cluster, gateway) sum by (cluster, gateway) (increase(ib_orders_submitted_total[2d])) == 0
          and on (cluster, gateway) ib_orders_submitted_total offset 2d
          and on () (day_of_week() >= 3 and day_of_week() <= 5)
      # 1 when orders have been missing for 15 minutes, and until they pass regularly again. So an engine that trades once a week has one
      # lasting alert.
      - record: understudy:orders_missed
        expr: >-
          (understudy:orders_missing and max_over_time(understudy:orders_missing[15m] offset 15m)) + 1
          or last_over_time(understudy:orders_missed[12h]) and max_over_time(understudy:without_orders[2d])
          or sum by (cluster, gateway) (ib_orders_submitted_total) * 0
      - alert: NoOrders
        expr: understudy:orders_missed == 1
        labels: {severity: warning, repeat: weekly}
        annotations:
          summary: No order went through gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} for 24 hours
          description: >-
            The engine may be idle on purpose, stopped, or connected to something else. This ends after 48 hours without such a gap.
            If it seldom trades, change `alerts.no-orders-days` in cluster.yaml, or run `understudy alerts silence NoOrders --for 4w`.
          now: *now
          runbook_url: runbooks/alerts/NoOrders.md

  # These rules are asleep where no engine is declared: their metrics do not exist.
  - name: understudy-engine
    rules:
      # While this is pending, the owner is at work, and the rules below keep quiet. A takeover does not restart its time.
      - alert: EngineStopped
        expr: >-
          max by (cluster, gateway) ((understudy_engine_stopped_services > 0 or understudy_engine_deploying == 1)
          and on (cluster, node) understudy_coordination_connected == 1)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Services of the engine of gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} have been stopped for 10 minutes
          description: >-
            Their owner has stopped them, or a deployment has not ended. No node starts them, or restarts an unhealthy engine.
            Start them on the leader, or run `understudy engine start`.
          now: *now
          runbook_url: runbooks/alerts/EngineStopped.md
      - record: understudy:engine_service_failing
        expr: >-
          max by (cluster, gateway, node) (understudy_engine_service_failing)
          unless on (cluster, gateway) ALERTS{alertname="EngineStopped", alertstate="pending"}
          unless on (cluster, gateway) understudy:gateway_stopped
          unless on (cluster, gateway) understudy:weekend
      - alert: EngineNeedsOperator
        expr: >-
          max by (cluster, gateway, node) (understudy_engine_condition{condition="needs_operator"}) == 1
          unless on (cluster, gateway) understudy:weekend
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: The engine of gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} waits for an operator on node {{ $labels.node }}
          description: >-
            It does not trade.
            {{- range query (printf "understudy_engine_message{cluster=%q, gateway=%q, node=%q}" $labels.cluster $labels.gateway $labels.node) }}
            The node says: {{ .Labels.message }}.{{ end }}
          now: *now
          runbook_url: runbooks/alerts/EngineNeedsOperator.md
      # Only where orders could pass: a standby's engine is stopped, and a shut gate has alerts of its own.
      - alert: EngineDown
        expr: >-
          max by (cluster, gateway, node) (understudy_engine_healthy) == 0
          and on (cluster, gateway, node) understudy_gate_open == 1
          unless on (cluster, gateway, node) understudy_engine_condition{condition="needs_operator"} == 1
          unless on (cluster, gateway) understudy:resting
          unless on (cluster, gateway) ALERTS{alertname="EngineStopped", alertstate="pending"}
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The engine of gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} does not run, or is unhealthy, on node {{ $labels.node }}
          description: >-
            The gate is open. The node restarts the engine, and tries it once on another node.
            {{- range query (printf "understudy_engine_message{cluster=%q, gateway=%q, node=%q}" $labels.cluster $labels.gateway $labels.node) }}
            The node says: {{ .Labels.message }}.{{ end }}
          now: *now
          runbook_url: runbooks/alerts/EngineDown.md
      # One alert for a service that fails every few minutes.
      - alert: EngineServiceFailing
        expr: max by (cluster, gateway, node) (max_over_time(understudy:engine_service_failing[5m])) == 1
        labels: {severity: warning}
        annotations:
          summary: A service of the engine of gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} has ended on node {{ $labels.node }}
          description: The other services go on. `understudy history` says which one it was.
          now: *now
          runbook_url: runbooks/alerts/EngineServiceFailing.md
      - alert: EngineCopyBehind
        expr: max by (cluster, gateway, node) (understudy_engine_copy_behind) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The copy of the engine's state of gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} is old or fails on node {{ $labels.node }}
          description: Trading continues. A switchover would fail, and after a crash the engine may wait for an operator.
          now: *now
          runbook_url: runbooks/alerts/EngineCopyBehind.md
      - alert: ProjectDiffers
        expr: max by (cluster, gateway) (max_over_time(understudy_project_differs[2m])) == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: The nodes of cluster {{ $labels.cluster }} have different versions of the project of gateway {{ $labels.gateway }}
          description: After a takeover, the other version would trade. `understudy status` says what differs, and `understudy cluster sync --deploy` deploys the right one on all nodes.
          now: *now
          runbook_url: runbooks/alerts/ProjectDiffers.md
      - alert: UnansweredPlace
        expr: max by (cluster, gateway) (max_over_time(understudy_engine_unanswered_places[2m])) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: The engine of gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} can write to a place that does not move with it
          description: A takeover would leave that data behind. `understudy status` names the place, and `understudy cluster apply` proposes an answer.
          now: *now
          runbook_url: runbooks/alerts/UnansweredPlace.md
      # engine-rules.sh writes the rule that records this.
      - alert: EngineRulesBroken
        expr: max by (cluster, gateway, node) (understudy:engine_rules_broken) == 1
        labels: {severity: warning, repeat: weekly}
        annotations:
          summary: Node {{ $labels.node }} of cluster {{ $labels.cluster }} could not load your alert rules for the engine of gateway {{ $labels.gateway }}
          description: >-
            It uses their last good version, if it has one. The cluster's own alerts work.
            `journalctl -u understudy-prometheus` there says what to correct.
          now: *now
          runbook_url: runbooks/alerts/EngineRulesBroken.md

  - name: understudy-upkeep
    rules:
      - alert: CertificateExpiring
        expr: min by (cluster, node, certificate) (last_over_time(understudy_certificate_expiry_timestamp_seconds[1d])) - time() < 30 * 86400
        for: 15m
        labels: {severity: warning, repeat: weekly}
        annotations:
          summary: >-
            The certificate {{ $labels.certificate }} of node {{ $labels.node }} of cluster {{ $labels.cluster }}
            {{ if lt $value 0.0 }}has expired{{ else }}ends in {{ $value | humanizeDuration | reReplaceAll "h .*" "h" }}{{ end }}
          description: >-
            {{ if eq $labels.certificate "page" }}Trading does not need it, but a browser may refuse the status page without it.
            {{- else }}Everything works until then.{{ end }} `understudy cluster apply` renews it.
          now: *now
          runbook_url: runbooks/alerts/CertificateExpiring.md
      - alert: CertificateExpiring
        expr: min by (cluster, node, certificate) (understudy_certificate_expiry_timestamp_seconds{certificate!="page"}) - time() < 7 * 86400
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: >-
            The certificate {{ $labels.certificate }} of node {{ $labels.node }} of cluster {{ $labels.cluster }} ends in
            {{ $value | humanizeDuration | reReplaceAll "h .*" "h" }}; then its node is cut off
          description: Everything works until then. `understudy cluster apply` renews it.
          now: *now
          runbook_url: runbooks/alerts/CertificateExpiring.md
      - alert: IbkrDeadline
        expr: (max by (cluster, gateway, node, subject) (last_over_time(understudy_ibkr_deadline_timestamp_seconds[1d])) > 0) < Inf
        for: 1m
        labels: {severity: warning, repeat: weekly}
        annotations: &deadline
          summary: >-
            IBKR ends the {{ $labels.subject }} that node {{ $labels.node }} uses for gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} on
            {{ $value | humanizeTimestamp | reReplaceAll " .*" "" | reReplaceAll "[+]Inf" "an unknown date" }}
          description: Orders pass until then. Afterwards IBKR refuses the login.
          now: *now
          runbook_url: runbooks/alerts/IbkrDeadline.md
      # Without a date, the end may be near, and no critical alert will come.
      - alert: IbkrDeadline
        expr: max by (cluster, gateway, node, subject) (last_over_time(understudy_ibkr_deadline_timestamp_seconds[1d])) == Inf
        for: 1m
        labels: {severity: warning}
        annotations: *deadline
      - alert: IbkrDeadline
        expr: (max by (cluster, gateway, node, subject) (understudy_ibkr_deadline_timestamp_seconds) > 0) < time() + 7 * 86400
        for: 1m
        labels: {severity: critical}
        annotations: *deadline
      # On a witness, the file systems on the path to ZooKeeper's data count.
      - record: understudy:disk_free_bytes
        expr: >-
          min by (cluster, node) (disk_free_bytes
          or node_filesystem_avail_bytes{job="understudy-witness", mountpoint=~"/|/var|/var/lib|/var/lib/understudy-zookeeper"})
      # It ends only with 256 MiB to spare, because logs grow and are cut again.
      - alert: DiskFilling
        expr: >-
          min by (cluster, node) (last_over_time(understudy:disk_free_bytes[1h])) < 1024 * 1024 * 1024
          or min by (cluster, node) (last_over_time(understudy:disk_free_bytes[1h])) < 1280 * 1024 * 1024
          and on (cluster, node) ALERTS{alertname="DiskFilling", alertstate="firing"}
        for: 15m
        labels: {severity: warning, repeat: weekly}
        annotations:
          summary: The disk of node {{ $labels.node }} of cluster {{ $labels.cluster }} has only {{ $value | humanize1024 }}B left
          description: Everything works until it is full. The cluster's own files are bounded, so find what else grows there.
          now: *now
          runbook_url: runbooks/alerts/DiskFilling.md
      - alert: DiskFilling
        expr: understudy:disk_free_bytes < 256 * 1024 * 1024
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The disk of node {{ $labels.node }} of cluster {{ $labels.cluster }} is nearly full, {{ $value | humanize1024 }}B are left
          description: >-
            When it is full, the coordination server of that host ends, and a node there can neither log in nor take over.
            Make room now, but remove nothing from /var/lib/understudy-zookeeper.
          now: *now
          runbook_url: runbooks/alerts/DiskFilling.md
      # A drill is the remedy of the next two alerts, so the one that fires first keeps the other from beginning.
      - record: understudy:undrilled_seconds
        expr: >-
          time() - (max by (cluster, gateway) (last_over_time(understudy_drill_last_timestamp_seconds[1d]))
          or max by (cluster, gateway) (last_over_time(understudy_drill_none_since_timestamp_seconds[1d])))
      # Negative until a drill is due. A single node is not reminded of a first drill: each kind needs a standby.
      - record: understudy:drill_overdue_seconds
        expr: >-
          understudy:undrilled_seconds - 100 * 86400
          and on (cluster, gateway) last_over_time(understudy_drill_last_timestamp_seconds[1d])
          or understudy:undrilled_seconds - 30 * 86400
          unless on (cluster) count by (cluster) (max by (cluster, node) (up{job="understudy"})) == 1
      # A node without coordination does not know when it has logged in.
      - record: understudy:standby_untried
        expr: >-
          max by (cluster, gateway, node) (understudy_standby_untried) >= 0
          unless on (cluster, node) understudy_coordination_connected == 0
      # The standby logged in shortly before the last drill ended, so DrillOverdue gets a day's precedence.
      - alert: UntriedStandby
        expr: >-
          max by (cluster, gateway, node) (last_over_time(understudy:standby_untried[1d])) == 1
          unless on (cluster, gateway) (
          understudy:drill_overdue_seconds > -86400
          unless on (cluster, gateway) max_over_time(ALERTS{alertname="UntriedStandby", alertstate="firing"}[1h]))
        for: 1h
        labels: {severity: warning, repeat: weekly}
        annotations:
          summary: Gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} has not logged in from node {{ $labels.node }} for 100 days, or never
          description: >-
            IBKR may refuse the first login from an unknown address until it is confirmed by e-mail. Then
            {{ $labels.node }} could not take over. A drill shows whether it can: `understudy drill plan` changes nothing.
          now: *now
          runbook_url: runbooks/alerts/UntriedStandby.md
      - alert: DrillOverdue
        expr: >-
          understudy:undrilled_seconds
          and on (cluster, gateway) understudy:drill_overdue_seconds > 0
          unless on (cluster, gateway) max_over_time(ALERTS{alertname="UntriedStandby", alertstate="firing"}[1h])
        for: 1h
        labels: {severity: warning, repeat: weekly}
        annotations:
          summary: >-
            Gateway {{ $labels.gateway }} of cluster {{ $labels.cluster }} has had no drill for {{ $value | humanizeDuration | reReplaceAll "d .*" " days" }}
          description: Practise a takeover, to know that it works. `understudy drill plan` shows what a drill would do, and changes nothing.
          now: *now
          runbook_url: runbooks/alerts/DrillOverdue.md
      - alert: DrillFailed
        expr: max by (cluster, gateway) (understudy_drill_last_passed) == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The last drill of {{ $labels.gateway }} of cluster {{ $labels.cluster }} did not pass
          description: A real takeover would probably fail too. `understudy drill report` says why. This ends when a drill passes.
          now: *now
          runbook_url: runbooks/alerts/DrillFailed.md
      - alert: MonitoringDown
        expr: max by (cluster, node, job) (up{job=~"understudy-prometheus|understudy-alertmanager"}) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The monitoring ({{ $labels.job }}) on node {{ $labels.node }} of cluster {{ $labels.cluster }} does not answer
          description: >-
            The other node still watches both. If it failed too, you would receive no alerts.
            `understudy cluster doctor` on that host finds the cause.
          now: *now
          runbook_url: runbooks/alerts/MonitoringDown.md
      # A witness in a container has no disk metrics, so only those count that have answered before.
      - alert: MonitoringDown
        expr: >-
          max by (cluster, node, job) (up{job="understudy-witness"}) == 0
          and max by (cluster, node, job) (max_over_time(up{job="understudy-witness"}[30d])) == 1
        for: 5m
        labels: {severity: warning, repeat: weekly, job: understudy-witness}
        annotations:
          summary: The disk metrics of witness {{ $labels.node }} of cluster {{ $labels.cluster }} do not answer
          description: >-
            If its disk filled now, you would receive no alert before its coordination server ends.
            `understudy cluster doctor` on that host finds the cause.
          now: *now
          runbook_url: runbooks/alerts/MonitoringDown.md
      - alert: NotificationsFailing
        expr: sum by (cluster, node, integration) (increase(alertmanager_notifications_failed_total[15m])) > 0
        for: 5m
        labels: {severity: warning, repeat: weekly}
        annotations:
          summary: >-
            The Alertmanager on node {{ $labels.node }} of cluster {{ $labels.cluster }} could not deliver by {{ $labels.integration }}
          description: >-
            It tries again. Messages by other channels, and by the other node, are not affected.
            `sudo understudy alerts test` on that node says why it fails.
          now: *now
          runbook_url: runbooks/alerts/NotificationsFailing.md
      # The dead-man's switch: it fires while any node's daemon answers. The service that receives it warns an operator when it stops.
      # It also stops while a channel fails on every node, and did so 5 minutes ago. Alertmanager repeats a failed message each minute at
      # least, and NotificationsFailing is such a message, so a dead channel keeps failing. The heartbeat's own failures count as those of
      # the webhook: they end when it stops, so it starts again 3 minutes later.
      - alert: Watchdog
        expr: >-
          sum by (cluster) (up{job="understudy"}) > 0
          unless on (cluster) (
          min by (cluster, integration) (sum by (cluster, node, integration) (increase(alertmanager_notifications_failed_total[3m]))) > 0
          and sum by (cluster, integration) (increase(alertmanager_notifications_failed_total[15m] offset 5m)) > 0)
        labels: {severity: none}
        annotations:
          summary: The monitoring of cluster {{ $labels.cluster }} works
          description: This alert fires while any node answers. When it stops, the nodes or their monitoring are down, or alerts cannot be delivered.
          runbook_url: runbooks/alerts/Watchdog.md
