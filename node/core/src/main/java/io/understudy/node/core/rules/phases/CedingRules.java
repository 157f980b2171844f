package io.understudy.node.core.rules.phases;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.Signal;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.cell.Successor;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.HistoryKind;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.GuardedWrite.RecordName;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.StandbyObstacle;
import io.understudy.node.core.rules.engine.EngineHandoverRules;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Giving up: cleanly (log out, confirm, clear custody, leave), or by force before the lease ends.
 */
public final class CedingRules {
  /** For this long after it handed over for bad health, a node leads only if no other node does. */
  static final Duration HOLD_DOWN = Duration.ofMinutes(2);

  /** From the decision to hand over until the successor submits its code, when all goes well. */
  private static final Duration HAND_OVER = Duration.ofSeconds(4);

  private static final Duration HOUR = Duration.ofHours(1);
  static final Duration FENCE_AGAIN = Duration.ofMillis(200);

  /** How long a driver has to report the result of an interrupted login. */
  private static final Duration LAST_WORD = Duration.ofSeconds(2);

  private CedingRules() {}

  /** Fences this cell at once if it is no longer entitled to lead. Returns whether it did. */
  public static boolean selfFence(CellPass cell) {
    boolean guarded =
        switch (cell.phase()) {
          case LOGGING_IN, VERIFYING, RECONCILING, SERVING, NEEDS_OPERATOR, CEDING -> true;
          case STANDBY, CLAIMING, FENCING, SELF_FENCING -> false;
        };
    if (!guarded) {
      return false;
    }
    boolean leaving =
        cell.stage() instanceof Stage.Ceding ceding && ceding.step() == Stage.CedeStep.LEAVING;
    boolean deposed =
        cell.freshRecords().map(r -> !r.election().ownFirst()).orElse(false) && !leaving;
    boolean asked = askedToRelinquish(cell);
    if (cell.alone() && !asked) {
      return false;
    }
    if (cell.leaseHeld() && !deposed && !asked) {
      return false;
    }
    if (!cell.leaseHeld()) {
      cell.failedToLead();
    }
    String code = asked ? "Relinquished" : deposed ? "Deposed" : "LeaseEnding";
    String sentence =
        asked
            ? "a new leader asked this node to stop; stopping the gateway"
            : deposed
                ? "no longer elected; stopping the gateway"
                : "could not renew the lease; stopping the gateway before the lease ends";
    cell.transition(
        Signal.LEASE_ENDING, Stage.SelfFencing.from(cell.now.monotonic()), code, sentence);
    return true;
  }

  private static boolean askedToRelinquish(CellPass cell) {
    for (Observation.RelinquishRequested r : cell.seen.relinquishments()) {
      if (r.gateway().equals(cell.gateway()) && r.epoch().isAfter(cell.epoch())) {
        return true;
      }
    }
    return false;
  }

  public static void selfFencing(CellPass cell, Stage.SelfFencing stage) {
    Optional<EffectId> fence = stage.fence();
    MonotonicTime again = stage.againAt();
    if (fence.filter(cell::finished).isPresent()) {
      if (cell.succeeded(fence.orElseThrow())) {
        cell.gatewayStopped();
        cell.probeNow();
        cell.transition(
            Signal.FENCED,
            Stage.Standby.fresh(cell.now.monotonic()),
            "Fenced",
            "the gateway has stopped");
        return;
      }
      cell.explain(
          ReasonCode.FENCE_FAILED,
          "could not stop the gateway: " + cell.failure(fence.orElseThrow()));
      fence = Optional.empty();
      again = cell.now.monotonic().plus(FENCE_AGAIN);
    }
    if (fence.isEmpty() && cell.due(again)) {
      fence = Optional.of(cell.effect(id -> new Effect.FenceGateway(id, cell.gateway())));
    }
    cell.stay(new Stage.SelfFencing(fence, again));
  }

