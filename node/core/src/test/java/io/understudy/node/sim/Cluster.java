package io.understudy.node.sim;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.understudy.node.core.drill.DrillSettings;
import io.understudy.node.core.leadership.LeaseTimings;
import io.understudy.node.core.login.LoginBudget;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.ports.ComparisonSettings;
import io.understudy.node.core.ports.ComparisonSettings.OnDifference;
import io.understudy.node.core.ports.NodeSettings;
import io.understudy.node.core.ports.Observation;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** A cluster drawn by chance: its machines, usernames, ensemble, and who watches over it. */
final class Cluster {
  private static final int[] SESSION_TIMEOUTS = {2, 4, 6, 6, 6, 10, 20, 30, 60};

  /** The share of runs in which no probe of a peer is late; see {@link Probes}. */
  private static final double PROBES_ON_TIME = 1.0 / 6;

  /** The share of runs in which no gateway has ever logged in. */
  private static final double NEW = 1.0 / 8;

  /** The share of runs with drills. */
  private static final double DRILLING = 1.0 / 10;

  /**
   * The share of runs with the default interval between renewals. The others have T/6, as a user
   * may configure: the safety margin then hides fewer mistakes, and a run takes fewer passes.
   */
  private static final double RENEWING_BY_DEFAULT = 1.0 / 3;

  /** The share of the runs with engines that have only {@link EngineFaults}. */
  private static final double ABOUT_ENGINE = 0.7;

  /** One seed in so many begins with a single node. */
  private static final int ALONE_EVERY = 8;

  /** The share of those runs in which a second node joins. */
  private static final double GROWING = 0.75;

  private static final ImmutableList<String> GATEWAYS = ImmutableList.of("live", "paper", "test");
  private static final ImmutableList<SecondFactorKind> SECOND_FACTORS =
      ImmutableList.of(
          SecondFactorKind.TOTP,
          SecondFactorKind.TOTP,
          SecondFactorKind.TOTP,
          SecondFactorKind.NONE,
          SecondFactorKind.PUSH,
          SecondFactorKind.OPERATOR);

  private final World world;
  private final Judge judge;
  private final Passwords passwords;
  private final Coverage coverage;
  private final Ensemble ensemble;
  private final LeaseTimings lease;
  private final boolean manualTakeover;
  private final Chance keys;
  private final boolean keysDiffer;
  private final boolean probesOnTime;
  private final boolean drilling;
  private final boolean aboutEngine;
  private final ImmutableList<CellSettings> cells;
  private final ImmutableMap<GatewayId, CellSettings> cellById;
  private final ImmutableMap<GatewayId, Username> usernames;
  private final boolean beganAlone;
  private final Chance growth;
  private final ImmutableList<Machine> hosts;
  private ImmutableList<Machine> machines;
  private final ImmutableMap<NodeId, Machine> machineById;
  private final Map<GatewayId, Engines> engines = new TreeMap<>();
  private int lives;
  private long transitions;
  private BiConsumer<Machine, Long> transitioned = (_, _) -> {};
  private BiConsumer<Machine, Long> decisive = (_, _) -> {};

  /** The login page is not the page we know. */
  boolean pageChanged;

