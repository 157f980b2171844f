package io.understudy.node.core.rules.phases;

import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.IbkrRoute;
import io.understudy.node.core.cell.LoggingIn;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.StandbyObstacle;
import java.time.Duration;
import java.util.Optional;

/**
 * Tells a node that is cut off from IBKR from an outage of IBKR. One node cannot know which it is,
 * so each one probes IBKR and publishes what it finds.
 */
public final class ReachRules {
  /** How often a standby probes while all is well. */
  private static final Duration EVERY = Duration.ofMinutes(1);

  /** A node whose program does not run cannot probe, and must not stay excluded for that. */
  private static final Duration VALID_FOR = Duration.ofMinutes(3);

  /** Longer than a driver keeps its answer, so that one lost packet changes nothing. */
  private static final Duration CONFIRMED_AFTER = Duration.ofSeconds(15);

  private ReachRules() {}

  public static void observe(CellPass cell) {
    Reachability found = cell.status().usable() ? Reachability.UP : cell.status().reach();
    IbkrRoute route = cell.ibkrRoute();
    if (found != Reachability.UNKNOWN && mayProbe(cell)) {
      route = route.found(found, cell.probedAt().orElseThrow());
    }
    // No probe would correct it, and the leader would take its own failure for an outage of IBKR.
    boolean cold = cell.phase() == Phase.STANDBY && !cell.settings.warm() && !mayProbe(cell);
    boolean old =
        route.reach() != Reachability.UNKNOWN
            && (cold || cell.due(route.foundAt().plus(VALID_FOR)));
    cell.ibkrRoute(old ? route.found(Reachability.UNKNOWN, route.foundAt()) : route);
  }

  /**
   * A probe may go through the program, so one that is starting would seem to be cut off. But a
   * program with a session may hang because it is cut off.
   */
  private static boolean mayProbe(CellPass cell) {
    return cell.status().process() == ProcessState.LISTENING
        || cell.phase() == Phase.RECONCILING
        || cell.phase() == Phase.SERVING;
  }

  /** Whether the next probe of the gateway also asks IBKR; {@link OutageRules} adds to that. */
  static boolean wantsProbe(CellPass cell) {
    IbkrRoute route = cell.ibkrRoute();
    return mayProbe(cell)
        && switch (cell.stage()) {
          case Stage.Standby _ ->
              route.reach().failed()
                  || cell.elsewhere(ReachRules::inDoubt).findAny().isPresent()
                  || cell.now.monotonic().since(route.askedAt()).compareTo(EVERY) >= 0;
          case LoggingIn.Preparing _ -> route.reach().failed();
          case Stage.Reconciling _, Stage.Serving _, Stage.NeedsOperator _ ->
              cell.status().session() == SessionState.UNKNOWN;
          case LoggingIn _,
              Stage.Claiming _,
              Stage.Fencing _,
              Stage.Verifying _,
              Stage.Ceding _,
              Stage.SelfFencing _ ->
              false;
        };
  }

  private static boolean inDoubt(NodeRecord.CellRecord leader) {
    return leader.phase().entitled() && !leader.access().reachesIbkr().orElse(true);
  }

  /** What this node publishes; empty if it does not know. */
  static Optional<Boolean> reachesIbkr(CellPass cell) {
    return Optional.of(cell.ibkrRoute().reach())
        .filter(reach -> reach != Reachability.UNKNOWN)
        .map(reach -> reach == Reachability.UP);
  }

  static Optional<Reason> obstacleToLead(CellPass cell) {
    IbkrRoute route = cell.ibkrRoute();
    return route.reach() == Reachability.UNREACHABLE
            && route.foundAt().since(route.since()).compareTo(CONFIRMED_AFTER) >= 0
        ? Optional.of(
            StandbyObstacle.IBKR_UNREACHABLE.because(
                "standby, but this node gets no answer from IBKR: check its DNS, route and firewall"))
        : Optional.empty();
  }

  /**
   * A standby that would do better, while this node's probe fails. One that reports nothing, as an
   * older version does, is worth a try unless IBKR is known to be in trouble. In a maintenance
   * window, IBKR's own refusal outweighs a standby's probe, which may ask another of its servers.
   */
  static Optional<NodeId> betterPlaced(CellPass cell) {
    Reachability own = cell.ibkrRoute().reach();
    if (!own.failed() || (own == Reachability.OUTAGE && cell.maintenance().isPresent())) {
      return Optional.empty();
    }
    boolean worthATry = own == Reachability.UNREACHABLE && cell.maintenance().isEmpty();
    return cell.elsewhere(ReachRules::couldLead)
        .filter(node ->
            cell.cellAt(node)
                .flatMap(other -> other.access().reachesIbkr())
                .orElseGet(() -> worthATry && !cell.failedLately(node)))
        .findFirst();
  }

  private static boolean couldLead(NodeRecord.CellRecord other) {
    return other.couldLogIn() || other.reason().code().equals(StandbyObstacle.HANDED_OVER.code());
  }
}
