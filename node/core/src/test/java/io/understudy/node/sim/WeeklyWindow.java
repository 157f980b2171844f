package io.understudy.node.sim;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.records.Phase;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * The end of a run: the session ends in the weekly window or on Saturday evening, and IBKR counts
 * every password until it returns: ten minutes after its window, or shortly before the opening.
 */
final class WeeklyWindow {
  private static final ZoneId NEW_YORK = ZoneId.of("America/New_York");

  static final MaintenanceWindow WINDOW =
      new MaintenanceWindow(
          ImmutableSet.of(DayOfWeek.FRIDAY), LocalTime.of(23, 0), LocalTime.of(3, 0), NEW_YORK);

  private static final long TROUBLED = 30 * World.SECOND;

  /** Enough for a node to notice a skip of its clock. */
  private static final int STEP_SECONDS_MIN = 5;

  private static final int STEP_SECONDS_MAX = 600;

  private final World world;
  private final Cluster cluster;
  private final Nemesis nemesis;
  private final LongConsumer runFor;
  private final Chance chance;
  private final CellSettings cell;
  private final Username username;
  private final LocalDate friday;
  private final int judgedBefore;

  WeeklyWindow(World world, Cluster cluster, Nemesis nemesis, LongConsumer runFor) {
    this.world = world;
    this.cluster = cluster;
    this.nemesis = nemesis;
    this.runFor = runFor;
    chance = world.chance("weekly window", 0);
    cell = cluster.cells().getFirst();
    username = cluster.machines().getFirst().program(cell.gateway()).username();
    friday =
        LocalDate.ofInstant(world.wall(), NEW_YORK).with(TemporalAdjusters.next(DayOfWeek.FRIDAY));
    judgedBefore = username.passwordsJudged;
  }

  /** Every second seed has the users' own tools. */
  static void hunt(long seed) {
    Plan plan = Plan.of(seed).withTroubled(TROUBLED).withWeeklyWindow();
    var _ = new Simulation(seed % 2 == 0 ? plan.withTools() : plan, new Coverage()).run();
  }

  void play() {
    if (cell.secondFactor() == SecondFactorKind.OPERATOR) {
      return;
    }
    for (Machine machine : cluster.machines()) {
      machine.beOrdinary();
      machine.beSteady();
      machine.program(cell.gateway()).wedged = false;
    }
    // After the window, a start that may have missed its tap rightly waits for its owner.
    boolean taps = cell.loginBudget().byTool() && cell.secondFactor().needsOperator();
    boolean onFriday = taps || chance.of(0.7);
    goAway(onFriday ? at(0, 23, 45) : at(1, 20, 0));
    if (onFriday) {
      liveThroughWindow();
    }
    if (taps || (onFriday && chance.of(0.5))) {
      liveUntil(at(1, 3, 10), Duration.ofMinutes(2));
      expectLoginBy(at(1, 3, 40));
    } else {
      liveUntil(at(2, 16, 55), Duration.ofMinutes(50));
      expectLoginBy(at(2, 17, 10));
    }
  }

  private void goAway(Instant time) {
    world.skip(Duration.between(world.wall(), time));
    username.serversFail = true;
    username.failsSilently = chance.of(0.5);
    username.probeLies = Optional.of(Reachability.UP);
    cluster.machines().forEach(machine -> machine.program(cell.gateway()).signedOff());
  }

  /** The probe comes and goes, and a daemon dies. Neither is a reason for another password. */
  private void liveThroughWindow() {
    long before = username.failuresWithin(Duration.ofDays(1));
    for (int hour = 0; hour < 3; hour++) {
      username.probeLies = Optional.of(hour == 1 ? Reachability.OUTAGE : Reachability.UP);
      liveUntil(at(1, hour, 50), Duration.ofMinutes(30));
      if (hour == 1) {
        nemesis.kill(cluster.machines().get(chance.below(cluster.machines().size())), chance);
        runFor.accept(2 * cluster.lease().sessionTimeout().toNanos());
      }
    }
    long failed = username.failuresWithin(Duration.ofDays(1)) - before;
    if (failed != 1) {
      throw new PromiseBroken(
          failed > 1 ? Promise.LOGIN_BUDGET : Promise.LIVENESS,
          failed + " logins in the weekly window");
    }
  }

  private void liveUntil(Instant end, Duration skipMax) {
    awaitPause();
    while (world.wall().isBefore(end)) {
      Duration left = Duration.between(world.wall(), end);
      world.skip(left.compareTo(skipMax) < 0 ? left : skipMax);
      awaitPause();
    }
  }

  private void expectLoginBy(Instant limit) {
    username.serversFail = false;
    while (username.passwordsJudged == judgedBefore) {
      if (world.wall().isAfter(limit)) {
        throw new PromiseBroken(
            Promise.LIVENESS, "IBKR is back, and no login by " + limit.atZone(NEW_YORK));
      }
      world.skip(Duration.ofMinutes(2));
      awaitPause();
    }
    username.probeLies = Optional.empty();
  }

  /** Runs until the next login waits for its time, or IBKR has judged one. */
  private void awaitPause() {
    for (int second = 1; second <= STEP_SECONDS_MAX; second++) {
      runFor.accept(World.SECOND);
      cluster.judge().checks(Promise.LIVENESS);
      if (username.passwordsJudged > judgedBefore) {
        return;
      }
      if (Weekend.any(cluster, cell.gateway(), seen -> seen.phase() == Phase.NEEDS_OPERATOR)) {
        throw new PromiseBroken(Promise.LIVENESS, "IBKR's weekend alone needs an operator");
      }
      if (second >= STEP_SECONDS_MIN && Weekend.waits(cluster, cell.gateway())) {
        return;
      }
    }
    throw new PromiseBroken(Promise.LIVENESS, "no login, and no time for the next one");
  }

  private Instant at(int daysAfterFriday, int hour, int minute) {
    return friday.plusDays(daysAfterFriday).atTime(hour, minute).atZone(NEW_YORK).toInstant();
  }
}
