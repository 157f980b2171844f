package io.understudy.node.sim;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.engine.EngineSettings.AfterCrash;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StoppedServices;
import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The engine of one gateway on all machines, its orders at IBKR, and its judge. Everything here
 * draws from a stream of its own, so runs without engines are not touched.
 */
final class Engines {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  /** With one seed in so many, the state is declared only after the engine's first start. */
  private static final int LATE_STATE_EVERY = 50;

  /**
   * The content of the folders.
   *
   * @param write names the last write; 0 for empty folders
   * @param orders the number of the last order, which the engine records before it sends it
   */
  record Content(long write, int orders) {
    static final Content EMPTY = new Content(0, 0);
  }

  record Snapshot(StateStamp stamp, Content content) {}

  /** One machine's part, which outlives its daemon. */
  static final class Host {
    final Machine machine;
    Optional<Instance> instance = Optional.empty();
    Content live = Content.EMPTY;
    Optional<StateStamp> liveStamp = Optional.empty();
    Content stamped = Content.EMPTY;

    /** What a loss of power leaves of the live folders. */
    Content synced = Content.EMPTY;

    Instant stampedAt = Instant.EPOCH;
    boolean offers;
    boolean emptied;
    boolean rebooted;
    Optional<Host> follows = Optional.empty();
    Optional<Snapshot> copy = Optional.empty();

    /** What its agent says after its owner's `docker compose down`, until the next start. */
    Optional<ComposeAct> down = Optional.empty();

    /** What its agent says of stopped services; empty before its first start. */
    Optional<StoppedServices.Report> stopped = Optional.empty();

    Host(Machine machine) {
      this.machine = machine;
    }
  }

  /** A process of the engine. */
  static final class Instance {
    final Daemon starter;
    final Epoch epoch;
    long endsAt = Long.MAX_VALUE;
    boolean awaitsOrder;
    boolean canBePaused = true;

    Instance(Daemon starter, Epoch epoch) {
      this.starter = starter;
      this.epoch = epoch;
    }
  }

  private final World world;
  private final Cluster cluster;
  private final GatewayId gateway;
  private final Chance chance;
  private final double trouble;
  private final Map<NodeId, Host> hosts = new TreeMap<>();
  private Optional<Instance> newest = Optional.empty();
  private long sequence;
  private long stalledUntil;
  private long writes;
  private long newestWrite;
  private int orders;
  private boolean diskWasLost;
  private boolean mended;
  private boolean stubborn;
  private Epoch overruledUnder = Epoch.NONE;
  private Epoch forcedUnder = Epoch.NONE;

  /** The epoch of the owner's last `down`, until an operator has asked for a start. */
  private Optional<Epoch> downUnder = Optional.empty();

  private boolean downWasRecorded;
  private boolean awaitsState;

  /** Those that were started without the state, and have not found it yet. */
  private final List<Daemon> unaware = new ArrayList<>();

  private final OwnerStops stops = new OwnerStops();

  Engines(World world, Cluster cluster, GatewayId gateway, long seed) {
    this.world = world;
    this.cluster = cluster;
    this.gateway = gateway;
    chance = world.chance("engine " + gateway, 0);
    trouble = chance.of(0.2) ? 0 : 0.002 * chance.below(100);
    cluster.hosts().forEach(machine -> hosts.put(machine.id(), new Host(machine)));
    awaitsState = Math.floorMod(seed, LATE_STATE_EVERY) == 25 && state().isPresent();
    if (chance.of(0.3) && !awaitsState) {
      newestWrite = ++writes;
      host(cluster.hosts().getFirst()).live = new Content(newestWrite, 0);
    }
    work(chance.between(2 * World.SECOND, 60 * World.SECOND));
  }

