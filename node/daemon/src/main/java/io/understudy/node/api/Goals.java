package io.understudy.node.api;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.api.Verdict.Ending;
import io.understudy.node.api.Verdict.Reached;
import io.understudy.node.api.Verdict.Settling;
import io.understudy.node.core.account.HighWaterMarks;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Directives.CompletedRequest;
import io.understudy.node.core.leadership.Directives.Switchover;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.LoginPauses;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer.Accepted;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.TermResults.Compared;
import io.understudy.node.status.GatewayView;
import io.understudy.node.status.GatewayView.LocatedCell;
import io.understudy.v1.Result.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether the goal of an accepted command is reached, or can no longer be reached. Pure
 * functions of the status before the command and the present one; they remember no event. A state
 * that was already true, or that another request brought about, is not a success.
 */
final class Goals {
  /** Other nodes write their records with each lease renewal, so within this time. */
  static final Duration RECORDS_GRACE = Duration.ofSeconds(5);

  /** How long a cell that needs an operator may take to react to a new request. */
  static final Duration REACTION_GRACE = Duration.ofSeconds(15);

  /** How long the gate of a serving cell may take to open. */
  static final Duration GATE_GRACE = Duration.ofSeconds(15);

  private static final String NOT_COMPARED = "Positions were not compared: ";

  /**
   * The facts for a judgement.
   *
   * @param before the view before the command was submitted
   * @param switchover this command's switchover as last seen in the directives
   */
  @Immutable
  record Facts(
      Accepted accepted, GatewayView before, GatewayView now, Optional<Switchover> switchover) {
    GatewayId gateway() {
      return accepted.command().meta().gateway();
    }

    Epoch acceptedEpoch() {
      return accepted.acceptedEpoch();
    }

    String requestId() {
      return accepted.command().meta().requestId();
    }

    /** Whether the present view is newer than the acceptance. */
    boolean visible() {
      return now.accepted(requestId());
    }

    /** The requests that were accepted after this one. */
    Stream<CompletedRequest> later() {
      return now.directives().completed().stream()
          .dropWhile(request -> !request.requestId().equals(requestId()))
          .skip(1);
    }

    /** Whether the cell has moved since before the command. */
    boolean moved(LocatedCell located) {
      return before
          .cell(located.node())
          .filter(former -> former.cell().phase() == located.cell().phase())
          .filter(former -> former.cell().phaseSince().equals(located.cell().phaseSince()))
          .isEmpty();
    }
  }

  private Goals() {}

  static Verdict judge(Facts facts) {
    return switch (facts.accepted().command()) {
      case Command.Login _ -> login(facts);
      case Command.Failover failover ->
          CutOffVerdict.amended(
              EngineGoals.aborted(facts).orElseGet(() -> failover(facts, failover)), facts);
      case Command.Reconcile _ -> reconcile(facts);
      case Command.SetAutomation automation when !automation.paused() -> automation(facts);
      case Command.HaltTrading _, Command.Logout _, Command.SetAutomation _ ->
          throw new IllegalArgumentException("a prohibition (expected: at ProhibitionGoal)");
      case Command.ResumeTrading _ -> resume(facts);
      case Command.UnlockLogins _ -> unlock(facts);
      case Command.StartEngine _ -> EngineGoals.started(facts);
      case Command.ResetMarks reset -> marks(facts, reset);
      // The request is recorded; the list of drills shows the progress.
      case Command.StartDrill start -> onRecord(facts, start.meta().requestId(), "is on record");
      case Command.AbortDrill abort -> onRecord(facts, abort.drill(), "is to end");
      case Command.MeasureDrill measure -> onRecord(facts, measure.drill(), "has been measured");
      case Command.PlanDrill _ -> Verdict.RUNNING;
    };
  }

  /**
   * The answer to a repetition of a command that is over: what is true now, without waiting. Empty
   * if the status no longer shows a result of it.
   */
  static Optional<Ending> again(Facts facts) {
    return switch (judge(facts)) {
      case Reached(Ending ending) -> Optional.of(ending);
      case Settling(Ending ending, _) -> Optional.of(ending);
      case Verdict.Running _ -> Optional.empty();
    };
  }

  private static Verdict onRecord(Facts facts, String drill, String how) {
    return done(facts, "The drill " + drill + " of " + facts.gateway() + " " + how);
  }

