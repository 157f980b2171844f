package io.understudy.node.loop;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.cell.CellState;
import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.cell.NodeState;
import io.understudy.node.core.cell.Observations;
import io.understudy.node.core.drill.Drill;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.holdings.Cancellation;
import io.understudy.node.core.holdings.Holdings;
import io.understudy.node.core.interruptions.InterruptionRecord;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.leadership.HistoryKind;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Now;
import io.understudy.node.core.peers.PeerView;
import io.understudy.node.core.peers.ServerView;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.NodeSettings;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.ports.UnusableInput;
import io.understudy.node.core.positions.BooksState;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.rules.NodeDecider;
import io.understudy.node.core.rules.Routine;
import io.understudy.node.desk.RestartDesk;
import io.understudy.node.desk.WindowDesk;
import io.understudy.node.spi.CoordinationDriver;
import io.understudy.node.spi.CoordinationServers;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.InterruptionStore;
import io.understudy.node.spi.Journal;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.PeerClient;
import io.understudy.node.spi.ProgramWindows;
import io.understudy.node.spi.ProhibitionStore;
import io.understudy.node.spi.Secret;
import io.understudy.node.spi.Supervisor;
import io.understudy.node.spi.Tunnels;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one thread that owns all state: take what was seen, fold it, decide once, publish the guard,
 * hand out the effects.
 *
 * <p>A bug (any unchecked exception in a pass) ends it: every relay is shut and every gateway
 * fenced, then {@link #run} returns {@link End#BUG}. Being stopped is safe, being wrong is not.
 * {@link ReadingBugs} has the exception to this rule.
 */
public final class ControlLoop implements NodeControl, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ControlLoop.class);

  /** Why the loop has ended. */
  public enum End {
    /** Asked to stop, and everything was given up cleanly, as far as coordination answered. */
    STOPPED,
    /**
     * Asked to stop, and the deadline passed before everything was confirmed; gateways were fenced.
     */
    STOPPED_BY_FORCE,
    /** A bug; gateways were fenced. */
    BUG
  }

  private final String cluster;
  private final NodeSettings settings;
  private final CoordinationDriver coordination;
  private final Journal journal;
  private final Clocks clocks;
  private final Mailbox mailbox = new Mailbox();
  private final Calls calls = new Calls();
  private final ReadingBugs bugs;
  private final EpochGuard guard;
  private final EffectRunner effects;
  private final ServerWatch servers;
  private final ImmutableSet<NodeId> configuredPeers;
  private final Supplier<Installation> installation;
  private final Map<GatewayId, String> loginProgress = new ConcurrentHashMap<>();
  private final CopyOnWriteArrayList<Consumer<NodeStatus>> listeners = new CopyOnWriteArrayList<>();
  private final Map<GatewayId, WindowDesk> windows = new ConcurrentHashMap<>();
  private final Map<GatewayId, RestartDesk> restarts = new ConcurrentHashMap<>();
  private final Map<GatewayId, InterruptionRecorder> recorders = new ConcurrentHashMap<>();
  private final Supplier<Duration> stopTimeout;
  private final Routine routine;
  private Observations seen;
  private NodeState state;
  private ImmutableList<Observation> folded = ImmutableList.of();
  private Optional<ServiceReports> reports = Optional.empty();
  private long passes;
  private Duration lastPass = Duration.ZERO;
  private volatile NodeStatus status;
  private volatile boolean fenced;

  /**
   * Makes the loop; nothing runs before {@link #run}.
   *
   * @param drivers makes the cells' edges, which ask the given guard before anything guarded
   * @param stopTimeout how long a clean stop may take
   */
  public ControlLoop(
      String cluster,
      NodeSettings settings,
      CoordinationDriver coordination,
      Watching watching,
      CellDriversFactory drivers,
      ProhibitionStore prohibitions,
      Journal journal,
      Supplier<Duration> stopTimeout) {
    this.cluster = cluster;
    this.settings = settings;
    this.coordination = coordination;
    this.journal = journal;
    this.stopTimeout = stopTimeout;
    clocks = new Clocks(InstantSource.system());
    guard = new EpochGuard(clocks::monotonic);
    bugs = new ReadingBugs(mailbox, clocks::monotonic);
    ImmutableMap.Builder<GatewayId, CellLanes> lanes = ImmutableMap.builder();
    for (CellDrivers cell : drivers.make(guard)) {
      restarts.put(cell.id(), restartDesk(cell));
      cell.gateway().windows().ifPresent(shown -> windows.put(cell.id(), desk(cell.id(), shown)));
      lanes.put(
          cell.id(),
          new CellLanes(
              cell, watching.peers(), guard, clocks, mailbox, line -> progress(cell.id(), line)));
    }
    effects =
        new EffectRunner(
            coordination,
            lanes.buildOrThrow(),
            new PeerLanes(watching.peers(), watching.tunnels(), clocks, mailbox),
            prohibitions,
            mailbox,
            clocks,
            calls);
    configuredPeers = watching.configured();
    installation = watching.installation();
    servers = new ServerWatch(watching.servers(), clocks::monotonic);
    Now now = clocks.now();
    seen = Observations.none(now.monotonic());
    state = NodeState.initial(settings, now);
    routine = new Routine(settings, now);
    journal.begin(settings, now);
    // The first mail: the core has it before it can have read coordination or hold a lease.
    ImmutableList<Prohibition> saved =
        settings.cells().stream()
            .flatMap(cell -> prohibitions.load(cell.gateway()).stream())
            .collect(ImmutableList.toImmutableList());
    if (!saved.isEmpty()) {
      mailbox.post(new Observation.ProhibitionsLearned(saved, /* saved= */ true));
    }
    status = shown(self(), now);
  }

  /**
   * What a node knows of the others besides what coordination says of them.
   *
   * @param configured the other nodes; empty if the configuration does not name them
   */
  public record Watching(
      ImmutableSet<NodeId> configured,
      PeerClient peers,
      Tunnels tunnels,
      CoordinationServers servers,
      Supplier<Installation> installation) {}

  /** Makes the edges of all cells around the guard that the loop owns. */
  @FunctionalInterface
  public interface CellDriversFactory {
    ImmutableList<CellDrivers> make(LeaseGuard guard);
  }

  private int failuresMax() {
    return settings.cells().stream()
        .mapToInt(cell -> cell.loginBudget().failuresMax())
        .max()
        .orElse(0);
  }

  /** This node's record as a process that has just begun would write it. */
  public NodeRecord self() {
    Now now = clocks.now();
    return NodeDecider.decide(
            settings, Observations.none(now.monotonic()), NodeState.initial(settings, now), now)
        .self();
  }

  /** Receives the events of the coordination driver. */
  public CoordinationDriver.Listener listener() {
    return new CoordinationDriver.Listener() {
      @Override
      public void connectionChanged(CoordinationDriver.Connection connection) {
        mailbox.post(
            switch (connection) {
              case CONNECTED -> new Observation.Connected();
              case SUSPENDED -> new Observation.Suspended();
              case EXPIRED -> new Observation.SessionExpired();
            });
      }

      @Override
      public void changed() {
        mailbox.post(new Observation.CoordinationChanged());
      }
    };
  }

  /** Reports to the service manager after each pass. Call before the loop's thread starts. */
  public void reportTo(Supervisor manager) {
    reports = Optional.of(new ServiceReports(manager, clocks::monotonic, settings.lease()));
  }

  /** Keeps the record of each gateway's interruptions. Call before the loop's thread starts. */
  public void recordInterruptionsIn(Function<GatewayId, InterruptionStore> stores) {
    for (CellSettings cell : settings.cells()) {
      InterruptionRecorder recorder =
          new InterruptionRecorder(
              cell, settings.lease().sessionTimeout(), stores.apply(cell.gateway()));
      recorders.put(cell.gateway(), recorder);
      listeners.add(next -> recorder.handOver(next, effects.troubleSince(cell.gateway())));
    }
  }

  /**
   * Runs passes until the daemon was asked to stop and has stopped, or until a bug. Call once, on
   * the thread of the loop.
   */
  public End run() {
    End end = End.BUG;
    servers.start(this::reachesEveryone);
    try {
      end = passes();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      log.error("Stopped by a bug, all gateways are being fenced", e);
    }
    fenced = effects.fenceEverything();
    calls.end();
    return end;
  }

  private boolean reachesEveryone() {
    NodeStatus now = status;
    return now.connected() && now.peers().values().stream().allMatch(PeerView::reachable);
  }

  private End passes() throws InterruptedException {
    Now now = clocks.now();
    Optional<MonotonicTime> stoppingSince = Optional.empty();
    while (true) {
      Decision decision = pass(now);
      if (decision.effects().stream().anyMatch(Effect.Exit.class::isInstance)) {
        return End.STOPPED;
      }
      now = rest(decision);
      fold(routine.take(now.monotonic()), now);
      if (seen.stopRequested()) {
        if (stoppingSince.isEmpty()) {
          stoppingSince = Optional.of(now.monotonic());
          effects.startNoMore();
        }
        if (now.monotonic().since(stoppingSince.orElseThrow()).compareTo(stopTimeout.get()) > 0) {
          if (awaitsOnlyCoordination()) {
            log.warn("Stopped all gateways, but could not tell coordination");
            return End.STOPPED;
          }
          log.warn("Did not stop cleanly in time timeout={}", stopTimeout.get());
          return End.STOPPED_BY_FORCE;
        }
      }
    }
  }

  /** Without a quorum, a cell cedes until its lease ends, which a long session timeout delays. */
  private boolean awaitsOnlyCoordination() {
    return !seen.connected()
        && state.cells().values().stream()
            .allMatch(cell ->
                (cell.stage().phase() == Phase.CEDING || cell.stage().phase() == Phase.STANDBY)
                    && cell.harmless()
                    && cell.gate() instanceof CellState.Shut);
  }

  /** Returns when the next pass is due. Until then a calm node only renews, probes and reports. */
  private Now rest(Decision last) throws InterruptedException {
    MonotonicTime restEnd = restEnd();
    while (true) {
      ImmutableList<Observation> mail =
          mailbox.take(clocks.monotonic(), Comparators.min(routine.wakeAt(), restEnd));
      Now now = clocks.now();
      mail.forEach(observation -> routine.observed(observation, now));
      boolean rested = !now.monotonic().isBefore(restEnd);
      if (!now.monotonic().isBefore(routine.passAt()) || (rested && !routine.calm())) {
        return now;
      }
      Optional<MonotonicTime> leaseEnd = routine.lease().flatMap(l -> l.end(settings.lease()));
      guard.prolong(leaseEnd);
      routine.repeats(now.monotonic()).forEach(effects::run);
      if (rested) {
        effects.passOn(last.routes(), this::isHalted);
        publish(last.self().asOf(now.wall(), leaseEnd.map(end -> end.since(now.monotonic()))), now);
        restEnd = restEnd();
      }
    }
  }

  private MonotonicTime restEnd() {
    Duration rest =
        Rest.max(status, seen.stopRequested(), reports.flatMap(ServiceReports::aliveIn));
    return clocks.monotonic().plus(Comparators.min(rest, settings.lease().readInterval()));
  }

  private void fold(ImmutableList<Observation> observed, Now now) {
    for (Observation observation : observed) {
      seen = seen.with(observation, now);
    }
    folded = observed;
  }

  private Decision decide(Now now) {
    Decision decision;
    try {
      decision = NodeDecider.decide(settings, seen, state, now);
    } catch (RuntimeException bug) {
      journal.failed(now, folded, bug);
      throw bug;
    }
    journal.pass(now, folded, decision);
    return decision;
  }

  private Decision pass(Now now) {
    Decision decision = decide(now);
    state = decision.next();
    seen = seen.after(decision);
    routine.decided(decision, seen, now.monotonic());
    guard.publish(seen.lease().flatMap(lease -> lease.end(settings.lease())), decision);
    decision.transitions().forEach(ControlLoop::tell);
    effects.about(decision.transitions());
    decision.effects().forEach(effects::run);
    effects.passOn(decision.routes(), this::isHalted);
    passes++;
    publish(decision.self(), now);
    effects.sees(status);
    lastPass = clocks.monotonic().since(now.monotonic());
    return decision;
  }

  private static void tell(Decision.Transition transition) {
    log.info(
        "Changed phase gateway={} from={} to={} epoch={} reason={} sentence=\"{}\"",
        transition.gateway(),
        transition.from(),
        transition.to(),
        transition.epoch(),
        transition.reason().code(),
        transition.reason().sentence());
  }

  private void publish(NodeRecord self, Now now) {
    NodeStatus before = status;
    NodeStatus next = shown(self, now).continuing(before);
    status = next;
    PeerLog.tell(before.peers(), next.peers());
    tellHeld(before.self(), next.self());
    tellAlone(before, next);
    tellTakeovers(before, next);
    // The watchdog is a part of the fence, so a bug in these reports stops the node.
    reports.ifPresent(reporter -> reporter.accept(next));
    for (Consumer<NodeStatus> listener : listeners) {
      try {
        listener.accept(next);
      } catch (RuntimeException bug) {
        bugs.report("show its status", bug);
      }
    }
  }

  private static void tellTakeovers(NodeStatus before, NodeStatus now) {
    for (PhaseTimeline timeline : now.timelines().values()) {
      for (Takeover takeover :
          timeline.completedBy(now.self().node(), before.timeline(timeline.gateway()))) {
        log.info(
            "Took over gateway={} epoch={} steps={}",
            takeover.gateway(),
            takeover.epoch(),
            takeover.spent().entrySet().stream()
                .map(step -> step.getKey().label() + ":" + step.getValue().toMillis() + "ms")
                .collect(Collectors.joining(",")));
      }
    }
  }

  private static void tellAlone(NodeStatus before, NodeStatus now) {
    for (NodeRecord.CellRecord cell : now.self().cells()) {
      boolean was =
          before.self().cell(cell.gateway()).filter(before::servesWithoutCoordination).isPresent();
      if (!was && now.servesWithoutCoordination(cell)) {
        log.warn(
            "Kept the session without coordination gateway={} epoch={}",
            cell.gateway(),
            cell.epoch());
      }
    }
  }

  /** Without a quorum, the log is the only history. */
  private static void tellHeld(NodeRecord before, NodeRecord now) {
    for (NodeRecord.CellRecord cell : now.cells()) {
      for (Prohibition held : cell.held()) {
        if (before.cell(cell.gateway()).filter(was -> was.held().contains(held)).isEmpty()) {
          log.info(
              "Accepted a prohibition gateway={} command={} operator={} request={}",
              held.gateway(),
              held.kind().command(),
              held.operator(),
              held.requestId());
        }
      }
    }
  }

  private NodeStatus shown(NodeRecord self, Now now) {
    return StatusView.of(
        cluster,
        seen,
        state,
        routine,
        self,
        loginProgress,
        configuredPeers,
        servers.latest(),
        installation.get(),
        failuresMax(),
        lastPass,
        passes,
        now);
  }

  private void progress(GatewayId gateway, String line) {
    if (line.isEmpty()) {
      loginProgress.remove(gateway);
    } else {
      loginProgress.put(gateway, line);
    }
  }

  /** Takes in what the configuration refers to and this node cannot use. Any thread. */
  public void inputsChecked(ImmutableList<UnusableInput> unusable) {
    mailbox.post(new Observation.InputsChecked(unusable));
  }

  /** Takes in that the configuration file now allows other nodes. Any thread. */
  public void growthConfigured() {
    mailbox.post(new Observation.GrowthConfigured());
  }

  /** Any thread. The cell's drivers must have that state already. */
  public void stateAdded(GatewayId gateway, EngineSettings.State state) {
    mailbox.post(new Observation.StateAdded(gateway, state));
  }

  /** Takes in what a try of the gateway's source of expected positions found. Any thread. */
  public void booksRead(GatewayId gateway, BooksState books) {
    mailbox.post(new Observation.BooksRead(gateway, books));
  }

  /** Asks the loop to give everything up cleanly and to end. Any thread. */
  public void stop() {
    mailbox.post(new Observation.StopRequested());
  }

  /**
   * Whether the loop has ended and every gateway is surely stopped: only then may the coordination
   * session be closed, since its end lets another node log in. Any thread.
   */
  public boolean fenced() {
    return fenced;
  }

  @Override
  public NodeStatus status() {
    return status;
  }

  @Override
  public ImmutableList<ServerView> freshServers() {
    return servers.fresh();
  }

  @Override
  public Subscription subscribe(Consumer<NodeStatus> listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  @Override
  public CompletableFuture<CommandAnswer> submit(Command command) {
    long call = calls.number();
    CompletableFuture<CommandAnswer> answer = calls.command(call);
    mailbox.post(new Observation.CommandReceived(call, command));
    return answer;
  }

  @Override
  public void hold(ImmutableList<Prohibition> prohibitions) {
    mailbox.post(new Observation.ProhibitionsLearned(prohibitions, /* saved= */ false));
  }

  @Override
  public boolean provideCode(GatewayId gateway, Secret code) {
    if (!status.codeRequested().containsKey(gateway)) {
      return false;
    }
    effects.provideCode(gateway, code);
    return true;
  }

  @Override
  public CompletableFuture<Epoch> relinquish(NodeId from, GatewayId gateway, Epoch epoch) {
    long call = calls.number();
    CompletableFuture<Epoch> answer = calls.relinquishment(call);
    mailbox.post(new Observation.RelinquishRequested(call, from, gateway, epoch));
    return answer;
  }

  @Override
  public ImmutableList<Discrepancy> discrepancies(GatewayId gateway) {
    return effects.discrepancies(gateway);
  }

  @Override
  public byte[] picture(GatewayId gateway) throws DriverException {
    return effects.picture(gateway);
  }

  @Override
  public WindowDesk windows(GatewayId gateway) throws DriverException {
    WindowDesk desk = windows.get(gateway);
    if (desk == null) {
      throw DriverException.permanentError(
          "Gateway "
              + gateway
              + " has no windows on this node: only the driver ib-gateway has any");
    }
    return desk;
  }

  /** Whether this node holds an epoch of the gateway, and its lease runs at this instant. */
  public boolean leads(GatewayId gateway) {
    return guard.leads(gateway);
  }

  private WindowDesk desk(GatewayId gateway, ProgramWindows shown) {
    return new WindowDesk(
        gateway,
        shown,
        () -> guard.leased(gateway),
        clocks::monotonic,
        (epoch, operator, line) -> recordCommand(gateway, epoch, operator, line));
  }

  @Override
  public RestartDesk restarts(GatewayId gateway) throws DriverException {
    RestartDesk desk = restarts.get(gateway);
    if (desk == null) {
      throw DriverException.permanentError("this node does not have the gateway " + gateway);
    }
    return desk;
  }

  private RestartDesk restartDesk(CellDrivers cell) {
    return new RestartDesk(
        cell.id(),
        cell.gateway(),
        cell.secondFactor(),
        () -> guard.leased(cell.id()),
        () ->
            Optional.of(status)
                .filter(NodeStatus::connected)
                .flatMap(now -> now.records(cell.id())),
        clocks::now,
        (epoch, operator, line) -> recordCommand(cell.id(), epoch, operator, line));
  }

  private void recordCommand(GatewayId gateway, Epoch epoch, String operator, String line) {
    effects.record(
        gateway,
        new HistoryEntry(
            clocks.now().wall(),
            status.self().node(),
            epoch,
            HistoryKind.COMMAND.text(),
            operator,
            line));
  }

  @Override
  public Holdings holdings(GatewayId gateway) throws DriverException {
    return effects.desk(gateway).holdings(() -> guard.leased(gateway));
  }

  @Override
  public Cancellation cancelOrders(GatewayId gateway, String operator, String reason)
      throws DriverException {

    BiConsumer<Epoch, String> history =
        (epoch, line) -> recordCommand(gateway, epoch, operator, line);
    return effects
        .desk(gateway)
        .cancel(() -> guard.leased(gateway), () -> isHalted(gateway), reason, history);
  }

  private boolean isHalted(GatewayId gateway) {
    return status
        .records(gateway)
        .filter(records -> records.directives().value().tradingHalted())
        .isPresent();
  }

  /** How many orders of one of this node's gateways came to this by {@link #cancelOrders}. */
  public long cancellations(GatewayId gateway, Cancellation.Outcome outcome) {
    return effects.cancellations(gateway, outcome);
  }

  @Override
  public void recordDeployment(GatewayId gateway, String operator, String sentence)
      throws DriverException {
    Epoch epoch =
        status
            .records(gateway)
            .flatMap(records -> records.claim().value())
            .map(Claim::epoch)
            .orElse(Epoch.NONE);
    coordination.record(
        gateway,
        new HistoryEntry(
            clocks.now().wall(),
            status.self().node(),
            epoch,
            HistoryKind.DEPLOYMENT.text(),
            operator,
            sentence));
  }

  @Override
  public ImmutableList<HistoryEntry> history(GatewayId gateway, int limit) throws DriverException {
    return coordination.history(gateway, limit);
  }

  @Override
  public InterruptionRecord interruptions(GatewayId gateway) throws DriverException {
    InterruptionRecorder recorder = recorders.get(gateway);
    if (recorder == null) {
      throw DriverException.permanentError("this node does not have the gateway " + gateway);
    }
    return recorder.record(status);
  }

  @Override
  public ImmutableList<Drill> pastDrills(GatewayId gateway, int limit) throws DriverException {
    return coordination.pastDrills(gateway, limit);
  }

  @Override
  public void close() {
    // Otherwise a successor waits for the end of this node's session.
    if (status.self().cells().stream().allMatch(cell -> cell.phase() == Phase.STANDBY)) {
      recorders.values().forEach(InterruptionRecorder::saveAll);
    }
    recorders.values().forEach(InterruptionRecorder::close);
    servers.close();
    effects.close();
    journal.close();
  }
}