  /** The settings of a cell with an engine, whose relay other nodes could reach. */
  static CellSettings declared(World world, CellSettings cell, ImmutableSet<NodeId> nodes) {
    Chance chance = world.chance("engine settings " + cell.gateway(), 0);
    EngineSettings.State state =
        new EngineSettings.State(
            Duration.ofSeconds(15),
            chance.of(0.75)
                ? AfterCrash.IF_CURRENT
                : chance.of(0.5) ? AfterCrash.ALWAYS : AfterCrash.NEVER,
            nodes);
    boolean stateful = chance.of(0.85);
    return cell.withRelay(Optional.of("relay:1"))
        .withEngine(
            Optional.of(
                new EngineSettings(
                    STOP_TIMEOUT, chance.of(0.5), 5, Optional.of(state).filter(_ -> stateful))));
  }

  Host host(Machine machine) {
    return Objects.requireNonNull(hosts.get(machine.id()));
  }

  Chance chance() {
    return chance;
  }

  /** Whether something goes wrong now. */
  boolean fails() {
    return !mended && chance.of(trouble);
  }

  /** An operator tells the leader of that epoch to start the engine: the second time with force. */
  boolean overrule(Epoch epoch) {
    boolean force = overruledUnder.equals(epoch);
    overruledUnder = Comparators.max(overruledUnder, epoch);
    forcedUnder = force ? epoch : forcedUnder;
    downUnder = Optional.empty();
    stops.overrule();
    return force;
  }

  OwnerStops stops() {
    return stops;
  }

  /**
   * Where the newest instance runs, unless an operator's order to start may still be on its way.
   */
  Optional<Host> ownersHost() {
    return hosts.values().stream()
        .filter(host -> runs(host) && host.instance.equals(newest))
        .filter(_ -> newest.orElseThrow().epoch.isAfter(overruledUnder))
        .findFirst();
  }

  /** Not where an operator's order to start may still be on its way. */
  void takeDown(Machine machine) {
    Host host = host(machine);
    if (runs(host)
        && host.instance.equals(newest)
        && newest.orElseThrow().epoch.isAfter(overruledUnder)) {
      Instance instance = newest.orElseThrow();
      world.note(() -> machine.id() + " has its engine's project taken down");
      instance.endsAt = world.now();
      host.down =
          Optional.of(new ComposeAct(ComposeAct.Kind.DOWN, instance.epoch, machine.now().wall()));
      downUnder = Optional.of(instance.epoch);
      downWasRecorded = false;
    }
  }

  void outlastNextStop() {
    stubborn = true;
  }

  void mend() {
    stubborn = false;
    mended = true;
  }

  private Optional<EngineSettings.State> state() {
    return cluster.cell(gateway).engine().orElseThrow().state();
  }

  /** The settings for a daemon that starts now. */
  CellSettings configured(CellSettings cell) {
    return awaitsState
        ? cell.withEngine(
            cell.engine()
                .map(each ->
                    new EngineSettings(
                        each.stopTimeout(),
                        each.restartAfterReset(),
                        each.restartsPerHourMax(),
                        Optional.empty())))
        : cell;
  }

  void started(Daemon daemon) {
    if (awaitsState) {
      unaware.add(daemon);
    }
  }

  boolean knowsState(Daemon daemon) {
    return state().isPresent() && !unaware.contains(daemon);
  }

  /** As `apply` does it: the standbys come first. */
  private void declareState(Daemon leader) {
    awaitsState = false;
    for (Daemon daemon : List.copyOf(unaware)) {
      daemon.later(
          daemon == leader ? chance.millis(100, 8_000) : chance.millis(1, 100),
          () -> {
            unaware.remove(daemon);
            daemon.observe(new Observation.StateAdded(gateway, state().orElseThrow()));
          });
    }
  }

  // ---- the processes

  boolean runs(Host host) {
    host.instance = host.instance.filter(instance -> world.now() < instance.endsAt);
    return host.instance.isPresent();
  }

  /** Some take their time, and a few outlast the killing. */
  void stop(Host host) {
    long takes =
        stubborn || fails()
            ? chance.millis(10_000, 60_000)
            : chance.millis(10, chance.of(0.3) ? 9_000 : 500);
    stubborn = false;
    host.instance
        .filter(instance -> instance.endsAt == Long.MAX_VALUE)
        .ifPresent(instance -> instance.endsAt = world.now() + takes);
  }