  /** Gives up cleanly if an operator or the daemon's stop demands it. Returns whether it did. */
  public static boolean cedeIfWanted(CellPass cell) {
    boolean able =
        switch (cell.phase()) {
          case FENCING, LOGGING_IN, VERIFYING, RECONCILING, SERVING, NEEDS_OPERATOR -> true;
          case STANDBY, CLAIMING, SELF_FENCING, CEDING -> false;
        };
    if (!able || custodyWriteInFlight(cell)) {
      return false;
    }
    if (cell.seen.stopRequested() && ordersHaveEnded(cell)) {
      return cede(cell, Stage.CedeCause.STOPPING, "Stopping", "this node is stopping; logging out");
    }
    Optional<NodeId> target =
        cell.switchover()
            .map(Directives.Switchover::target)
            .filter(t -> !t.equals(cell.node.self()));
    if (target.isPresent()
        && !cell.seen.stopRequested()
        && successorStandsBy(cell, cell.switchover().orElseThrow())
        && codeStepAwaited(cell).isEmpty()
        && ordersHaveEnded(cell)) {
      return cede(
          cell,
          Stage.CedeCause.SWITCHOVER,
          "Switchover",
          "handing over to node " + target.orElseThrow());
    }
    if (cell.directives().loggedOut()) {
      return cede(
          cell,
          Stage.CedeCause.LOGGED_OUT,
          "LoggedOutByOperator",
          "logging out at an operator's request");
    }
    return false;
  }

  /**
   * AnsweredHandover, up to the moment of ceding. One lost probe delays a switchover; a successor
   * that stays silent or could not log in ends it.
   */
  private static boolean successorStandsBy(CellPass cell, Directives.Switchover order) {
    Successor successor = new Successor(cell, order.target());
    Optional<String> failure =
        successor.silent()
            ? Optional.of("it does not answer")
            : successor
                .obstacle()
                .filter(why -> !NodeRecord.CellRecord.allowsLogin(why))
                .map(Reason::sentence);
    if (failure.isPresent() && !order.force()) {
      abortSwitchover(
          cell, "aborted the switchover to node %s: %s".formatted(order.target(), failure.get()));
    }
    // Old records may show a switchover that was just aborted.
    boolean current = cell.freshRecords().isPresent();
    boolean goesOn = successor.answers() && (current || cell.gateDrains());
    return order.force() || (failure.isEmpty() && goesOn);
  }

  /**
   * Removes the directive. The caller does not wait, and repeats this until the directive is gone.
   */
  public static void completeSwitchover(CellPass cell, String sentence) {
    endSwitchover(cell, "SwitchoverDone", sentence, all -> all.withSwitchover(Optional.empty()));
  }

  /** The same for one that does not take place. */
  static void abortSwitchover(CellPass cell, String sentence) {
    endSwitchover(cell, "SwitchoverAborted", sentence, all -> all.abortingSwitchover(sentence));
  }

  private static void endSwitchover(
      CellPass cell, String kind, String sentence, UnaryOperator<Directives> ending) {
    if (cell.command().isPresent() || cell.freshRecords().isEmpty()) {
      return;
    }
    GatewayRecords records = cell.freshRecords().orElseThrow();
    Directives done = ending.apply(records.directives().value());
    cell.write(
            records,
            ImmutableList.of(),
            ImmutableList.of(
                new GuardedWrite.DirectivesUpdate(done, records.directives().version())),
            Optional.of(cell.history(kind, sentence)))
        .ifPresent(_ -> cell.needNewRecords());
  }

