package io.understudy.node.core.rules.positions;

import com.google.common.collect.Comparators;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.PositionWatch;
import io.understudy.node.core.cell.Signal;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.positions.Allowance;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.Doubt;
import io.understudy.node.core.positions.Leniency;
import io.understudy.node.core.positions.OrderListing;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.positions.Trust;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.RelayRecord;
import io.understudy.node.core.rules.watch.AccountRules;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * The comparisons that a cell makes by itself: while a difference keeps the gate shut, after IBKR
 * was away, and at intervals while it serves. The phase and the last result stay as they are until
 * there is news, so status, history and alerts do not flap.
 */
public final class RecheckRules {
  private static final Duration PAUSE_MAX = Duration.ofMinutes(5);
  private static final int DOUBLINGS_MAX = 6;
  private static final int FEW_MAX = 500;

  /** The books of an engine that trades change often, and its requests go first. */
  private static final Duration AFTER_CHANGE_WHILE_SERVING = Duration.ofSeconds(30);

  /** A large account takes many requests. Reading it gets a tenth of the time at most. */
  private static final int PAUSE_PER_READING = 10;

  /** A small account takes long only when its comparison waits, which costs IBKR nothing. */
  private static final Duration PAUSE_AFTER_FEW_MAX = Duration.ofMinutes(1);

  private RecheckRules() {}

  public static void noticeAbsence(CellPass cell) {
    if (cell.status().session() == SessionState.ESTABLISHED) {
      cell.watch(cell.watch().back());
    } else {
      cell.probedAt().ifPresent(probe -> cell.watch(cell.watch().away(probe)));
    }
  }

  /** Opens the gate, or ends the refusal of orders, once both sides agree. */
  public static void whileShut(CellPass cell) {
    Optional<Observation.PositionsCompared> end = end(cell);
    if (end.isPresent()) {
      ended(cell, end.orElseThrow()).ifPresent(report -> resultWhileShut(cell, report));
      return;
    }
    if (due(cell, pauseWhileShut(cell))) {
      ComparisonRules.recheck(cell, cell.watch().last().strict(), ComparisonRules.atGate(cell));
    }
  }

  /**
   * A large number of differences is not a temporary lag, and an operator may be paging through
   * them.
   */
  private static Duration pauseWhileShut(CellPass cell) {
    if (booksChanged(cell)) {
      // An engine that may read corrects its books within seconds, and its orders wait.
      return cell.results().failure().isPresent()
          ? ComparisonRules.COMPARE_AGAIN
          : Comparators.min(
              Duration.ofSeconds(cell.watch().round()), ComparisonRules.COMPARE_AGAIN);
    }
    boolean many = cell.report().filter(report -> report.differing() > FEW_MAX).isPresent();
    return many ? PAUSE_MAX : doubled(cell.watch().round() - 1);
  }

  private static void resultWhileShut(CellPass cell, ReconciliationReport report) {
    ComparisonRules.conclude(cell, report);
    if (report.clean()) {
      if (cell.phase() == Phase.NEEDS_OPERATOR) {
        cell.transition(
            Signal.RECONCILE_WANTED,
            Stage.Reconciling.from(cell.watch().last().strict(), cell.now.monotonic()),
            ReasonCode.COMPARING.text(),
            "compared positions again, and no difference remains");
      }
      ComparisonRules.serve(cell);
    } else {
      cell.explain(ComparisonRules.differing(cell, report));
    }
  }

  /**
   * Runs the engine's time for the differences that passed on trust, while it is able to book them.
   * Without periodic comparisons it never runs: such books may lag behind trading.
   */
  private static void timeTrust(CellPass cell) {
    if (!cell.watch().trusts(_ -> true)) {
      return;
    }
    boolean runs =
        cell.settings.comparisons().interval().isPositive()
            && cell.gateOpen()
            && (cell.settings.engine().isEmpty() || engineRuns(cell));
    cell.watch(
        cell.watch()
            .withTrust(trust ->
                runs
                    ? trust.running(cell.now.wall(), from -> relayUsed(cell, from))
                    : trust.suspended()));
  }

  /** Programs that a standby passes on count here too. The node's own requests bypass the relay. */
  private static boolean relayUsed(CellPass cell, Instant since) {
    RelayRecord.Use use = cell.seen.relayUse().get(cell.gateway());
    return use != null
        && (use.connections() > 0 || use.lastOrder().filter(since::isBefore).isPresent());
  }

  private static boolean engineRuns(CellPass cell) {
    return cell.engine()
        .looks()
        .last()
        .filter(probe -> probe.status().activity() == EngineStatus.Activity.RUNNING)
        .isPresent();
  }

  /** The gate stays open meanwhile, because the engine needs it to catch up. */
  public static void whileServing(CellPass cell) {
    timeTrust(cell);
    if (cell.report().filter(ReconciliationReport::unchecked).isPresent() && !owesOrders(cell)) {
      return;
    }
    Optional<Observation.PositionsCompared> end = end(cell);
    PositionWatch watch = cell.watch();
    if (end.isPresent()) {
      ended(cell, onlyLists(cell) ? listOnly(cell, end.orElseThrow()) : end.orElseThrow())
          .ifPresent(report -> resultWhileServing(cell, watch, report));
    } else if (watch.absence().wantsComparison()) {
      if (due(cell, pauseWhileServing(cell))) {
        ComparisonRules.recheck(cell, false, Leniency.EXPLAINED);
      }
    } else if (periodicDue(cell)) {
      ComparisonRules.recheck(cell, owesOrders(cell), Leniency.IN_FLIGHT);
    }
  }

  /** Whether the gate has opened without the list of open orders that an operator is to see. */
  private static boolean owesOrders(CellPass cell) {
    return cell.report()
        .flatMap(ReconciliationReport::orders)
        .filter(OrderListing::comesLater)
        .isPresent();
  }

