package io.understudy.node.sim;

/**
 * Short runs that each end with a {@link LastingFault}, of the kind that follows from the seed. All
 * have two nodes.
 */
final class LivenessHunt {
  private static final long TROUBLED = 20 * World.SECOND;

  private LivenessHunt() {}

  static void play(long seed) {
    Simulation simulation = simulation(seed);
    simulation.endsWith(Defect.ALL.get(Math.floorMod(seed, Defect.ALL.size())));
    var _ = simulation.run();
  }

  static void playWithoutNewConnections(long seed) {
    Simulation simulation = simulation(seed);
    simulation.endsWithoutNewConnections();
    var _ = simulation.run();
  }

  private static Simulation simulation(long seed) {
    return new Simulation(Plan.of(seed).withNodes(2).withTroubled(TROUBLED), new Coverage());
  }
}
