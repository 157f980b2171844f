package io.understudy.node.core.rules.engine;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.EngineWork;
import io.understudy.node.core.engine.EngineHolder;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineStatus.Activity;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Sentence;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.Phase;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * SingleEngine: the engine runs only on the leader, and a gate opens under a new epoch only after
 * every earlier instance on that node has ended. {@code RouteRules} keeps an instance on another
 * node away from it. The engine follows the leadership, not the gate. Its agent restarts a single
 * service, and {@code EngineTroubleRules} decides when that is not enough.
 */
public final class EngineRules {
  private static final Duration STOP_AGAIN = Duration.ofSeconds(2);

  /** Grows with each failure in a row. */
  private static final Duration RESTART_PAUSE = Duration.ofSeconds(5);

  /** So the longest pause is a minute. */
  private static final int FAILURES_KEPT = 12;

  private EngineRules() {}

  /** Takes in what has ended, before any rule of the cell decides. */
  public static void observe(EnginePass engine) {
    CellPass cell = engine.cell;
    newTerm(engine);
    callEnded(engine);
    EngineCopyRules.observe(engine);
    engine.probeEnded();
    EngineCopyRules.forgetLastIfItRuns(engine);
    EngineHandoverRules.observe(engine);
    if (engine.term().write().isPresent() && cell.settled(engine.term().write())) {
      engine.keep(engine.term().withWrite(Optional.empty()));
    }
    engine.keep(engine.term().clearing(engine.ended()));
  }

  /** After the gate, which a start waits for. */
  public static void apply(EnginePass engine) {
    CellPass cell = engine.cell;
    newTerm(engine);
    engine.keep(engine.term().clearing(engine.ended()));
    obeyOperator(engine);
    engine.run().instance().ifPresent(instance -> watch(engine, instance));
    if (engine.run().instance().isEmpty()) {
      stop(engine);
    }
    if (engine.wanted() && engine.ended()) {
      takeOver(engine);
    }
    EngineCopyRules.apply(engine);
    EngineStepRules.apply(engine);
    EngineHandoverRules.withdrawAborted(engine);
    keepRecord(engine);
    engine.probeIfDue();
    if (cell.phase() == Phase.SERVING && !gateMayOpen(cell)) {
      cell.explain(
          "EngineAwaited", "the gate waits for the engine: " + EngineReport.sentence(engine));
    }
  }

  private static void newTerm(EnginePass engine) {
    if (!engine.term().epoch().equals(engine.cell.epoch())) {
      EngineStepRules.release(engine);
      engine.keep(EngineWork.Term.of(engine.cell.epoch(), engine.now()));
    }
  }

  public static boolean gateMayOpen(CellPass cell) {
    return EnginePass.of(cell).map(EngineRules::gateMayOpen).orElse(true);
  }

  private static boolean gateMayOpen(EnginePass engine) {
    return engine.term().epoch().equals(engine.cell.epoch()) && engine.term().cleared();
  }

  /** What the gate waits for, as the end of a sentence; empty unless that is the engine. */
  public static String awaited(CellPass cell) {
    return EnginePass.of(cell)
        .filter(engine -> !gateMayOpen(engine))
        .map(engine -> ", because of the engine: " + EngineReport.sentence(engine))
        .orElse("");
  }

  // ---- starting

  private static void takeOver(EnginePass engine) {
    switch (StateChoice.of(engine)) {
      case StateChoice.Start start -> start(engine, start.clean());
      case StateChoice.Place place -> EngineCopyRules.place(engine, place.copy());
      case StateChoice.Wait _, StateChoice.Broken _ -> {}
      case StateChoice.Refuse refuse -> {
        if (engine.term().told().isEmpty() && engine.cell.gateOpen()) {
          engine.tell("EngineNeedsOperator", EngineReport.sentence(engine));
          engine.keep(engine.term().telling(refuse.sentence()));
        }
      }
    }
  }

  /** The record comes first: from then on, every other node knows that its state is old. */
  private static void start(EnginePass engine, boolean clean) {
    CellPass cell = engine.cell;
    if (!cell.gateOpen() || cell.gateDrains() || !cell.due(engine.term().restarts().startAt())) {
      return;
    }
    if (EngineDown.mayFollow(engine)) {
      return;
    }
    if (!engine.admitted() || engine.holder().orElseThrow().downAt().isPresent()) {
      engine.keep(engine.run().telling(clean));
      record(engine);
      return;
    }
    Epoch epoch = cell.epoch();
    EffectId start =
        cell.effect(id ->
            new Effect.StartEngine(
                id,
                cell.gateway(),
                epoch,
                clean,
                engine.holder().flatMap(EngineHolder::jobsRanUntil),
                EngineStops.of(engine)));
    EngineWork.Instance instance = new EngineWork.Instance(epoch, cell.now.wall(), 0, false);
    engine.keep(engine.run().started(instance, start, engine.settings.state().isEmpty()));
    EngineCopyRules.started(engine);
    engine.tell(
        "EngineStarted", "started the engine; the handover was " + (clean ? "clean" : "unclean"));
  }

