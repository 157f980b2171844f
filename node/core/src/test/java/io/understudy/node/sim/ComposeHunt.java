package io.understudy.node.sim;

import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.records.Phase;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The simulation with an owner who types `docker compose down` on the leader, and `up -d` on the
 * elected node; or who stops and starts only the gateway. These are searches of their own, so that
 * the seeds of {@link Search#GENERAL} keep their runs.
 */
final class ComposeHunt {
  private static final long TROUBLED = 600 * World.SECOND;

  /** For a leader that keeps its lease to see a `down`, and to record it. */
  private static final int RECORD_SECONDS = 15;

  private final World world;
  private final Cluster cluster;
  private final ComposeJudge judge;
  private final GatewayId gateway;
  private final Chance chance;
  private final ComposeAct.Kind ending;

  private ComposeHunt(World world, Cluster cluster, ComposeAct.Kind ending) {
    this.ending = ending;
    this.world = world;
    this.cluster = cluster;
    judge = cluster.judge().compose();
    gateway = cluster.cells().getFirst().gateway();
    chance = world.chance("owner", 0);
  }

  static void play(long seed) {
    play(Plan.of(seed), ComposeAct.Kind.DOWN);
  }

  /** The leader keeps such a stop in another way if it runs an engine. */
  static void playWithStops(long seed) {
    play(seed % 2 == 0 ? Plan.of(seed).withEngines() : Plan.of(seed), ComposeAct.Kind.STOPPED);
  }

  private static void play(Plan plan, ComposeAct.Kind ending) {
    Simulation simulation = new Simulation(plan.withTroubled(TROUBLED), new Coverage());
    simulation.prepare((world, cluster) -> new ComposeHunt(world, cluster, ending).next());
    var _ = simulation.run();
  }

  private void next() {
    if (world.now() < TROUBLED - 150 * World.SECOND) {
      world.after(chance.millis(1_000, 20_000), this::type);
    }
  }

  private void type() {
    Optional<Daemon> leader = elected().flatMap(Machine::daemon).filter(this::serves);
    if (leader.isPresent()) {
      down(leader.orElseThrow());
    } else if (chance.of(0.2)) {
      up();
    } else {
      next();
    }
  }

  private Optional<Machine> elected() {
    return cluster.ensemble().elected(gateway).map(cluster::machine);
  }

  private boolean serves(Daemon daemon) {
    return daemon.cell(gateway).phase() == Phase.SERVING
        && daemon.machine().program(gateway).established()
        && isWell(daemon);
  }

  private static boolean isWell(Daemon daemon) {
    return daemon.alive() && !daemon.machine().frozen() && daemon.leaseRunsInTrueTime();
  }

  /** The gateway ends long before the command does. */
  private void down(Daemon leader) {
    Machine machine = leader.machine();
    Epoch epoch = leader.cell(gateway).epoch();
    world.note(() -> machine.id() + " has its project taken down");
    if (ending == ComposeAct.Kind.STOPPED) {
      judge.stopped(gateway, epoch);
    } else {
      judge.down(gateway, epoch);
    }
    machine.program(gateway).end();
    report(machine, ComposeAct.Kind.BUSY, epoch);
    long takes = chance.millis(3_000, 20_000);
    world.after(
        takes,
        () -> {
          if (machine.program(gateway).byOwner.isPresent()) {
            report(machine, ending, epoch);
            watch(leader, RECORD_SECONDS);
          }
        });
    world.after(takes + chance.millis(20_000, 90_000), this::up);
  }

  private void watch(Daemon leader, int secondsLeft) {
    if (secondsLeft == 0) {
      judge.leaderHadTime(gateway);
    } else if (isWell(leader)) {
      world.after(World.SECOND, () -> watch(leader, secondsLeft - 1));
    }
  }

  private void up() {
    elected()
        .ifPresent(machine -> {
          world.note(() -> machine.id() + " has its project brought up");
          judge.up(gateway);
          machine
              .program(gateway)
              .byOwner
              .filter(act -> act.kind() == ComposeAct.Kind.STOPPED)
              .ifPresentOrElse(
                  stop -> report(machine, ComposeAct.Kind.RESTARTED, stop.epoch()),
                  () -> report(machine, ComposeAct.Kind.UP, Epoch.NONE));
          // An agent forgets an `up` after a while.
          world.after(20 * World.SECOND, () -> machine.program(gateway).byOwner = Optional.empty());
        });
    world.after(20 * World.SECOND, this::next);
  }

  private void report(Machine machine, ComposeAct.Kind kind, Epoch epoch) {
    machine.program(gateway).byOwner =
        Optional.of(
            new ComposeAct(kind, epoch, machine.now().wall().truncatedTo(ChronoUnit.SECONDS)));
  }
}
