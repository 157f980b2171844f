package io.understudy.node.core.rules.engine;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.EngineWork;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Before a leader gives up as planned, and while its gate is still open: the engine ends, the last
 * snapshot is taken, and the successor has it whole. If that fails, a switchover is aborted, unless
 * it is forced. A daemon that is asked to stop goes on regardless.
 */
public final class EngineHandoverRules {
  /** Extra time for the call and the probe that surround a stop. */
  private static final Duration STOP_SLACK = Duration.ofSeconds(5);

  private EngineHandoverRules() {}

  /** The request that wants this node to give up; an empty id for a stop of the daemon. */
  private static Optional<String> request(EnginePass engine) {
    CellPass cell = engine.cell;
    return cell.seen.stopRequested()
        ? Optional.of("")
        : cell.switchover()
            .filter(order -> !order.target().equals(cell.node.self()))
            .map(Directives.Switchover::requestId);
  }

  static void observe(EnginePass engine) {
    EngineWork.Handover handover = engine.handover();
    Optional<EngineWork.Begun> begun =
        handover
            .begun()
            .filter(one -> engine.leads() && request(engine).equals(Optional.of(one.request())));
    Optional<EffectId> write = handover.write().filter(id -> !engine.cell.settled(Optional.of(id)));
    engine.keep(new EngineWork.Handover(begun, handover.aborted(), write));
  }

  public static boolean begun(CellPass cell) {
    return cell.engine().handover().begun().isPresent();
  }

  /** Unlike a stop of the daemon, a switchover has time for a job that runs. */
  static boolean switchesOver(EnginePass engine) {
    return engine.handover().begun().filter(one -> !one.request().isEmpty()).isPresent();
  }

  /** Whether the cell may cede now; begins the handover if it has not begun, and may. */
  public static boolean done(CellPass cell, BooleanSupplier mayBegin) {
    return EnginePass.of(cell).map(engine -> done(engine, mayBegin)).orElse(true);
  }

  private static boolean done(EnginePass engine, BooleanSupplier mayBegin) {
    CellPass cell = engine.cell;
    String request = request(engine).orElseThrow();
    EngineWork.Handover handover = engine.handover();
    if (handover.aborted().filter(last -> last.requestId().equals(request)).isPresent()) {
      return false;
    }
    // A daemon that stops must not begin a login while it waits.
    if (!engine.leads()
        || engine.ownRecord().isEmpty()
        || (request.isEmpty() && cell.phase() != Phase.SERVING)) {
      return true;
    }
    if (handover.begun().isEmpty() && !mayBegin.getAsBoolean()) {
      return false;
    }
    EngineWork.Begun begun = handover.begun().orElse(new EngineWork.Begun(request, engine.now()));
    engine.keep(new EngineWork.Handover(Optional.of(begun), handover.aborted(), handover.write()));
    if (stopped(engine) && copied(engine)) {
      return true;
    }
    Optional<String> failure =
        failure(
            engine, begun.at().plus(request.isEmpty() ? Duration.ZERO : jobTime(engine, begun)));
    if (failure.isEmpty()) {
      return false;
    }
    if (request.isEmpty() || cell.switchover().orElseThrow().force()) {
      engine.tell("EngineNotHandedOver", failure.orElseThrow());
      return true;
    }
    EngineRecord.Aborted aborted = new EngineRecord.Aborted(request, failure.orElseThrow());
    engine.keep(new EngineWork.Handover(Optional.empty(), Optional.of(aborted), handover.write()));
    return false;
  }

  /** The time that the first stop may have spent on waiting for a job. */
  private static Duration jobTime(EnginePass engine, EngineWork.Begun begun) {
    Duration stopping =
        engine.run().call().isPresent()
            ? EngineSettings.JOB_WAIT
            : engine.run().stopAt().since(begun.at());
    return Comparators.max(Duration.ZERO, Comparators.min(stopping, EngineSettings.JOB_WAIT));
  }

  /** By the last probe, even if a snapshot has ended since. */
  private static boolean stopped(EnginePass engine) {
    return engine.ended() || engine.offer().filter(StateStamp::last).isPresent();
  }