  /**
   * The successor may not submit a code of a time step that is used or nearly over. Until a fresh
   * one begins this node keeps serving, and trading clients do not notice the wait. An operator who
   * forces the hand-over does not want to wait.
   */
  static Optional<Instant> codeStepAwaited(CellPass cell) {
    boolean forced = cell.switchover().filter(Directives.Switchover::force).isPresent();
    if (forced
        || EngineHandoverRules.begun(cell)
        || cell.gateDrains()
        || cell.phase() != Phase.SERVING) {
      return Optional.empty();
    }
    Instant wall = cell.now.wall();
    if (toolMayHaveUsedStep(cell)) {
      Instant next = TotpStep.at(wall).next().begin();
      return cell.reached(next) ? Optional.empty() : Optional.of(next);
    }
    if (cell.settings.secondFactor() != SecondFactorKind.TOTP) {
      return Optional.empty();
    }
    Duration needed = TotpStep.REMAINING_MIN.plus(HAND_OVER);
    Instant usable = cell.ledger().codeUsableAt(wall, needed);
    if (!cell.reached(usable)) {
      return Optional.of(usable);
    }
    // The switchover may still wait for its successor when too little of this step is left.
    cell.wakeIn(TotpStep.at(wall).remaining(wall).minus(needed).plusMillis(1));
    return Optional.empty();
  }

  /**
   * The user's tool records no step, and the node knows no second factor of it. Any tool that needs
   * no operator may type codes.
   */
  private static boolean toolMayHaveUsedStep(CellPass cell) {
    return cell.settings.loginBudget().byTool()
        && !cell.settings.secondFactor().needsOperator()
        && cell.ledger()
            .lastSuccess()
            .map(TotpStep::at)
            .equals(Optional.of(TotpStep.at(cell.now.wall())));
  }

  /**
   * First the engine stops and its state is copied, then the relay delivers what it has taken. A
   * backlog passes before each step: the engine must see its answers, and may order as it stops.
   */
  private static boolean ordersHaveEnded(CellPass cell) {
    boolean mayDrain =
        cell.gateDrains()
            || (EngineHandoverRules.done(cell, () -> DrainRules.backlogHasPassed(cell))
                && DrainRules.backlogHasPassed(cell));
    return mayDrain && DrainRules.drained(cell);
  }

  private static boolean custodyWriteInFlight(CellPass cell) {
    return cell.stage() instanceof Stage.Fencing fencing && fencing.write().isPresent();
  }

  /**
   * Hands over to a standby that is ready, unless that happened too often. Returns whether it did.
   */
  static boolean cedeForHealth(CellPass cell, String code, String sentence) {
    return cedeForHealth(cell, code, sentence, _ -> true);
  }

  /** The same, but only to a suitable node. */
  static boolean cedeForHealth(
      CellPass cell, String code, String sentence, Predicate<NodeId> willDo) {
    MonotonicTime now = cell.now.monotonic();
    ImmutableList<MonotonicTime> recent =
        cell.cedes().stream()
            .filter(at -> now.since(at).compareTo(HOUR) < 0)
            .collect(ImmutableList.toImmutableList());
    Optional<NodeId> other =
        cell.elsewhere(NodeRecord.CellRecord::couldLogIn)
            .filter(willDo)
            .filter(node -> new Successor(cell, node).mayRelieve(cell))
            .findFirst();
    // Without coordination it could not clear custody, and knows the standby from an old record.
    if (other.isEmpty()
        || (cell.alone() && !cell.mayAct())
        || recent.size() >= cell.settings.cedesPerHourMax()
        || cell.directives().paused()) {
      return false;
    }
    cell.cededForHealth(recent);
    cell.holdDown(HOLD_DOWN);
    handOver(cell, other.orElseThrow(), code, sentence);
    return true;
  }

  /** Hands over for bad health without a limit, which is the caller's business. */
  static void handOver(CellPass cell, NodeId other, String code, String sentence) {
    var _ =
        cede(
            cell,
            Stage.CedeCause.UNHEALTHY,
            code,
            "handing over to node " + other + ": " + sentence);
  }

