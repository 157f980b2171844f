package io.understudy.node.loop;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.holdings.Cancellation;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.SessionId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.ports.Route;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.desk.OrderDesk;
import io.understudy.node.spi.CoordinationDriver;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ProhibitionStore;
import io.understudy.node.spi.Secret;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands each effect to its lane, and its end back to the mailbox. Called by the loop's thread;
 * never blocks it.
 */
final class EffectRunner implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(EffectRunner.class);

  private final CoordinationDriver coordination;
  private final ImmutableMap<GatewayId, CellLanes> cells;
  private final PeerLanes peers;
  private final ProhibitionStore prohibitions;
  private final Mailbox mailbox;
  private final Clocks clocks;
  private final Calls calls;
  private final Map<String, String> told = new ConcurrentHashMap<>();
  private final Lane leaseLane;
  private final Lane coordinationLane;
  private final Lane prohibitionLane;
  private final LogSubject.Board subjects = new LogSubject.Board();

  EffectRunner(
      CoordinationDriver coordination,
      ImmutableMap<GatewayId, CellLanes> cells,
      PeerLanes peers,
      ProhibitionStore prohibitions,
      Mailbox mailbox,
      Clocks clocks,
      Calls calls) {
    this.coordination = coordination;
    this.cells = cells;
    this.peers = peers;
    this.prohibitions = prohibitions;
    this.mailbox = mailbox;
    this.clocks = clocks;
    this.calls = calls;
    leaseLane = new Lane("lease", mailbox);
    coordinationLane = new Lane("coordination", mailbox);
    prohibitionLane = new Lane("prohibitions", mailbox);
  }

  /** Something that may fail as an operating error. */
  @FunctionalInterface
  interface Action {
    void run() throws DriverException;
  }

  /**
   * Takes note of changed phases, for trials, and for the lines that effects and the loop write
   * from now on.
   */
  void about(ImmutableList<Decision.Transition> transitions) {
    for (Decision.Transition transition : transitions) {
      subjects.changed(transition);
      cell(transition.gateway()).entered(transition.to());
      cell(transition.gateway()).about(subjects.of(transition.gateway()));
    }
    leaseLane.about(subjects.ofNode());
    subjects.ofNode().begin();
  }

  void sees(NodeStatus status) {
    cells.values().forEach(cell -> cell.sees(status));
  }

  void run(Effect effect) {
    switch (effect) {
      case Effect.RenewLease renew -> leaseLane.run(() -> renew(renew.id(), renew.self()));
      case Effect.ReadCoordination read -> coordinate(subjects.ofNode(), () -> read(read.id()));
      case Effect.JoinElection join ->
          coordinate(join.id(), join.gateway(), () -> coordination.join(join.gateway()));
      case Effect.LeaveElection leave ->
          coordinate(leave.id(), leave.gateway(), () -> coordination.leave(leave.gateway()));
      case Effect.Write write ->
          coordinate(
              subjects.of(write.write().gateway()),
              () ->
                  mailbox.post(
                      new Observation.WriteFinished(
                          write.id(), coordination.write(write.write()))));
      case Effect.RecordHistory line ->
          coordinate(
              line.id(), line.gateway(), () -> coordination.record(line.gateway(), line.entry()));
      case Effect.CallFormerHolder call -> cell(call.gateway()).call(call);
      case Effect.ProbePeer probe -> peers.probe(probe);
      case Effect.SaveProhibitions save -> prohibitionLane.finish(save.id(), () -> save(save));
      case Effect.StartGateway start -> cell(start.gateway()).start(start.id());
      case Effect.ProbeGateway probe -> cell(probe.gateway()).probe(probe);
      case Effect.Login login -> cell(login.gateway()).login(login);
      case Effect.GrantCode grant -> cell(grant.gateway()).grant(grant.login(), grant.step());
      case Effect.RefuseCode refuse ->
          cell(refuse.gateway()).refuse(refuse.login(), refuse.sentence());
      case Effect.ReopenSession reopen -> cell(reopen.gateway()).reopen(reopen);
      case Effect.Logout logout -> cell(logout.gateway()).logout(logout.id());
      case Effect.FenceGateway fence -> cell(fence.gateway()).fence(fence.id());
      case Effect.ComparePositions compare -> cell(compare.gateway()).compare(compare);
      case Effect.ReadAccount read -> cell(read.gateway()).readAccount(read);
      case Effect.InjectFault fault -> cell(fault.gateway()).inject(fault);
      case Effect.ForEngine engine -> cell(engine.gateway()).engine().run(engine);
      case Effect.OpenRelay open -> cell(open.gateway()).openRelay(open);
      case Effect.AwaitBacklog await -> cell(await.gateway()).awaitBacklog(await.id());
      case Effect.DrainRelay drain -> cell(drain.gateway()).drainRelay(drain.id());
      case Effect.ShutRelay shut -> cell(shut.gateway()).shutRelay(shut.id());
      case Effect.AnswerCommand answer -> calls.answer(answer.call(), answer.answer());
      case Effect.AnswerRelinquish answer ->
          calls.answerRelinquish(answer.call(), answer.formerEpoch(), answer.refusal());
      case Effect.Exit _ -> {}
    }
  }

  /** Where the relays of gateways that another node serves lead. */
  void passOn(ImmutableMap<GatewayId, Route> routes, Predicate<GatewayId> halted) {
    cells.forEach((gateway, cell) ->
        cell.passOn(Optional.ofNullable(routes.get(gateway)), halted.test(gateway)));
  }

  private CellLanes cell(GatewayId gateway) {
    return Objects.requireNonNull(cells.get(gateway), gateway::value);
  }

  /** The lease counts from before the write is sent; {@link Lease} says what the sync is for. */
  private void renew(EffectId id, NodeRecord self) {
    MonotonicTime sentAt = clocks.monotonic();
    try {
      SessionId session = coordination.renew(self);
      MonotonicTime writtenAt = clocks.monotonic();
      coordination.sync();
      told.remove("renew the lease");
      mailbox.post(new Observation.LeaseRenewed(id, session, sentAt, writtenAt));
    } catch (DriverException e) {
      tellOnce("renew the lease", e.getMessage());
      mailbox.post(new Observation.EffectFinished(id, false, e.getMessage()));
    }
  }

  private void save(Effect.SaveProhibitions save) throws DriverException {
    String what = "save the prohibitions of " + save.gateway();
    try {
      prohibitions.save(save.gateway(), save.held());
      told.remove(what);
    } catch (DriverException e) {
      tellOnce(what, e.getMessage());
      throw e;
    }
  }

  /** Logs a lasting failure when it begins and when it changes, not at every try. */
  private void tellOnce(String what, String reason) {
    if (!reason.equals(told.put(what, reason))) {
      log.warn("Could not {} reason=\"{}\"", what, reason);
    }
  }

  private void read(EffectId id) {
    MonotonicTime startedAt = clocks.monotonic();
    try {
      CoordinationSnapshot snapshot = coordination.read();
      told.remove("read coordination");
      mailbox.post(new Observation.CoordinationRead(id, startedAt, Optional.of(snapshot)));
    } catch (DriverException e) {
      tellOnce("read coordination", e.getMessage());
      mailbox.post(new Observation.CoordinationRead(id, startedAt, Optional.empty()));
    }
  }

  private void coordinate(EffectId id, GatewayId gateway, Action action) {
    coordinate(subjects.of(gateway), () -> finish(mailbox, id, action));
  }

  private void coordinate(LogSubject subject, Runnable task) {
    coordinationLane.about(subject);
    coordinationLane.run(task);
  }

  /** Runs an action on a lane and posts how it ended. */
  static void finish(Mailbox mailbox, EffectId id, Action action) {
    try {
      action.run();
      mailbox.post(new Observation.EffectFinished(id, true, ""));
    } catch (DriverException e) {
      boolean permanent = e.kind() == DriverException.Kind.PERMANENT;
      mailbox.post(new Observation.EffectFinished(id, false, permanent, e.getMessage()));
    }
  }

  void provideCode(GatewayId gateway, Secret code) {
    cell(gateway).provideCode(code);
  }

  /** Empty for a gateway that only other nodes run. */
  ImmutableList<Discrepancy> discrepancies(GatewayId gateway) {
    CellLanes cell = cells.get(gateway);
    return cell == null ? ImmutableList.of() : cell.discrepancies();
  }

  Optional<Instant> troubleSince(GatewayId gateway) {
    return Optional.ofNullable(cells.get(gateway)).flatMap(CellLanes::troubleSince);
  }

  byte[] picture(GatewayId gateway) throws DriverException {
    return own(gateway).picture();
  }

  OrderDesk desk(GatewayId gateway) throws DriverException {
    return own(gateway).desk();
  }

  long cancellations(GatewayId gateway, Cancellation.Outcome outcome) {
    return cell(gateway).desk().count(outcome);
  }

  /** Adds a line to the history that the core did not ask for. Any thread; best effort. */
  void record(GatewayId gateway, HistoryEntry entry) {
    coordinationLane.run(() -> {
      try {
        coordination.record(gateway, entry);
      } catch (DriverException e) {
        log.warn("Could not write the history gateway={} reason=\"{}\"", gateway, e.getMessage());
      }
    });
  }

  private CellLanes own(GatewayId gateway) throws DriverException {
    CellLanes cell = cells.get(gateway);
    if (cell == null) {
      throw DriverException.permanentError("This node does not run gateway " + gateway);
    }
    return cell;
  }

  /**
   * The last action of a run, however it ended: shuts every relay and stops every gateway program.
   *
   * @return whether all of it is certain
   */
  boolean fenceEverything() {
    AtomicBoolean certain = new AtomicBoolean(true);
    allAtOnce(cell -> {
      if (!cell.fenceNow()) {
        certain.set(false);
      }
    });
    return certain.get();
  }

  /** The daemon is stopping: no gateway program starts from now on. */
  void startNoMore() {
    cells.values().forEach(CellLanes::startNoMore);
  }

  /** A stop has the time of one gateway, however many there are. Waits for all of them. */
  private void allAtOnce(Consumer<CellLanes> step) {
    Executor threads = task -> Thread.ofPlatform().name("stop-gateway").daemon().start(task);
    CompletableFuture.allOf(
            cells.values().stream()
                .map(cell -> CompletableFuture.runAsync(() -> step.accept(cell), threads))
                .toArray(CompletableFuture<?>[]::new))
        .join();
  }

  @Override
  public void close() {
    leaseLane.close();
    coordinationLane.close();
    prohibitionLane.close();
    peers.close();
    allAtOnce(CellLanes::close);
  }
}