  /** Its engine is told to stop; now and then the holder gets a new disk. */
  void daemonEnded(Machine machine) {
    Host host = host(machine);
    stop(host);
    boolean holder =
        cluster
            .ensemble()
            .engine(gateway)
            .filter(one -> one.stamped() && one.node().equals(machine.id()))
            .isPresent();
    if (holder && host.live.write() > 0 && chance.of(0.1) && !mended) {
      world.note(() -> machine.id() + " finds the engine's folders empty");
      diskWasLost = true;
      host.instance = Optional.empty();
      host.live = Content.EMPTY;
      host.emptied = true;
    } else if (holder && fails()) {
      replaceDisk(machine);
    }
    // Now and then its copier was down too.
    if (chance.of(0.3)) {
      host(machine).offers = false;
      host(machine).follows = Optional.empty();
    }
  }

  void replaceDisk(Machine machine) {
    world.note(() -> machine.id() + " loses the engine's disk");
    diskWasLost = true;
    host(machine).offers = false;
    hosts.put(machine.id(), new Host(machine));
  }

  /** The engine ends at once, and the writes that were not on disk yet are gone. */
  void losePower(Machine machine) {
    Host host = host(machine);
    boolean ran = runs(host) && host.instance.equals(newest);
    host.instance = Optional.empty();
    host.follows = Optional.empty();
    host.rebooted |= host.offers && !host.liveStamp.orElseThrow().last();
    host.offers = false;
    if (!ran || !host.rebooted || host.synced.write() <= 0) {
      return;
    }
    world.note(() -> machine.id() + " falls back from " + host.live + " to " + host.synced);
    host.live = host.synced;
    // Without a standby in step, nothing better is promised than on one machine.
    if (cluster.ensemble().engine(gateway).filter(holder -> !holder.inStep().isEmpty()).isEmpty()) {
      orders = Math.min(orders, host.live.orders());
    }
  }

  private void work(long pauseMax) {
    world.after(
        chance.between(0, pauseMax),
        () -> {
          actNow();
          work(pauseMax);
        });
  }

  void actNow() {
    hosts.values().stream().filter(host -> runs(host) && !host.machine.asleep()).forEach(this::act);
  }

  private void act(Host host) {
    Instance instance = host.instance.orElseThrow();
    if (fails()) {
      instance.endsAt = world.now();
      return;
    }
    boolean places = reaches(host).isPresent() && !instance.awaitsOrder && chance.of(0.5);
    write(host, host.live.orders() + (places ? 1 : 0));
    if (places) {
      instance.awaitsOrder = true;
      int number = host.live.orders();
      Daemon through = reaches(host).orElseThrow();
      through
          .edges()
          .engine(gateway)
          .hold(() -> {
            instance.awaitsOrder = false;
            if (reaches(host).equals(Optional.of(through))
                && through.edges().relayOpen(gateway).equals(Optional.of(instance.epoch))) {
              world.note(() -> gateway + " order " + number);
              orders = number;
            }
          });
    }
  }

  /** An engine also writes what no order shows, above all when it is told to stop. */
  void write(Host host, int placed) {
    host.live = new Content(++writes, placed);
    host.emptied = false;
    world.after(chance.millis(20, 3_000), () -> hosts.values().forEach(other -> copy(other, host)));
    if (host.instance.equals(newest)) {
      newestWrite = writes;
    }
  }

  // ---- the copiers

  /** The nodes that follow this one, or the one that it follows. */
  ImmutableSet<NodeId> linked(Host host) {
    return hosts.values().stream()
        .filter(other -> follows(other, host) || follows(host, other))
        .map(other -> other.machine.id())
        .collect(ImmutableSet.toImmutableSet());
  }

  boolean follows(Host follower, Host source) {
    return follower.follows.equals(Optional.of(source))
        && source.offers
        && !source.emptied
        && cluster.reaches(follower.machine, source.machine);
  }

