package io.understudy.node.sim;

/** The quorum is lost, an operator forbids something, and then daemons restart. */
final class Outage {
  private static final double RUNS = 0.25;

  private final World world;
  private final Cluster cluster;
  private final Nemesis nemesis;
  private final Operators operators;

  Outage(World world, Cluster cluster, Nemesis nemesis, Operators operators) {
    this.world = world;
    this.cluster = cluster;
    this.nemesis = nemesis;
    this.operators = operators;
  }

  /** Once in some runs, early enough to be over before the faults end. */
  void begin(long troubled) {
    Chance chance = world.chance("outage", 0);
    if (chance.of(RUNS)) {
      world.after(chance.between(troubled / 20, troubled / 2), () -> strike(chance));
    }
  }

  private void strike(Chance chance) {
    if (!world.does(new Action(Action.Kind.OUTAGE, 0))) {
      return;
    }
    long timeout = cluster.lease().sessionTimeout().toNanos();
    nemesis.loseQuorum(2 * timeout);
    world.after(chance.between(0, timeout), () -> operators.forbid(chance));
    for (Machine machine : cluster.machines()) {
      if (chance.of(0.8)) {
        world.after(chance.between(timeout, 2 * timeout), () -> nemesis.kill(machine, chance));
      }
    }
  }
}
