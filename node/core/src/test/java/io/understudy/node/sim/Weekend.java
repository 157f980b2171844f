package io.understudy.node.sim;

import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * IBKR ends a login and answers every password with a server fault, or not at all: briefly among
 * the other faults, and at the end of a run for up to a day, when nothing else is wrong.
 */
final class Weekend {
  private static final double RUNS = 0.2;
  private static final long STEP = 12 * World.SECOND;
  private static final int STEPS = 18;

  /** These pass without a skip of the clocks. */
  private static final int FIRST_STEPS = 5;

  private static final int RETURN_SECONDS_MAX = 120;

  /** What makes it harder. */
  private enum Twist {
    NONE,
    PROBE_SEES_NOTHING,
    PROBE_ALWAYS_FAILS,
    PROBE_COMES_AND_GOES,
    OPERATOR_INSISTS
  }

  private final World world;
  private final Cluster cluster;
  private final Operators operators;
  private final LongConsumer runFor;
  private final Chance chance;
  private final Username username;

  Weekend(World world, Cluster cluster, Operators operators, LongConsumer runFor) {
    this.world = world;
    this.cluster = cluster;
    this.operators = operators;
    this.runFor = runFor;
    chance = world.chance("weekend", 0);
    username = cluster.usernames().values().asList().get(chance.below(cluster.usernames().size()));
  }

  /** The brief one, which is over before the faults end. */
  void begin(long troubled) {
    if (chance.of(RUNS)) {
      long length = chance.between(troubled / 100, troubled / 3);
      world.after(
          chance.between(0, troubled / 2),
          () -> {
            if (world.does(new Action(Action.Kind.OUTAGE, 1))) {
              goAway();
              world.after(length, () -> username.serversFail = false);
            }
          });
    }
  }

  private void goAway() {
    world.note(() -> "IBKR's servers fail for " + username.gateway);
    username.serversFail = true;
    cluster.machines().forEach(machine -> machine.program(username.gateway).signedOff());
  }

  /** The long one. Returns whether it took place. */
  boolean play() {
    if (!chance.of(RUNS) || username.secondFactor == SecondFactorKind.OPERATOR || !isWell()) {
      return false;
    }
    Twist twist = Twist.values()[chance.below(Twist.values().length)];
    world.note(() -> "a weekend with " + twist);
    cluster.machines().forEach(machine -> machine.program(username.gateway).wedged = false);
    cluster.machines().forEach(Machine::beSteady);
    goAway();
    // A working probe must end the early pauses too.
    int steps = twist == Twist.NONE ? FIRST_STEPS + chance.below(STEPS - FIRST_STEPS) : STEPS;
    for (int step = 0; step < steps; step++) {
      username.probeLies = lie(twist, step);
      username.failsSilently = step % 2 == 0;
      if (twist == Twist.OPERATOR_INSISTS) {
        operators.insist(username.gateway, step % 2 == 1);
      }
      runWithoutLock(STEP);
      if (twist != Twist.OPERATOR_INSISTS
          && username.failuresWithin(Duration.ofMinutes(1)) > 2 + forgiven()) {
        throw new PromiseBroken(Promise.LOGIN_BUDGET, "passwords follow server faults at once");
      }
      if (step >= FIRST_STEPS) {
        world.skip(Duration.ofMinutes(chance.below(120)));
      }
    }
    runWithoutLock(STEP);
    comeBack(twist);
    return true;
  }

  /** It serves, and no earlier trouble is left that could delay a login. */
  private boolean isWell() {
    return any(cluster, username.gateway, cell -> cell.phase() == Phase.SERVING)
        && !cluster
            .ensemble()
            .ledger(username.gateway)
            .codeUsableAt(world.wall(), Duration.ZERO)
            .isAfter(world.wall().plusSeconds(30));
  }

  private static Optional<Reachability> lie(Twist twist, int step) {
    return switch (twist) {
      case NONE, OPERATOR_INSISTS -> Optional.empty();
      case PROBE_SEES_NOTHING -> Optional.of(Reachability.UP);
      case PROBE_ALWAYS_FAILS -> Optional.of(Reachability.OUTAGE);
      case PROBE_COMES_AND_GOES -> Optional.of(Reachability.UP).filter(_ -> step % 2 == 1);
    };
  }

  /** An unlock that was meant for an earlier lock may arrive now, and ends the pause. */
  private long forgiven() {
    return cluster.ensemble().ledger(username.gateway).sinceSuccess().stream()
        .filter(login -> login.verdict() == LoginAttempt.Verdict.FORGIVEN)
        .count();
  }

  /** A probe that works ends the wait at once; without one it ends within a day. */
  private void comeBack(Twist twist) {
    username.serversFail = false;
    username.probeLies = lie(twist, 0);
    int before = username.passwordsJudged;
    for (int second = 0; username.passwordsJudged == before; second++) {
      if (second == RETURN_SECONDS_MAX) {
        throw new PromiseBroken(Promise.LIVENESS, "no login after an outage with " + twist);
      }
      if (twist != Twist.NONE && second % 4 == 0 && waits(cluster, username.gateway)) {
        world.skip(Duration.ofHours(1));
      }
      runWithoutLock(World.SECOND);
    }
    username.probeLies = Optional.empty();
  }

  private void runWithoutLock(long nanos) {
    for (long left = nanos; left > 0; left -= World.SECOND) {
      runFor.accept(World.SECOND);
      cluster.judge().checks(Promise.LIVENESS);
      if (username.serversFail
          && any(cluster, username.gateway, cell -> cell.phase() == Phase.NEEDS_OPERATOR)) {
        throw new PromiseBroken(Promise.LIVENESS, "an outage of IBKR alone needs an operator");
      }
    }
  }

  /** Whether the next login waits for a time, which may be hours away. */
  static boolean waits(Cluster cluster, GatewayId gateway) {
    return any(cluster, gateway, cell -> cell.reason().sentence().contains("next login"));
  }

  static boolean any(Cluster cluster, GatewayId gateway, Predicate<NodeRecord.CellRecord> holds) {
    return cluster.machines().stream()
        .flatMap(machine -> machine.daemon().stream())
        .map(daemon -> daemon.cell(gateway))
        .anyMatch(holds);
  }
}
