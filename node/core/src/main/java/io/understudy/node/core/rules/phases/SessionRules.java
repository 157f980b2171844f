package io.understudy.node.core.rules.phases;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.LoggingIn;
import io.understudy.node.core.cell.Signal;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.rules.positions.ComparisonRules;
import io.understudy.node.core.rules.positions.RecheckRules;
import java.time.Duration;
import java.util.Optional;

/** With a session: compare positions, serve, and watch the session. */
public final class SessionRules {
  /** A gateway that has served this long without a break is stable. */
  public static final Duration STABLE_AFTER = Duration.ofMinutes(1);

  /** After this many unanswered probes in a row, the program counts as dead. */
  private static final int HANGS_MAX = 5;

  /** The pause after failed comparisons grows up to this, once the first ones are over. */
  private static final Duration COMPARE_AGAIN_MAX = Duration.ofSeconds(30);

  /** So many follow each other quickly: no order passes, and most faults of lists are short. */
  private static final int QUICK_COMPARISONS = 5;

  private SessionRules() {}

  // ---- reconciling

  public static void reconciling(CellPass cell, Stage.Reconciling stage) {
    Optional<Stage.Loss> loss = sessionGone(cell, stage.strict(), stage.loss());
    if (loss.isEmpty()) {
      return;
    }
    Optional<EffectId> comparison = stage.comparison();
    if (comparison.isEmpty() && AddressRules.shutOut(cell)) {
      if (cell.stage() instanceof Stage.Reconciling) {
        cell.stay(stage.with(Optional.empty(), loss.orElseThrow()));
      }
      return;
    }
    boolean due = cell.due(stage.againAt()) && cell.mayKeepSession() && cell.records().isPresent();
    if (comparison.isEmpty() && due) {
      cell.reconcileHandled();
      comparison = Optional.of(ComparisonRules.compare(cell, stage.strict()));
    }
    Stage.Reconciling next = stage.with(comparison, loss.orElseThrow());
    cell.stay(next);
    if (comparison.flatMap(cell::outcome).orElse(null)
        instanceof Observation.PositionsCompared compared) {
      compared(cell, next, compared);
    }
  }

  private static void compared(
      CellPass cell, Stage.Reconciling stage, Observation.PositionsCompared compared) {
    ComparisonRules.record(cell, compared);
    if (compared.report().isEmpty()) {
      cell.explain(ReasonCode.NOT_COMPARED, compared.sentence());
      Duration pause =
          ComparisonRules.COMPARE_AGAIN.multipliedBy(
              Math.max(1, stage.failures() + 2 - QUICK_COMPARISONS));
      MonotonicTime again =
          cell.now
              .monotonic()
              .plus(pause.compareTo(COMPARE_AGAIN_MAX) < 0 ? pause : COMPARE_AGAIN_MAX);
      cell.wakeAt(again);
      cell.stay(stage.failed(again));
    } else if (compared.report().orElseThrow().clean()) {
      ComparisonRules.serve(cell);
    } else {
      ComparisonRules.differ(cell, compared.report().orElseThrow());
    }
  }

  // ---- serving

  public static void serving(CellPass cell, Stage.Serving stage) {
    Optional<Stage.Loss> loss = sessionGone(cell, false, stage.loss());
    if (loss.isEmpty()) {
      return;
    }
    Stage.Serving next = stage.with(loss.orElseThrow());
    cell.stay(next);
    cell.loginOrderDone();
    Optional<Reason> obstacle = DoubtRules.reason(cell).or(() -> ConnectionRules.reason(cell));
    if (obstacle.isPresent()) {
      cell.explain(obstacle.orElseThrow());
    } else if (cell.status().settings().objects()) {
      cell.explain(ReasonCode.READ_ONLY_DIFFERS, cell.status().settings().objection());
    } else if (!relayKeepsFailing(cell)) {
      cell.explain(
          cell.refusesOrders()
              ? ComparisonRules.differing(cell, cell.report().orElseThrow())
              : new Reason("Serving", sentence(cell)));
    }
    if (AddressRules.shutOut(cell)) {
      return;
    }
    noteStableService(cell);
    if (next.recheck().isPresent()) {
      afterRecheck(cell, next);
      return;
    }
    String wanted = cell.directives().reconcileRequest();
    if (!wanted.equals(cell.handledReconcile()) && !wanted.isEmpty()) {
      cell.reconcileHandled();
      cell.stay(next.comparing(ComparisonRules.compare(cell, true)));
      explainRecheck(cell);
    } else if (cell.refusesOrders()) {
      RecheckRules.whileShut(cell);
    } else {
      RecheckRules.whileServing(cell);
    }
  }

  /** The reason why the relay did not open stays until it opens. */
  private static boolean relayKeepsFailing(CellPass cell) {
    return cell.reason().is(ReasonCode.RELAY_FAILED)
        && !cell.gateOpen()
        && !cell.directives().tradingHalted();
  }

  /** Records that the last logins led to a stable service. */
  private static void noteStableService(CellPass cell) {
    Optional<GatewayRecords> fresh = cell.freshRecords();
    if (fresh.isEmpty() || !cell.mayAct()) {
      return;
    }
    GatewayRecords records = fresh.orElseThrow();
    LoginLedger ledger = records.ledger().value();
    if (ledger.attempts().stream().noneMatch(LoginAttempt::unproven)
        || !cell.due(cell.since().plus(STABLE_AFTER))) {
      return;
    }
    Optional<EffectId> write =
        cell.write(
            records,
            cell.stillEntitled(records),
            ImmutableList.of(
                new GuardedWrite.LedgerUpdate(ledger.proven(), records.ledger().version())),
            Optional.empty());
    if (write.isPresent()) {
      // The cell does not wait for this write. It repeats it until a later read shows it.
      cell.needNewRecords();
    }
  }

