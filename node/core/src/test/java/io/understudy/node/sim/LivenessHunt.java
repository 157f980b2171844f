package io.understudy.node.sim;

/**
 * Short runs that each end with a {@link LastingFault}, of the kind that follows from the seed. All
 * have two nodes.
 */
final class LivenessHunt {
  private static final long TROUBLED = 20 * World.SECOND;

  private LivenessHunt() {}

  static void play(long seed) {
    Plan plan = Plan.of(seed).withNodes(2).withTroubled(TROUBLED);
    Simulation simulation = new Simulation(plan, new Coverage());
    simulation.endsWith(Defect.ALL.get(Math.floorMod(seed, Defect.ALL.size())));
    var _ = simulation.run();
  }
}