  private static void keepRecord(EnginePass engine) {
    if (engine.leads() && engine.admitted()) {
      record(engine);
    }
  }

  private static void record(EnginePass engine) {
    CellPass cell = engine.cell;
    boolean stamped =
        engine.folders().flatMap(StateStatus::live).isPresent()
            || (engine.admitted() && engine.holder().orElseThrow().stamped());
    ImmutableSet<NodeId> inStep = EngineStepRules.names(engine);
    EngineHolder own =
        engine
            .completed(EngineHolder.running(cell.node.self(), cell.epoch(), stamped, inStep))
            .withDownAt(EngineDown.since(engine))
            .withStopped(EngineStops.of(engine))
            .withGatewayStoppedAt(GatewayStop.since(cell));
    Optional<GatewayRecords> fresh = cell.freshRecords().filter(cell::claimIsOurs);
    if (fresh.isEmpty()
        || engine.term().write().isPresent()
        || (engine.holder().equals(Optional.of(own)) && !EngineStepRules.mustWrite(engine))) {
      return;
    }
    GatewayRecords records = fresh.orElseThrow();
    Optional<EffectId> write =
        cell.write(
            records,
            cell.stillEntitled(records),
            ImmutableList.of(new GuardedWrite.EngineUpdate(own, records.engine().version())),
            stepChange(engine, inStep));
    engine.keep(engine.term().withWrite(write));
    if (!inStep.isEmpty()) {
      engine.keep(engine.term().with(engine.term().holding().naming(records.engine().version())));
    }
  }

  private static Optional<HistoryEntry> stepChange(EnginePass engine, ImmutableSet<NodeId> next) {
    if (!engine.admitted() || engine.holder().orElseThrow().inStep().equals(next)) {
      return Optional.empty();
    }
    String why = Sentence.cut(engine.term().holding().lag().orElse(""), 300);
    return Optional.of(
        next.isEmpty()
            ? engine.cell.history(
                "EngineOutOfStep",
                "orders pass without waiting for the copy of the engine's state: " + why)
            : engine.cell.history(
                "EngineInStep",
                "orders wait until the engine's state is on " + Joiner.on(" and ").join(next)));
  }

  // ---- while it runs

  private static void watch(EnginePass engine, EngineWork.Instance instance) {
    CellPass cell = engine.cell;
    if (!engine.wanted() || !instance.epoch().equals(cell.epoch())) {
      boolean planned = engine.leads() || cell.phase() == Phase.CEDING;
      engine.keep(engine.run().dismissed(planned));
      return;
    }
    if (EngineDown.since(engine).isPresent()) {
      engine.keep(engine.run().dismissed(false));
      return;
    }
    if (predatesState(engine)) {
      engine.keep(engine.run().dismissed(true));
      engine.tell("EngineStateAdded", "restarting the engine, so that its state can be copied");
      return;
    }
    Optional<Observation.EngineProbed> probe =
        engine.freshProbe().filter(_ -> engine.run().call().isEmpty());
    Activity activity = probe.map(seen -> seen.status().activity()).orElse(Activity.UNKNOWN);
    if (activity == Activity.STOPPED || activity == Activity.FAILED) {
      String detail = engine.status().detail();
      failed(engine, "the engine has ended by itself" + (detail.isEmpty() ? "" : ": " + detail));
      return;
    }
    long opening = probe.map(Observation.EngineProbed::opening).orElse(instance.opening());
    boolean reset =
        instance.reset()
            || !cell.gateOpen()
            || (instance.opening() != 0 && opening != instance.opening());
    engine.keep(
        engine
            .run()
            .with(new EngineWork.Instance(instance.epoch(), instance.startedAt(), opening, reset)));
    if (reset && cell.gateOpen() && engine.settings.restartAfterReset()) {
      engine.keep(engine.run().dismissed(true).restarting());
      engine.tell("EngineReset", "restarting the engine, because its connections were reset");
    }
  }

  private static boolean predatesState(EnginePass engine) {
    return engine.run().withoutState() && engine.settings.state().isPresent();
  }

  /** Stops what is left of it, and starts it again after a pause. */
  public static void failed(EnginePass engine, String sentence) {
    EngineWork.Restarts restarts = engine.term().restarts();
    ImmutableList<MonotonicTime> recent =
        Stream.concat(Stream.of(engine.now()), restarts.recent().stream())
            .limit(FAILURES_KEPT)
            .collect(ImmutableList.toImmutableList());
    MonotonicTime startAt = engine.now().plus(RESTART_PAUSE.multipliedBy(recent.size()));
    engine.keep(engine.run().dismissed(false).restarting());
    engine.keep(
        engine.term().with(new EngineWork.Restarts(recent, startAt, sentence, restarts.request())));
    engine.tell("EngineFailed", sentence);
    // This failure may be the one after which the engine moves to another node.
    engine.cell.wakeIn(Duration.ZERO);
  }

