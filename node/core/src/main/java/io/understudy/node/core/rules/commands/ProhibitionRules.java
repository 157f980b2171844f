package io.understudy.node.core.rules.commands;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.HeldProhibitions;
import io.understudy.node.core.cell.NodePass;
import io.understudy.node.core.cell.NodeState;
import io.understudy.node.core.cell.WatchedPeer;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.Compliance;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.peers.GatewaySight;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.core.ports.UsedIds;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.rules.phases.ComposeRules;
import java.time.Duration;
import java.util.Optional;

/**
 * StopMeansStop: a halt, logout or pause needs neither a quorum nor the leader. The node that
 * learns of one holds it, and the rules of its cell obey it in the same pass. The node then saves
 * it in its state directory, passes it on with its probes, and writes it to coordination. It holds
 * it until it reads the request there, whichever node wrote it.
 *
 * <p>Every node also saves the halts that it reads in coordination, until it reads their end. If
 * coordination has lost one, the node holds it again. A logout or pause needs no such copy, because
 * a gateway without records stays logged out until an operator's login.
 */
public final class ProhibitionRules {
  private static final Duration SAVE_AGAIN = Duration.ofSeconds(2);
  private static final Duration RECORD_AGAIN = Duration.ofMillis(200);

  private ProhibitionRules() {}

  // ---- before any other rule

  /** Takes in what the state directory, peers and operators say, and drops what is on record. */
  public static void takeIn(NodePass pass, NodeState state) {
    for (Observation.ProhibitionsLearned learned : pass.seen.prohibitions()) {
      for (Prohibition prohibition : learned.prohibitions()) {
        if (learned.saved() && runs(pass, prohibition.gateway())) {
          pass.hold(prohibition.gateway(), pass.holding(prohibition.gateway()).found(prohibition));
        }
        if (!prohibition.recorded()) {
          hold(pass, prohibition);
        }
      }
    }
    for (WatchedPeer peer : state.peers().values()) {
      if (peer.probe().map(pass.seen.outcomes()::get).orElse(null)
          instanceof Observation.PeerProbed probed) {
        heldBy(probed).forEach(prohibition -> hold(pass, prohibition));
      }
    }
    for (Observation.CommandReceived received : pass.seen.commands()) {
      Command command = received.command();
      if (command.isProhibition() && runs(pass, command.meta().gateway())) {
        pass.answer(received.call(), answer(pass, command));
      }
    }
    for (CellSettings cell : pass.settings.cells()) {
      records(pass, cell.gateway())
          .ifPresent(records -> follow(pass, cell.gateway(), records.directives().value()));
    }
  }

  private static void follow(NodePass pass, GatewayId gateway, Directives recorded) {
    if (!recorded.tradingHalted() && !pass.holdings().containsKey(gateway)) {
      return;
    }
    for (Prohibition halt : pass.holding(gateway).recordedHalts()) {
      if (recorded.hasLost(halt)) {
        hold(pass, halt.withRecorded(false));
      }
    }
    ImmutableList<Prohibition> halts =
        recorded
            .inForce(Prohibition.Kind.HALT)
            .limit(HeldProhibitions.HELD_MAX)
            .map(request -> remainder(gateway, request))
            .collect(ImmutableList.toImmutableList());
    pass.hold(gateway, pass.holding(gateway).without(recorded).withRecordedHalts(halts));
  }

  /** The part of a recorded halt that was not counted yet, rounded up to whole seconds. */
  private static Prohibition remainder(GatewayId gateway, Directives.CompletedRequest halt) {
    return new Prohibition(
        gateway,
        Prohibition.Kind.HALT,
        halt.requestId(),
        halt.operator(),
        halt.reason(),
        halt.at().plus(halt.counted()),
        halt.lasts()
            .map(lasts -> Math.ceilDiv(lasts.minus(halt.counted()).toMillis(), 1_000))
            .map(seconds -> Duration.ofSeconds(Math.max(1, seconds))),
        /* recorded= */ true);
  }

  private static ImmutableList<Prohibition> heldBy(Observation.PeerProbed probed) {
    ImmutableList.Builder<Prohibition> held = ImmutableList.builder();
    if (probed.probe().answer().isPresent()) {
      for (GatewaySight sight : probed.probe().answer().orElseThrow().report().gateways()) {
        sight.compliance().map(Compliance::held).ifPresent(held::addAll);
      }
    }
    return held.build();
  }

  private static CommandAnswer answer(NodePass pass, Command command) {
    Command.Meta meta = command.meta();
    Prohibition.Kind kind = command.forbids().orElseThrow();
    Optional<GatewayRecords> records = records(pass, meta.gateway());
    Directives recorded = records.map(all -> all.directives().value()).orElse(Directives.NONE);
    ImmutableList<Prohibition> held = pass.holding(meta.gateway()).held();
    if (UsedIds.hadAnotherTime(command, recorded, held, pass.now.wall())) {
      return new CommandAnswer.Rejected(
          UsedIds.refusal(command, UsedIds.ANOTHER_TIME, recorded.withHeld(held)));
    }
    Optional<Directives.CompletedRequest> before = recorded.request(kind, meta.requestId());
    if (before.isPresent()) {
      return new CommandAnswer.Accepted(
          command, before.orElseThrow().epoch(), true, "already accepted");
    }
    Epoch current =
        records.flatMap(all -> all.claim().value()).map(Claim::epoch).orElse(Epoch.NONE);
    // Only the elected node can be sure that its epoch is the current one.
    boolean elected = records.filter(all -> all.election().ownFirst()).isPresent();
    Optional<Rejection> stale =
        CommandRules.staleEpoch(meta, current).filter(_ -> elected && pass.seen.connected());
    if (stale.isPresent()) {
      return new CommandAnswer.Rejected(stale.orElseThrow());
    }
    hold(
        pass,
        new Prohibition(
            meta.gateway(),
            kind,
            meta.requestId(),
            meta.operator(),
            meta.reason(),
            pass.now.wall(),
            meta.lasts()));
    return new CommandAnswer.Accepted(command, current, false, "accepted");
  }

