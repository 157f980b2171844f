package io.understudy.node.api;

import io.understudy.node.api.Verdict.Ending;
import io.understudy.node.api.Verdict.Reached;
import io.understudy.node.api.Verdict.Settling;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.records.EngineView;
import io.understudy.node.status.GatewayView.LocatedCell;
import io.understudy.v1.Result.Outcome;
import java.time.Duration;
import java.util.Optional;

/** The engine's part in the {@link Goals} of commands. Pure. */
final class EngineGoals {
  /** How long an engine may take to become healthy before the caller is told that it is not. */
  static final Duration START_GRACE = Duration.ofMinutes(1);

  private EngineGoals() {}

  /** The end of a switchover that the leader gave up because of its engine. */
  static Optional<Verdict> aborted(Goals.Facts facts) {
    return facts
        .now()
        .located()
        .flatMap(located ->
            located.cell().engine().flatMap(EngineRecord::aborted).stream()
                .filter(aborted -> aborted.requestId().equals(facts.requestId()))
                .<Verdict>map(aborted ->
                    new Reached(
                        ending(
                            Outcome.OUTCOME_FAILED,
                            located,
                            "The switchover of %s was aborted, and node %s keeps the gateway and the engine: %s"
                                .formatted(facts.gateway(), located.node(), aborted.sentence())))))
        .findFirst();
  }

  /** A switchover is complete when the engine runs. During a halt it is not started. */
  static Verdict afterSwitchover(Verdict served, LocatedCell leading) {
    Optional<EngineView> engine = EngineView.of(leading.cell());
    if (engine.isEmpty()
        || !leading.cell().gateOpen()
        || !(served instanceof Reached(Ending done))) {
      return served;
    }
    EngineView view = engine.orElseThrow();
    boolean arrived = view.engine().healthy() || view.engine().runsInPart();
    Ending ending =
        new Ending(
            arrived ? done.outcome() : Outcome.OUTCOME_DEGRADED,
            done.sentence() + "; the engine " + standing(view),
            done.epoch(),
            done.reconciliation());
    return arrived || view.engine().stuck()
        ? new Reached(ending)
        : new Settling(ending, START_GRACE);
  }

  /** An engine that is still stuck may not have seen the request yet. */
  static Verdict started(Goals.Facts facts) {
    Optional<LocatedCell> leading = facts.now().leading();
    Optional<EngineView> engine = leading.flatMap(located -> EngineView.of(located.cell()));
    if (!facts.visible() || engine.isEmpty()) {
      return Verdict.RUNNING;
    }
    EngineView view = engine.orElseThrow();
    LocatedCell located = leading.orElseThrow();
    String sentence =
        "The engine of %s on node %s %s".formatted(facts.gateway(), located.node(), standing(view));
    if (view.engine().healthy() && !view.engine().runsInPart()) {
      return new Reached(ending(Outcome.OUTCOME_DONE, located, sentence));
    }
    return view.engine().stuck()
        ? new Settling(ending(Outcome.OUTCOME_FAILED, located, sentence), Goals.REACTION_GRACE)
        : new Settling(ending(Outcome.OUTCOME_DEGRADED, located, sentence), START_GRACE);
  }

  private static String standing(EngineView view) {
    if (view.engine().runsInPart()) {
      return "is not complete: " + view.engine().sentence();
    }
    return view.engine().healthy()
        ? "runs"
        : view.trouble().orElse("is not ready yet") + ": " + view.engine().sentence();
  }

  private static Ending ending(Outcome outcome, LocatedCell located, String sentence) {
    return new Ending(outcome, sentence, located.cell().epoch(), Optional.empty());
  }
}
