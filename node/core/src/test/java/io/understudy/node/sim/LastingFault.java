package io.understudy.node.sim;

import io.understudy.node.core.gateway.ConnectionTrouble;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.records.NodeRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * At the end of a run, the leader gets a {@link Defect} that is never mended, or a person keeps the
 * session. Days pass, and each day orders must pass again in time, without an operator. In other
 * runs a defect lasts some minutes, among the other faults, or the leader's gateway takes no new
 * connection.
 */
final class LastingFault {
  private static final double RUNS = 0.3;
  private static final double BRIEF_RUNS = 0.15;
  private static final double CONNECTION_RUNS = 0.1;
  private static final int DAYS = 2;
  private static final int CUT_OFF_SECONDS_MAX = 60;
  private static final int LOGIN_SECONDS_MAX = 75;

  /** Two minutes, a login, and the minute between two readings of the account. */
  private static final int MAKING_WAY_SECONDS_MAX = 120 + LOGIN_SECONDS_MAX + 60;

  /** Longer than a leader's patience. */
  private static final int STAYS_SECONDS = 200;

  private final World world;
  private final Cluster cluster;
  private final Nemesis nemesis;
  private final LongConsumer runFor;
  private final Chance chance;
  private final Username username;
  private final GatewayId gateway;
  private Optional<Defect> always = Optional.empty();
  private boolean alwaysConnections;

  LastingFault(World world, Cluster cluster, Nemesis nemesis, LongConsumer runFor) {
    this.world = world;
    this.cluster = cluster;
    this.nemesis = nemesis;
    this.runFor = runFor;
    chance = world.chance("lasting fault", 0);
    username = cluster.usernames().values().asList().get(chance.below(cluster.usernames().size()));
    gateway = username.gateway;
  }

  /** Plays that one wherever the cluster allows it; {@link Defect#NONE} stands for the person. */
  void always(Defect defect) {
    always = Optional.of(defect);
  }

  void alwaysNoNewConnections() {
    alwaysConnections = true;
  }

  /** The brief one, which is over before the faults end. */
  void begin(long troubled) {
    if (chance.of(BRIEF_RUNS)) {
      Defect defect = anyDefect();
      long length = chance.between(troubled / 30, troubled / 2);
      world.after(chance.between(0, troubled / 2 - 1), () -> strikeBriefly(defect, length));
    }
  }

  private void strikeBriefly(Defect defect, long length) {
    Optional<Machine> leader = cluster.ensemble().elected(gateway).map(cluster::machine);
    if (leader.isPresent() && world.does(new Action(Action.Kind.OUTAGE, 2))) {
      GatewayProgram program = leader.orElseThrow().program(gateway);
      afflict(program, defect);
      world.after(length, () -> program.defect = Defect.NONE);
    }
  }

  private Defect anyDefect() {
    return Defect.ALL.get(chance.below(Defect.ALL.size()));
  }

  private void afflict(GatewayProgram program, Defect defect) {
    world.note(() -> gateway + " on " + program.machine() + " has the defect " + defect);
    program.defect = defect;
    if (defect == Defect.CANNOT_START || defect == Defect.PORT_TAKEN || defect == Defect.ODD_PAGE) {
      program.end();
    }
  }

  /** The lasting one. */
  void play() {
    boolean unattended =
        username.secondFactor == SecondFactorKind.TOTP
            || username.secondFactor == SecondFactorKind.NONE;
    boolean isWell = trading().isPresent() && !cluster.passwords().mayChange();
    boolean lasts = !alwaysConnections && (always.isPresent() || chance.of(RUNS));
    if (!(lasts || alwaysConnections || chance.of(CONNECTION_RUNS)) || !unattended || !isWell) {
      return;
    }
    for (Machine machine : cluster.machines()) {
      machine.beSteady();
      machine.program(gateway).wedged = false;
    }
    if (!lasts) {
      takesNoNewConnection(trading().orElseThrow());
      return;
    }
    Defect defect = always.orElseGet(this::anyDefect);
    Machine leader = trading().orElseThrow();
    if (defect == Defect.NONE) {
      personStays();
    } else if (defect == Defect.NO_LISTS_UNTIL_RESTART) {
      afflict(leader.program(gateway), defect);
      var _ = tradesWithin(MAKING_WAY_SECONDS_MAX, defect);
    } else if (cells().anyMatch(NodeRecord.CellRecord::ready)) {
      neverMended(leader, defect);
    }
  }

  private void neverMended(Machine sick, Defect defect) {
    afflict(sick.program(gateway), defect);
    if (defect == Defect.CUT_FROM_IBKR
        && !runUntil(CUT_OFF_SECONDS_MAX, () -> !sick.program(gateway).ours())) {
      throw broken("the leader alone cannot reach IBKR, and keeps its place");
    }
    for (int day = 1; tradesWithin(MAKING_WAY_SECONDS_MAX, defect) && day < DAYS; day++) {
      // The leader's daemon restarts, so that the sick node may be elected again.
      Machine leader = trading().orElseThrow();
      runFor.accept(cluster.lease().sessionTimeout().toNanos());
      world.skip(Duration.ofDays(1));
      nemesis.kill(leader, chance);
    }
  }

