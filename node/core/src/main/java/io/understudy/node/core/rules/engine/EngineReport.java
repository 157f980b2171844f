package io.understudy.node.core.rules.engine;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.EngineWork;
import io.understudy.node.core.engine.EngineHolder;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineRecord.Condition;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.EngineStatus.Activity;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.model.Sentence;
import io.understudy.node.core.ports.Observation;
import java.util.Optional;

/** What a node says of its engine. No sentence changes with time alone: each change is written. */
public final class EngineReport {
  private record Standing(Condition condition, String sentence) {}

  private EngineReport() {}

  public static EngineRecord record(EnginePass engine) {
    Standing standing = standing(engine);
    Optional<EngineWork.Failure> failure = engine.copying().failure();
    return new EngineRecord(
        standing.condition(),
        standing.sentence(),
        engine.status(),
        engine.run().instance().map(EngineWork.Instance::startedAt),
        engine.run().restarts(),
        engine
            .settings
            .state()
            .map(_ ->
                new EngineRecord.State(
                    engine.folders(),
                    engine.offersState(),
                    engine.offer(),
                    stateFailure(engine),
                    failure.flatMap(EngineWork.Failure::offer),
                    engine.holder().map(EngineHolder::inStep).orElse(ImmutableSet.of()),
                    EngineStepRules.lag(engine))),
        engine.handover().aborted(),
        engine.cell.engine().failedHere().isPresent(),
        EngineStops.names(engine),
        intent(engine));
  }

  private static EngineRecord.Intent intent(EnginePass engine) {
    if (!engine.leads()) {
      return EngineRecord.Intent.NONE;
    }
    if (!engine.wanted()) {
      return EngineRecord.Intent.HANDOVER;
    }
    if (EngineDown.since(engine).isPresent()) {
      return EngineRecord.Intent.DOWN;
    }
    return EngineDown.mayFollow(engine) ? EngineRecord.Intent.DEPLOYMENT : EngineRecord.Intent.NONE;
  }

  static String sentence(EnginePass engine) {
    return standing(engine).sentence();
  }

  private static String stateFailure(EnginePass engine) {
    return engine
        .shown()
        .map(Observation.EngineProbed::failure)
        .filter(failure -> !failure.isEmpty())
        .or(() -> engine.copying().failure().map(EngineWork.Failure::sentence))
        .orElse("");
  }

  private static Standing standing(EnginePass engine) {
    EngineStatus status = engine.status();
    String detail = status.detail().isEmpty() ? "" : ": " + status.detail();
    if (status.activity() == Activity.UNKNOWN) {
      return new Standing(Condition.UNKNOWN, "it is not known whether it runs" + detail);
    }
    ImmutableList<String> stopped = EngineStops.names(engine);
    // A service may well crash because another one is stopped.
    if (engine.run().instance().isPresent()
        && !stopped.isEmpty()
        && (status.activity() == Activity.RUNNING || status.crashing())) {
      return new Standing(Condition.RUNNING, "its owner has stopped " + String.join(", ", stopped));
    }
    if (engine.run().instance().isPresent() && status.crashing()) {
      return new Standing(Condition.FAILED, status.detail() + "; nothing shows that it trades");
    }
    if (engine.run().instance().isPresent()) {
      return status.activity() == Activity.RUNNING
          ? new Standing(Condition.RUNNING, "it runs" + detail)
          : new Standing(Condition.STARTING, "it is starting" + detail);
    }
    if (!engine.nothingCanRun() || status.activity() != Activity.STOPPED) {
      String failure = engine.run().failure();
      return new Standing(Condition.STOPPING, failure.isEmpty() ? "it is being stopped" : failure);
    }
    if (!engine.leads()) {
      return new Standing(
          Condition.IDLE, "it is stopped, because this node does not lead" + detail);
    }
    return engine.wanted()
        ? beforeStart(engine)
        : new Standing(Condition.WAITING, "it is stopped, and is being handed over");
  }

