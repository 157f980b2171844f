package io.understudy.node.sim;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.Command;
import java.time.Duration;
import java.util.Optional;

/**
 * The simulation with one more operator, whose halts, logouts and pauses mostly have a time. It is
 * a search of its own, so that the seeds of {@link Search#GENERAL} keep their runs.
 */
final class ExpiryHunt {
  private static final long TROUBLED = 600 * World.SECOND;
  private static final ImmutableList<Prohibition.Kind> KINDS =
      ImmutableList.copyOf(Prohibition.Kind.values());

  private final World world;
  private final Cluster cluster;
  private final Operators operators;
  private final Chance chance;
  private int requests;

  private ExpiryHunt(World world, Cluster cluster) {
    this.world = world;
    this.cluster = cluster;
    operators = new Operators(world, cluster);
    chance = world.chance("timed prohibitions", 0);
  }

  static void play(long seed) {
    Simulation simulation = new Simulation(Plan.of(seed).withTroubled(TROUBLED), new Coverage());
    simulation.prepare((world, cluster) -> new ExpiryHunt(world, cluster).next());
    var _ = simulation.run();
  }

  private void next() {
    long pause = chance.millis(10_000, 120_000);
    if (world.now() + pause < TROUBLED - 30 * World.SECOND) {
      world.after(pause, this::overlap);
    }
  }

  /** Up to three of one kind, soon after each other, each at a node of its own choice. */
  private void overlap() {
    GatewayId gateway = cluster.cells().get(chance.below(cluster.cells().size())).gateway();
    Prohibition.Kind kind =
        chance.of(0.5) ? Prohibition.Kind.HALT : KINDS.get(chance.below(KINDS.size()));
    for (int more = chance.below(3); more >= 0; more--) {
      world.after(chance.millis(0, 20_000), () -> give(gateway, kind));
    }
    next();
  }

  private void give(GatewayId gateway, Prohibition.Kind kind) {
    // The long ones outlast a recorded count.
    Duration lasts = Duration.ofSeconds(1 + chance.below(chance.of(0.3) ? 200 : 30));
    Prohibition prohibition =
        new Prohibition(
            gateway,
            kind,
            "timed-" + ++requests,
            "ops",
            "simulated",
            world.wall(),
            chance.of(0.1) ? Optional.empty() : Optional.of(lasts));
    cluster
        .machines()
        .get(chance.below(cluster.machines().size()))
        .daemon()
        .ifPresent(daemon -> operators.ask(daemon, Command.of(prohibition)));
  }
}
