package io.understudy.node.sim;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.login.LoginAttempt;
import java.util.function.BiConsumer;

/**
 * The simulation with one fault that meets every login from the first on. In the runs of {@link
 * Search#GENERAL}, faults seldom last for so many logins.
 */
final class LoginHunt {
  private static final long TROUBLED = 60 * World.SECOND;
  private static final long TOOLS_EVERY = 7;
  private static final long EVERY = 500 * World.MILLI;

  private static final ImmutableList<BiConsumer<Cluster, GatewayProgram>> FAULTS =
      ImmutableList.of(
          (_, program) -> program.username().wrongPassword = true,
          (_, program) -> program.unconfirmed = true,
          LoginHunt::endSession,
          (_, program) -> program.wedged = true);

  private LoginHunt() {}

  static void play(long seed) {
    BiConsumer<Cluster, GatewayProgram> fault = FAULTS.get(Math.floorMod(seed, FAULTS.size()));
    Plan plan = Plan.of(seed).withTroubled(TROUBLED);
    Simulation simulation =
        new Simulation(seed % TOOLS_EVERY == 0 ? plan.withTools() : plan, new Coverage());
    simulation.prepare((world, cluster) -> strike(world, cluster, fault));
    var _ = simulation.run();
  }

  private static void strike(
      World world, Cluster cluster, BiConsumer<Cluster, GatewayProgram> fault) {
    cluster
        .machines()
        .forEach(machine ->
            machine.programs().values().forEach(program -> fault.accept(cluster, program)));
    if (world.now() + EVERY < TROUBLED) {
      world.after(EVERY, () -> strike(world, cluster, fault));
    }
  }

  /** Once its login is on record as a success. */
  private static void endSession(Cluster cluster, GatewayProgram program) {
    Username username = program.username();
    ImmutableList<LoginAttempt> logins = cluster.ensemble().ledger(username.gateway).attempts();
    if (username.holds(program) && !logins.isEmpty() && !logins.getLast().mayHaveFailed()) {
      program.end();
    }
  }
}