  private static boolean cede(CellPass cell, Stage.CedeCause cause, String code, String sentence) {
    // A login under way would keep a logout waiting, and so would a lost route to IBKR.
    boolean hopeless =
        cell.phase() == Phase.LOGGING_IN || code.equals(StandbyObstacle.IBKR_UNREACHABLE.code());
    Stage.CedeStep first = hopeless ? Stage.CedeStep.FENCING : Stage.CedeStep.SHUTTING_RELAY;
    cell.transition(
        Signal.CEDE_ORDERED,
        Stage.Ceding.from(cause, first, VerdictRules.cutShort(cell), cell.now.monotonic()),
        code,
        sentence);
    return true;
  }

  /** StopBeforeRelease: each step begins only after the previous one was confirmed. */
  public static void ceding(CellPass cell, Stage.Ceding stage) {
    switch (stage.step()) {
      case SHUTTING_RELAY -> {
        if (cell.gateShut()) {
          boolean nothingToStop = cell.harmless();
          cell.proceed(
              stage.at(
                  nothingToStop ? Stage.CedeStep.CLEARING_CUSTODY : Stage.CedeStep.LOGGING_OUT));
        }
      }
      case LOGGING_OUT -> stop(cell, stage, id -> new Effect.Logout(id, cell.gateway()));
      case FENCING -> stop(cell, stage, id -> new Effect.FenceGateway(id, cell.gateway()));
      case CLEARING_CUSTODY -> clearCustody(cell, stage);
      case LEAVING -> leave(cell, stage);
    }
  }

  /**
   * Waits for a logout or fence; when it is confirmed the gateway is harmless and custody may be
   * cleared.
   */
  private static void stop(CellPass cell, Stage.Ceding stage, Function<EffectId, Effect> make) {
    if (!cell.due(stage.stopAt())) {
      return;
    }
    EffectId effect = cell.effectFor(stage, make);
    if (!cell.finished(effect)) {
      cell.stay(stage.waitingFor(Optional.of(effect)));
      return;
    }
    if (cell.succeeded(effect)) {
      cell.gatewayStopped();
      cell.probeNow();
      cell.proceed(stage.at(Stage.CedeStep.SHUTTING_RELAY));
      return;
    }
    if (stage.step() == Stage.CedeStep.FENCING) {
      cell.explain(ReasonCode.FENCE_FAILED, "could not stop the gateway: " + cell.failure(effect));
      force(cell, stage, cell.now.monotonic().plus(FENCE_AGAIN));
    } else {
      String sentence =
          "could not confirm the logout, stopping the gateway by force: " + cell.failure(effect);
      cell.doubtLogout();
      cell.explain(ReasonCode.LOGOUT_DOUBTED, sentence);
      // The reason is soon replaced, and an operator may look for the session left at IBKR.
      cell.effect(id ->
          new Effect.RecordHistory(
              id, cell.gateway(), cell.history(ReasonCode.LOGOUT_DOUBTED.text(), sentence)));
      force(cell, stage, cell.now.monotonic());
    }
  }

  private static void force(CellPass cell, Stage.Ceding stage, MonotonicTime time) {
    cell.stay(stage.forcing(time));
    cell.wakeAt(time);
  }

  private static void clearCustody(CellPass cell, Stage.Ceding stage) {
    if (cell.alone()) {
      // The right ends before its record does. Without a lease, the next pass leaves this phase.
      cell.stopBeingAlone();
      cell.wakeIn(Duration.ZERO);
    }
    if (!cell.settled(stage.effect())) {
      return;
    }
    Optional<GatewayRecords> fresh = cell.freshRecords();
    if (fresh.isEmpty() || cutShortAwaited(cell, stage)) {
      cell.stay(stage.waitingFor(Optional.empty()));
      return;
    }
    GatewayRecords records = fresh.orElseThrow();
    Optional<Custody> custody = records.custody().value();
    Epoch epoch = cell.epoch();
    if (custody.filter(c -> c.epoch().equals(epoch)).isEmpty()) {
      released(cell, stage);
      return;
    }
    Optional<EffectId> write =
        cell.write(
            records,
            ImmutableList.of(CellPass.unchanged(RecordName.CLAIM, records.claim())),
            release(cell, records, stage),
            Optional.of(cell.history(HistoryKind.CEDED.text(), cell.reason().sentence())));
    cell.stay(stage.waitingFor(write));
  }

