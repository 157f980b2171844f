package io.understudy.node.loop;

import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.RestartDetail;
import io.understudy.node.core.interruptions.Cause;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.StandbyObstacle;
import java.time.Duration;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one status says about a gateway's orders. Pure.
 *
 * @param asOf by this node's clock; for another node's cell, its last sign of life
 * @param cause empty if orders pass
 * @param servesSince when the leader began to serve, if its gate is open
 * @param loss of the leader or the quorum, even if another cause goes first
 */
record Sighting(
    Instant asOf,
    Optional<Cause> cause,
    String sentence,
    Optional<Instant> servesSince,
    Optional<Why> loss) {

  record Why(Cause cause, String sentence) {}

  /**
   * @param maintenance whether one of IBKR's windows is open
   */
  static Sighting of(
      NodeStatus status,
      GatewayId gateway,
      GatewayRecords records,
      Duration sessionTimeout,
      boolean maintenance) {
    NavigableMap<NodeId, CellRecord> cells = status.cells(gateway);
    Optional<NodeId> leader = LeadingCell.among(cells, records.election().elected());
    Duration silence =
        leader
            .filter(node -> !node.equals(status.self().node()))
            .map(status.lastContact()::get)
            .orElse(Duration.ZERO);
    Optional<CellRecord> leading = leader.map(cells::get);
    boolean blind =
        !status.connected()
            && (silence.compareTo(sessionTimeout) > 0
                || leading.filter(cell -> cell.phase().entitled()).isEmpty());
    Instant asOf = blind ? status.at() : status.at().minus(silence);
    // The record of a leader that has handed over may lag behind its custody.
    boolean hasCustody = records.custody().value().map(Custody::node).equals(leader);
    if (!blind && hasCustody && leading.filter(Sighting::passesOrders).isPresent()) {
      Optional<Why> idle =
          leading
              .flatMap(CellRecord::engine)
              .flatMap(
                  engine -> ofEngine(leader.orElseThrow(), engine, records.directives().value()))
              .map(why -> ordered(records, cells).orElse(why));
      return new Sighting(
          asOf,
          idle.map(Why::cause),
          idle.map(Why::sentence).orElse(""),
          leading.map(CellRecord::phaseSince),
          Optional.empty());
    }
    Optional<Why> loss =
        blind ? why(Cause.NO_QUORUM, "coordination did not answer") : lost(records, cells);
    Why why =
        ordered(records, cells)
            .or(() -> loss)
            .or(() -> handedOver(records, leading, cells))
            .or(() ->
                leader.flatMap(
                    node -> leading.map(cell -> ofLeader(node, cell, records, maintenance))))
            .orElse(new Why(Cause.TAKEOVER, "no node led"));
    return new Sighting(asOf, Optional.of(why.cause()), why.sentence(), Optional.empty(), loss);
  }

  private static boolean passesOrders(CellRecord cell) {
    return cell.phase() == Phase.SERVING
        && cell.gateOpen()
        && !cell.refusesOrders()
        && !cell.turnsProgramsAway()
        && cell.session() == SessionState.ESTABLISHED;
  }

  /** Why the leader's engine does not run. One that cannot be observed may well trade. */
  private static Optional<Why> ofEngine(NodeId node, EngineRecord engine, Directives directives) {
    String on = "the engine on node " + node + ": ";
    if (engine.runsInPart()) {
      return why(Cause.OWNER_COMMAND, on + engine.sentence());
    }
    Optional<Cause> fault =
        switch (engine.condition()) {
          case RUNNING, UNKNOWN -> Optional.empty();
          case NEEDS_OPERATOR, FAILED -> Optional.of(Cause.ENGINE_DOWN);
          case IDLE, WAITING, STARTING, STOPPING -> Optional.of(Cause.ENGINE_NOT_RUNNING);
        };
    return fault.map(cause ->
        switch (engine.intent()) {
          case NONE -> new Why(cause, on + engine.sentence());
          case DEPLOYMENT -> new Why(Cause.OWNER_COMMAND, on + "its owner changed the project");
          case DOWN -> new Why(Cause.OWNER_COMMAND, on + "its owner took the project down");
          case HANDOVER ->
              directives
                  .switchover()
                  .map(Sighting::switchover)
                  .orElse(new Why(Cause.NODE_STOPPED, "node " + node + " stops"));
        });
  }

  /** An operator's request stops orders, whatever else happens meanwhile. */
  private static Optional<Why> ordered(
      GatewayRecords records, NavigableMap<NodeId, CellRecord> cells) {
    Directives directives = records.operatorsDirectives();
    if (directives.takenDown()) {
      return directives
          .inForce(Prohibition.Kind.LOGOUT)
          .findFirst()
          .map(down -> new Why(Cause.OWNER_COMMAND, down.reason()));
    }
    if (directives.loggedOut()) {
      return why(Cause.LOGGED_OUT, "logged out" + by(directives, cells, Prohibition.Kind.LOGOUT));
    }
    if (directives.tradingHalted()) {
      return why(Cause.HALTED, "halted" + by(directives, cells, Prohibition.Kind.HALT));
    }
    return records
        .drill()
        .value()
        .underWay()
        .map(drill -> new Why(Cause.DRILL, drill.plan().kind().word() + " drill"));
  }

  /** A node obeys a request before it is on record, and an entry keeps its first sentence. */
  private static String by(
      Directives directives, NavigableMap<NodeId, CellRecord> cells, Prohibition.Kind kind) {
    Stream<String> held =
        cells.values().stream()
            .flatMap(cell -> cell.held().stream())
            .filter(given -> given.kind() == kind)
            .map(given -> by(given.operator(), given.reason()));
    return Stream.concat(
            directives.inForce(kind).map(given -> by(given.operator(), given.reason())), held)
        .findFirst()
        .orElse(" by an operator");
  }

  private static String by(String operator, String reason) {
    return " by " + operator + (reason.isEmpty() ? "" : ": ") + reason;
  }

  /** A leader that gives up cleanly clears its custody first. */
  private static Optional<Why> lost(
      GatewayRecords records, NavigableMap<NodeId, CellRecord> cells) {
    return records
        .custody()
        .value()
        .filter(custody -> {
          CellRecord cell = cells.get(custody.node());
          return cell == null
              || (!cell.phase().entitled() && !cell.phaseSince().isBefore(custody.since()));
        })
        .map(custody ->
            new Why(
                Cause.LEADER_LOST,
                "the leader, node " + custody.node() + ", died or lost its lease"));
  }

  /** The directive outlasts the former leader's own words, which another node may miss. */
  private static Optional<Why> handedOver(
      GatewayRecords records,
      Optional<CellRecord> leading,
      NavigableMap<NodeId, CellRecord> cells) {
    Directives directives = records.directives().value();
    Phase phase = leading.map(CellRecord::phase).orElse(Phase.STANDBY);
    if (phase == Phase.STANDBY && directives.paused()) {
      return why(Cause.PAUSED, "paused" + by(directives, cells, Prohibition.Kind.PAUSE));
    }
    return directives
        .switchover()
        .filter(_ -> !phase.mayAct() && phase != Phase.NEEDS_OPERATOR)
        .filter(_ -> leading.filter(cell -> handsBack(cell, directives)).isEmpty())
        .map(order -> order.overrules() ? forced(order, records) : switchover(order));
  }

  /** The record of a frozen leader stays for the session timeout, so it may not look lost. */
  private static Why forced(Directives.Switchover order, GatewayRecords records) {
    String former =
        records
            .custody()
            .value()
            .map(Custody::node)
            .filter(node -> !node.equals(order.target()))
            .map(node -> ", node " + node + ",")
            .orElse("");
    return new Why(
        Cause.LEADER_LOST,
        "node %s replaced the silent leader%s by force".formatted(order.target(), former));
  }

  /** Whether the target of a switchover gives the gateway up before it has served. */
  private static boolean handsBack(CellRecord cell, Directives directives) {
    String request = cell.recorded().switchover();
    return cell.phase() == Phase.CEDING
        && (directives.switchover().filter(order -> order.requestId().equals(request)).isPresent()
            || directives.whyAborted(request).isPresent());
  }

  private static Why switchover(Directives.Switchover order) {
    return new Why(
        Cause.SWITCHOVER, "switchover from node " + order.from() + " to node " + order.target());
  }

  private static Why ofLeader(
      NodeId node, CellRecord cell, GatewayRecords records, boolean maintenance) {
    Cause cause = certain(cell, records.directives().value()).orElseGet(() -> symptom(cell));
    if (maintenance
        && (cause == Cause.IBKR_AWAY
            || cause == Cause.LOGIN_STUCK
            || cause == Cause.LOGIN_UNANSWERED
            || cause == Cause.LOGIN_REFUSED
            || cause == Cause.IBKR_UNREACHABLE
            || cause == Cause.NO_ANSWER)) {
      return new Why(Cause.MAINTENANCE, "IBKR was away in a maintenance window");
    }
    if (cause == Cause.POSITIONS_DIFFER && !cell.reason().is(ReasonCode.POSITIONS_DIFFER)) {
      return new Why(cause, "node " + node + ": positions differ from the books");
    }
    if (cause == Cause.LOGIN_FAILED && cell.phase() == Phase.LOGGING_IN) {
      // It names the node whose login failed, which may be another one.
      return new Why(cause, cell.reason().sentence());
    }
    return new Why(cause, "node " + node + ": " + words(cause, cell));
  }

  /** The driver sees only its gateway, so it takes a dead line for a restart. */
  private static String words(Cause cause, CellRecord cell) {
    boolean lacksSession =
        cell.phase() == Phase.SERVING && cell.session() != SessionState.ESTABLISHED;
    if (cause == Cause.CUT_OFF || (cause != Cause.RESTART && !lacksSession)) {
      return cell.reason().sentence();
    }
    return cause == Cause.IBKR_UNREACHABLE && cell.gatewayDetail().equals(RestartDetail.SILENT)
        ? "the gateway's API is silent, and this node does not reach IBKR"
        : cell.gatewayDetail();
  }

  private static Optional<Cause> certain(CellRecord cell, Directives directives) {
    Reason reason = cell.reason();
    if (cell.phase() == Phase.CEDING) {
      return ofCeding(cell, directives);
    }
    if (reason.is(ReasonCode.COMPOSE_RUNS)
        || reason.is(ReasonCode.STOPPED_BY_OWNER)
        || (cell.phase().mayAct() && cell.gatewayDetail().equals(RestartDetail.BY_OWNER))) {
      return Optional.of(Cause.OWNER_COMMAND);
    }
    if (reason.is(ReasonCode.CUSTODY_IN_DOUBT)) {
      return Optional.of(Cause.CUT_OFF);
    }
    if (cell.refusesOrders() || reason.is(ReasonCode.POSITIONS_DIFFER)) {
      return Optional.of(Cause.POSITIONS_DIFFER);
    }
    if (cell.turnsProgramsAway()) {
      return Optional.of(Cause.TURNED_AWAY);
    }
    if (reason.is(ReasonCode.COMPETING_SESSION)
        || (cell.phase() == Phase.SERVING && cell.session() == SessionState.COMPETING)) {
      return Optional.of(Cause.COMPETING_SESSION);
    }
    if (cell.phase() == Phase.NEEDS_OPERATOR) {
      return Optional.of(Cause.OPERATOR_NEEDED);
    }
    if (reason.is(ReasonCode.AUTOMATION_PAUSED)) {
      return Optional.of(Cause.PAUSED);
    }
    if (cell.access().shutOutUntil().isPresent()) {
      return Optional.of(Cause.SHUT_OUT);
    }
    if (reason.is(ReasonCode.MAINTENANCE)) {
      return Optional.of(Cause.IBKR_AWAY);
    }
    String detail = cell.gatewayDetail();
    boolean restarts = detail.equals(RestartDetail.CLOSING) || detail.equals(RestartDetail.ENDED);
    return ofLogin(reason).or(() -> Optional.of(Cause.RESTART).filter(_ -> restarts));
  }

  private static Optional<Cause> ofCeding(CellRecord cell, Directives directives) {
    if (StandbyObstacle.STOPPING.matches(cell.reason())) {
      return Optional.of(Cause.NODE_STOPPED);
    }
    if (StandbyObstacle.IBKR_UNREACHABLE.matches(cell.reason())) {
      return Optional.of(Cause.CUT_OFF);
    }
    return handsBack(cell, directives) ? Optional.of(Cause.HANDED_BACK) : ofLogin(cell.reason());
  }

  /** The pause after a login that was cut short belongs to whatever cut it short. */
  private static Optional<Cause> ofLogin(Reason reason) {
    return LoginCause.of(reason)
        .flatMap(cause ->
            switch (cause) {
              case IBKR -> Optional.of(Cause.IBKR_AWAY);
              case NODE -> Optional.of(Cause.LOGIN_FAILED);
              case OWNER -> Optional.of(Cause.LOGIN_REFUSED);
              case STUCK -> Optional.of(Cause.LOGIN_STUCK);
              case UNKNOWN -> Optional.of(Cause.LOGIN_UNANSWERED);
              case CUT_SHORT -> Optional.empty();
            });
  }

  private static Cause symptom(CellRecord cell) {
    if (!cell.phase().mayAct()) {
      return Cause.TAKEOVER;
    }
    if (!cell.access().reachesIbkr().orElse(true)) {
      return Cause.IBKR_UNREACHABLE;
    }
    if (cell.gatewayDetail().equals(RestartDetail.SILENT)) {
      return Cause.TOOL_RESTART;
    }
    if (cell.process() == ProcessState.STOPPED || cell.process() == ProcessState.STARTING) {
      return cell.phase() == Phase.SERVING ? Cause.NO_ANSWER : Cause.GATEWAY_STOPPED;
    }
    return switch (cell.session()) {
      case ESTABLISHED -> Cause.GATE_SHUT;
      case UNKNOWN -> cell.phase() == Phase.SERVING ? Cause.NO_ANSWER : Cause.GATE_SHUT;
      case LOGGED_OUT, NOT_ESTABLISHED, COMPETING -> Cause.SESSION_ENDED;
    };
  }

  private static Optional<Why> why(Cause cause, String sentence) {
    return Optional.of(new Why(cause, sentence));
  }
}