  /** Whether the follower has the source's present state afterwards. */
  boolean copy(Host follower, Host source) {
    if (!follows(follower, source) || world.now() < stalledUntil) {
      return false;
    }
    StateStamp offer = source.liveStamp.orElseThrow();
    boolean current =
        follower
            .copy
            .filter(has ->
                has.content().equals(source.live) && has.stamp().epoch().equals(offer.epoch()))
            .filter(has -> has.stamp().sequence() >= offer.sequence())
            .isPresent();
    if (!current) {
      StateStamp next = new StateStamp(offer.epoch(), ++sequence, stampTime(source), false);
      boolean last = offer.last() && source.live.equals(source.stamped);
      follower.copy = Optional.of(new Snapshot(last ? offer : next, source.live));
    }
    return true;
  }

  boolean lend(Host standby, Host holder) {
    standby.follows = Optional.empty();
    holder.copy = standby.copy.or(() -> holder.copy);
    return standby.copy.isPresent();
  }

  StateStamp stamp(Host host, Effect.TakeSnapshot take) {
    if (runs(host) && !host.instance.orElseThrow().canBePaused) {
      throw new PromiseBroken(
          Promise.NO_WORSE_THAN_REBOOT,
          host.machine.id() + " copies the state of an engine that it cannot pause");
    }
    host.stamped = host.live;
    host.synced = host.live;
    return new StateStamp(take.epoch(), ++sequence, stampTime(host), take.last());
  }

  /** A copier lets no time go back. */
  private static Instant stampTime(Host host) {
    host.stampedAt = Comparators.max(host.stampedAt.plusMillis(1), host.machine.now().wall());
    return host.stampedAt;
  }

  /** For some time no copy arrives, although the copiers seem to be linked. */
  void stallCopies() {
    stalledUntil = world.now() + chance.millis(500, 30_000);
  }

  /** The daemon whose gateway an order from that host would reach now. */
  private Optional<Daemon> reaches(Host host) {
    return host.machine
        .daemon()
        .flatMap(own ->
            own.route(gateway)
                .map(route -> cluster.machine(route.node()).daemon())
                .orElse(Optional.of(own)))
        .filter(daemon -> daemon.edges().forwards(gateway) && !daemon.machine().frozen())
        .filter(daemon -> daemon.leaseRunsInTrueTime() || daemon.alone(gateway));
  }

  // ---- the judge

  /** After every event: whose order would reach IBKR at this instant. */
  void check() {
    stops.check(() -> cluster.ensemble().engine(gateway));
    downWasRecorded |=
        downUnder.isPresent()
            && cluster
                .ensemble()
                .engine(gateway)
                .filter(holder -> holder.downAt().isPresent())
                .isPresent();
    for (Host host : hosts.values()) {
      if (runs(host)) {
        Instance instance = host.instance.orElseThrow();
        reaches(host).ifPresent(through -> mustBeTheOne(instance, through));
      }
    }
  }

  private void mustBeTheOne(Instance instance, Daemon through) {
    cluster.judge().checks(Promise.SINGLE_ENGINE);
    if (instance.starter != through
        || !through.edges().relayOpen(gateway).equals(Optional.of(instance.epoch))) {
      throw new PromiseBroken(
          Promise.SINGLE_ENGINE,
          "the engine of epoch %s on %s reaches IBKR through the gate of epoch %s on %s"
              .formatted(
                  instance.epoch,
                  instance.starter.id(),
                  through.cell(gateway).epoch(),
                  through.id()));
    }
  }