  private static void hold(NodePass pass, Prohibition prohibition) {
    GatewayId gateway = prohibition.gateway();
    boolean recorded =
        records(pass, gateway)
            .filter(all ->
                all.directives().value().records(prohibition.kind(), prohibition.requestId()))
            .isPresent();
    if (runs(pass, gateway) && !recorded) {
      pass.hold(gateway, pass.holding(gateway).with(prohibition, pass.now.monotonic()));
    }
  }

  private static boolean runs(NodePass pass, GatewayId gateway) {
    return pass.settings.cells().stream().anyMatch(cell -> cell.gateway().equals(gateway));
  }

  private static Optional<GatewayRecords> records(NodePass pass, GatewayId gateway) {
    return pass.seen.snapshot().map(snapshot -> snapshot.gateways().get(gateway));
  }

  // ---- after the gate was told to shut

  /** Brings the state directory and coordination up to date, each without waiting for the other. */
  public static void keep(CellPass cell, NodePass pass) {
    ComposeRules.down(cell).ifPresent(down -> holdDown(cell, pass, down));
    if (pass.holdings().containsKey(cell.gateway())) {
      pass.hold(cell.gateway(), record(cell, save(cell, pass.holding(cell.gateway()))));
    }
    ExpiryRules.apply(cell, pass);
  }

  /** The rules of this pass have not seen it, so the next one follows at once. */
  private static void holdDown(CellPass cell, NodePass pass, Prohibition down) {
    ImmutableList<Prohibition> before = pass.holding(cell.gateway()).held();
    hold(pass, down);
    if (!pass.holding(cell.gateway()).held().equals(before)) {
      cell.wakeAt(cell.now.monotonic());
    }
  }

  private static HeldProhibitions save(CellPass cell, HeldProhibitions before) {
    HeldProhibitions holding = before.saving(afterSaving(cell, before.saving()));
    HeldProhibitions.Saving saving = holding.saving();
    if (saving.inFlight().isPresent() || !holding.needsSaving() || !cell.due(saving.notBefore())) {
      return holding;
    }
    Effect.SaveProhibitions save =
        new Effect.SaveProhibitions(
            cell.effect(id -> new Effect.SaveProhibitions(id, cell.gateway(), holding.toSave())),
            cell.gateway(),
            holding.toSave());
    return holding.saving(
        new HeldProhibitions.Saving(
            saving.saved(), Optional.of(save), saving.failure(), saving.notBefore()));
  }

  private static HeldProhibitions.Saving afterSaving(
      CellPass cell, HeldProhibitions.Saving saving) {
    MonotonicTime now = cell.now.monotonic();
    return saving
        .inFlight()
        .filter(save -> cell.finished(save.id()))
        .map(save ->
            cell.succeeded(save.id())
                ? new HeldProhibitions.Saving(save.held(), Optional.empty(), "", now)
                : new HeldProhibitions.Saving(
                    saving.saved(),
                    Optional.empty(),
                    cell.failure(save.id()),
                    now.plus(SAVE_AGAIN)))
        .orElse(saving);
  }

  /** One write for each prohibition, so that each has its line in the history. */
  private static HeldProhibitions record(CellPass cell, HeldProhibitions holding) {
    if (!cell.settled(holding.recording().write())) {
      return holding;
    }
    MonotonicTime notBefore = holding.recording().notBefore();
    Optional<GatewayRecords> fresh = cell.freshRecords().filter(_ -> cell.seen.connected());
    if (holding.held().isEmpty() || fresh.isEmpty() || !cell.due(notBefore)) {
      return holding.recording(new HeldProhibitions.Recording(Optional.empty(), notBefore));
    }
    Prohibition oldest = holding.held().getFirst();
    GatewayRecords records = fresh.orElseThrow();
    Duration left =
        ExpiryRules.timeLeft(cell, records.directives().value(), holding, oldest.kind());
    return holding.recording(
        new HeldProhibitions.Recording(
            CommandRules.write(cell, records, Command.of(oldest), oldest.at(), left),
            cell.now.monotonic().plus(RECORD_AGAIN)));
  }

  // ---- what the cell says of itself

  public static Compliance compliance(CellPass cell, NodePass pass) {
    Directives directives = cell.directives();
    if (!directives.tradingHalted() && !directives.loggedOut() && !directives.paused()) {
      return Compliance.NONE;
    }
    ImmutableList.Builder<String> known = ImmutableList.builder();
    ImmutableList.Builder<String> obeyed = ImmutableList.builder();
    for (Prohibition.Kind kind : Prohibition.Kind.values()) {
      for (Prohibition prohibition : cell.inForce(kind)) {
        known.add(prohibition.requestId());
        if (obeys(cell, kind)) {
          obeyed.add(prohibition.requestId());
        }
      }
    }
    HeldProhibitions holding = pass.holding(cell.gateway());
    boolean saved = holding.saving().saved().containsAll(holding.held());
    return new Compliance(
        known.build(),
        obeyed.build(),
        holding.held(),
        saved,
        saved ? "" : holding.saving().failure());
  }

  private static boolean obeys(CellPass cell, Prohibition.Kind kind) {
    return switch (kind) {
      case HALT -> cell.gateShut() || (cell.gate().readsOnly() && cell.settings.readsInHalt());
      case LOGOUT -> cell.gateShut() && cell.harmless();
      case PAUSE -> true;
    };
  }
}
