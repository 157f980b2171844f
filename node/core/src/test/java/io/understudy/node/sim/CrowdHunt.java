package io.understudy.node.sim;

import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.leadership.Prohibition.Kind;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.Command;
import java.time.Duration;
import java.util.Optional;

/**
 * More prohibitions in one history than the record keeps. Nothing fails meanwhile, so each one must
 * end on time; {@link ProhibitionJudge} checks that none ends early.
 */
final class CrowdHunt {
  private static final int CROWD = 400;
  private static final int LATE_SECONDS_MAX = 5;

  private final World world;
  private final Cluster cluster;
  private final Operators operators;
  private final Chance chance;
  private final GatewayId gateway;
  private int requests;

  private CrowdHunt(long seed) {
    Plan plan = Plan.of(seed).withCells(1);
    world = new World(plan);
    cluster = new Cluster(world, new Coverage(), plan);
    operators = new Operators(world, cluster);
    chance = world.chance("crowd", 0);
    gateway = cluster.cells().getFirst().gateway();
  }

  static void play(long seed) {
    new CrowdHunt(seed).run();
  }

  private void run() {
    cluster.machines().forEach(Machine::beOrdinary);
    cluster.machines().forEach(cluster::start);
    until(20 * World.SECOND);
    long halt = give(Kind.HALT, 90);
    long pause = give(Kind.PAUSE, 100);
    for (int i = 0; i < CROWD; i++) {
      until(world.now() + chance.millis(100, 200));
      var _ = give(Kind.HALT, 1 + chance.below(5));
    }
    mustEnd(Kind.HALT, halt);
    mustEnd(Kind.PAUSE, pause);
    // The record is full, and has no login.
    mustEnd(Kind.LOGOUT, give(Kind.LOGOUT, 10));
  }

  /** Returns when its time is over. */
  private long give(Kind kind, int seconds) {
    Optional<Duration> lasts = Optional.of(Duration.ofSeconds(seconds));
    String id = "crowd-" + ++requests;
    operators.ask(
        cluster.machines().get(chance.below(cluster.machines().size())).daemon().orElseThrow(),
        Command.of(new Prohibition(gateway, kind, id, "ops", "simulated", world.wall(), lasts)));
    return world.now() + seconds * World.SECOND;
  }

  private void mustEnd(Kind kind, long end) {
    until(end - World.SECOND);
    if (!cluster.ensemble().directives(gateway).forbids(kind)) {
      throw new PromiseBroken(
          Promise.STOP_MEANS_STOP, "the " + kind.command() + " is not in force");
    }
    until(end + LATE_SECONDS_MAX * World.SECOND);
    if (cluster.ensemble().directives(gateway).forbids(kind)) {
      throw new PromiseBroken(Promise.LIVENESS, "the " + kind.command() + " has not ended on time");
    }
  }

  private void until(long time) {
    while (world.step(time)) {
      cluster.judge().check();
    }
  }
}
