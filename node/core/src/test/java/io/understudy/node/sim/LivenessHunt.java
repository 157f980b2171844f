package io.understudy.node.sim;

/**
 * Short runs that each end with a {@link LastingFault}, of the kind that follows from the seed. All
 * have two nodes.
 */
public final class LivenessHunt {
  private static final long TROUBLED = 20 * World.SECOND;

  private LivenessHunt() {}

  /** The seed and the sentence of the first broken promise; empty when all held. */
  public static String hunt(long first, long last) {
    for (long seed = first; seed <= last; seed++) {
      Plan plan = Plan.of(seed).withNodes(2).withTroubled(TROUBLED);
      Simulation simulation = new Simulation(plan, new Coverage());
      simulation.endsWith(Defect.ALL.get(Math.floorMod(seed, Defect.ALL.size())));
      try {
        var _ = simulation.run();
      } catch (Simulation.Failure failure) {
        return "seed " + seed + ", " + failure.sentence();
      }
    }
    return "";
  }
}
