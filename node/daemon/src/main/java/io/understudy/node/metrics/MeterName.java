package io.understudy.node.metrics;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;

/**
 * Every meter of the node: name, kind, labels and description. The exported name has underscores
 * for dots, and {@code _total} for a counter.
 */
public enum MeterName {
  CELL_PHASE(
      "understudy.cell.phase", Kind.GAUGE, by("gateway", "phase"), "1 for the current phase"),
  CELL_EPOCH("understudy.cell.epoch", Kind.GAUGE, by("gateway"), "This node's latest epoch"),
  CELL_LEADER("understudy.cell.leader", Kind.GAUGE, by("gateway"), "1 while this node is elected"),
  CELL_ELECTED(
      "understudy.cell.elected",
      Kind.GAUGE,
      by("gateway"),
      "1 while any node is elected; stale without coordination"),
  CELL_READY(
      "understudy.cell.ready", Kind.GAUGE, by("gateway"), "1 while this node could take over"),
  CELL_NOT_READY(
      "understudy.cell.not.ready",
      Kind.GAUGE,
      by("gateway", "reason"),
      "1 for the reason why this standby cannot take over"),
  CELL_NOT_READY_MESSAGE(
      "understudy.cell.not.ready.message",
      Kind.GAUGE,
      by("gateway", "message"),
      "Why this standby cannot take over; otherwise absent"),
  GATE_OPEN(
      "understudy.gate.open",
      Kind.GAUGE,
      by("gateway"),
      "1 until the trading gate is confirmed shut"),
  GATE_REFUSES_ORDERS(
      "understudy.gate.refuses.orders",
      Kind.GAUGE,
      by("gateway"),
      "1 while programs can only read, because positions differ"),
  CELL_ALONE(
      "understudy.cell.alone",
      Kind.GAUGE,
      by("gateway"),
      "1 while this node may serve without coordination"),
  CELL_WITHOUT_COORDINATION(
      "understudy.cell.without.coordination",
      Kind.GAUGE,
      by("gateway"),
      "1 while it does so, and cannot log in"),
  TAKEOVER_MANUAL(
      "understudy.takeover.manual",
      Kind.GAUGE,
      by("gateway"),
      "1 while no standby would replace a silent leader by itself"),
  HOLDER_SILENCE(
      "understudy.holder.silence.seconds",
      Kind.GAUGE,
      by("gateway"),
      "How long such a leader has been silent; 0 if it is not, +Inf if since before this run"),
  GATEWAY_AUTHENTICATED(
      "understudy.gateway.authenticated",
      Kind.GAUGE,
      by("gateway"),
      "1 while this node has a brokerage session"),
  CONNECTION_UP(
      "ib.connection.up",
      Kind.GAUGE,
      by("gateway"),
      "The same as understudy_gateway_authenticated"),
  LAST_RECONNECT(
      "ib.last.reconnect.unix",
      Kind.GAUGE,
      by("gateway"),
      "When this node's gateway last connected; absent if never"),
  RECONNECTS("ib.reconnect", Kind.COUNTER, by("gateway"), "Connections after the first"),
  RECONNECT_FAILURES(
      "ib.reconnect.failures",
      Kind.COUNTER,
      by("gateway"),
      "Failed login attempts, even if never submitted"),
  COMPETING_SESSIONS(
      "understudy.competing.sessions",
      Kind.COUNTER,
      by("gateway"),
      "Sessions lost to another login"),
  MAINTENANCE(
      "understudy.maintenance",
      Kind.GAUGE,
      by("gateway"),
      "1 during IBKR's maintenance windows, and for 15 minutes after a weekly one"),
  MAINTENANCE_WEEKLY(
      "understudy.maintenance.weekly",
      Kind.GAUGE,
      by("gateway"),
      "The same for weekly windows alone"),
  LEASE_REMAINING("understudy.lease.remaining.seconds", Kind.GAUGE, by(), "Remaining lease, or 0"),
  LOGIN_FAILURES_IN_ROW(
      "understudy.login.failures.in.row",
      Kind.GAUGE,
      by("gateway"),
      "Consecutive refused logins, cluster-wide"),
  LOGIN_BUDGET_LEFT(
      "understudy.login.budget.left",
      Kind.GAUGE,
      by("gateway"),
      "Refusals left until logins are locked, cluster-wide"),
  LOGIN_OUTAGE_MESSAGE(
      "understudy.login.outage.message",
      Kind.GAUGE,
      by("gateway", "message"),
      "IBKR's words while its outage prevents a login; otherwise absent"),
  LOGIN_FAILURES_OF_DAY(
      "understudy.login.failures.of.day",
      Kind.GAUGE,
      by("gateway"),
      "Consecutive failures, including unclear answers, towards IBKR's lock at ten"),
  LOGIN_LOCKED(
      "understudy.login.locked",
      Kind.GAUGE,
      by("gateway"),
      "1 while logins are locked, cluster-wide"),
  LOGIN_LAST_SUCCESS(
      "understudy.login.last.success.timestamp.seconds",
      Kind.GAUGE,
      by("gateway"),
      "The cluster's last successful login, or 0"),
  LAST_LOGIN_HERE(
      "understudy.last.login.here.timestamp.seconds",
      Kind.GAUGE,
      by("gateway"),
      "This node's last successful login, or 0"),
  STANDBY_UNTRIED(
      "understudy.standby.untried",
      Kind.GAUGE,
      by("gateway"),
      "1 on a standby without a successful login in 100 days"),
  SETTINGS_DIFFER(
      "understudy.gateway.settings.differ",
      Kind.GAUGE,
      by("gateway"),
      "1 while IB Gateway's settings are wrong or unreadable"),
  WINDOW_OPEN(
      "understudy.window.open",
      Kind.GAUGE,
      by("gateway"),
      "1 while a window of IB Gateway may block orders"),
  NEW_CONNECTIONS_FAIL(
      "understudy.new.connections.fail",
      Kind.GAUGE,
      by("gateway"),
      "1 while IB Gateway takes no new connection"),
  PROGRAMS_TURNED_AWAY(
      "understudy.programs.turned.away",
      Kind.GAUGE,
      by("gateway"),
      "1 while trading programs try in vain to connect to it"),
  IBKR_DEADLINE(
      "understudy.ibkr.deadline.timestamp.seconds",
      Kind.GAUGE,
      by("gateway", "subject"),
      "When IBKR ends the version or the password; +Inf if it names no date, 0 without a warning"),
  SHUT_OUT_UNTIL(
      "understudy.shut.out.until.timestamp.seconds",
      Kind.GAUGE,
      by("gateway"),
      "End of IBKR's ban for too many requests, or 0"),
  LOGIN_CODE_REQUESTED(
      "understudy.login.code.requested",
      Kind.GAUGE,
      by("gateway"),
      "1 while a login waits for an operator's code"),
  LOGIN_TAP_AWAITED(
      "understudy.login.tap.awaited",
      Kind.GAUGE,
      by("gateway", "certain"),
      "1 while a login waits for a tap on the phone; certain is false if the node cannot see the push"),
  LOGIN_ATTEMPTS(
      "understudy.login.attempts",
      Kind.COUNTER,
      by("gateway", "verdict"),
      "Attempts: succeeded, not_submitted, refused, unknown or forgiven"),
  LOGIN_TOTP_WAIT(
      "understudy.login.totp.wait.seconds",
      Kind.HISTOGRAM,
      by("gateway"),
      "Waits for the next one-time code"),
  DISCREPANCIES(
      "understudy.discrepancies",
      Kind.GAUGE,
      by("gateway"),
      "Discrepancies that keep the gate shut, or orders refused"),
  POSITIONS_DRIFT(
      "understudy.positions.drift",
      Kind.GAUGE,
      by("gateway"),
      "Discrepancies found while serving; the gate stays open"),
  POSITIONS_DIFFER_MESSAGE(
      "understudy.positions.differ.message",
      Kind.GAUGE,
      by("gateway", "message"),
      "The first holdings that differ, by number and symbol; otherwise absent"),
  INPUTS_UNUSABLE(
      "understudy.inputs.unusable",
      Kind.GAUGE,
      by("gateway"),
      "Sources of positions, programs and ports that this node cannot use"),
  POSITIONS_EXPLAINED(
      "understudy.positions.explained",
      Kind.GAUGE,
      by("gateway"),
      "Differences that fills of API orders explain"),
  POSITIONS_COMPARED(
      "understudy.positions.compared.timestamp.seconds",
      Kind.GAUGE,
      by("gateway"),
      "Last comparison in this epoch, or 0"),
  DIRECTIVE(
      "understudy.directive",
      Kind.GAUGE,
      by("gateway", "directive"),
      "1 while in force: paused, logged_out, compose_down, trading_halted or switchover"),
  GATEWAY_STOPPED(
      "understudy.gateway.stopped",
      Kind.GAUGE,
      by("gateway"),
      "1 while the user's own gateway stays stopped, because its owner has stopped it"),
  LOGOUT_WITHOUT_END(
      "understudy.logout.without.end",
      Kind.GAUGE,
      by("gateway"),
      "1 while an operator's logout has no end"),
  PAUSE_WITHOUT_END(
      "understudy.pause.without.end",
      Kind.GAUGE,
      by("gateway"),
      "1 while an operator's pause has no end"),
  VERDICT_MESSAGE(
      "understudy.verdict.message",
      Kind.GAUGE,
      by("gateway", "message"),
      "The verdict's sentence and advice, in at most 600 characters"),
  TRANSITIONS(
      "understudy.transitions",
      Kind.COUNTER,
      by("gateway", "phase"),
      "Transitions, by the phase reached"),
  LEADER_CHANGES(
      "understudy.leader.changes",
      Kind.COUNTER,
      by("gateway", "reason"),
      "Times this node became leader: first, switchover, ceded or lost; not its return after a logout"),
  TAKEOVER_PHASE(
      "understudy.takeover.phase.seconds",
      Kind.HISTOGRAM,
      by("gateway", "phase"),
      "Time in detect, claim, fence, login, verify or reconcile"),
  TAKEOVER(
      "understudy.takeover.seconds",
      Kind.HISTOGRAM,
      by("gateway", "clean"),
      "Time from claim to serving; clean after a handover"),
  COORDINATION_CONNECTED(
      "understudy.coordination.connected", Kind.GAUGE, by(), "1 while ZooKeeper answers"),
  SNAPSHOT_AGE(
      "understudy.coordination.snapshot.age.seconds",
      Kind.GAUGE,
      by(),
      "Time since the records were read or confirmed"),
  PEER_LAST_CONTACT(
      "understudy.peer.last.contact.seconds",
      Kind.GAUGE,
      by("node"),
      "Age of the other node's last record or answer"),
  PEER_UP("understudy.peer.up", Kind.GAUGE, by("node"), "1 while the other node answers probes"),
  PEER_ROUND_TRIP(
      "understudy.peer.round.trip.seconds",
      Kind.GAUGE,
      by("node"),
      "Round trip of the last answered probe"),
  PEER_CLOCK_OFFSET(
      "understudy.peer.clock.offset.seconds",
      Kind.GAUGE,
      by("node"),
      "How far the other node's clock is ahead"),
  PEER_HANDSHAKE_AGE(
      "understudy.peer.tunnel.handshake.age.seconds",
      Kind.GAUGE,
      by("node"),
      "Age of the tunnel's last handshake; absent if unreadable"),
  PEER_CONDITION(
      "understudy.peer.condition",
      Kind.GAUGE,
      by("node", "condition"),
      "1 while the condition holds"),
  COORDINATION_SERVER_UP(
      "understudy.coordination.server.up",
      Kind.GAUGE,
      by("server"),
      "1 while the server leads or follows"),
  COORDINATION_SERVERS(
      "understudy.coordination.servers",
      Kind.GAUGE,
      by(),
      "Configured servers; 0 until first probed"),
  ALERT_SILENCED(
      "understudy.alert.silenced",
      Kind.GAUGE,
      by("alertname", "severity", "gateway", "node"),
      "1 for each alert that fires and is silenced"),
  READING_BUG(
      "understudy.reading.bug",
      Kind.GAUGE,
      by(),
      "1 while this node warns of a bug that has failed a reading"),
  LOOP_PASSES("understudy.loop.passes", Kind.COUNTER, by(), "Passes of the control loop"),
  LOOP_PASS("understudy.loop.pass.seconds", Kind.HISTOGRAM, by(), "Duration of a pass"),
  JVM_PAUSE(
      "understudy.jvm.pause.seconds",
      Kind.COUNTER,
      by(),
      "Time that the process stood still; a pause below 150 ms may be missed"),
  STATUS_AGE("understudy.loop.status.age.seconds", Kind.GAUGE, by(), "Age of the published status"),
  RELAY_CONNECTIONS(
      "understudy.relay.connections",
      Kind.COUNTER,
      by("gateway"),
      "Connections of trading programs"),
  RELAY_OPEN_CONNECTIONS(
      "understudy.relay.open.connections", Kind.GAUGE, by("gateway"), "Open connections"),
  RELAY_PASSED_ON(
      "understudy.relay.passed.on.connections",
      Kind.GAUGE,
      by("gateway"),
      "Open connections that a standby passes on"),
  RELAY_REFUSALS(
      "understudy.relay.refusals",
      Kind.COUNTER,
      by("gateway", "reason"),
      "Connections refused although the gate was open"),
  RELAY_LOST(
      "understudy.relay.lost.connections",
      Kind.COUNTER,
      by("gateway"),
      "Connections reset because the peer stopped answering"),
  RELAY_ORDERS_UNDELIVERED(
      "understudy.relay.orders.undelivered",
      Kind.COUNTER,
      by("gateway", "reason"),
      "Orders and cancellations that the relay refused or cut off"),
  RELAY_ORDER_WAIT(
      "understudy.relay.order.wait.seconds",
      Kind.HISTOGRAM,
      by("gateway"),
      "Waits of orders for the copy of the state"),
  RELAY_ORDER_IDS(
      "understudy.relay.order.ids",
      Kind.COUNTER,
      by("gateway", "event"),
      "Order ids of the TWS API: raised, waited, unreserved or exhausted"),
  RELAY_BYTES(
      "understudy.relay.bytes",
      Kind.COUNTER,
      by("gateway", "direction"),
      "Bytes forwarded to_gateway or to_clients"),
  IBKR_REQUESTS(
      "understudy.ibkr.requests",
      Kind.COUNTER,
      by("gateway", "kind", "outcome"),
      "Requests for IBKR's Web API"),
  IBKR_WAIT(
      "understudy.ibkr.wait.seconds",
      Kind.COUNTER,
      by("gateway", "kind", "outcome"),
      "Time that requests waited for IBKR's limits"),
  NAV("strategy.nav.usd", Kind.GAUGE, by("gateway", "account"), "Net liquidation value"),
  NAV_HIGH_WATER(
      "strategy.nav.high.water.usd",
      Kind.GAUGE,
      by("gateway", "account"),
      "Highest net liquidation value that the cluster has seen"),
  DRAWDOWN(
      "strategy.drawdown.pct",
      Kind.GAUGE,
      by("gateway", "account"),
      "Percent below the high-water mark"),
  GROSS_EXPOSURE(
      "portfolio.gross.exposure.usd",
      Kind.GAUGE,
      by("gateway", "account"),
      "Sum of absolute market values; absent with other currencies"),
  NET_EXPOSURE(
      "portfolio.net.exposure.usd",
      Kind.GAUGE,
      by("gateway", "account"),
      "Sum of signed market values; absent with other currencies"),
  ACCOUNT_NAV(
      "understudy.account.nav",
      Kind.GAUGE,
      by("gateway", "account", "currency"),
      "Net liquidation value in the account's base currency"),
  ACCOUNT_NAV_HIGH_WATER(
      "understudy.account.nav.high.water",
      Kind.GAUGE,
      by("gateway", "account", "currency"),
      "Highest net liquidation value that the cluster has seen in that currency"),
  ACCOUNT_GROSS_EXPOSURE(
      "understudy.account.gross.exposure",
      Kind.GAUGE,
      by("gateway", "account", "currency"),
      "Sum of absolute market values; absent if one is not known in that currency"),
  ACCOUNT_NET_EXPOSURE(
      "understudy.account.net.exposure",
      Kind.GAUGE,
      by("gateway", "account", "currency"),
      "Sum of signed market values; absent if one is not known in that currency"),
  ORDERS_SUBMITTED(
      "ib.orders.submitted", Kind.COUNTER, by("gateway"), "Orders that appeared at the broker"),
  ORDERS_COUNTED(
      "understudy.orders.counted",
      Kind.GAUGE,
      by("gateway"),
      "0 while the counts of orders may be incomplete"),
  ORDERS_FILLED("ib.orders.filled", Kind.COUNTER, by("gateway"), "Completely filled orders"),
  ORDERS_REJECTED("ib.orders.rejected", Kind.COUNTER, by("gateway"), "Refused orders"),
  ORDER_CANCELLATIONS(
      "understudy.order.cancellations",
      Kind.COUNTER,
      by("gateway", "outcome"),
      "Orders that a halt tried to cancel: cancelled, inactive, filled, still_open or unknown"),
  CERTIFICATE_EXPIRY(
      "understudy.certificate.expiry.timestamp.seconds",
      Kind.GAUGE,
      by("certificate"),
      "Expiry of page, api, api-authority, coordination or coordination-authority"),
  DRILL_UNDER_WAY(
      "understudy.drill.under.way", Kind.GAUGE, by("gateway"), "1 during a drill, cluster-wide"),
  DRILL_NONE_SINCE(
      "understudy.drill.none.since.timestamp.seconds",
      Kind.GAUGE,
      by("gateway"),
      "The oldest command on record; absent after the first drill"),
  DRILL_LAST(
      "understudy.drill.last.timestamp.seconds",
      Kind.GAUGE,
      by("gateway"),
      "End of the last drill; absent during one"),
  DRILL_LAST_PASSED(
      "understudy.drill.last.passed",
      Kind.GAUGE,
      by("gateway"),
      "1 if the last drill passed; absent during one"),
  DRILL_LAST_RECOVERY(
      "understudy.drill.last.recovery.seconds",
      Kind.GAUGE,
      by("gateway"),
      "From the last drill's fault until orders passed, if they did"),
  ENGINE_CONDITION(
      "understudy.engine.condition",
      Kind.GAUGE,
      by("gateway", "condition"),
      "1 for idle, waiting, needs_operator, starting, running, stopping, failed or unknown"),
  ENGINE_HEALTHY(
      "understudy.engine.healthy",
      Kind.GAUGE,
      by("gateway"),
      "1 while the engine runs here and is healthy"),
  ENGINE_MESSAGE(
      "understudy.engine.message",
      Kind.GAUGE,
      by("gateway", "message"),
      "Why the engine needs an operator, has failed or is unhealthy"),
  ENGINE_RESTARTS(
      "understudy.engine.restarts",
      Kind.COUNTER,
      by("gateway"),
      "Restarts of the whole engine after a failure or reset"),
  ENGINE_SERVICE_FAILING(
      "understudy.engine.service.failing",
      Kind.GAUGE,
      by("gateway"),
      "1 from the end of one of its services until that has run again for a minute"),
  ENGINE_UNHEALTHY_SERVICES(
      "understudy.engine.unhealthy.services",
      Kind.GAUGE,
      by("gateway"),
      "Its running services whose health check in Compose fails"),
  ENGINE_STOPPED_SERVICES(
      "understudy.engine.stopped.services",
      Kind.GAUGE,
      by("gateway"),
      "Its services and units that their owner has stopped, and that no node starts"),
  ENGINE_DEPLOYING(
      "understudy.engine.deploying",
      Kind.GAUGE,
      by("gateway"),
      "1 while a Compose command of its owner's changes the project on the leader"),
  ENGINE_IMAGES(
      "understudy.engine.images",
      Kind.GAUGE,
      by("gateway", "images"),
      "1, with a digest of each service's image on this node"),
  PROJECT_DIFFERS(
      "understudy.project.differs",
      Kind.GAUGE,
      by("gateway"),
      "1 if another node has another version of the project; absent if none can be compared"),
  ENGINE_UNANSWERED_PLACES(
      "understudy.engine.unanswered.places",
      Kind.GAUGE,
      by("gateway"),
      "New places that it can write to, without an answer in the cluster file; 0 on a single node"),
  ENGINE_COPY_AGE(
      "understudy.engine.copy.age.seconds",
      Kind.GAUGE,
      by("gateway"),
      "Age of this node's copy, 0 while it follows; absent where the engine ran last"),
  ENGINE_COPY_BEHIND(
      "understudy.engine.copy.behind",
      Kind.GAUGE,
      by("gateway"),
      "1 while copying fails, the copy is behind, or no standby is in step"),
  ENGINE_IN_STEP(
      "understudy.engine.standbys.in.step",
      Kind.GAUGE,
      by("gateway"),
      "Standbys for whose copy of the state each order waits"),
  ENGINE_LONGEST_PAUSE(
      "understudy.engine.longest.pause.seconds",
      Kind.GAUGE,
      by("gateway"),
      "Longest pause of the engine for a copy, in the last one to two minutes"),
  ENGINE_PAUSED(
      "understudy.engine.paused.ratio",
      Kind.GAUGE,
      by("gateway"),
      "Share of that time in which the engine was paused"),
  BUILD_INFO("understudy.build.info", Kind.GAUGE, by("version"), "Always 1");

  /** The kind of a meter. */
  public enum Kind {
    GAUGE,
    COUNTER,
    HISTOGRAM
  }

  private final String meter;
  private final Kind kind;
  private final ImmutableList<String> labels;
  private final String description;

  MeterName(String meter, Kind kind, ImmutableList<String> labels, String description) {
    this.meter = meter;
    this.kind = kind;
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

  /** All labels of its series, in the documented order. */
  public ImmutableList<String> labels() {
    return labels;
  }

  public String description() {
    return description;
  }

  /** The name in Prometheus. */
  public String exposed() {
    return meter.replace('.', '_') + (kind == Kind.COUNTER ? "_total" : "");
  }

  /** A series has one value for each of the {@link #labels}, in their order. */
  void checkLabels(String... values) {
    checkArgument(
        values.length == labels.size(),
        "label values of %s: %s (expected: of %s)",
        this,
        values.length,
        labels);
  }

  private static ImmutableList<String> by(String... names) {
    return ImmutableList.copyOf(names);
  }
}
