package io.understudy.node.core.rules;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.CellState;
import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.cell.LoggingIn;
import io.understudy.node.core.cell.NodePass;
import io.understudy.node.core.cell.NodeState;
import io.understudy.node.core.cell.Observations;
import io.understudy.node.core.cell.PhaseTable;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.Now;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.NodeSettings;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.core.ports.Route;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.rules.commands.CommandRules;
import io.understudy.node.core.rules.commands.OwnerRestartRules;
import io.understudy.node.core.rules.commands.ProhibitionRules;
import io.understudy.node.core.rules.drill.DrillRules;
import io.understudy.node.core.rules.engine.EnginePass;
import io.understudy.node.core.rules.engine.EngineReport;
import io.understudy.node.core.rules.engine.EngineRules;
import io.understudy.node.core.rules.phases.AddressRules;
import io.understudy.node.core.rules.phases.AloneRules;
import io.understudy.node.core.rules.phases.CedingRules;
import io.understudy.node.core.rules.phases.DoubtRules;
import io.understudy.node.core.rules.phases.DrainRules;
import io.understudy.node.core.rules.phases.EngineTroubleRules;
import io.understudy.node.core.rules.phases.GateRules;
import io.understudy.node.core.rules.phases.LeadershipRules;
import io.understudy.node.core.rules.phases.LoginRules;
import io.understudy.node.core.rules.phases.MakeWayRules;
import io.understudy.node.core.rules.phases.OperatorRules;
import io.understudy.node.core.rules.phases.ReachRules;
import io.understudy.node.core.rules.phases.RouteRules;
import io.understudy.node.core.rules.phases.SecretRules;
import io.understudy.node.core.rules.phases.SessionRules;
import io.understudy.node.core.rules.phases.VerifyingRules;
import io.understudy.node.core.rules.phases.VersionRules;
import io.understudy.node.core.rules.watch.AccountRules;
import io.understudy.node.core.rules.watch.CalmRules;
import io.understudy.node.core.rules.watch.CoordinationRules;
import io.understudy.node.core.rules.watch.PeerRules;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * The decision core. Its input is what this node has seen, what it remembers and the time. Its
 * output is the next state and the effects. No I/O, no clock, no thread, no randomness: the same
 * input gives the same decision.
 *
 * <p>Level-driven: it decides from what is true now. Deciding twice on the same input asks for
 * nothing new, because effects in flight are part of the state. Between two steps that cross a
 * safety boundary lies an observed outcome, and a write counts as done only when it was read back.
 *
 * <p>Prohibitions are taken in before any cell decides. Order within a cell's pass: first what
 * stops (the lease ends, deposed, asked to relinquish), then commands, then giving up cleanly, then
 * the rules of the phase, last the gate, which follows from all of it, the engine, and drills,
 * which only watch or ask. {@link PhaseTable} lists the transitions.
 */
public final class NodeDecider {
  private NodeDecider() {}

  /** Decides once. Pure. */
  public static Decision decide(
      NodeSettings settings, Observations seen, NodeState state, Now now) {
    NodePass pass = new NodePass(settings, seen, now, state);
    ProhibitionRules.takeIn(pass, state);
    pass.peers = PeerRules.watch(pass, state);
    ImmutableMap.Builder<GatewayId, CellState> cells =
        ImmutableMap.builderWithExpectedSize(settings.cells().size());
    ImmutableList.Builder<CellPass> passes =
        ImmutableList.builderWithExpectedSize(settings.cells().size());
    ImmutableMap.Builder<GatewayId, Route> routes = ImmutableMap.builder();
    ImmutableMap.Builder<GatewayId, MonotonicTime> ownLeases = ImmutableMap.builder();
    boolean recordsNeeded = false;
    boolean stopped = seen.stopRequested();
    for (CellSettings cellSettings : settings.cells()) {
      CellState before = Objects.requireNonNull(state.cells().get(cellSettings.gateway()));
      CellPass cell = new CellPass(pass, cellSettings, before);
      decideCell(cell, pass);
      passes.add(cell);
      cells.put(cell.gateway(), cell.result());
      RouteRules.route(cell).ifPresent(route -> routes.put(cell.gateway(), route));
      AloneRules.ownLease(cell).ifPresent(end -> ownLeases.put(cell.gateway(), end));
      recordsNeeded |= cell.needsNewRecords();
      stopped = stopped && isStopped(cell);
    }
    refuseUnknown(settings, pass);
    wakeForLease(pass);
    ImmutableList<CellPass> decided = passes.build();
    NodeRecord self = record(pass, decided);
    NodeState.Renewals renewals = CoordinationRules.renew(pass, state.renewals(), self);
    NodeState.Reads reads = CoordinationRules.read(pass, state.reads(), recordsNeeded);
    boolean exit = stopped && !state.exiting();
    if (exit) {
      pass.effect(id -> new Effect.Exit(id));
    }
    NodeState next =
        new NodeState(
            pass.nextEffect(),
            renewals,
            reads,
            cells.buildOrThrow(),
            pass.peers,
            pass.holdings(),
            state.exiting() || exit);
    return new Decision(
        next,
        pass.effects(),
        pass.transitions(),
        pass.answeredCalls(),
        reads.inFlight().isPresent() && !reads.inFlight().equals(state.reads().inFlight()),
        pass.wakeAt(),
        CalmRules.until(pass, decided, self, renewals),
        self,
        routes.buildOrThrow(),
        ownLeases.buildOrThrow());
  }