  /** Without periodic comparisons the books may lag behind trading, which is not drift. */
  private static boolean onlyLists(CellPass cell) {
    return owesOrders(cell)
        && cell.watch().last().strict()
        && !cell.settings.comparisons().interval().isPositive();
  }

  /** Adds the orders to the result that opened the gate. */
  private static Observation.PositionsCompared listOnly(
      CellPass cell, Observation.PositionsCompared end) {
    return new Observation.PositionsCompared(
        end.effect(),
        end.report().flatMap(ReconciliationReport::orders).map(cell.report().orElseThrow()::with),
        end.sentence(),
        cell.watch().allowances());
  }

  private static boolean periodicDue(CellPass cell) {
    if (AccountRules.isReading(cell) || cell.switchover().isPresent()) {
      return false;
    }
    if (cell.watch().trusts(Trust::urgent)) {
      return due(cell, doubled(1));
    }
    if (cell.watch().round() > 0) {
      // The comparison that confirms a difference is not postponed.
      Duration least = cell.watch().round() > 1 ? leastPause(cell) : Duration.ZERO;
      return due(cell, Comparators.max(pauseWhileServing(cell), least));
    }
    if (owesOrders(cell)) {
      return due(cell, ComparisonRules.COMPARE_AGAIN);
    }
    if (cell.watch().doubts(Doubt::urgent)) {
      return due(cell, Comparators.max(ComparisonRules.COMPARE_AGAIN, cell.watch().took()));
    }
    Duration interval = cell.settings.comparisons().interval();
    if (interval.isPositive()) {
      Duration pause =
          cell.watch().trusts(Trust::isRunning) ? Comparators.min(interval, PAUSE_MAX) : interval;
      return due(cell, Comparators.max(pause, leastPause(cell)));
    }
    // Only a comparison ends an explanation, which would hold again for books that change back.
    return booksChanged(cell)
        && cell.watch().allowances().stream().anyMatch(Allowance::explained)
        && due(cell, Comparators.max(AFTER_CHANGE_WHILE_SERVING, leastPause(cell)));
  }

  private static Duration leastPause(CellPass cell) {
    Duration pause = cell.watch().took().multipliedBy(PAUSE_PER_READING);
    boolean few = cell.report().filter(report -> report.compared() <= FEW_MAX).isPresent();
    return Comparators.max(
        ComparisonRules.COMPARE_AGAIN, few ? Comparators.min(pause, PAUSE_AFTER_FEW_MAX) : pause);
  }

  private static Duration pauseWhileServing(CellPass cell) {
    Duration pause = doubled(cell.watch().round());
    return booksChanged(cell) ? Comparators.min(pause, AFTER_CHANGE_WHILE_SERVING) : pause;
  }

  /**
   * A difference counts only when two comparisons in a row find it: it may be in flight. One that
   * changes while its line of the books stays the same, or beside a proven doubt, is shown, but
   * shuts no gate. A lasting one shuts it only after an outage, or if it had passed on trust.
   */
  private static void resultWhileServing(
      CellPass cell, PositionWatch before, ReconciliationReport report) {
    boolean overdue = cell.watch().overdue() && !before.overdue();
    boolean lasting = overdue || foundAgain(before, report, Discrepancy::difference);
    if (report.clean() || lasting) {
      ComparisonRules.conclude(cell, report);
    } else if (foundAgain(before, report, Discrepancy::expected) || before.doubts(Doubt::proven)) {
      cell.compared(report);
    }
    if (overdue || (lasting && before.absence().mayShutGate())) {
      ComparisonRules.differ(cell, report);
    }
  }

  /** Whether a holding differs in both comparisons, with the same such quantity. */
  private static boolean foundAgain(
      PositionWatch before,
      ReconciliationReport report,
      Function<Discrepancy, BigDecimal> quantity) {
    return report.discrepancies().stream()
        .anyMatch(found ->
            before.suspects().stream()
                .anyMatch(seen ->
                    seen.account().equals(found.account())
                        && seen.instrument().equals(found.instrument())
                        && quantity.apply(seen).compareTo(quantity.apply(found)) == 0));
  }

  private static Optional<Observation.PositionsCompared> end(CellPass cell) {
    return cell.watch().last().recheck().flatMap(cell::outcome).orElse(null)
            instanceof Observation.PositionsCompared compared
        ? Optional.of(compared)
        : Optional.empty();
  }

  /** One failure after a clean result is not worth a warning: the next try follows soon. */
  private static Optional<ReconciliationReport> ended(
      CellPass cell, Observation.PositionsCompared end) {
    if (!end.sentence().isEmpty() && end.report().isEmpty() && cell.watch().round() > 0) {
      cell.notRechecked(end.sentence());
    }
    ComparisonRules.ended(cell, end);
    cell.wakeIn(ComparisonRules.COMPARE_AGAIN);
    // After a crash, an operator looks for a lost order in that list, perhaps hours later.
    return end.report().map(report -> cell.report().map(report::keepingOrdersOf).orElse(report));
  }

  private static boolean due(CellPass cell, Duration pause) {
    return cell.watch().last().recheck().isEmpty()
        && cell.status().session() == SessionState.ESTABLISHED
        && cell.mayKeepSession()
        && cell.due(cell.watch().endedAt().plus(pause));
  }

  private static boolean booksChanged(CellPass cell) {
    return ComparisonRules.digest(cell) != cell.watch().last().books();
  }

  private static Duration doubled(int times) {
    return Comparators.min(
        ComparisonRules.COMPARE_AGAIN.multipliedBy(1L << Math.clamp(times, 0, DOUBLINGS_MAX)),
        PAUSE_MAX);
  }
}
