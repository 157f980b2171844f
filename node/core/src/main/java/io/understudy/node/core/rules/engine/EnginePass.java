package io.understudy.node.core.rules.engine;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.EngineWork;
import io.understudy.node.core.engine.EngineHolder;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Sentence;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/** One pass over the engine of a cell: what its rules share. */
public final class EnginePass {
  public static final String START_COMMAND = "engine start";

  public static final Duration PROBE_EVERY = Duration.ofSeconds(1);

  /** The time of the next probe while one is in flight that no call has overtaken. */
  private static final MonotonicTime NEVER = new MonotonicTime(Long.MAX_VALUE);

  public final CellPass cell;
  final EngineSettings settings;

  private EnginePass(CellPass cell, EngineSettings settings) {
    this.cell = cell;
    EngineSettings.State added = cell.seen.addedStates().get(cell.gateway());
    this.settings = added == null ? settings : settings.withState(added);
  }

  /** Empty if the cell has no engine. */
  public static Optional<EnginePass> of(CellPass cell) {
    return cell.settings.engine().map(settings -> new EnginePass(cell, settings));
  }

  // ---- what is remembered

  public EngineWork.Run run() {
    return cell.engine().run();
  }

  public void keep(EngineWork.Run next) {
    cell.engine(cell.engine().with(next));
  }

  EngineWork.Copying copying() {
    return cell.engine().copying();
  }

  void keep(EngineWork.Copying next) {
    cell.engine(cell.engine().with(next));
  }

  public EngineWork.Term term() {
    return cell.engine().term();
  }

  public void keep(EngineWork.Term next) {
    cell.engine(cell.engine().with(next));
  }

  EngineWork.Handover handover() {
    return cell.engine().handover();
  }

  void keep(EngineWork.Handover next) {
    cell.engine(cell.engine().with(next));
  }

  public MonotonicTime now() {
    return cell.now.monotonic();
  }

  void tell(String kind, String sentence) {
    cell.effect(id ->
        new Effect.RecordHistory(id, cell.gateway(), cell.history(kind, Sentence.cut(sentence))));
  }

  // ---- probes

  /** Records the end of a probe. One that a call has overtaken is only shown. */
  void probeEnded() {
    EngineWork.Probes probes = cell.engine().looks();
    if (probes.inFlight().flatMap(cell::outcome).orElse(null)
        instanceof Observation.EngineProbed probe) {
      Optional<String> failing = probe.status().failingService();
      if (failing.isPresent() && status().failingService().isEmpty()) {
        tell("EngineServiceFailed", failing.orElseThrow());
      }
      probe.skipped().ifPresent(jobs -> tell("EngineJobSkipped", jobs));
      boolean overtaken = !probes.nextAt().equals(NEVER);
      MonotonicTime next = overtaken ? now() : now().plus(PROBE_EVERY);
      keep(new EngineWork.Probes(Optional.empty(), next, Optional.of(probe), overtaken));
    }
  }

  void probeIfDue() {
    EngineWork.Probes probes = cell.engine().looks();
    if (probes.inFlight().isEmpty() && cell.due(probes.nextAt())) {
      EffectId probe = cell.effect(id -> new Effect.ProbeEngine(id, cell.gateway()));
      keep(new EngineWork.Probes(Optional.of(probe), NEVER, probes.last(), probes.outdated()));
    }
  }

  /** A call has ended: what was seen before no longer counts. */
  void probeAgain() {
    EngineWork.Probes probes = cell.engine().looks();
    keep(new EngineWork.Probes(probes.inFlight(), now(), probes.last(), true));
  }

  private void keep(EngineWork.Probes next) {
    cell.engine(cell.engine().with(next));
  }

  /** The last probe, however old. */
  Optional<Observation.EngineProbed> shown() {
    return cell.engine().looks().last();
  }

  /** The last probe, if it began after the last call ended. */
  Optional<Observation.EngineProbed> freshProbe() {
    return shown().filter(_ -> !cell.engine().looks().outdated());
  }

  public EngineStatus status() {
    return shown().map(Observation.EngineProbed::status).orElse(EngineStatus.UNSEEN);
  }

  /** The folders, however old the probe. */
  Optional<StateStatus> folders() {
    return shown().flatMap(Observation.EngineProbed::folders);
  }

  StateStatus.Copier copier() {
    return folders().map(StateStatus::copier).orElse(StateStatus.Copier.IDLE);
  }

  /** It is not meant to run, and was seen stopped after the last start or stop. */
  boolean ended() {
    return nothingCanRun()
        && freshProbe()
            .filter(seen -> seen.status().activity() == EngineStatus.Activity.STOPPED)
            .isPresent();
  }

  /** Nothing that this node has started can still run. */
  boolean nothingCanRun() {
    return run().instance().isEmpty() && run().call().isEmpty() && !run().held();
  }

  // ---- who runs it

  /** The cell has custody and keeps it, whatever becomes of its session and its gate. */
  boolean leads() {
    return cell.phase().mayAct() || cell.phase() == Phase.NEEDS_OPERATOR;
  }