  private static Standing beforeStart(EnginePass engine) {
    return switch (StateChoice.of(engine)) {
      case StateChoice.Start _ -> beforeRestart(engine);
      case StateChoice.Place _ ->
          engine
              .copying()
              .failed(EngineWork.Step.SWITCH)
              .map(failure -> new Standing(Condition.FAILED, failure.sentence()))
              .orElse(new Standing(Condition.WAITING, "putting the copy of its state in place"));
      case StateChoice.Wait wait -> new Standing(Condition.WAITING, wait.sentence());
      case StateChoice.Broken broken -> new Standing(Condition.FAILED, broken.sentence());
      case StateChoice.Refuse refuse ->
          new Standing(
              Condition.NEEDS_OPERATOR,
              Sentence.cut(refuse.sentence(), 400)
                  + (refuse.sentence().equals(EngineDown.SENTENCE) ? "" : advice(engine)));
    };
  }

  private static String advice(EnginePass engine) {
    if (engine.lender().isPresent()) {
      return "; `understudy failover` leaves the engine to that node";
    }
    if (engine.copier().emptied().isPresent()) {
      return "; mount or restore it, or use the standby's copy with `understudy failover --force`";
    }
    return StateChoice.emptyBeside(engine)
        .map(node -> "; the folders on this node are empty, so let node " + node + " lead")
        .orElse("; `understudy engine start` starts it with the state on this node");
  }

  private static Standing beforeRestart(EnginePass engine) {
    EngineWork.Restarts restarts = engine.term().restarts();
    if (engine.cell.due(restarts.startAt())) {
      return new Standing(Condition.WAITING, "it starts when the gate is open");
    }
    String failure = Sentence.cut(restarts.failure(), 350);
    return restarts.recent().size() > engine.settings.restartsPerHourMax()
        ? new Standing(
            Condition.FAILED, failure + "; it keeps failing, and is restarted within a minute")
        : new Standing(Condition.WAITING, failure + "; it starts again after a pause");
  }

  /** Why a standby could not be relied on to run the engine. It still takes the login over. */
  public static Optional<String> obstacleToLead(CellPass cell) {
    return EnginePass.of(cell).flatMap(EngineReport::obstacleToLead);
  }

  private static Optional<String> obstacleToLead(EnginePass engine) {
    Standing standing = standing(engine);
    if (standing.condition() != Condition.IDLE) {
      return Optional.of(standing.sentence());
    }
    if (engine.status().withoutImage().isPresent()) {
      return engine.status().withoutImage().map("Docker lacks the image of %s"::formatted);
    }
    if (engine.settings.state().isEmpty() || engine.holds()) {
      return Optional.empty();
    }
    // A copy that is in step needs no holder, which may well have died.
    boolean ofPull = engine.copying().failed(EngineWork.Step.PULL).isPresent();
    // A switchover ends the engine before its last copy, and is aborted if that fails too.
    if (ofPull && engine.copier().suspended() && engine.holderState().isPresent()) {
      return Optional.empty();
    }
    if (!stateFailure(engine).isEmpty()
        && !(ofPull && engine.inStep() && engine.holderState().isEmpty())) {
      return Optional.of(stateFailure(engine));
    }
    if (engine.holder().isEmpty() || engine.holderDeclaresNoState()) {
      return Optional.empty();
    }
    EngineHolder holder = engine.holder().orElseThrow();
    ImmutableList<StateStamp> stamps =
        engine.folders().stream()
            .flatMap(StateStatus::stamps)
            .collect(ImmutableList.toImmutableList());
    // While the leader's engine stays stopped, no snapshot follows its last one.
    if (stamps.stream().anyMatch(engine::isWhole)
        || engine.offered().filter(StateStamp::last).filter(stamps::contains).isPresent()) {
      return Optional.empty();
    }
    Optional<String> there =
        engine.holderState().map(EngineRecord.State::failure).filter(failure -> !failure.isEmpty());
    if (there.isPresent()) {
      return Optional.of("node " + holder.node() + " " + there.orElseThrow());
    }
    if (engine.follows() || engine.inStep()) {
      return Optional.empty();
    }
    return Optional.of(
        stamps.isEmpty() ? "it has no copy of the state yet" : "its copy of the state is behind");
  }
}