  private static void decideCell(CellPass cell, NodePass pass) {
    AloneRules.review(cell);
    DoubtRules.observe(cell);
    ReachRules.observe(cell);
    EnginePass.of(cell).ifPresent(EngineRules::observe);
    boolean fenced = CedingRules.selfFence(cell);
    CommandRules.commands(cell, pass);
    OwnerRestartRules.apply(cell);
    if (!fenced && !CedingRules.cedeIfWanted(cell)) {
      endSwitchover(cell);
    }
    DrainRules.endWait(cell);
    GateRules.apply(cell);
    ProhibitionRules.keep(cell, pass);
    PeerRules.noticeOutlived(cell);
    byPhase(cell);
    MakeWayRules.apply(cell);
    if (cell.alone()) {
      // Its place in the election may have ended with a ZooKeeper session.
      LeadershipRules.updateCandidacy(cell);
    } else {
      AloneRules.withdraw(cell);
    }
    relinquishments(cell, pass);
    EnginePass.of(cell).ifPresent(EngineTroubleRules::apply);
    GateRules.apply(cell);
    GateRules.probe(cell);
    EnginePass.of(cell).ifPresent(EngineRules::apply);
    AccountRules.apply(cell);
    DrillRules.apply(cell);
    SecretRules.mark(cell);
  }

  /** The rules of the phase, as often as a turn asks for another one. */
  private static void byPhase(CellPass cell) {
    do {
      oneTurn(cell);
    } while (cell.anotherTurn());
  }

  private static void oneTurn(CellPass cell) {
    switch (cell.stage()) {
      case Stage.Standby standby -> LeadershipRules.standby(cell, standby);
      case Stage.Claiming claiming -> LeadershipRules.claiming(cell, claiming);
      case Stage.Fencing fencing -> LeadershipRules.fencing(cell, fencing);
      case LoggingIn loggingIn -> LoginRules.loggingIn(cell, loggingIn);
      case Stage.Verifying verifying -> VerifyingRules.verifying(cell, verifying);
      case Stage.Reconciling reconciling -> SessionRules.reconciling(cell, reconciling);
      case Stage.Serving serving -> SessionRules.serving(cell, serving);
      case Stage.Ceding ceding -> CedingRules.ceding(cell, ceding);
      case Stage.SelfFencing selfFencing -> CedingRules.selfFencing(cell, selfFencing);
      case Stage.NeedsOperator person -> OperatorRules.needsOperator(cell, person);
    }
  }

  /** The target of a switchover has arrived: the directive is done. */
  private static void endSwitchover(CellPass cell) {
    boolean arrived = cell.phase() == Phase.SERVING || cell.phase() == Phase.NEEDS_OPERATOR;
    boolean ours =
        cell.directives()
            .switchover()
            .filter(s -> s.target().equals(cell.node.self()) && cell.epoch().isAfter(s.asOf()))
            .isPresent();
    if (arrived && ours) {
      CedingRules.completeSwitchover(
          cell, "switchover to node " + cell.node.self() + " is complete");
    }
  }