  Cluster(World world, Coverage coverage, Plan plan) {
    this.world = world;
    this.coverage = coverage;
    judge = new Judge(world, this);
    passwords = new Passwords(world, this);
    Chance chance = world.chance("cluster", 0);
    aboutEngine = plan.engines() && world.chance("about the engine", 0).of(ABOUT_ENGINE);
    Duration sessionTimeout =
        plan.cells().isPresent() || aboutEngine
            ? Duration.ofSeconds(6)
            : Duration.ofSeconds(SESSION_TIMEOUTS[chance.below(SESSION_TIMEOUTS.length)]);
    lease =
        plan.cells().isPresent() || world.chance("renewing", 0).of(RENEWING_BY_DEFAULT)
            ? LeaseTimings.of(sessionTimeout)
            : renewingSeldom(LeaseTimings.of(sessionTimeout));
    manualTakeover = plan.manualTakeover();
    keys = world.chance("takeover keys", 0);
    keysDiffer = keys.of(0.5);
    probesOnTime = hasProbesOnTime(plan.seed()) || (manualTakeover && keys.of(0.3));
    drilling = plan.cells().isEmpty() && world.chance("drilling", 0).of(DRILLING);
    int nodes = chance.of(0.6) ? 2 : 3 + chance.below(3);
    int gateways = chance.of(0.65) || aboutEngine ? 1 : 2 + chance.below(2);
    ImmutableList<CellSettings> plain =
        plan.cells().isPresent()
            ? IntStream.rangeClosed(1, plan.cells().getAsInt())
                .mapToObj(i -> usual(new GatewayId("g%04d".formatted(i))))
                .collect(ImmutableList.toImmutableList())
            : IntStream.range(0, gateways)
                .mapToObj(i -> cellSettings(chance, new GatewayId(GATEWAYS.get(i)), plan.tools()))
                .collect(ImmutableList.toImmutableList());
    beganAlone = plan.nodes().isEmpty() && beginsAlone(plan.seed());
    ImmutableSet<NodeId> first =
        IntStream.range(0, beganAlone ? 1 : plan.nodes().orElse(nodes))
            .mapToObj(Cluster::nodeId)
            .collect(ImmutableSet.toImmutableSet());
    cells =
        plain.stream()
            .map(cell -> plan.engines() ? Engines.declared(world, cell, first) : cell)
            .map(cell ->
                plan.weeklyWindow()
                    ? cell.withMaintenance(ImmutableList.of(WeeklyWindow.WINDOW))
                    : cell)
            .map(cell ->
                cell.withReadsInComparison(
                        plan.gateRules()
                            && cell.comparisons().onDifference() == OnDifference.REFUSE_ORDERS)
                    .withReadsInHalt(plan.gateRules() && plan.seed() % 3 != 0))
            .collect(ImmutableList.toImmutableList());
    cellById = Maps.uniqueIndex(cells, CellSettings::gateway);
    usernames =
        cells.stream()
            .collect(
                ImmutableMap.toImmutableMap(
                    CellSettings::gateway,
                    cell -> new Username(world, cell.gateway(), cell.secondFactor())));
    ensemble = new Ensemble(world, judge, sessionTimeout, ImmutableList.copyOf(usernames.keySet()));
    if (plan.cells().isPresent() || !world.chance("new cluster", 0).of(NEW)) {
      ensemble.useBefore();
    }
    growth = world.chance("growth", 0);
    int grown = growth.of(GROWING) ? 2 : 1;
    hosts =
        IntStream.range(0, beganAlone ? grown : plan.nodes().orElse(nodes))
            .mapToObj(i -> newMachine(nodeId(i), i))
            .collect(ImmutableList.toImmutableList());
    machines = beganAlone ? hosts.subList(0, 1) : hosts;
    machineById = Maps.uniqueIndex(hosts, Machine::id);
    if (plan.engines()) {
      cells.forEach(cell ->
          engines.put(cell.gateway(), new Engines(world, this, cell.gateway(), plan.seed())));
    }
  }

  static boolean beginsAlone(long seed) {
    return Math.floorMod(seed + 2, ALONE_EVERY) == 0;
  }

  static boolean hasProbesOnTime(long seed) {
    return Chance.of(seed, "watching", 0).of(PROBES_ON_TIME);
  }

  private static NodeId nodeId(int number) {
    return new NodeId("node-" + (char) ('a' + number));
  }

  Optional<Engines> engines(GatewayId gateway) {
    return Optional.ofNullable(engines.get(gateway));
  }

  Iterable<Engines> engines() {
    return engines.values();
  }

  /**
   * A second node joins a single one, which is often cut off from the servers just then.
   *
   * @param whenCut what else begins with that cut
   */
  void growWithin(long troubled, Nemesis nemesis, Runnable whenCut) {
    if (machines.size() == hosts.size()) {
      return;
    }
    world.after(
        growth.between(troubled / 20, troubled / 2),
        () -> {
          world.note(() -> "the cluster grows");
          addOtherHosts();
          if (growth.of(0.5)) {
            nemesis.link(hosts.getFirst(), Link.CUT, growth);
            whenCut.run();
          } else if (manualTakeover()) {
            // Its owner may replace it before it has ever seen the standby.
            Machine first = hosts.getFirst();
            first.lineDies();
            world.after(growth.between(30 * World.SECOND, 120 * World.SECOND), first::lineReturns);
          }
        });
  }

  /** The judge checks after each event. */
  void runUntil(long time) {
    while (world.step(time)) {
      judge.check();
    }
  }

  /** Starts the daemons beside the first one, which learns that it is not alone. */
  void addOtherHosts() {
    machines = hosts;
    hosts.getFirst().daemon().ifPresent(run -> run.observe(new Observation.GrowthConfigured()));
    hosts.stream().skip(1).forEach(this::start);
  }

  boolean aboutEngine() {
    return aboutEngine;
  }

  boolean beganAlone() {
    return beganAlone;
  }

  boolean manualTakeover() {
    return manualTakeover;
  }

  /** While the owner changes the key, nodes differ in it. */
  private ImmutableList<CellSettings> configuredCells() {
    return manualTakeover && (!keysDiffer || keys.of(0.7))
        ? cells.stream()
            .map(cell -> cell.withManualTakeover(true))
            .collect(ImmutableList.toImmutableList())
        : cells;
  }

  /** After the growth a daemon may still be told that it is alone, as after a rollback. */
  private boolean configuredAlone() {
    return beganAlone && (machines.size() == 1 || growth.of(0.4));
  }

  private static LeaseTimings renewingSeldom(LeaseTimings usual) {
    return new LeaseTimings(
        usual.sessionTimeout(),
        usual.sessionTimeout().dividedBy(6),
        usual.safetyMargin(),
        usual.selfFenceLead());
  }