  /** While the cell serves, only its reason shows that positions are being compared. */
  private static void explainRecheck(CellPass cell) {
    cell.explain(
        ReasonCode.COMPARING,
        sentence(cell) + "; comparing positions again at an operator's request");
  }

  private static String sentence(CellPass cell) {
    if (cell.directives().tradingHalted()) {
      return "holds the lease, epoch " + cell.epoch() + ", trading halted by an operator";
    }
    if (!cell.leaseHeld()) {
      return "serving alone, epoch " + cell.epoch() + ", without a lease from coordination";
    }
    return switch (cell.status().session()) {
      case UNKNOWN ->
          "serving, epoch "
              + cell.epoch()
              + (cell.ibkrRoute().reach().failed()
                  ? ", but this node cannot reach IBKR: "
                  : ", but the gateway's status is unknown: ")
              + cell.status().detail();
      case ESTABLISHED, LOGGED_OUT, NOT_ESTABLISHED, COMPETING ->
          "holds the lease, epoch " + cell.epoch() + ", serving" + handOver(cell);
    };
  }

  private static String handOver(CellPass cell) {
    return cell.switchover()
        .map(Directives.Switchover::target)
        .filter(target -> !target.equals(cell.node.self()))
        .flatMap(target ->
            CedingRules.codeStepAwaited(cell)
                .map(at -> "with the next one-time code, at " + at)
                .or(() ->
                    Optional.of("when the waiting orders have passed, within a minute")
                        .filter(_ -> DrainRules.delays(cell)))
                .map(when -> "; will hand over to node " + target + " " + when))
        .orElse("");
  }

  private static void afterRecheck(CellPass cell, Stage.Serving stage) {
    if (!(cell.outcome(stage.recheck().orElseThrow()).orElse(null)
        instanceof Observation.PositionsCompared compared)) {
      explainRecheck(cell);
      return;
    }
    cell.stay(stage.compared());
    if (!cell.directives().reconcileRequest().equals(cell.handledReconcile())) {
      // An operator has asked again in the meantime.
      cell.wakeIn(Duration.ZERO);
    }
    ComparisonRules.record(cell, compared);
    compared
        .report()
        .ifPresent(report -> {
          if (report.clean()) {
            ComparisonRules.serve(cell);
          } else {
            ComparisonRules.differ(cell, report);
          }
        });
  }

  // ---- a session that goes away

  /**
   * Judges the gateway's status by the action table: an unknown status causes no action; logged out
   * must be seen twice; a lost brokerage session is opened again; a competing one is examined
   * first. Empty if the cell has left its phase, else the updated count.
   */
  static Optional<Stage.Loss> sessionGone(CellPass cell, boolean strict, Stage.Loss loss) {
    RecheckRules.noticeAbsence(cell);
    if (!cell.probedSince(loss.lastLook()) || !cell.probedInPhase()) {
      return Optional.of(loss);
    }
    MonotonicTime probe = cell.probedAt().orElseThrow();
    if (cell.status().process() == GatewayStatus.ProcessState.STOPPED) {
      // A tool's driver says whether it has stopped the gateway itself. Earlier journals lack that.
      lost(
          cell,
          strict,
          "GatewayStopped",
          cell.settings.loginBudget().toolSubmissions() > 0
              ? cell.status().detail()
              : "the gateway program has exited; logging in again");
      return Optional.empty();
    }
    if (cell.status().process() == GatewayStatus.ProcessState.STARTING) {
      return hanging(cell, strict, loss.hanging(probe));
    }
    Stage.Loss counted = loss.gone(probe);
    return switch (cell.status().session()) {
      case UNKNOWN -> Optional.of(loss.unknown(probe));
      case ESTABLISHED -> Optional.of(Stage.Loss.none(probe));
      case LOGGED_OUT -> {
        if (counted.looks() >= 2) {
          lost(
              cell,
              strict,
              "SessionEnded",
              "the single sign-on session has ended; logging in again");
          yield Optional.empty();
        }
        cell.probeSoon();
        yield Optional.of(counted);
      }
      case NOT_ESTABLISHED -> {
        if (counted.looks() >= 2 && cell.mayUseSession()) {
          cell.reopenSession(
              false, "SessionDropped", "the brokerage session was dropped; reopening it");
          yield Optional.empty();
        }
        cell.probeSoon();
        yield Optional.of(counted);
      }
      case COMPETING -> {
        CompetingRules.taken(cell);
        yield Optional.empty();
      }
    };
  }

  /** Restarts a program that does not answer even its local status. */
  private static Optional<Stage.Loss> hanging(CellPass cell, boolean strict, Stage.Loss loss) {
    if (loss.hangs() < HANGS_MAX || !cell.mayAct()) {
      return Optional.of(loss);
    }
    lost(cell, strict, "GatewayHangs", "the gateway program does not answer; restarting it");
    return Optional.empty();
  }

  static void lost(CellPass cell, boolean strict, String code, String sentence) {
    cell.transition(
        Signal.SESSION_LOST, LoggingIn.first(strict, cell.now.monotonic()), code, sentence);
  }
}
