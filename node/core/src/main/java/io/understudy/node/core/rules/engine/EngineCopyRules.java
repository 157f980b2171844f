package io.understudy.node.core.rules.engine;

import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.EngineWork;
import io.understudy.node.core.cell.EngineWork.Copying;
import io.understudy.node.core.cell.EngineWork.Step;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import java.time.Duration;
import java.util.Optional;

/**
 * State flows only from the holder on record, whether or not it still leads. It offers its folders
 * when its engine starts and again after its end, and every other node follows them. It flows back
 * only to a holder that leads after a reboot.
 */
final class EngineCopyRules {
  private static final Duration AGAIN = Duration.ofSeconds(5);

  private EngineCopyRules() {}

  static void observe(EnginePass engine) {
    CellPass cell = engine.cell;
    engine
        .copying()
        .pull()
        .filter(pull -> cell.finished(pull.effect()))
        .ifPresent(pull -> pulled(engine, pull));
    engine
        .copying()
        .task()
        .filter(task -> cell.finished(task.effect()))
        .ifPresent(task -> ended(engine, task));
  }

  private static void pulled(EnginePass engine, EngineWork.Pull pull) {
    CellPass cell = engine.cell;
    Copying next = engine.copying().pulling(Optional.empty(), engine.copying().nextAt());
    engine.probeAgain();
    // One that gave way to a switch or a snapshot says nothing about the other node.
    if (next.task().isPresent()) {
      engine.keep(next);
    } else if (cell.succeeded(pull.effect())) {
      engine.keep(
          next.pulling(Optional.empty(), engine.now().plus(Duration.ofSeconds(1)))
              .failing(next.failed(Step.SWITCH)));
    } else {
      String sentence = "could not copy the engine's state: " + cell.failure(pull.effect());
      engine.keep(
          next.pulling(Optional.empty(), engine.now().plus(AGAIN))
              .failing(
                  Optional.of(
                      new EngineWork.Failure(Step.PULL, sentence, Optional.of(pull.offer())))));
    }
  }

  private static void ended(EnginePass engine, EngineWork.Task task) {
    CellPass cell = engine.cell;
    Copying next =
        engine
            .copying()
            .doing(Optional.empty(), engine.copying().nextAt())
            .failing(Optional.empty());
    engine.probeAgain();
    if (cell.outcome(task.effect()).orElseThrow() instanceof Observation.SnapshotTaken taken) {
      boolean overtaken = taken.stamp().last() && task.step() != Step.LAST_SNAPSHOT;
      engine.keep(next.withOffer(Optional.of(taken.stamp()).filter(_ -> !overtaken)));
    } else if (cell.succeeded(task.effect())) {
      engine.keep(next);
      engine.tell(
          "EngineStateSwitched", "set the engine's folders aside, and put the copy in their place");
    } else {
      String sentence =
          (task.step() == Step.SWITCH
                  ? "could not put the copy of the engine's state in place: "
                  : "could not take a snapshot of the engine's state: ")
              + cell.failure(task.effect());
      engine.keep(
          next.doing(Optional.empty(), engine.now().plus(AGAIN))
              .failing(
                  Optional.of(new EngineWork.Failure(task.step(), sentence, Optional.empty()))));
    }
  }

  /** A snapshot is the last one only until the engine runs again, whoever started it. */
  static void forgetLastIfItRuns(EnginePass engine) {
    if (engine.nothingCanRun() && engine.status().activity() == EngineStatus.Activity.STOPPED) {
      return;
    }
    Copying copying = engine.copying();
    Optional<EngineWork.Task> task =
        copying
            .task()
            .map(one ->
                one.step() == Step.LAST_SNAPSHOT
                    ? new EngineWork.Task(one.effect(), Step.SNAPSHOT)
                    : one);
    engine.keep(
        copying
            .doing(task, copying.nextAt())
            .withOffer(copying.offer().filter(stamp -> !stamp.last()))
            .failing(copying.failure().filter(failure -> failure.step() != Step.LAST_SNAPSHOT)));
  }

  static void started(EnginePass engine) {
    forgetLastIfItRuns(engine);
    engine.keep(engine.copying().doing(engine.copying().task(), engine.now()));
  }

  static void apply(EnginePass engine) {
    if (engine.settings.state().isEmpty()) {
      return;
    }
    boolean holds = engine.offersState();
    Copying copying = engine.copying();
    // A failure of the other role is over.
    engine.keep(
        copying.failing(
            copying
                .failure()
                .filter(failure ->
                    switch (failure.step()) {
                      case SNAPSHOT, LAST_SNAPSHOT -> holds;
                      case PULL -> !holds;
                      case SWITCH -> !holds && engine.leads();
                    })));
    if (copying.task().isPresent()) {
      return;
    }
    if (holds) {
      snapshot(engine);
    } else if (!engine.holds()) {
      pull(engine);
    } else if (engine.wanted()) {
      engine.lender().ifPresent(standby -> fetch(engine, standby));
    }
  }