  /** The driver was told to stop; for a moment it may still report the result of its login. */
  private static boolean cutShortAwaited(CellPass cell, Stage.Ceding stage) {
    return stage
        .cutShort()
        .flatMap(Stage.CutShort::login)
        .filter(login -> !cell.finished(login) && !cell.due(cell.since().plus(LAST_WORD)))
        .isPresent();
  }

  /**
   * Clears custody; records the verdict of an interrupted login; marks the logins as proven if the
   * end was intended; and withdraws a switchover to a node that has just found that it cannot lead.
   */
  private static ImmutableList<GuardedWrite.Update> release(
      CellPass cell, GatewayRecords records, Stage.Ceding stage) {
    ImmutableList.Builder<GuardedWrite.Update> updates = ImmutableList.builder();
    updates.add(new GuardedWrite.CustodyUpdate(Optional.empty(), records.custody().version()));
    EngineHandoverRules.release(cell, records).ifPresent(updates::add);
    LoginLedger before = records.ledger().value();
    LoginLedger settled =
        stage
            .cutShort()
            .filter(login -> VerdictRules.isOpen(before, login.attempt()))
            .map(login ->
                VerdictRules.settled(
                    cell, before, login.attempt(), VerdictRules.lastWord(cell, login)))
            .orElse(before);
    LoginLedger ledger = stage.cause() == Stage.CedeCause.UNHEALTHY ? settled : settled.proven();
    if (!ledger.equals(before)) {
      updates.add(new GuardedWrite.LedgerUpdate(ledger, records.ledger().version()));
    }
    Directives directives = records.directives().value();
    boolean failed =
        stage.cause() == Stage.CedeCause.UNHEALTHY
            && directives.switchover().filter(s -> s.target().equals(cell.node.self())).isPresent();
    if (failed) {
      String why =
          "node %s could not take over (%s)".formatted(cell.node.self(), cell.reason().sentence());
      updates.add(
          new GuardedWrite.DirectivesUpdate(
              directives.abortingSwitchover(why), records.directives().version()));
    }
    return updates.build();
  }

  /** The reason of a gateway that an operator has logged out. */
  static Reason loggedOut(CellPass cell) {
    return cell.logoutDoubted()
        ? new Reason(
            ReasonCode.LOGOUT_DOUBTED,
            "stopped by an operator's logout; IBKR did not confirm it, so the session may stay open there for"
                + " some minutes")
        : new Reason("LoggedOutByOperator", "logged out by an operator");
  }

  private static void released(CellPass cell, Stage.Ceding stage) {
    if (stage.cause() == Stage.CedeCause.LOGGED_OUT) {
      Reason reason = loggedOut(cell);
      ceded(cell, reason.code(), reason.sentence());
      return;
    }
    cell.proceed(stage.at(Stage.CedeStep.LEAVING));
  }

  private static void leave(CellPass cell, Stage.Ceding stage) {
    EffectId effect = cell.effectFor(stage, id -> new Effect.LeaveElection(id, cell.gateway()));
    if (!cell.finished(effect)) {
      cell.stay(stage.waitingFor(Optional.of(effect)));
      return;
    }
    cell.needNewRecords();
    ceded(
        cell,
        "Ceded",
        "no longer leading, the gateway is " + (cell.logoutDoubted() ? "stopped" : "logged out"));
  }

  private static void ceded(CellPass cell, String code, String sentence) {
    cell.transition(Signal.CEDED, Stage.Standby.fresh(cell.now.monotonic()), code, sentence);
  }
}