  /** Answers new leaders once this cell is surely out of the way. */
  private static void relinquishments(CellPass cell, NodePass pass) {
    for (Observation.RelinquishRequested request : cell.seen.relinquishments()) {
      if (!request.gateway().equals(cell.gateway())) {
        continue;
      }
      boolean higher = cell.phase().entitled() && !request.epoch().isAfter(cell.epoch());
      boolean out = !cell.phase().entitled() && cell.harmless() && cell.gateShut();
      if (!higher && !out) {
        continue;
      }
      Optional<String> refusal =
          higher
              ? Optional.of("node " + cell.node.self() + " leads under epoch " + cell.epoch())
              : Optional.empty();
      Epoch former = cell.actedUnder();
      pass.answered(request.call());
      pass.effect(id -> new Effect.AnswerRelinquish(id, request.call(), former, refusal));
    }
  }

  private static void wakeForLease(NodePass pass) {
    if (pass.leaseHeld) {
      pass.selfFenceAt.ifPresent(pass::wakeUnlessCalmAt);
    }
  }

  private static boolean isStopped(CellPass cell) {
    return cell.phase() == Phase.STANDBY
        && cell.harmless()
        && cell.gateShut()
        && !stands(cell)
        && cell.membership().isEmpty();
  }

  private static boolean stands(CellPass cell) {
    return cell.seen.connected()
        && cell.records().map(r -> r.election().own().isPresent()).orElse(false);
  }

  private static void refuseUnknown(NodeSettings settings, NodePass pass) {
    if (pass.seen.commands().isEmpty() && pass.seen.relinquishments().isEmpty()) {
      return;
    }
    ImmutableSet<GatewayId> known =
        settings.cells().stream().map(CellSettings::gateway).collect(ImmutableSet.toImmutableSet());
    for (Observation.CommandReceived received : pass.seen.commands()) {
      GatewayId gateway = received.command().meta().gateway();
      if (!known.contains(gateway)) {
        pass.answer(
            received.call(),
            new CommandAnswer.Rejected(
                new Rejection.UnknownGateway(
                    "there is no gateway '" + gateway + "' (there are: " + known + ")")));
      }
    }
    for (Observation.RelinquishRequested request : pass.seen.relinquishments()) {
      if (!known.contains(request.gateway())) {
        pass.answered(request.call());
        pass.effect(id ->
            new Effect.AnswerRelinquish(
                id,
                request.call(),
                Epoch.NONE,
                Optional.of("there is no gateway '" + request.gateway() + "' here")));
      }
    }
  }

  private static NodeRecord record(NodePass pass, ImmutableList<CellPass> cells) {
    NodeSettings settings = pass.settings;
    Optional<Duration> remaining =
        pass.leaseEnd
            .map(end -> end.since(pass.now.monotonic()))
            .filter(left -> !left.isNegative());
    ImmutableList.Builder<NodeRecord.CellRecord> records =
        ImmutableList.builderWithExpectedSize(cells.size());
    for (CellPass cell : cells) {
      records.add(record(cell, pass));
    }
    return new NodeRecord(
        settings.self(),
        settings.instance(),
        settings.peerAddress(),
        settings.version(),
        pass.now.wall(),
        remaining,
        records.build(),
        pass.seen.readingBug(pass.now.monotonic()),
        settings.pageAddress());
  }

  private static NodeRecord.CellRecord record(CellPass cell, NodePass pass) {
    GatewayStatus status = cell.status();
    return new NodeRecord.CellRecord(
        cell.gateway(),
        cell.phase(),
        cell.epoch(),
        cell.sinceWall(),
        status.tap().reason().filter(_ -> cell.phase().mayAct()).orElse(cell.reason()),
        GateRules.ready(cell),
        cell.gateShownOpen(),
        status.process(),
        status.session(),
        status.detail(),
        cell.report(),
        AddressRules.access(cell),
        RouteRules.announcement(cell),
        cell.results()
            .withSettings(status.settings().differences(), status.settings().remarks())
            .withOpenWindow(status.openWindow())
            .withProgram(VersionRules.report(cell))
            .ifAny(),
        Optional.of(ProhibitionRules.compliance(cell, pass)),
        EnginePass.of(cell).map(EngineReport::record));
  }
}
