package io.understudy.node.sim;

import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.Command;

/**
 * An operator halts trading, and in a third of the runs ends the halt. Then ZooKeeper loses its
 * data, and the simulation begins with nothing but the nodes' state directories. Its ensemble is
 * empty, or a backup from before the halt.
 */
final class DataLossHunt {
  private static final long TROUBLED = 300 * World.SECOND;

  /** Long enough for a slow disk that fails now and then. */
  private static final long SETTLING = 60 * World.SECOND;

  private static final String HALT = "before-the-loss";

  private final World world;
  private final Cluster cluster;
  private final Operators operators;
  private final GatewayId gateway;

  private DataLossHunt(Plan plan) {
    world = new World(plan);
    cluster = new Cluster(world, new Coverage(), plan);
    operators = new Operators(world, cluster);
    gateway = cluster.cells().getFirst().gateway();
  }

  static void play(long seed) {
    Plan plan = Plan.of(seed).withTroubled(TROUBLED);
    DataLossHunt before = new DataLossHunt(plan);
    Command halt = before.halt();
    boolean ends = seed % 3 == 0;
    if (ends) {
      before.unhalt();
    }
    Simulation after = new Simulation(plan, new Coverage());
    after.prepare((_, cluster) -> {
      for (int i = 0; i < cluster.machines().size(); i++) {
        cluster
            .machines()
            .get(i)
            .prohibitions
            .putAll(before.cluster.machines().get(i).prohibitions);
      }
      if (ends) {
        cluster.judge().prohibitions().endedBeforeRun(halt);
      } else {
        cluster.judge().prohibitions().doneBeforeRun(halt);
      }
    });
    var _ = after.run();
  }

  private Command halt() {
    cluster.machines().forEach(cluster::start);
    settle();
    Command halt =
        Command.of(
            new Prohibition(
                gateway, Prohibition.Kind.HALT, HALT, "ops", "simulated", world.wall()));
    operators.ask(cluster.machines().getLast().daemon().orElseThrow(), halt);
    settle();
    return halt;
  }

  /** Only the elected node accepts it. */
  private void unhalt() {
    Command unhalt =
        new Command.ResumeTrading(
            new Command.Meta(gateway, "end-" + HALT, Epoch.NONE, "simulated", "ops", false));
    for (Machine machine : cluster.machines()) {
      operators.ask(machine.daemon().orElseThrow(), unhalt);
    }
    settle();
    if (cluster.ensemble().directives(gateway).tradingHalted()) {
      throw new PromiseBroken(Promise.LIVENESS, "no node has accepted the unhalt");
    }
  }

  private void settle() {
    long end = world.now() + SETTLING;
    while (world.step(end)) {
      cluster.judge().check();
    }
  }
}
