package io.understudy.node.sim;

import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The simulation with switchovers to a node that falls silent just before the command, or just
 * after it. With odd seeds, the trials of one node fail.
 */
record HandoverHunt(World world, Cluster cluster) {
  private static final long TROUBLED = 400 * World.SECOND;
  private static final long EVERY = 20 * World.SECOND;
  private static final long SILENCE = 8 * World.SECOND;

  static void play(long seed) {
    long watched =
        LongStream.iterate(seed * 100, n -> n + 1)
            .filter(Cluster::hasProbesOnTime)
            .findFirst()
            .orElseThrow();
    Simulation simulation =
        new Simulation(
            Plan.of(watched).withGateRules().withNodes(2).withTroubled(TROUBLED), new Coverage());
    simulation.prepare((world, cluster) -> new HandoverHunt(world, cluster).begin(seed % 2 == 1));
    var _ = simulation.run();
  }

  private GatewayId gateway() {
    return cluster.cells().getFirst().gateway();
  }

  private void begin(boolean trialFails) {
    GatewayProgram program = cluster.machines().getLast().program(gateway());
    program.trialFails = trialFails;
    world.at(TROUBLED, () -> program.trialFails = false);
    for (long at = EVERY; at < TROUBLED; at += EVERY) {
      world.at(
          at,
          () ->
              cluster
                  .ensemble()
                  .elected(gateway())
                  .flatMap(node -> cluster.machine(node).daemon())
                  .ifPresent(this::ask));
    }
  }

  private void ask(Daemon leader) {
    Machine target =
        cluster.machines().stream()
            .filter(it -> !it.id().equals(leader.id()))
            .findAny()
            .orElseThrow();
    int moment = world.chance("handover", world.now()).below(3);
    if (moment == 0) {
      target.answersProbesFrom = world.now() + SILENCE;
    }
    long silentUntil = target.answersProbesFrom;
    Command.Meta meta =
        new Command.Meta(gateway(), "hunt-" + world.now(), Epoch.NONE, "hunt", "olga", false);
    leader.command(
        new Command.Failover(meta, Optional.of(target.id()), false),
        answer -> {
          if (!(answer instanceof CommandAnswer.Accepted)) {
            return;
          }
          if (world.now() < silentUntil || target.program(gateway()).trialFails) {
            throw new PromiseBroken(
                Promise.ANSWERED_HANDOVER,
                leader.id()
                    + " accepts a switchover to "
                    + target.id()
                    + ", which is silent or has failed its trial");
          }
          if (moment == 1) {
            target.answersProbesFrom = world.now() + 2 * SILENCE;
          }
        });
  }
}
