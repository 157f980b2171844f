package io.understudy.node.sim;

import java.util.function.UnaryOperator;

/** Runs seeds until one breaks a promise; called by name on whatever core it was loaded with. */
public final class Hunt {
  private static final long TROUBLED = 600 * World.SECOND;

  private Hunt() {}

  /**
   * The seed and the sentence of the first broken promise; empty when all held.
   *
   * @param likely the seed to begin with; the others follow from 1 on
   */
  public static String hunt(long likely, long seedsMax) {
    return hunt(likely, seedsMax, plan -> plan);
  }

  static String hunt(long likely, long seedsMax, UnaryOperator<Plan> kind) {
    String found = run(kind.apply(Plan.of(likely)));
    for (long seed = 1; seed <= seedsMax && found.isEmpty(); seed++) {
      found = run(kind.apply(Plan.of(seed)));
    }
    return found;
  }

  private static String run(Plan plan) {
    try {
      var _ = new Simulation(plan.withTroubled(TROUBLED), new Coverage()).run();
      return "";
    } catch (Simulation.Failure failure) {
      return "seed " + plan.seed() + ", " + failure.sentence();
    }
  }
}
