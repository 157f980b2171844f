package io.understudy.node.sim;

import io.understudy.node.core.failover.Command;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import java.util.Optional;

/**
 * Moves an engine from node to node, often just after an order. With all other faults a cluster
 * serves so seldom that its engine would hardly run, so most runs with engines have only these.
 */
final class EngineFaults {
  private final World world;
  private final Cluster cluster;
  private final Nemesis nemesis;
  private final Operators operators;
  private final GatewayId gateway;

  EngineFaults(World world, Cluster cluster, Nemesis nemesis, Operators operators) {
    this.world = world;
    this.cluster = cluster;
    this.nemesis = nemesis;
    this.operators = operators;
    gateway = cluster.cells().getFirst().gateway();
  }

  void begin() {
    operators.beginToHelp();
    next(1);
  }

  private void next(long number) {
    Chance chance = world.chance("engine fault", number);
    world.after(
        chance.millis(15_000, 70_000),
        () -> {
          if (!nemesis.stopped()) {
            cluster
                .ensemble()
                .elected(gateway)
                .map(cluster::machine)
                .filter(_ -> world.does(new Action(Action.Kind.FAULT, number)))
                .ifPresent(leader -> strike(leader, number, chance));
            next(number + 1);
          }
        });
  }

  private void strike(Machine leader, long number, Chance chance) {
    if (chance.of(0.3)) {
      cluster.engines(gateway).orElseThrow().stallCopies();
    }
    for (int acts = chance.below(5); acts > 0; acts--) {
      cluster.engines(gateway).orElseThrow().actNow();
    }
    world.after(chance.of(0.4) ? 0 : chance.millis(0, 3_000), () -> hit(leader, number, chance));
  }

  private void hit(Machine leader, long number, Chance chance) {
    if (nemesis.stopped()) {
      return;
    }
    Command.Meta meta =
        new Command.Meta(gateway, "move-" + number, Epoch.NONE, "simulated", "ops", false);
    int kind = chance.below(9);
    if (chance.of(kind < 3 ? 0.15 : 0.5)) {
      cluster.engines(gateway).orElseThrow().outlastNextStop();
    }
    switch (kind) {
      case 0, 1, 2 ->
          leader
              .daemon()
              .ifPresent(daemon ->
                  operators.ask(daemon, new Command.Failover(meta, Optional.empty(), false)));
      case 3, 4 -> nemesis.host(leader, chance, chance.millis(20_000, 90_000));
      case 5 -> nemesis.kill(leader, chance);
      case 6 -> nemesis.link(leader, Link.CUT, chance);
      // An operator soon logs in again, and the same node leads.
      case 7 ->
          leader.daemon().ifPresent(daemon -> operators.ask(daemon, new Command.Logout(meta)));
      default -> nemesis.strike(leader, chance);
    }
  }
}
