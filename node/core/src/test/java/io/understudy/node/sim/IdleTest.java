package io.understudy.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.records.Phase;
import io.understudy.testing.ComputeTier;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A pair with the default settings, to which nothing happens. */
@ComputeTier
final class IdleTest {
  private static final long MINUTE = 60 * World.SECOND;

  @Test
  void noIdleMinuteHasMoreThanFifteenDecisionsOnEitherNode() {
    long seed =
        LongStream.iterate(1, next -> next + 1)
            .filter(each -> cluster(new World(plan(each)), plan(each)).probesOnTime())
            .findFirst()
            .orElseThrow();
    World world = new World(plan(seed));
    Cluster cluster = cluster(world, plan(seed));
    cluster.machines().forEach(Machine::beOrdinary);
    cluster.machines().forEach(cluster::start);
    cluster.runUntil(3 * MINUTE);
    List<Daemon> daemons =
        cluster.machines().stream().map(machine -> machine.daemon().orElseThrow()).toList();

    int idle = 0;
    for (int minute = 0; minute < 30; minute++) {
      List<Long> before = daemons.stream().map(Daemon::passes).toList();
      boolean calm = true;
      for (long end = world.now() + MINUTE; world.step(end); ) {
        cluster.judge().check();
        calm &= daemons.stream().allMatch(Daemon::calm);
      }
      if (!calm) {
        // The account has reached a new high-water mark, or the network has delayed a renewal.
        continue;
      }
      idle++;
      for (int i = 0; i < daemons.size(); i++) {
        assertThat(daemons.get(i).passes() - before.get(i))
            .as("%s in minute %s", daemons.get(i).phases(), minute)
            .isBetween(1L, 15L);
      }
    }
    assertThat(idle).as("idle minutes").isGreaterThan(15);
    assertThat(daemons)
        .flatMap(daemon -> daemon.phases().values())
        .containsExactlyInAnyOrder(Phase.SERVING, Phase.STANDBY);
  }

  private static Plan plan(long seed) {
    return Plan.of(seed).withCells(1);
  }

  private static Cluster cluster(World world, Plan plan) {
    return new Cluster(world, new Coverage(), plan);
  }
}