  /** Three cases in which the leader must stay, and then one in which it must make way. */
  private void takesNoNewConnection(Machine sick) {
    GatewayProgram program = sick.program(gateway);
    Daemon leader = sick.daemon().orElseThrow();
    int life = program.life();
    Optional<Instant> admitted = Optional.of(Instant.MAX);
    for (ConnectionTrouble harmless :
        List.of(
            new ConnectionTrouble(
                "no program tries", false, false, false, admitted, Optional.empty()),
            new ConnectionTrouble(
                "a connected program trades", false, true, true, admitted, Optional.empty()),
            new ConnectionTrouble(
                "the gateway is full", true, true, false, admitted, Optional.empty()))) {
      if (program.life() != life || !leader.alive()) {
        // An earlier fault has struck late.
        return;
      }
      world.note(() -> gateway + " takes no new connection, and " + harmless.sentence());
      program.connectionTrouble = Optional.of(harmless);
      if (runUntil(STAYS_SECONDS, () -> madeWay(leader) || leader.hasReplaced(gateway))) {
        throw broken("the leader has made way although " + harmless.sentence());
      }
    }
    program.connectionTrouble =
        Optional.of(
            new ConnectionTrouble("no greeting", false, true, false, admitted, Optional.empty()));
    var _ = tradesWithin(MAKING_WAY_SECONDS_MAX, "programs were turned away");
  }

  private void personStays() {
    for (int tries = 0; tries < 3 && !yields(); tries++) {
      username.takenByHuman();
      var _ = runUntil(LOGIN_SECONDS_MAX, () -> yields() || !username.heldByHuman());
      if (!username.heldByHuman() && !tradesWithin(LOGIN_SECONDS_MAX, "a retaken session")) {
        return;
      }
    }
    if (!yields() || !username.heldByHuman()) {
      // A session that could not be reopened was taken back by a login, each time.
      return;
    }
    Daemon leader = yielding().orElseThrow();
    for (int day = 0; day < DAYS; day++) {
      if (runUntil(STAYS_SECONDS / (day + 1), () -> !username.heldByHuman() || madeWay(leader))) {
        if (!leader.alive()) {
          // An earlier fault has struck late. A takeover is no retry.
          return;
        }
        throw broken(
            username.heldByHuman()
                ? "the leader has made way during a competing session"
                : "a retry has displaced the person who has the session");
      }
      world.skip(Duration.ofDays(1));
    }
    username.humanLeaves();
    var _ = tradesWithin(LOGIN_SECONDS_MAX, "a competing session");
  }

  private boolean madeWay(Daemon leader) {
    return leader.cell(gateway).reason().code().equals("HandedOver");
  }

  private boolean yields() {
    return yielding().isPresent();
  }

  private Optional<Daemon> yielding() {
    return cluster.machines().stream()
        .flatMap(machine -> machine.daemon().stream())
        .filter(daemon -> daemon.cell(gateway).reason().is(ReasonCode.COMPETING_SESSION))
        .filter(daemon -> daemon.cell(gateway).reason().sentence().contains("next login"))
        .findFirst();
  }

  /**
   * A pause that the status announces after a login without an answer is skipped, and a login
   * follows it. False if the gateway waits for a person, with a reason from the list.
   */
  private boolean tradesWithin(int seconds, Object cause) {
    long timeouts = 3 * cluster.lease().sessionTimeout().toNanos();
    long end = world.now() + seconds * World.SECOND + timeouts;
    for (int skips = 0; trading().isEmpty(); ) {
      if (waitsForPerson()) {
        return false;
      }
      if (world.now() >= end) {
        throw broken("no orders pass " + seconds + " s after " + cause);
      }
      if (skips < 3 && pausesForLong()) {
        skips++;
        world.skip(Duration.ofMinutes(15));
        end += LOGIN_SECONDS_MAX * World.SECOND;
        runFor.accept(cluster.lease().sessionTimeout().toNanos());
      }
      runFor.accept(World.SECOND);
    }
    return true;
  }

  private boolean pausesForLong() {
    boolean unanswered =
        cluster.ensemble().ledger(gateway).sinceSuccess().stream()
            .anyMatch(LoginAttempt::mayHaveFailed);
    return yields() || (unanswered && Weekend.waits(cluster, gateway));
  }

  private boolean runUntil(int seconds, BooleanSupplier done) {
    for (int second = 0; second < seconds && !done.getAsBoolean(); second++) {
      runFor.accept(World.SECOND);
      var _ = waitsForPerson();
    }
    return done.getAsBoolean();
  }

  private boolean waitsForPerson() {
    cluster.judge().checks(Promise.LIVENESS);
    return cells().anyMatch(cell -> LivenessJudge.waitsForPerson(cluster, cell));
  }

  /** The machine through which an order would reach IBKR now. */
  private Optional<Machine> trading() {
    return cluster.machines().stream()
        .filter(machine -> machine.daemon().filter(it -> it.edges().forwards(gateway)).isPresent())
        .filter(machine -> machine.program(gateway).lists())
        .filter(machine -> machine.program(gateway).connectionTrouble.isEmpty())
        .findFirst();
  }

  private Stream<NodeRecord.CellRecord> cells() {
    return cluster.machines().stream()
        .flatMap(machine -> machine.daemon().stream())
        .map(daemon -> daemon.cell(gateway));
  }

  private PromiseBroken broken(String what) {
    return new PromiseBroken(
        Promise.LIVENESS,
        what + ": " + cells().map(cell -> cell.phase() + " (" + cell.reason() + ")").toList());
  }
}