  private static Verdict login(Facts facts) {
    if (!facts.visible()) {
      return Verdict.RUNNING;
    }
    if (facts.now().directives().loggedOut()
        || facts.later().anyMatch(request -> request.command().equals("logout"))) {
      return failing(facts, "A logout of " + facts.gateway() + " was requested meanwhile");
    }
    Optional<LocatedCell> leading = facts.now().leading();
    if (leading.filter(l -> serves(l, facts.acceptedEpoch())).isPresent()) {
      return served(facts, leading.get());
    }
    if (leading.filter(l -> l.cell().phase() == Phase.NEEDS_OPERATOR).isPresent()) {
      Outcome outcome =
          leading.get().cell().session() == SessionState.ESTABLISHED
              ? Outcome.OUTCOME_DEGRADED
              : Outcome.OUTCOME_FAILED;
      return needsOperator(facts, leading.get(), outcome);
    }
    return Verdict.RUNNING;
  }

  private static Verdict failover(Facts facts, Command.Failover command) {
    Optional<LocatedCell> leading = facts.now().leading();
    boolean claimedAnew =
        leading.filter(l -> l.cell().epoch().isAfter(facts.acceptedEpoch())).isPresent();
    if (claimedAnew && leading.get().cell().recorded().switchover().equals(facts.requestId())) {
      return takenOver(facts, command, leading.get());
    }
    boolean vanished =
        (facts.visible() || facts.switchover().isPresent())
            && facts
                .now()
                .directives()
                .switchover()
                .filter(s -> s.requestId().equals(command.meta().requestId()))
                .isEmpty();
    boolean underWay = claimedAnew && leading.filter(l -> onTheWay(l.cell().phase())).isPresent();
    return vanished && !underWay ? failing(facts, notSwitched(facts)) : Verdict.RUNNING;
  }

  private static String notSwitched(Facts facts) {
    return facts
        .now()
        .directives()
        .whyAborted(facts.requestId())
        .map(why ->
            "The switchover of %s failed: %s; %s".formatted(facts.gateway(), why, standing(facts)))
        .orElseGet(() ->
            "No completed switchover of %s is recorded for this request (`understudy history` names the cause if it was aborted): %s"
                .formatted(facts.gateway(), standing(facts)));
  }

  private static Verdict takenOver(Facts facts, Command.Failover command, LocatedCell leading) {
    return switch (leading.cell().phase()) {
      case SERVING -> {
        boolean asAsked = command.target().filter(t -> !t.equals(leading.node())).isEmpty();
        yield asAsked
            ? EngineGoals.afterSwitchover(served(facts, leading), leading)
            : failing(facts, standing(facts) + ", but another node was requested");
      }
      case NEEDS_OPERATOR -> needsOperator(facts, leading, Outcome.OUTCOME_DEGRADED);
      case STANDBY, CLAIMING, FENCING, LOGGING_IN, VERIFYING, RECONCILING, CEDING, SELF_FENCING ->
          Verdict.RUNNING;
    };
  }

  private static boolean onTheWay(Phase phase) {
    return switch (phase) {
      case CLAIMING, FENCING, LOGGING_IN, VERIFYING, RECONCILING -> true;
      case STANDBY, SERVING, CEDING, SELF_FENCING, NEEDS_OPERATOR -> false;
    };
  }

  private static Verdict reconcile(Facts facts) {
    for (LocatedCell located : facts.now().located().toList()) {
      Optional<Compared> own = located.cell().recorded().comparison(facts.requestId());
      if (own.isPresent()) {
        return compared(facts, located, own.get());
      }
    }
    // A node compares for the newest request only, and one comparison at a time.
    if (facts.later().anyMatch(request -> hasComparison(facts.now(), request.requestId()))) {
      return failing(
          facts,
          "No comparison is recorded for this request, because a later one replaced it: run it"
              + " again as a new request");
    }
    boolean withoutSession =
        facts.now().directives().loggedOut()
            || facts
                .now()
                .leading()
                .filter(l -> l.cell().phase() == Phase.NEEDS_OPERATOR && !differs(l))
                .isPresent();
    return facts.visible() && withoutSession
        ? failing(facts, NOT_COMPARED + standing(facts))
        : Verdict.RUNNING;
  }

  private static boolean hasComparison(GatewayView view, String requestId) {
    return view.located().anyMatch(l -> l.cell().recorded().comparison(requestId).isPresent());
  }

  private static boolean differs(LocatedCell located) {
    return located.cell().reason().is(ReasonCode.POSITIONS_DIFFER);
  }

