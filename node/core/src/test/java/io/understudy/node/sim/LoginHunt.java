package io.understudy.node.sim;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.model.GatewayId;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The simulation with one fault that meets every login from the first on. In the runs of {@link
 * Search#GENERAL}, faults seldom last for so many logins.
 */
final class LoginHunt {
  private static final long TROUBLED = 60 * World.SECOND;
  private static final long TOOLS_EVERY = 7;
  private static final long EVERY = 500 * World.MILLI;

  /** One for each node, and three that operators may ask for. */
  private static final int OWN_FAILURES_MAX = 5;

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

  /** The logins of one of two nodes break off, or with an even seed those of both. */
  static void playWithOwnFailures(long seed) {
    Simulation simulation =
        new Simulation(Plan.of(seed).withNodes(2).withTroubled(TROUBLED), new Coverage());
    simulation.prepare((world, cluster) -> {
      List<Machine> broken = cluster.machines().stream().limit(seed % 2 == 0 ? 2 : 1).toList();
      breakOff(broken, true);
      world.after(
          TROUBLED,
          () -> {
            breakOff(broken, false);
            cluster.usernames().keySet().forEach(gateway -> expectLoginsLeft(cluster, gateway));
          });
    });
    var _ = simulation.run();
  }

  private static void breakOff(List<Machine> machines, boolean value) {
    machines.forEach(
        machine -> machine.programs().values().forEach(program -> program.breaksOff = value));
  }

  private static void expectLoginsLeft(Cluster cluster, GatewayId gateway) {
    long spent =
        cluster.ensemble().ledger(gateway).attempts().stream()
            .filter(login -> login.mayHaveFailed() && login.cause() == LoginCause.NODE)
            .count();
    if (spent > OWN_FAILURES_MAX) {
      throw new PromiseBroken(
          Promise.LOGIN_BUDGET,
          "the nodes' own failures cost " + spent + " logins of " + gateway + " in a minute");
    }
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