  void start(Daemon daemon, Effect.StartEngine start) {
    Host host = host(daemon.machine());
    world.note(() -> daemon.id() + " " + start + " on " + host.live);
    if (runs(host)) {
      throw new PromiseBroken(Promise.SINGLE_ENGINE, daemon.id() + " starts a second instance");
    }
    if (!daemon.leaseRunsInTrueTime() && !daemon.alone(gateway)) {
      // Its clock stood still: this instance is an old one from its first moment.
      host.instance = Optional.of(new Instance(daemon, start.epoch()));
      return;
    }
    // A leader that is lost before it could record it takes the owner's decision with it.
    if (downUnder.filter(epoch -> downWasRecorded || epoch.equals(start.epoch())).isPresent()) {
      throw new PromiseBroken(
          Promise.STOP_MEANS_STOP, daemon.id() + " starts an engine that its owner has taken down");
    }
    downUnder = Optional.empty();
    host.down = Optional.empty();
    stops.start(host, start);
    if (knowsState(daemon)) {
      mustBeCurrent(daemon, host.live, start, state().orElseThrow());
    }
    host.instance = Optional.of(new Instance(daemon, start.epoch()));
    host.instance.orElseThrow().canBePaused = knowsState(daemon);
    if (awaitsState) {
      declareState(daemon);
    }
    newest = host.instance;
    write(host, Math.max(orders, host.live.orders()));
  }

  private void mustBeCurrent(
      Daemon daemon, Content live, Effect.StartEngine start, EngineSettings.State state) {
    cluster.judge().checks(Promise.NEWEST_STATE);
    // An operator's choice may be carried out under a later epoch.
    Epoch last = newest.map(instance -> instance.epoch).orElse(Epoch.NONE);
    boolean overruled = overruledUnder.isAfter(last);
    boolean filesElsewhere = hosts.values().stream().anyMatch(this::hasFiles);
    if (live.write() == 0
        && filesElsewhere
        && !forcedUnder.isAfter(last)
        && state.afterCrash() != AfterCrash.ALWAYS) {
      throw new PromiseBroken(
          Promise.NEWEST_STATE,
          daemon.id() + " starts the engine on nothing, although another node has files");
    }
    if (start.clean() && live.write() != newestWrite && !overruled) {
      throw new PromiseBroken(
          Promise.NEWEST_STATE,
          daemon.id() + " calls " + live + " clean, but the newest write is " + newestWrite);
    }
    if (state.afterCrash() == AfterCrash.NEVER
        && !start.clean()
        && !overruled
        && last.isAfter(Epoch.NONE)
        && start.epoch().isAfter(last)
        && !overruledUnder.equals(start.epoch())) {
      throw new PromiseBroken(
          Promise.NEWEST_STATE, daemon.id() + " starts it although it never should");
    }
    cluster.judge().checks(Promise.NO_WORSE_THAN_REBOOT);
    if (live.orders() < orders && !overruled && state.afterCrash() != AfterCrash.ALWAYS) {
      throw new PromiseBroken(
          Promise.NO_WORSE_THAN_REBOOT,
          daemon.id() + " starts the engine on " + live + ", but it has placed " + orders);
    }
  }

  /** A node that is configured alone may never have heard of the one with the copy. */
  private boolean hasFiles(Host host) {
    return host.live.write() > 0
        || (!cluster.beganAlone()
            && host.copy.filter(copy -> copy.content().write() > 0).isPresent());
  }

  /** A switchover that is not forced leaves nothing behind. */
  void switchesOver(Daemon daemon) {
    Host own = host(daemon.machine());
    Optional<Host> target =
        daemon
            .switchover(gateway)
            .filter(order -> !order.force())
            .map(order -> host(cluster.machine(order.target())));
    boolean ranHere =
        newest
            .filter(instance ->
                instance.starter == daemon && instance.epoch.equals(daemon.cell(gateway).epoch()))
            .isPresent();
    if (target.isEmpty() || !ranHere || diskWasLost) {
      return;
    }
    cluster.judge().checks(Promise.NEWEST_STATE);
    if (runs(own)) {
      throw new PromiseBroken(
          Promise.NEWEST_STATE, daemon.id() + " hands over while its engine runs");
    }
    boolean there =
        target.orElseThrow().copy.filter(copy -> copy.content().equals(own.live)).isPresent();
    if (knowsState(daemon) && !there) {
      throw new PromiseBroken(
          Promise.NEWEST_STATE, daemon.id() + " hands over before its state has arrived");
    }
  }
}
