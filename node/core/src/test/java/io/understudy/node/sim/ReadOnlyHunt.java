package io.understudy.node.sim;

/**
 * The simulation with programs whose {@code read-only} is wrong for a while after some logins. It
 * is a search of its own, so that the seeds of {@link Search#GENERAL} keep their runs.
 */
final class ReadOnlyHunt {
  private static final long TROUBLED = 300 * World.SECOND;
  private static final long POLL_EVERY = 100 * World.MILLI;

  private ReadOnlyHunt() {}

  static void play(long seed) {
    Simulation simulation = new Simulation(Plan.of(seed).withTroubled(TROUBLED), new Coverage());
    simulation.prepare(ReadOnlyHunt::watch);
    var _ = simulation.run();
  }

  private static void watch(World world, Cluster cluster) {
    for (Machine machine : cluster.machines()) {
      machine
          .programs()
          .forEach((gateway, program) -> {
            program.settingsGetLost = true;
            if (program.ours()
                && program.wronglySet()
                && machine.daemon().filter(it -> it.edges().forwards(gateway)).isPresent()) {
              throw new PromiseBroken(
                  Promise.GATE_AFTER_RECONCILE,
                  machine.id() + " lets orders of " + gateway + " pass with a wrong read-only");
            }
          });
    }
    world.after(POLL_EVERY, () -> watch(world, cluster));
  }
}
