package io.understudy.node.sim;

/**
 * A quiet pair whose ZooKeeper servers are isolated in turn, each time after a late renewal or in
 * the middle of a calm. Random faults need hundreds of seeds for either.
 */
final class LeaseHunt {
  private static final int ROUNDS = 20;

  private LeaseHunt() {}

  static void play(long seed) {
    Plan plan = Plan.of(seed).withNodes(2);
    World world = new World(plan);
    Cluster cluster = new Cluster(world, new Coverage(), plan);
    Nemesis nemesis = new Nemesis(world, cluster, (_, _) -> {});
    Traps traps = new Traps(world, cluster, nemesis);
    traps.begin();
    cluster.machines().forEach(Machine::beOrdinary);
    cluster.machines().forEach(cluster::start);
    long round = 30 * World.SECOND + 5 * cluster.lease().sessionTimeout().toNanos();
    for (int number = 1; number <= ROUNDS; number++) {
      cluster.runUntil(number * round);
      Chance chance = world.chance("lease hunt", number);
      Machine machine = cluster.machines().get(chance.below(2));
      if (chance.of(0.5)) {
        traps.setForLateRequest(machine, chance);
      } else {
        nemesis.link(machine, Link.ISOLATED_SERVER, chance);
      }
    }
  }
}