  private static void fetch(EnginePass engine, NodeId from) {
    CellPass cell = engine.cell;
    Copying copying = engine.copying();
    Optional<StateStamp> there = engine.copyAt(from);
    if (copying.pull().isEmpty()
        && engine.freshProbe().isPresent()
        && !there.equals(engine.folders().flatMap(StateStatus::copy))
        && cell.due(copying.nextAt())) {
      EffectId effect = cell.effect(id -> new Effect.FetchCopy(id, cell.gateway(), from));
      engine.keep(
          copying.pulling(
              Optional.of(new EngineWork.Pull(effect, there.orElseThrow())), copying.nextAt()));
    }
  }

  private static void snapshot(EnginePass engine) {
    CellPass cell = engine.cell;
    Copying copying = engine.copying();
    boolean last = engine.ended();
    // A copier that was restarted offers nothing.
    boolean lapsed =
        engine.freshProbe().isPresent() && !engine.copier().offers() && cell.due(copying.nextAt());
    boolean due =
        last
            ? engine.offer().filter(StateStamp::last).isEmpty()
                ? copying.failed(Step.LAST_SNAPSHOT).isEmpty() || cell.due(copying.nextAt())
                : lapsed
            : (engine.run().instance().isPresent() || !engine.run().failure().isEmpty())
                && !engine.run().withoutState()
                && (lapsed || (engine.offer().isEmpty() && cell.due(copying.nextAt())));
    if (due) {
      cell.stayAwake();
    }
    if (due && recordIsRecent(cell)) {
      Epoch epoch = engine.holder().orElseThrow().epoch();
      EffectId effect = cell.effect(id -> new Effect.TakeSnapshot(id, cell.gateway(), epoch, last));
      engine.keep(
          copying.doing(
              Optional.of(new EngineWork.Task(effect, last ? Step.LAST_SNAPSHOT : Step.SNAPSHOT)),
              engine.now().plus(AGAIN)));
    }
  }

  /** A node that was cut off or frozen cannot know whether it still has the newest state. */
  private static boolean recordIsRecent(CellPass cell) {
    Duration ageMax = cell.node.lease().readInterval().multipliedBy(3);
    return cell.now.monotonic().isBefore(cell.seen.snapshotStartedAt().plus(ageMax));
  }

  private static void pull(EnginePass engine) {
    CellPass cell = engine.cell;
    Copying copying = engine.copying();
    Optional<StateStatus> folders = engine.freshProbe().flatMap(Observation.EngineProbed::folders);
    if (copying.pull().isPresent() || folders.isEmpty() || engine.offered().isEmpty()) {
      return;
    }
    StateStamp offer = engine.offered().orElseThrow();
    // The holder's record may be older than the snapshot that the last pull has brought.
    boolean has =
        folders
            .orElseThrow()
            .stamps()
            .anyMatch(own ->
                engine.holder().orElseThrow().isWholeIn(own)
                    || own.equals(offer)
                    || (own.epoch().equals(offer.epoch())
                        && own.sequence() > offer.sequence()
                        && own.begunAt().isAfter(offer.begunAt())));
    boolean failed =
        copying.failure().flatMap(EngineWork.Failure::offer).equals(Optional.of(offer));
    if (has && (offer.last() || engine.follows() || engine.leads())) {
      engine.keep(copying.failing(copying.failed(Step.SWITCH)));
      return;
    }
    if ((has || failed) && !cell.due(copying.nextAt())) {
      return;
    }
    NodeId from = engine.holder().orElseThrow().node();
    EffectId effect = cell.effect(id -> new Effect.PullState(id, cell.gateway(), from));
    engine.keep(copying.pulling(Optional.of(new EngineWork.Pull(effect, offer)), copying.nextAt()));
  }

  /** A pull in flight gives way to it. */
  static void place(EnginePass engine, StateStamp copy) {
    CellPass cell = engine.cell;
    Copying copying = engine.copying();
    // Once the record names this node, the engine starts on whatever is in place.
    boolean unrecorded = engine.term().write().isEmpty() && cell.freshRecords().isPresent();
    if (unrecorded
        && copying.task().isEmpty()
        && (copying.failed(Step.SWITCH).isEmpty() || cell.due(copying.nextAt()))) {
      EffectId effect = cell.effect(id -> new Effect.PlaceState(id, cell.gateway(), copy));
      engine.keep(
          copying.doing(Optional.of(new EngineWork.Task(effect, Step.SWITCH)), engine.now()));
    }
  }
}