  /** It is to run here. */
  public boolean wanted() {
    return leads() && handover().begun().isEmpty();
  }

  Optional<EngineHolder> holder() {
    return cell.records().flatMap(records -> records.engine().value());
  }

  /** The record, if it names this node. */
  Optional<EngineHolder> ownRecord() {
    return holder().filter(holder -> holder.node().equals(cell.node.self()));
  }

  /** The record names this node under its present epoch. */
  boolean admitted() {
    return ownRecord().filter(own -> own.epoch().equals(cell.epoch())).isPresent();
  }

  /** The live folders are the newest state. A new disk under the holder's name is not. */
  boolean holds() {
    boolean stamped = folders().flatMap(StateStatus::live).isPresent();
    return admitted() || ownRecord().filter(own -> stamped || !own.stamped()).isPresent();
  }

  /** A standby that was in step has a better state than a disk that has lost its power. */
  boolean offersState() {
    return holds() && betterCopies().isEmpty();
  }

  /** For the holder: the nodes that were in step when its host went down. */
  ImmutableList<NodeId> betterCopies() {
    return ownRecord().filter(_ -> !admitted() && copier().rebooted()).stream()
        .flatMap(own -> own.inStep().stream())
        .collect(ImmutableList.toImmutableList());
  }

  /** One of those that reports such a copy. */
  public Optional<NodeId> lender() {
    return betterCopies().stream().filter(node -> copyAt(node).isPresent()).findFirst();
  }

  /** Another node's copy of the holder's epoch. */
  Optional<StateStamp> copyAt(NodeId node) {
    return stateAt(node)
        .flatMap(EngineRecord.State::held)
        .flatMap(StateStatus::copy)
        .filter(copy -> copy.epoch().equals(holder().orElseThrow().epoch()));
  }

  /** That record, with what the next holder must know of an engine without state. */
  EngineHolder completed(EngineHolder own) {
    Optional<Instant> jobsRan =
        Streams.concat(
                holder().flatMap(EngineHolder::jobsRanUntil).stream(),
                shown().flatMap(Observation.EngineProbed::jobsRanUntil).stream())
            .max(Comparator.naturalOrder());
    return settings.state().isPresent()
        ? own
        : own.with().undeclared(status().undeclared().isPresent()).jobsRanUntil(jobsRan).build();
  }

  /** The copy here has the state of every order that has passed the holder's relay. */
  boolean inStep() {
    Optional<Epoch> copied = folders().flatMap(StateStatus::copy).map(StateStamp::epoch);
    return holder()
        .filter(holder -> holder.inStep().contains(cell.node.self()))
        .filter(holder -> copied.equals(Optional.of(holder.epoch())))
        .isPresent();
  }

  /** It follows the holder's state at this moment. */
  boolean follows() {
    return holder().filter(holder -> copier().linked().contains(holder.node())).isPresent();
  }

  /** What this node offers to the others. */
  Optional<StateStamp> offer() {
    return copying()
        .offer()
        .filter(stamp -> holds() && stamp.epoch().equals(holder().orElseThrow().epoch()));
  }

  /** What another node says of its folders. */
  Optional<EngineRecord.State> stateAt(NodeId node) {
    return cell.cellAt(node)
        .filter(_ -> !node.equals(cell.node.self()))
        .flatMap(NodeRecord.CellRecord::engine)
        .flatMap(EngineRecord::state);
  }

  /** What the holder says of its folders, if it is another node and has them. */
  Optional<EngineRecord.State> holderState() {
    return holder().flatMap(holder -> stateAt(holder.node())).filter(EngineRecord.State::holder);
  }

  /** It offers its first state only after a restart, for which it must be able to hand over. */
  boolean holderDeclaresNoState() {
    return holder()
        .flatMap(holder -> cell.cellAt(holder.node()))
        .flatMap(NodeRecord.CellRecord::engine)
        .filter(there -> there.state().isEmpty())
        .isPresent();
  }

  /** What the holder offers, if it is another node. */
  Optional<StateStamp> offered() {
    return holderState()
        .flatMap(EngineRecord.State::offer)
        .filter(stamp -> stamp.epoch().equals(holder().orElseThrow().epoch()));
  }

  /**
   * Whether the snapshot has all that the engine wrote. Its mark alone does not prove that: the
   * engine goes on after an aborted switchover. A standby runs it again only under a new record.
   */
  boolean isWhole(StateStamp stamp) {
    if (holder().filter(holder -> holder.isWholeIn(stamp)).isPresent()) {
      return true;
    }
    return stamp.last()
        && offered().equals(Optional.of(stamp))
        && cell.cellAt(holder().orElseThrow().node()).orElseThrow().phase() == Phase.STANDBY;
  }

  /** The id of the newest "engine start" under this epoch. */
  Optional<String> startRequest() {
    return startOrder().map(Directives.CompletedRequest::requestId);
  }

  Optional<Directives.CompletedRequest> startOrder() {
    return cell.directives().completed().reverse().stream()
        .filter(request -> request.command().equals(START_COMMAND))
        .filter(request -> request.epoch().equals(cell.epoch()))
        .findFirst();
  }
}