  /** The cell may have moved on since it compared, so its present state only adds to the result. */
  private static Verdict compared(Facts facts, LocatedCell located, Compared own) {
    if (own.failure().isPresent()) {
      return new Reached(ending(Outcome.OUTCOME_FAILED, facts, NOT_COMPARED + own.failure().get()));
    }
    Optional<String> shortfall = shortfall(located.cell());
    if (shortfall.isPresent() && located.cell().phase() == Phase.SERVING) {
      return new Reached(
          new Ending(
              Outcome.OUTCOME_DEGRADED,
              standing(facts) + ", but " + shortfall.get(),
              located.cell().epoch(),
              located.cell().reconciliation()));
    }
    if (own.differing() == 0 && located.cell().phase() == Phase.SERVING) {
      return served(facts, located);
    }
    boolean newest = located.cell().recorded().comparisons().getLast().equals(own);
    if (newest && (located.cell().refusesOrders() || located.cell().drifts())) {
      return new Reached(servesDespiteDifference(facts, located));
    }
    if (newest && differs(located)) {
      return located.cell().gateOpen()
          ? Verdict.RUNNING
          : new Reached(stuck(located, facts, Outcome.OUTCOME_DEGRADED));
    }
    String found =
        own.differing() == 0
            ? "No position differed"
            : own.differing() + " of the positions differed";
    return new Reached(
        ending(Outcome.OUTCOME_DEGRADED, facts, found + "; since then, " + standing(facts)));
  }

  /** Present if the cell's last comparison was not made with the engine's current books. */
  private static Optional<String> shortfall(CellRecord cell) {
    if (cell.reconciliation().filter(ReconciliationReport::unchecked).isPresent()) {
      return Optional.of("has compared nothing");
    }
    return cell.reconciliation()
        .flatMap(ReconciliationReport::basis)
        .flatMap(ReconciliationReport.Basis::booksFailure)
        .map(failure ->
            "has compared only the last known books%s: %s"
                .formatted(cell.refusesOrders() ? ", and refuses orders" : "", failure));
  }

  private static Verdict automation(Facts facts) {
    String halt =
        facts.now().directives().tradingHalted()
            ? ", but trading is still halted: `understudy unhalt` ends that"
            : "";
    return facts.visible() && !facts.now().directives().paused()
        ? done(facts, "Automation of " + facts.gateway() + " works again" + halt)
        : countermanded(facts);
  }

  private static Verdict resume(Facts facts) {
    if (!facts.visible() || facts.now().directives().tradingHalted()) {
      return countermanded(facts);
    }
    String allowed = "Trading on " + facts.gateway() + " is allowed again";
    String open =
        facts.now().located().anyMatch(l -> l.cell().refusesOrders())
            ? ", but orders are refused while positions differ"
            : ": the gate is open";
    String shut =
        facts
            .now()
            .absentHolder()
            .map(holder -> "; it is not known whether orders pass through node " + holder)
            .orElseGet(() -> "; the gate is still shut: " + standing(facts));
    return facts.now().located().anyMatch(l -> l.cell().gateOpen())
        ? done(facts, allowed + open)
        : new Settling(ending(Outcome.OUTCOME_DONE, facts, allowed + shut), RECORDS_GRACE);
  }

  private static Verdict unlock(Facts facts) {
    Optional<LoginLedger> unlocked =
        facts
            .now()
            .records()
            .map(records -> records.ledger().value())
            .filter(ledger -> ledger.lockedUntil().isEmpty() && ledger.failuresInRow() == 0);
    if (!facts.visible() || unlocked.isEmpty()) {
      return countermanded(facts);
    }
    Optional<Instant> given =
        facts.now().directives().request(facts.requestId()).map(Directives.CompletedRequest::at);
    String capped =
        unlocked
            .filter(ledger -> !isUnderWay(ledger))
            .flatMap(ledger -> given.flatMap(at -> LoginPauses.cappedUntil(ledger, at)))
            .map(end ->
                ", but the next one waits until %s: at another failure IBKR could lock the user;"
                        .formatted(end.truncatedTo(ChronoUnit.SECONDS))
                    + " 'understudy unlock --force' allows one now")
            .orElse("");
    return done(facts, "Logins of " + facts.gateway() + " are unlocked" + capped);
  }

  /** The marks are written in one transaction with the request. */
  private static Verdict marks(Facts facts, Command.ResetMarks reset) {
    if (!facts.visible()) {
      return Verdict.RUNNING;
    }
    HighWaterMarks before =
        facts.accepted().repeated() ? HighWaterMarks.NONE : marksOf(facts.before());
    return done(
        facts,
        "The drawdown of %s is measured from %s"
            .formatted(facts.gateway(), marksOf(facts.now()).comparedWith(before, reset.number())));
  }