  private static boolean copied(EnginePass engine) {
    if (engine.settings.state().isEmpty()) {
      return true;
    }
    if (engine.folders().isPresent() && !engine.offersState()) {
      return true;
    }
    ImmutableList<NodeId> successors = successors(engine);
    Optional<StateStamp> last = engine.offer().filter(StateStamp::last);
    return successors.isEmpty()
        || (last.isPresent()
            && successors.stream()
                .flatMap(node -> engine.stateAt(node).flatMap(EngineRecord.State::held).stream())
                .anyMatch(there ->
                    there.has(last.orElseThrow())
                        || there.stamps().anyMatch(engine.holder().orElseThrow()::isWholeIn)));
  }

  private static ImmutableList<NodeId> successors(EnginePass engine) {
    CellPass cell = engine.cell;
    return cell.seen.stopRequested()
        ? cell.elsewhere(_ -> true)
            .filter(node -> engine.stateAt(node).isPresent())
            .collect(ImmutableList.toImmutableList())
        : ImmutableList.of(cell.switchover().orElseThrow().target());
  }

  private static Optional<String> failure(EnginePass engine, MonotonicTime begun) {
    CellPass cell = engine.cell;
    for (NodeId node : successors(engine)) {
      if (cell.cellAt(node).flatMap(NodeRecord.CellRecord::engine).isEmpty()
          || (engine.settings.state().isPresent() && engine.stateAt(node).isEmpty())) {
        return Optional.of(
            "node "
                + node
                + " does not declare the engine or its state: install its new bundle with --restart");
      }
    }
    if (!engine.run().failure().isEmpty() && !stopped(engine)) {
      return Optional.of(engine.run().failure());
    }
    boolean stops =
        !engine.nothingCanRun() || engine.status().activity() != EngineStatus.Activity.STOPPED;
    if (stops && cell.due(begun.plus(engine.settings.stopTimeout()).plus(STOP_SLACK))) {
      return Optional.of("the engine was not seen to end in time");
    }
    Optional<String> snapshot =
        engine.copying().failed(EngineWork.Step.LAST_SNAPSHOT).map(EngineWork.Failure::sentence);
    if (snapshot.isPresent()) {
      return snapshot;
    }
    Optional<StateStamp> last = engine.offer().filter(StateStamp::last);
    for (NodeId node : successors(engine)) {
      Optional<EngineRecord.State> there = engine.stateAt(node);
      if (last.isPresent() && there.flatMap(EngineRecord.State::failedPull).equals(last)) {
        return Optional.of("node " + node + " " + there.orElseThrow().failure());
      }
    }
    return cell.due(begun.plus(timeMax(engine.settings)))
        ? Optional.of("the engine's last state did not reach the other node in time")
        : Optional.empty();
  }

  private static Duration timeMax(EngineSettings settings) {
    return Comparators.max(settings.handoverMax(), settings.stopTimeout().plus(STOP_SLACK));
  }

  static void withdrawAborted(EnginePass engine) {
    CellPass cell = engine.cell;
    EngineWork.Handover handover = engine.handover();
    Optional<GatewayRecords> fresh = cell.freshRecords();
    if (handover.aborted().isEmpty()
        || handover.write().isPresent()
        || fresh.isEmpty()
        || !engine.leads()) {
      return;
    }
    EngineRecord.Aborted aborted = handover.aborted().orElseThrow();
    GatewayRecords records = fresh.orElseThrow();
    Directives directives = records.directives().value();
    if (directives
        .switchover()
        .filter(order -> order.requestId().equals(aborted.requestId()))
        .isEmpty()) {
      return;
    }
    Optional<EffectId> write =
        cell.write(
            records,
            ImmutableList.of(),
            ImmutableList.of(
                new GuardedWrite.DirectivesUpdate(
                    directives.withSwitchover(Optional.empty()), records.directives().version())),
            Optional.of(
                cell.history(
                    "SwitchoverAborted", "aborted the switchover: " + aborted.sentence())));
    engine.keep(new EngineWork.Handover(handover.begun(), handover.aborted(), write));
  }

  /** Written with the end of custody, after which the engine cannot run again under that epoch. */
  public static Optional<GuardedWrite.Update> release(CellPass cell, GatewayRecords records) {
    return EnginePass.of(cell)
        .filter(engine -> engine.holds() && stopped(engine))
        .map(engine ->
            engine
                .completed(engine.holder().orElseThrow())
                .withStopped(EngineStops.of(engine))
                .ended(engine.run().clean(), engine.offer().filter(StateStamp::last)))
        .filter(ended -> !records.engine().value().equals(Optional.of(ended)))
        .map(ended -> new GuardedWrite.EngineUpdate(ended, records.engine().version()));
  }
}
