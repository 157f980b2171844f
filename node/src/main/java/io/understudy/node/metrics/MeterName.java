package io.understudy.node.metrics;

import com.google.common.collect.ImmutableList;

/**
 * Every meter of the node: name, kind, base unit, labels and description. The exported name has
 * underscores for dots, then the unit, then {@code _total} for a counter.
 */
public enum MeterName {
  CELL_PHASE(
      "understudy.cell.phase",
      Kind.GAUGE,
      "",
      by("gateway", "phase"),
      "1 for the phase that the gateway's cell on this node is in, 0 for the others"),
  CELL_EPOCH(
      "understudy.cell.epoch",
      Kind.GAUGE,
      "",
      by("gateway"),
      "The epoch that the cell acts or last acted under"),
  CELL_LEADER(
      "understudy.cell.leader",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 while this node is elected for the gateway"),
  CELL_ELECTED(
      "understudy.cell.elected",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 while any node is elected for the gateway, 0 while none is, as this node read it from "
          + "coordination last"),
  CELL_READY(
      "understudy.cell.ready",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 while this node could take the gateway over now"),
  CELL_NOT_READY(
      "understudy.cell.not.ready",
      Kind.GAUGE,
      "",
      by("gateway", "reason"),
      "1 for the reason why this node, which does not lead, could not take the gateway over now, "
          + "0 for the others"),
  CELL_NOT_READY_MESSAGE(
      "understudy.cell.not.ready.message",
      Kind.GAUGE,
      "",
      by("gateway", "message"),
      "1, with the sentence why this node could not take the gateway over now; absent while it "
          + "could, or leads"),
  GATE_OPEN(
      "understudy.gate.open",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 while the trading gate is open, until its shutting is confirmed"),
  CELL_ALONE(
      "understudy.cell.alone",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 while this node has the right to keep its session without coordination"),
  CELL_WITHOUT_COORDINATION(
      "understudy.cell.without.coordination",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 while it serves only by that right, and could not log in again"),
  GATEWAY_AUTHENTICATED(
      "understudy.gateway.authenticated",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 while the gateway on this node has an established brokerage session"),
  CONNECTION_UP(
      "ib.connection.up",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 while the gateway on this node has an established brokerage session; the same "
          + "as understudy_gateway_authenticated, by the name that dashboards know"),
  LAST_RECONNECT(
      "ib.last.reconnect.unix",
      Kind.GAUGE,
      "",
      by("gateway"),
      "When the gateway on this node last became connected, in seconds since 1970; "
          + "absent if never since the daemon started"),
  RECONNECTS(
      "ib.reconnect",
      Kind.COUNTER,
      "",
      by("gateway"),
      "How often the gateway on this node became connected again, not counting the "
          + "first time after the daemon started"),
  RECONNECT_FAILURES(
      "ib.reconnect.failures",
      Kind.COUNTER,
      "",
      by("gateway"),
      "Login attempts of this node that did not succeed, those that never reached IBKR "
          + "included"),
  COMPETING_SESSIONS(
      "understudy.competing.sessions",
      Kind.COUNTER,
      "",
      by("gateway"),
      "How often another login took the brokerage session of the gateway on this node"),
  MAINTENANCE(
      "understudy.maintenance",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 inside a maintenance window of IBKR, in which the last login of the budget is not spent"),
  LEASE_REMAINING(
      "understudy.lease.remaining",
      Kind.GAUGE,
      "seconds",
      by(),
      "Time until the lease of this node ends; 0 without a lease"),
  LOGIN_FAILURES_IN_ROW(
      "understudy.login.failures.in.row",
      Kind.GAUGE,
      "",
      by("gateway"),
      "Failed submissions of credentials in a row, cluster-wide"),
  LOGIN_BUDGET_LEFT(
      "understudy.login.budget.left",
      Kind.GAUGE,
      "",
      by("gateway"),
      "Failed submissions that the login budget still allows before logins are locked, "
          + "cluster-wide"),
  LOGIN_OUTAGE_MESSAGE(
      "understudy.login.outage.message",
      Kind.GAUGE,
      "",
      by("gateway", "message"),
      "1, with IBKR's words, while its trouble keeps this node from logging in; otherwise absent"),
  LOGIN_FAILURES_OF_DAY(
      "understudy.login.failures.of.day",
      Kind.GAUGE,
      "",
      by("gateway"),
      "Failed logins in a row that IBKR may count towards its lock at ten, server faults included"),
  LOGIN_LOCKED(
      "understudy.login.locked",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 while logins are locked, cluster-wide"),
  LOGIN_LAST_SUCCESS(
      "understudy.login.last.success.timestamp",
      Kind.GAUGE,
      "seconds",
      by("gateway"),
      "When a login last succeeded, cluster-wide, in seconds since 1970; 0 if never"),
  LAST_LOGIN_HERE(
      "understudy.last.login.here.timestamp",
      Kind.GAUGE,
      "seconds",
      by("gateway"),
      "When a login from this node last succeeded, in seconds since 1970; 0 if none is known"),
  STANDBY_UNTRIED(
      "understudy.standby.untried",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 while this node is a standby from which no login has succeeded for 100 days, or ever"),
  SETTINGS_DIFFER(
      "understudy.gateway.settings.differ",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 while IB Gateway's settings on this node are not the declared ones, or could not be read"),
  WINDOW_OPEN(
      "understudy.window.open",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 while IB Gateway shows a window that can hold up orders"),
  SHUT_OUT_UNTIL(
      "understudy.shut.out.until.timestamp",
      Kind.GAUGE,
      "seconds",
      by("gateway"),
      "Until when IBKR refuses every request from this node's address, because it received too"
          + " many, in seconds since 1970; 0 when it does not"),
  LOGIN_CODE_REQUESTED(
      "understudy.login.code.requested",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 while a login waits for a one-time code from an operator"),
  LOGIN_ATTEMPTS(
      "understudy.login.attempts",
      Kind.COUNTER,
      "",
      by("gateway", "verdict"),
      "Login attempts of this node by outcome"),
  LOGIN_TOTP_WAIT(
      "understudy.login.totp.wait",
      Kind.HISTOGRAM,
      "seconds",
      by("gateway"),
      "Waits of a login of this node for the next time step of one-time codes"),
  DISCREPANCIES(
      "understudy.discrepancies",
      Kind.GAUGE,
      "",
      by("gateway"),
      "Discrepancies that keep the gate of this node shut"),
  POSITIONS_DRIFT(
      "understudy.positions.drift",
      Kind.GAUGE,
      "",
      by("gateway"),
      "Discrepancies that this node found while it serves; its gate stays open"),
  POSITIONS_EXPLAINED(
      "understudy.positions.explained",
      Kind.GAUGE,
      "",
      by("gateway"),
      "Differences in the last comparison on this node that fills of API orders explain"),
  POSITIONS_COMPARED(
      "understudy.positions.compared.timestamp",
      Kind.GAUGE,
      "seconds",
      by("gateway"),
      "When this node last compared positions in its epoch, in seconds since 1970; 0 if it has not"),
  DIRECTIVE(
      "understudy.directive",
      Kind.GAUGE,
      "",
      by("gateway", "directive"),
      "1 while the operators' directive holds: paused, logged_out, trading_halted, "
          + "switchover"),
  TRANSITIONS(
      "understudy.transitions",
      Kind.COUNTER,
      "",
      by("gateway", "phase"),
      "Transitions of the cell by the phase reached"),
  LEADER_CHANGES(
      "understudy.leader.changes",
      Kind.COUNTER,
      "",
      by("gateway", "reason"),
      "How often this node became leader: first of all, by a switchover, after the "
          + "former leader had ceded, or because it was lost"),
  TAKEOVER_PHASE(
      "understudy.takeover.phase",
      Kind.HISTOGRAM,
      "seconds",
      by("gateway", "phase"),
      "Time spent in each phase of a takeover by this node that came to serving"),
  TAKEOVER(
      "understudy.takeover",
      Kind.HISTOGRAM,
      "seconds",
      by("gateway", "clean"),
      "Time of a takeover by this node from the claim to serving; clean: the former "
          + "leader had handed over cleanly"),
  COORDINATION_CONNECTED(
      "understudy.coordination.connected", Kind.GAUGE, "", by(), "1 while coordination answers"),
  SNAPSHOT_AGE(
      "understudy.coordination.snapshot.age",
      Kind.GAUGE,
      "seconds",
      by(),
      "Age of the last complete read of coordination"),
  PEER_LAST_CONTACT(
      "understudy.peer.last.contact",
      Kind.GAUGE,
      "seconds",
      by("node"),
      "Time since another node last wrote of itself"),
  PEER_UP(
      "understudy.peer.up",
      Kind.GAUGE,
      "",
      by("node"),
      "1 while probes of the other node are answered"),
  PEER_ROUND_TRIP(
      "understudy.peer.round.trip",
      Kind.GAUGE,
      "seconds",
      by("node"),
      "Round trip of the last answered probe of the other node"),
  PEER_CLOCK_OFFSET(
      "understudy.peer.clock.offset",
      Kind.GAUGE,
      "seconds",
      by("node"),
      "Clock of the other node less the own one, by the quickest of the latest eight "
          + "answered probes; positive: it is ahead"),
  PEER_HANDSHAKE_AGE(
      "understudy.peer.tunnel.handshake.age",
      Kind.GAUGE,
      "seconds",
      by("node"),
      "Time since the tunnel to the other node renewed its keys; absent where that "
          + "cannot be read"),
  PEER_CONDITION(
      "understudy.peer.condition",
      Kind.GAUGE,
      "",
      by("node", "condition"),
      "1 while the condition between the other node and this one holds"),
  COORDINATION_SERVER_UP(
      "understudy.coordination.server.up",
      Kind.GAUGE,
      "",
      by("server"),
      "1 while the coordination server answers, and leads or follows"),
  COORDINATION_SERVERS(
      "understudy.coordination.servers",
      Kind.GAUGE,
      "",
      by(),
      "Coordination servers configured; 0 before they were asked for the first time"),
  LOOP_PASSES("understudy.loop.passes", Kind.COUNTER, "", by(), "Passes of the control loop"),
  LOOP_PASS(
      "understudy.loop.pass",
      Kind.HISTOGRAM,
      "seconds",
      by(),
      "Time of a pass of the control loop"),
  JVM_PAUSE(
      "understudy.jvm.pause",
      Kind.COUNTER,
      "seconds",
      by(),
      "Time that the process stood still, in pauses above 100 ms"),
  STATUS_AGE(
      "understudy.loop.status.age",
      Kind.GAUGE,
      "seconds",
      by(),
      "Time since the control loop last published what it knows"),
  RELAY_CONNECTIONS(
      "understudy.relay.connections",
      Kind.COUNTER,
      "",
      by("gateway"),
      "Connections of trading clients"),
  RELAY_OPEN_CONNECTIONS(
      "understudy.relay.open.connections",
      Kind.GAUGE,
      "",
      by("gateway"),
      "Connections of trading clients that are open now"),
  RELAY_PASSED_ON(
      "understudy.relay.passed.on.connections",
      Kind.GAUGE,
      "",
      by("gateway"),
      "Connections of trading clients that a standby passes on to the serving node now"),
  RELAY_REFUSALS(
      "understudy.relay.refusals",
      Kind.COUNTER,
      "",
      by("gateway", "reason"),
      "Connections refused although a gate was open: full (no place) or silent (sent nothing)"),
  RELAY_LOST(
      "understudy.relay.lost.connections",
      Kind.COUNTER,
      "",
      by("gateway"),
      "Connections that were reset because a client or another relay no longer answered"),
  RELAY_ORDER_IDS(
      "understudy.relay.order.ids",
      Kind.COUNTER,
      "",
      by("gateway", "event"),
      "Order ids of the TWS API, by event: raised, waited, unreserved or exhausted"),
  RELAY_BYTES(
      "understudy.relay",
      Kind.COUNTER,
      "bytes",
      by("gateway", "direction"),
      "Bytes forwarded, by direction"),
  IBKR_REQUESTS(
      "understudy.ibkr.requests",
      Kind.COUNTER,
      "",
      by("gateway", "kind", "outcome"),
      "Requests of the daemon and of trading programs for IBKR's Web API"),
  IBKR_WAIT(
      "understudy.ibkr.wait",
      Kind.COUNTER,
      "seconds",
      by("gateway", "kind", "outcome"),
      "How long these requests were held back for IBKR's limits, together"),
  NAV(
      "strategy.nav",
      Kind.GAUGE,
      "usd",
      by("gateway", "account"),
      "Net liquidation value of an account in US dollars, while this node serves; "
          + "absent when unknown or in another currency"),
  NAV_HIGH_WATER(
      "strategy.nav.high.water",
      Kind.GAUGE,
      "usd",
      by("gateway", "account"),
      "Highest net liquidation value that the cluster has seen, whoever led, in US " + "dollars"),
  DRAWDOWN(
      "strategy.drawdown",
      Kind.GAUGE,
      "pct",
      by("gateway", "account"),
      "By how many percent the account is below its high-water mark: 5 is five percent"),
  GROSS_EXPOSURE(
      "portfolio.gross.exposure",
      Kind.GAUGE,
      "usd",
      by("gateway", "account"),
      "Market values of all positions without their signs, in US dollars; absent when "
          + "one is in another currency"),
  NET_EXPOSURE(
      "portfolio.net.exposure",
      Kind.GAUGE,
      "usd",
      by("gateway", "account"),
      "Market values of all positions with their signs, in US dollars; absent when one "
          + "is in another currency"),
  ORDERS_SUBMITTED(
      "ib.orders.submitted",
      Kind.COUNTER,
      "",
      by("gateway"),
      "Orders that appeared at the broker while this node served"),
  ORDERS_COUNTED(
      "understudy.orders.counted",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 while the node sees what becomes of orders, 0 while the counts may be incomplete"),
  ORDERS_FILLED(
      "ib.orders.filled",
      Kind.COUNTER,
      "",
      by("gateway"),
      "Orders that were filled completely while this node served"),
  ORDERS_REJECTED(
      "ib.orders.rejected",
      Kind.COUNTER,
      "",
      by("gateway"),
      "Orders that were refused while this node served"),
  ORDER_CANCELLATIONS(
      "understudy.order.cancellations",
      Kind.COUNTER,
      "",
      by("gateway", "outcome"),
      "Open orders that a halt was to cancel: cancelled, filled, still_open or unknown"),
  CERTIFICATE_EXPIRY(
      "understudy.certificate.expiry.timestamp",
      Kind.GAUGE,
      "seconds",
      by("certificate"),
      "When the certificate in effect ends, in seconds since 1970"),
  DRILL_UNDER_WAY(
      "understudy.drill.under.way",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 while a drill is under way, cluster-wide"),
  DRILL_LAST(
      "understudy.drill.last.timestamp",
      Kind.GAUGE,
      "seconds",
      by("gateway"),
      "When the last drill ended, cluster-wide, in seconds since 1970; absent while one is under "
          + "way and before the first"),
  DRILL_LAST_PASSED(
      "understudy.drill.last.passed",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 if the last drill passed, 0 if it failed or was aborted; absent like its time"),
  DRILL_LAST_RECOVERY(
      "understudy.drill.last.recovery",
      Kind.GAUGE,
      "seconds",
      by("gateway"),
      "From the fault of the last drill until orders could pass again; absent where they did not"),
  ENGINE_CONDITION(
      "understudy.engine.condition",
      Kind.GAUGE,
      "",
      by("gateway", "condition"),
      "1 for the condition that the engine on this node is in, 0 for the others"),
  ENGINE_HEALTHY(
      "understudy.engine.healthy",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 while the engine runs on this node, and its health URL, if it has one, agrees"),
  ENGINE_MESSAGE(
      "understudy.engine.message",
      Kind.GAUGE,
      "",
      by("gateway", "message"),
      "1, with the reason as a label, while the engine waits for an operator, has failed or is unhealthy"),
  ENGINE_RESTARTS(
      "understudy.engine.restarts",
      Kind.COUNTER,
      "",
      by("gateway"),
      "Restarts of the engine by this node, after a failure or a reset"),
  ENGINE_COPY_AGE(
      "understudy.engine.copy.age",
      Kind.GAUGE,
      "seconds",
      by("gateway"),
      "The age of this node's copy of the engine's state; absent without one, and where the engine ran last"),
  ENGINE_COPY_BEHIND(
      "understudy.engine.copy.behind",
      Kind.GAUGE,
      "",
      by("gateway"),
      "1 while copying the engine's state fails on this node, or its copy is too old to take over"),
  BUILD_INFO(
      "understudy.build.info", Kind.GAUGE, "", by("version"), "1, with the version as a label");

  /** The kind of a meter. */
  public enum Kind {
    GAUGE,
    COUNTER,
    HISTOGRAM
  }

  private final String meter;
  private final Kind kind;
  private final String unit;
  private final ImmutableList<String> labels;
  private final String description;

  MeterName(
      String meter, Kind kind, String unit, ImmutableList<String> labels, String description) {
    this.meter = meter;
    this.kind = kind;
    this.unit = unit;
    this.labels = labels;
    this.description = description;
  }

  /** With dots, as Micrometer names it. */
  public String meter() {
    return meter;
  }

  public Kind kind() {
    return kind;
  }

  /** Empty for a plain number. */
  public String unit() {
    return unit;
  }

  /** All labels of its series, in the documented order. */
  public ImmutableList<String> labels() {
    return labels;
  }

  public String description() {
    return description;
  }

  /** The name in Prometheus. */
  public String exposed() {
    return meter.replace('.', '_')
        + (unit.isEmpty() ? "" : "_" + unit)
        + (kind == Kind.COUNTER ? "_total" : "");
  }

  private static ImmutableList<String> by(String... names) {
    return ImmutableList.copyOf(names);
  }
}