  private static CellSettings cellSettings(Chance chance, GatewayId gateway, boolean byTool) {
    return new CellSettings(
            gateway,
            SECOND_FACTORS.get(chance.below(SECOND_FACTORS.size())),
            chance.of(0.7)
                ? CellSettings.CompetingPolicy.RETAKE
                : CellSettings.CompetingPolicy.YIELD,
            chance.of(0.8),
            Duration.ofSeconds(5 + chance.below(15)),
            Duration.ofMillis(500 + chance.below(3_500)),
            budget(1 + chance.below(4), 1 + chance.below(5), byTool),
            3,
            ImmutableList.of(),
            DrillSettings.DEFAULT.withMeans(true, true))
        .withComparisons(comparisons(chance.of(0.7), chance.below(300)));
  }

  private static LoginBudget budget(int failuresMax, int backoff, boolean byTool) {
    return new LoginBudget(
        failuresMax,
        Duration.ofSeconds(backoff),
        Duration.ofSeconds(6),
        byTool,
        byTool ? Math.min(backoff, 3) : 0);
  }

  private static ComparisonSettings comparisons(boolean explainedOpens, long seconds) {
    OnDifference policy =
        seconds % 2 == 0
            ? OnDifference.SHUT
            : seconds % 10 == 1 ? OnDifference.ALERT : OnDifference.REFUSE_ORDERS;
    return new ComparisonSettings(explainedOpens, policy, Duration.ofSeconds(seconds));
  }

  /** The product's defaults, with a probe of the gateway every five seconds. */
  private static CellSettings usual(GatewayId gateway) {
    return new CellSettings(
        gateway,
        SecondFactorKind.TOTP,
        CellSettings.CompetingPolicy.RETAKE,
        true,
        Duration.ofSeconds(60),
        Duration.ofSeconds(5),
        LoginBudget.DEFAULT,
        3,
        ImmutableList.of(),
        DrillSettings.DEFAULT);
  }

  private Machine newMachine(NodeId id, int number) {
    return new Machine(
        world,
        id,
        world.chance("machine", number),
        machine ->
            usernames.values().stream()
                .collect(
                    ImmutableMap.toImmutableMap(
                        username -> username.gateway,
                        username -> new GatewayProgram(world, machine, username))));
  }

  /** Whether each probe of a peer leaves at once. */
  boolean probesOnTime() {
    return probesOnTime;
  }

  /** Whether drills are practised in this run. */
  boolean drilling() {
    return drilling;
  }

  /** A cell of that machine has changed its phase. */
  void transitioned(Machine machine) {
    transitions++;
    transitioned.accept(machine, machine.nextTransition());
  }

  /** Called after each phase change, with its number. */
  void onTransition(BiConsumer<Machine, Long> listener) {
    transitioned = listener;
  }

  /**
   * Something decisive is about to happen on that machine, or has just happened: a submission, the
   * end of a gateway or of a place in an election.
   */
  void decisive(Machine machine) {
    decisive.accept(machine, machine.nextMoment());
  }

  /** Called in the middle of each such moment, with its number. */
  void onDecisive(BiConsumer<Machine, Long> listener) {
    decisive = listener;
  }

  long transitions() {
    return transitions;
  }

  Passwords passwords() {
    return passwords;
  }

  Judge judge() {
    return judge;
  }

  Coverage coverage() {
    return coverage;
  }

  Ensemble ensemble() {
    return ensemble;
  }

  LeaseTimings lease() {
    return lease;
  }

  ImmutableList<CellSettings> cells() {
    return cells;
  }

  CellSettings cell(GatewayId gateway) {
    return Optional.ofNullable(cellById.get(gateway)).orElseThrow();
  }

  ImmutableMap<GatewayId, Username> usernames() {
    return usernames;
  }

  /** The machines, and one that joins later. */
  ImmutableList<Machine> hosts() {
    return hosts;
  }

  ImmutableList<Machine> machines() {
    return machines;
  }

  Machine machine(NodeId id) {
    return Optional.ofNullable(machineById.get(id)).orElseThrow();
  }

  /** Calls of one peer reach the other. */
  boolean reaches(Machine from, Machine to) {
    return from.hasLine()
        && to.hasLine()
        && from.reaches
        && to.reachable
        && !from.asleep()
        && !to.asleep();
  }

  /** A new run on that machine. */
  void start(Machine machine) {
    checkState(machine.daemon().isEmpty(), "%s has a daemon", machine.id());
    lives++;
    NodeSettings settings =
        new NodeSettings(
            machine.id(),
            new InstanceId("life-" + lives),
            machine.id() + ":7443",
            Optional.empty(),
            "simulated",
            lease,
            configuredCells().stream()
                .map(cell -> engines(cell.gateway()).map(own -> own.configured(cell)).orElse(cell))
                .collect(ImmutableList.toImmutableList()),
            configuredAlone(),
            Optional.empty());
    Daemon daemon = new Daemon(world, this, machine, settings);
    machine.daemon(Optional.of(daemon));
    engines().forEach(own -> own.started(daemon));
  }
}