  private static HighWaterMarks marksOf(GatewayView view) {
    return view.records().map(records -> records.marks().value()).orElse(HighWaterMarks.NONE);
  }

  /** The next login counts against the cap from its permit on. */
  private static boolean isUnderWay(LoginLedger ledger) {
    return !ledger.attempts().isEmpty()
        && ledger.attempts().getLast().verdict() == LoginAttempt.Verdict.OPEN;
  }

  /**
   * The request was accepted and is not in effect: another one has replaced it, or it is not
   * visible yet.
   */
  private static Verdict countermanded(Facts facts) {
    return facts.visible()
        ? failing(facts, "It was carried out, but is no longer in effect: see the status")
        : Verdict.RUNNING;
  }

  /** Fails unless the late record of another node shows otherwise. */
  private static Verdict failing(Facts facts, String sentence) {
    return new Settling(ending(Outcome.OUTCOME_FAILED, facts, sentence), RECORDS_GRACE);
  }

  private static Verdict done(Facts facts, String sentence) {
    return new Reached(ending(Outcome.OUTCOME_DONE, facts, sentence));
  }

  /** Reports that a cell needs an operator only once its gate is known to be shut. */
  private static Verdict needsOperator(Facts facts, LocatedCell leading, Outcome outcome) {
    if (leading.cell().gateOpen()) {
      return Verdict.RUNNING;
    }
    Ending ending = stuck(leading, facts, outcome);
    if (facts.moved(leading)) {
      return new Reached(ending);
    }
    return facts.visible() ? new Settling(ending, REACTION_GRACE) : Verdict.RUNNING;
  }

  private static boolean serves(LocatedCell located, Epoch atLeast) {
    return located.cell().phase() == Phase.SERVING && !atLeast.isAfter(located.cell().epoch());
  }

  /**
   * The gate opens shortly after the cell begins to serve, and stays shut only while trading is
   * halted.
   */
  private static Verdict served(Facts facts, LocatedCell leading) {
    CellRecord cell = leading.cell();
    if (cell.refusesOrders()) {
      return new Reached(servesDespiteDifference(facts, leading));
    }
    boolean session = cell.session() == SessionState.ESTABLISHED;
    boolean done = session && (cell.gateOpen() || facts.now().directives().tradingHalted());
    String but =
        !cell.gateOpen()
            ? "; the trading gate is shut: " + cell.reason().sentence()
            : session ? "" : "; its session with IBKR is not confirmed: " + cell.gatewayDetail();
    Ending ending =
        new Ending(
            done ? Outcome.OUTCOME_DONE : Outcome.OUTCOME_DEGRADED,
            "node %s serves %s under epoch %s%s"
                .formatted(leading.node(), facts.gateway(), cell.epoch(), but),
            cell.epoch(),
            cell.reconciliation());
    return done ? new Reached(ending) : new Settling(ending, GATE_GRACE);
  }

  private static Ending servesDespiteDifference(Facts facts, LocatedCell leading) {
    CellRecord cell = leading.cell();
    return new Ending(
        Outcome.OUTCOME_DEGRADED,
        "node %s serves %s under epoch %s, but positions differ%s"
            .formatted(
                leading.node(),
                facts.gateway(),
                cell.epoch(),
                cell.refusesOrders() ? ", so it refuses orders" : ""),
        cell.epoch(),
        cell.reconciliation());
  }

  private static Ending stuck(LocatedCell leading, Facts facts, Outcome outcome) {
    return new Ending(
        outcome,
        "node %s leads %s under epoch %s and needs an operator: %s"
            .formatted(
                leading.node(),
                facts.gateway(),
                leading.cell().epoch(),
                leading.cell().reason().sentence()),
        leading.cell().epoch(),
        leading.cell().reconciliation());
  }

  static Ending ending(Outcome outcome, Facts facts, String sentence) {
    Epoch epoch =
        facts.now().leading().map(leading -> leading.cell().epoch()).orElse(facts.acceptedEpoch());
    return new Ending(outcome, sentence, epoch, Optional.empty());
  }

  /** The present leader, for messages. */
  static String standing(Facts facts) {
    return facts
        .now()
        .leading()
        .map(leading ->
            leading.cell().phase() == Phase.SERVING
                ? "node %s serves %s under epoch %s"
                    .formatted(leading.node(), facts.gateway(), leading.cell().epoch())
                : "node %s: %s".formatted(leading.node(), leading.cell().reason().sentence()))
        .orElse("no node leads " + facts.gateway());
  }
}