  private static void obeyOperator(EnginePass engine) {
    Optional<String> request =
        engine.startRequest().filter(id -> !id.equals(engine.term().restarts().request()));
    if (request.isEmpty()) {
      return;
    }
    engine.keep(
        engine
            .term()
            .with(
                new EngineWork.Restarts(
                    ImmutableList.of(), engine.now(), "", request.orElseThrow())));
    if (engine.holds() && engine.copier().emptied().isPresent()) {
      engine.cell.effect(id -> new Effect.AcceptEmptyState(id, engine.cell.gateway()));
    }
    if (EngineStops.leftOut(engine)) {
      engine.cell.effect(
          id -> new Effect.ResumeEngine(id, engine.cell.gateway(), engine.cell.epoch()));
    } else if (engine.run().instance().isPresent() && engine.status().crashing()) {
      engine.keep(engine.run().dismissed(false).restarting());
    }
  }

  // ---- stopping

  /** Also stops an instance that this node did not start. Only a handover waits for it. */
  private static void stop(EnginePass engine) {
    CellPass cell = engine.cell;
    boolean seen =
        engine
            .freshProbe()
            .map(probe -> probe.status().activity())
            .filter(activity -> activity != Activity.STOPPED && activity != Activity.UNKNOWN)
            .filter(_ -> !EngineDown.mayEnd(engine))
            .isPresent();
    EngineWork.Run run = engine.run();
    if (run.call().isEmpty() && (run.held() || seen) && cell.due(run.stopAt())) {
      boolean isPlanned =
          EngineHandoverRules.switchesOver(engine) || (engine.wanted() && predatesState(engine));
      Optional<Epoch> patient = Optional.of(cell.epoch()).filter(_ -> run.held() && isPlanned);
      EffectId stop = cell.effect(id -> new Effect.StopEngine(id, cell.gateway(), patient));
      engine.keep(run.withCall(Optional.of(new EngineWork.Call(stop, true))));
    }
  }

  private static void callEnded(EnginePass engine) {
    CellPass cell = engine.cell;
    EngineWork.Run run = engine.run();
    if (run.call().filter(call -> cell.finished(call.effect())).isEmpty()) {
      return;
    }
    EngineWork.Call call = run.call().orElseThrow();
    boolean succeeded = cell.succeeded(call.effect());
    engine.probeAgain();
    if (call.stops()) {
      String failure = succeeded ? "" : "could not stop the engine: " + cell.failure(call.effect());
      engine.keep(run.stopEnded(failure, engine.now().plus(STOP_AGAIN)));
      if (succeeded && run.held()) {
        engine.tell("EngineStopped", "the engine has stopped");
      }
      return;
    }
    engine.keep(run.withCall(Optional.empty()));
    if (!succeeded && run.instance().isPresent()) {
      failed(engine, "could not start the engine: " + cell.failure(call.effect()));
    }
  }

  // ---- the operator's command

  /** It overrules only what the operator can have seen. */
  public static Optional<Rejection> startRefusal(CellPass cell, Command.StartEngine command) {
    Optional<EnginePass> engine = EnginePass.of(cell);
    if (engine.isEmpty()) {
      return refusal("NO_ENGINE", "gateway " + cell.gateway() + " declares no engine");
    }
    if (EngineStops.mayEnd(engine.orElseThrow())) {
      return Optional.empty();
    }
    EngineRecord record = EngineReport.record(engine.orElseThrow());
    return switch (record.condition()) {
      case NEEDS_OPERATOR ->
          emptiness(engine.orElseThrow())
              .filter(_ -> !command.force())
              .flatMap(sentence -> refusal("ENGINE_STATE_EMPTY", sentence));
      case FAILED ->
          StateChoice.of(engine.orElseThrow()) instanceof StateChoice.Start
              ? Optional.empty()
              : refusal(
                  "ENGINE_NOT_WAITING",
                  "fix this first, and the node continues by itself: " + record.sentence());
      case IDLE, WAITING, STARTING, RUNNING, STOPPING, UNKNOWN ->
          refusal(
              "ENGINE_NOT_WAITING",
              "the engine is not waiting for an operator: " + record.sentence());
    };
  }

  private static Optional<String> emptiness(EnginePass engine) {
    NodeId self = engine.cell.node.self();
    return engine
        .copier()
        .emptied()
        .map(folder ->
            "%s on node %s had files and is empty or new: mount or restore it"
                .formatted(folder, self))
        .or(() ->
            StateChoice.emptyBeside(engine)
                .map(node ->
                    "the engine's folders on node %s are empty, and node %s has or may have its state: let that node lead, or bring the state here"
                        .formatted(self, node)));
  }

  private static Optional<Rejection> refusal(String code, String sentence) {
    return Optional.of(new Rejection.Precondition(code, sentence, Optional.empty()));
  }
}
