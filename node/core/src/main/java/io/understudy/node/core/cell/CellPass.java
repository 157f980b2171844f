package io.understudy.node.core.cell;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.node.core.drill.DrillMark;
import io.understudy.node.core.leadership.ElectionTicket;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.GuardedWrite.Condition;
import io.understudy.node.core.records.GuardedWrite.Update;
import io.understudy.node.core.records.Phase;
import java.util.Optional;
import java.util.function.Function;

/**
 * One pass over one cell: the facts it decides from, the state it builds, the effects it asks for.
 * Lives within one call of {@code NodeDecider.decide}; mutable inside, pure outside. The rules of
 * each phase are in the {@code …Rules} classes.
 */
public final class CellPass extends CellMemory {
  private final NodePass nodePass;
  private boolean anotherTurn;

  public CellPass(NodePass nodePass, CellSettings settings, CellState state) {
    super(nodePass, settings, state);
    this.nodePass = nodePass;
  }

  // ---- effects

  /** A name that is unique across runs, so that what it names can be found in the records. */
  public String once() {
    return epoch() + "-" + nodePass.nextEffect();
  }

  /** Asks for an effect and returns its id. */
  @CanIgnoreReturnValue
  public EffectId effect(Function<EffectId, Effect> make) {
    return nodePass.effect(make);
  }

  /** The effect that the step of ceding waits for, asked for if there is none yet. */
  public EffectId effectFor(Stage.Ceding stage, Function<EffectId, Effect> make) {
    return stage.effect().orElseGet(() -> effect(make));
  }

  /** Writes under our ticket; the reply is ignored, and the records are read back. */
  public Optional<EffectId> write(
      GatewayRecords records,
      ImmutableList<Condition> conditions,
      ImmutableList<Update> updates,
      Optional<HistoryEntry> history) {
    Optional<ElectionTicket> ticket = records.election().own();
    if (ticket.isEmpty() || !seen.connected()) {
      return Optional.empty();
    }
    GuardedWrite write =
        new GuardedWrite(gateway(), ticket.orElseThrow(), conditions, updates, history);
    return Optional.of(effect(id -> new Effect.Write(id, write)));
  }

  /** Records a prohibition, for which no node needs a ticket. */
  public EffectId forbid(ImmutableList<Update> updates, HistoryEntry line) {
    for (Update update : updates) {
      if (!(update instanceof GuardedWrite.DirectivesUpdate
          || update instanceof GuardedWrite.DrillUpdate)) {
        throw new IllegalArgumentException("update: " + update + " (expected: with a ticket)");
      }
    }
    GuardedWrite write =
        new GuardedWrite(
            gateway(), Optional.empty(), ImmutableList.of(), updates, Optional.of(line));
    return effect(id -> new Effect.Write(id, write));
  }

  /**
   * Whether a write is over and its result can be read in the records. While it is in flight:
   * false. After its end the records that were read before it no longer count.
   */
  public boolean settled(Optional<EffectId> write) {
    if (write.isEmpty()) {
      return true;
    }
    if (!finished(write.orElseThrow())) {
      return false;
    }
    needNewRecords();
    return true;
  }

  public HistoryEntry history(String kind, String sentence) {
    return new HistoryEntry(now.wall(), node.self(), epoch(), kind, node.self().value(), sentence);
  }

  // ---- transitions

  /** A {@link #transition} after which the next phase's rules have their turn in this pass. */
  public void advance(Signal signal, Stage next, Reason why) {
    transition(signal, next, why);
    anotherTurn = true;
  }

  public void advance(Signal signal, Stage next, String code, String sentence) {
    advance(signal, next, new Reason(code, sentence));
  }

  /** A {@link #stay} after which the phase's rules have another turn in this pass. */
  public void proceed(Stage next) {
    stay(next);
    anotherTurn = true;
  }

  /** Whether the last turn asked for another one; resets the answer. */
  public boolean anotherTurn() {
    boolean last = anotherTurn;
    anotherTurn = false;
    return last;
  }

  /** Ends the gateway program, whatever it holds. A login follows, and a strict comparison. */
  public void restartGateway(String code, String sentence) {
    MonotonicTime at = now.monotonic();
    LoggingIn next = LoggingIn.Renewing.from(LoggingIn.first(true, at).tries(), at);
    if (phase() == Phase.LOGGING_IN) {
      explain(code, sentence);
      proceed(next);
    } else {
      transition(Signal.SESSION_LOST, next, code, sentence);
    }
  }

  /** With {@code compete} the session is taken from the program that holds it. */
  public void reopenSession(boolean compete, String code, String sentence) {
    EffectId reopen = effect(id -> new Effect.ReopenSession(id, gateway(), epoch(), compete));
    transition(
        Signal.SESSION_REOPENING,
        Stage.Verifying.reopening(reopen, now.monotonic()),
        code,
        sentence);
  }

  /** Stops until an operator acts. */
  public void needOperator(Stage.OperatorCause cause, Reason why) {
    advance(Signal.OPERATOR_NEEDED, Stage.NeedsOperator.from(cause, now.monotonic()), why);
  }

  public void needOperator(Stage.OperatorCause cause, ReasonCode code, String sentence) {
    needOperator(cause, new Reason(code, sentence));
  }

  public void needOperator(Stage.OperatorCause cause, String code, String sentence) {
    needOperator(cause, new Reason(code, sentence));
  }

  public void transition(Signal signal, Stage next, String code, String sentence) {
    transition(signal, next, new Reason(code, sentence));
  }

  /** The one place where a cell changes its phase. */
  public void transition(Signal signal, Stage next, Reason why) {
    Phase from = phase();
    Phase to = PhaseTable.next(from, signal);
    if (to != next.phase()) {
      throw new IllegalStateException(from + " on " + signal + " leads to " + to + ", not " + next);
    }
    enter(next, new EffectId(nodePass.nextEffect()));
    // The rules of the new phase have their turn at once.
    wakeAt(since());
    explain(why);
    Epoch under = next instanceof Stage.Claiming claiming ? claiming.next() : actedUnder();
    nodePass.transitioned(new Decision.Transition(gateway(), from, to, signal, under, reason()));
    drill(drill().passed(new DrillMark(now.wall(), node.self(), under, DrillWork.name(to))));
    if (to == Phase.SERVING || to == Phase.NEEDS_OPERATOR) {
      loginOrderDone();
    }
    if (to == Phase.SERVING || to == Phase.NEEDS_OPERATOR || to == Phase.SELF_FENCING) {
      effect(id -> new Effect.RecordHistory(id, gateway(), history(why.code(), why.sentence())));
    }
  }
}
