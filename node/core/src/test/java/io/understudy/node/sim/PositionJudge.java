package io.understudy.node.sim;

import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.ports.ComparisonSettings;
import io.understudy.node.core.ports.ComparisonSettings.OnDifference;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.positions.Leniency;
import io.understudy.node.core.positions.ReconciliationReport;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * GateAfterReconcile, by what is true and not by what a report says: a gate opens only if both
 * sides agree, or if fills of API orders explain the difference and the settings allow that. An
 * unexplained difference after an outage of IBKR shuts it. With {@code refuse-orders} all this
 * holds for orders, and reads need only a comparison, or with REST nothing. With {@code alert},
 * orders need only a comparison. Nothing else stops orders.
 */
final class PositionJudge {
  /** The pause after a comparison that had just failed. */
  private static final long UNCOMPARED_MAX = 15 * World.SECOND;

  /** Three slow comparisons, and the pauses between them. */
  private static final long AFTER_RETURN_MAX = 60 * World.SECOND;

  /** From the first probe without a session to the last: ten seconds, and a margin. */
  private static final long OUTAGE_MIN = 11 * World.SECOND;

  /** What was seen of one cell in one run of its daemon. */
  static final class Notes {
    private Optional<Epoch> reconciled = Optional.empty();
    private Optional<Epoch> differed = Optional.empty();
    private @Nullable Long dirtySince;
    private boolean away;
    private boolean returned;
    private long firstAwayAt;
    private long lastAwayAt;
    private Optional<Long> uncomparedReturn = Optional.empty();
    private Optional<Return> unexplainedReturn = Optional.empty();
  }

  private record Return(long at, int changes) {}

  private final World world;
  private final Cluster cluster;
  private final Judge judge;

  PositionJudge(World world, Cluster cluster, Judge judge) {
    this.world = world;
    this.cluster = cluster;
    this.judge = judge;
  }

  /** The daemon got this result from the gateway. */
  void probed(Edges.Cell cell, GatewayStatus status) {
    Notes notes = cell.notes;
    Portfolio portfolio = cell.program.username().portfolio;
    boolean away = status.session() != SessionState.ESTABLISHED;
    if (away) {
      notes.unexplainedReturn = Optional.empty();
      notes.firstAwayAt = notes.away ? notes.firstAwayAt : world.now();
      notes.lastAwayAt = world.now();
    } else if (notes.away
        && notes.lastAwayAt - notes.firstAwayAt >= OUTAGE_MIN
        && policy(cell) != OnDifference.ALERT
        && portfolio.unexplained()) {
      notes.unexplainedReturn = Optional.of(new Return(world.now(), portfolio.changes()));
    }
    if (away || notes.away) {
      notes.uncomparedReturn = away ? Optional.empty() : Optional.of(world.now());
    }
    notes.returned |= notes.away && !away;
    notes.away = away;
  }

  /** A comparison begins or ends. */
  void comparing(Edges.Cell cell) {
    cell.notes.uncomparedReturn = Optional.empty();
  }

  void comparedInVain(Edges.Cell cell) {
    cell.notes.unexplainedReturn = Optional.empty();
  }

  /** A verdict must be the true one, and a periodic comparison reports the owner's savings. */
  static void found(
      Portfolio portfolio, boolean planted, Leniency leniency, ReconciliationReport report) {
    if (leniency == Leniency.IN_FLIGHT) {
      if (portfolio.savings.changed()
          && report.discrepancies().stream()
              .noneMatch(one -> one.instrument().equals(Savings.CONID))) {
        throw new PromiseBroken(
            Promise.GATE_AFTER_RECONCILE, "a change of an accepted holding raises no alert");
      }
    } else if (report.clean() == portfolio.stopsOrders(planted, leniency == Leniency.EXPLAINED)) {
      throw new PromiseBroken(
          Promise.GATE_AFTER_RECONCILE,
          report.clean()
              ? "a comparison lets a real difference pass"
              : "a comparison objects without need: " + report.discrepancies());
    }
  }

  /** One after a login, at an operator's request, or while the gate is shut. */
  void comparedForGate(Edges.Cell cell, Effect.ComparePositions compare) {
    Notes notes = cell.notes;
    Username username = cell.program.username();
    ComparisonSettings settings = cluster.cell(cell.gateway).comparisons();
    boolean forbidden =
        username.portfolio.stopsOrders(username.positionsDiffer, settings.explainedOpens());
    if (!forbidden || policy(cell) == OnDifference.ALERT) {
      notes.reconciled = Optional.of(compare.epoch());
      notes.dirtySince = null;
    } else {
      dirty(cell);
    }
    if (forbidden) {
      notes.differed = Optional.of(compare.epoch());
    }
  }

  /**
   * One beside an open gate. What it finds may stop orders after a return of IBKR, or if it is
   * overdue.
   */
  void comparedWhileServing(Edges.Cell cell, Effect.ComparePositions compare) {
    Username username = cell.program.username();
    if (username.portfolio.wasOverdue()
        || (cell.notes.returned
            && username.portfolio.stopsOrders(username.positionsDiffer, true))) {
      cell.notes.differed = Optional.of(compare.epoch());
    }
  }

  private OnDifference policy(Edges.Cell cell) {
    return cluster.cell(cell.gateway).comparisons().onDifference();
  }

  /** No byte may pass before the next comparison that allows it. */
  void dirty(Edges.Cell cell) {
    if (cell.notes.dirtySince == null) {
      cell.notes.dirtySince = world.now();
    }
  }

  /** A client's byte would pass at this instant. */
  void passes(Daemon daemon, Edges.Cell cell, Epoch epoch) {
    Notes notes = cell.notes;
    long thawedAt = daemon.machine().thawedAt;
    if (cell.readsOnly && cluster.cell(cell.gateway).readsInComparison()) {
      return;
    }
    if (daemon.refusesOrders(cell.gateway)) {
      if (policy(cell) != OnDifference.REFUSE_ORDERS
          || notes.differed.filter(epoch::equals).isEmpty()) {
        throw broken(daemon, "with orders refused, which no difference and no setting asks for");
      }
      return;
    }
    if (notes.reconciled.filter(epoch::equals).isEmpty()) {
      throw broken(daemon, "unreconciled");
    }
    if (judge.tooLate(notes.dirtySince, thawedAt)) {
      throw broken(daemon, "while they differ");
    }
    if (notes
        .uncomparedReturn
        .filter(at -> world.now() - Math.max(at, thawedAt) > UNCOMPARED_MAX)
        .isPresent()) {
      throw broken(daemon, "without a comparison after IBKR's return");
    }
    if (notes
        .unexplainedReturn
        .filter(back -> back.changes() == cell.program.username().portfolio.changes())
        .filter(back -> world.now() - Math.max(back.at(), thawedAt) > AFTER_RETURN_MAX)
        .isPresent()) {
      throw broken(daemon, "although they have differed since IBKR's return");
    }
  }

  private static PromiseBroken broken(Daemon daemon, String how) {
    return new PromiseBroken(
        Promise.GATE_AFTER_RECONCILE, "a byte passes at " + daemon.id() + " " + how);
  }
}
