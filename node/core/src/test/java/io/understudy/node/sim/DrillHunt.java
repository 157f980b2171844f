package io.understudy.node.sim;

/**
 * Operators begin and abort drills on a pair without other faults. Amid faults, nearly every drill
 * is refused, so two hardly ever meet.
 */
final class DrillHunt {
  private static final long LENGTH = 900 * World.SECOND;

  private DrillHunt() {}

  static void play(long seed) {
    Plan plan = Plan.of(seed).withCells(1);
    World world = new World(plan);
    Cluster cluster = new Cluster(world, new Coverage(), plan);
    cluster.machines().forEach(Machine::beOrdinary);
    cluster.machines().forEach(cluster::start);
    new DrillOperators(world, cluster, (daemon, command) -> daemon.command(command, _ -> {}))
        .begin();
    cluster.runUntil(LENGTH);
  }
}
