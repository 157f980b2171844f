package io.understudy.node.sim;

import com.google.common.collect.Iterables;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.ComparisonSettings;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.RelayRecord;
import java.util.Optional;
import java.util.function.Function;

/**
 * A cluster without faults, in which an order fills just before a switchover. Halts and further
 * switchovers follow. Orders must stop for an engine that never books the fill and writes its books
 * again, and for no other.
 */
final class TrustHunt {
  private static final int SECONDS = 900;
  private static final int FILLS_AT = 60;
  private static final int TIME_TO_BOOK = 120;
  private static final int BACKOFF = 400;
  private static final int WRITES_EVERY = 20;

  /** The time to book, the next writing, the longest pause, and the comparison that confirms. */
  private static final int STOPPED_WITHIN = TIME_TO_BOOK + WRITES_EVERY + 300 + 40;

  private enum Engine {
    /** It writes its books all the time, and needs most of its time to book the fill. */
    SLOW,
    /** The same, but it connects only after a long backoff. */
    LATE,
    /** It writes them when it connects, before it has read the fills, and then no longer. */
    DAILY,
    /** It writes them once, with that fill and without the next, which is a few seconds old. */
    HOURLY,
    /** It writes them all the time, and never books the fill. */
    FORGETFUL
  }

  private final World world;
  private final Cluster cluster;
  private final Operators operators;
  private final Chance chance;
  private final GatewayId gateway;
  private final Portfolio portfolio;
  private final Engine engine;
  private int requests;
  private boolean connected = true;

  /** For how many seconds orders have passed without a break. */
  private int open;

  private boolean booked;
  private boolean stopped;

  private TrustHunt(long seed) {
    Plan plan = Plan.of(seed).withNodes(2);
    world = new World(plan);
    cluster = new Cluster(world, new Coverage(), plan);
    operators = new Operators(world, cluster);
    chance = world.chance("trust", 0);
    gateway = cluster.cells().getFirst().gateway();
    portfolio = Iterables.get(cluster.usernames().values(), 0).portfolio;
    engine =
        switch (chance.below(4)) {
          case 0 -> world.chance("backoff", 0).of(0.5) ? Engine.LATE : Engine.SLOW;
          case 1 -> Engine.DAILY;
          case 2 -> Engine.HOURLY;
          default -> Engine.FORGETFUL;
        };
  }

  static void play(long seed) {
    TrustHunt hunt = new TrustHunt(seed);
    if (hunt.givesTrust()) {
      hunt.run();
    }
  }

  /** No operator types codes here, and a second gateway would only cost time. */
  private boolean givesTrust() {
    return cluster.cells().size() == 1
        && cluster.cell(gateway).secondFactor() != SecondFactorKind.OPERATOR
        && cluster.cell(gateway).comparisons().explainedOpens();
  }

  private void run() {
    portfolio.followScript();
    for (Machine machine : cluster.machines()) {
      machine.beOrdinary();
      machine.beSteady();
      cluster.start(machine);
    }
    // A new cluster waits for that.
    world.after(15 * World.SECOND, () -> ask(Command.Login::new));
    pass(FILLS_AT);
    connect(engine != Engine.LATE);
    portfolio.fillUnseen(10);
    switchOver();
    if (chance.of(0.5)) {
      world.after(chance.millis(0, 100_000), this::halt);
    }
    world.after(chance.millis(60_000, 800_000), this::switchOver);
    for (int second = 0; second < SECONDS; second++) {
      pass(1);
      judge();
      open = ordersPass() ? open + 1 : 0;
      work(second);
    }
  }

  private void work(int second) {
    boolean writes =
        switch (engine) {
          case SLOW, LATE, FORGETFUL -> second % WRITES_EVERY == 0;
          case DAILY -> open == 1;
          case HOURLY -> false;
        };
    if (writes) {
      portfolio.writeAgain();
    }
    if (engine == Engine.SLOW && open == TIME_TO_BOOK - 10) {
      portfolio.correct();
    }
    if (engine == Engine.LATE) {
      connect(open >= BACKOFF);
      if (open == BACKOFF + TIME_TO_BOOK - 10) {
        portfolio.correct();
      }
    }
    if (engine == Engine.HOURLY && open == TIME_TO_BOOK + 10 && !booked) {
      booked = true;
      portfolio.correct();
      portfolio.fillUnseen(7);
      world.after(5 * World.SECOND, portfolio::writeAgain);
    }
  }

  private void connect(boolean wanted) {
    if (wanted != connected) {
      connected = wanted;
      RelayRecord.Use use = new RelayRecord.Use(wanted ? 1 : 0, Optional.empty());
      cluster.machines().stream()
          .flatMap(machine -> machine.daemon().stream())
          .forEach(daemon -> daemon.observe(new Observation.RelayUsed(gateway, use)));
    }
  }

  private void judge() {
    ComparisonSettings settings = cluster.cell(gateway).comparisons();
    boolean forgets = engine == Engine.FORGETFUL && settings.interval().isPositive();
    if (portfolio.wasOverdue() && !stopped) {
      stopped = true;
      if (!forgets) {
        throw broken("a difference is overdue although the engine is " + engine);
      }
      // The gate may have shut a moment ago, while the comparison was under way.
      if (open > 0 && open < TIME_TO_BOOK) {
        throw broken("a difference is overdue after only " + open + " s");
      }
    }
    if (forgets
        && settings.onDifference() != ComparisonSettings.OnDifference.ALERT
        && open > STOPPED_WITHIN) {
      throw broken("orders pass although the engine has written its books without the fill");
    }
  }

  private boolean ordersPass() {
    return cluster.machines().stream()
        .flatMap(machine -> machine.daemon().stream())
        .anyMatch(daemon -> daemon.edges().forwards(gateway) && !daemon.refusesOrders(gateway));
  }

  private void switchOver() {
    ask(meta -> new Command.Failover(meta, Optional.empty(), false));
  }

  private void halt() {
    ask(Command.HaltTrading::new);
    world.after(chance.millis(60_000, 500_000), () -> ask(Command.ResumeTrading::new));
  }

  /** Only the leader accepts it. */
  private void ask(Function<Command.Meta, Command> command) {
    Command.Meta meta =
        new Command.Meta(gateway, "trust-" + ++requests, Epoch.NONE, "simulated", "ops", false);
    cluster.machines().stream()
        .flatMap(machine -> machine.daemon().stream())
        .forEach(daemon -> operators.ask(daemon, command.apply(meta)));
  }

  private void pass(int seconds) {
    long end = world.now() + seconds * World.SECOND;
    while (world.step(end)) {
      cluster.judge().check();
    }
  }

  private static PromiseBroken broken(String sentence) {
    return new PromiseBroken(Promise.GATE_AFTER_RECONCILE, sentence);
  }
}
