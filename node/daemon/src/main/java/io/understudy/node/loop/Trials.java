package io.understudy.node.loop;

import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.records.StandbyObstacle;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A standby tries each step of a takeover short of the login. The costly one is a start of the
 * program, which it repeats when the program's inputs have changed, and daily.
 *
 * <p>A trial runs on the lane of logins, and begins only while the cell stands by. So it never ends
 * a program that is logged in, and the start before each login comes after it. A bug in a step
 * fails the trial, but one in a fence stops the node.
 */
final class Trials {
  private static final Logger log = LoggerFactory.getLogger(Trials.class);
  private static final String TASK = "try a takeover";
  private static final Duration START_EVERY = Duration.ofDays(1);
  private static final Duration EVERY = Duration.ofMinutes(1);

  /** A minute at the default interval of probes. */
  private static final int EVERY_PROBES = 60;

  private static final int PROBES_AFTER_FAILURE = 20;
  private static final Optional<Reason> UNTRIED =
      Optional.of(
          StandbyObstacle.GATEWAY_STARTING.because(
              "standby, but its trial of a takeover has not ended yet"));

  private final CellDrivers cell;
  private final ReadingBugs bugs;
  private final Supplier<MonotonicTime> clock;
  private final Executor lane;
  private final EffectRunner.Action start;
  private final AtomicBoolean waiting = new AtomicBoolean();
  private volatile boolean standsBy;
  private volatile boolean switchover;
  private volatile Optional<Reason> obstacle = UNTRIED;

  // For the lane of probes.
  private int probes;
  private MonotonicTime dueAt;

  // For the lane of logins: the last start that succeeded.
  private Optional<String> startedWith = Optional.empty();
  private MonotonicTime startedAt;

  Trials(
      CellDrivers cell,
      ReadingBugs bugs,
      Supplier<MonotonicTime> clock,
      Executor lane,
      EffectRunner.Action start) {
    this.cell = cell;
    this.bugs = bugs;
    this.clock = clock;
    this.lane = lane;
    this.start = start;
    startedAt = clock.get();
    dueAt = startedAt.plus(EVERY);
  }

  /** The loop says so before it hands out the effects of a new phase. */
  void standsBy(boolean value) {
    standsBy = value;
  }

  /** While a switchover is on record, a program that has started well is not ended for a trial. */
  void switchover(boolean value) {
    switchover = value;
  }

  /** Adds the last trial's result to a probe's, and begins the next trial if that is due. */
  GatewayStatus probed(GatewayStatus status) {
    Optional<Reason> last = obstacle;
    boolean due =
        ++probes >= (last.isEmpty() ? EVERY_PROBES : PROBES_AFTER_FAILURE)
            || last.equals(UNTRIED)
            || !clock.get().isBefore(dueAt);
    // The core itself repeats and reports the start of a program that should run.
    boolean settled = !cell.standby().warm() || status.process() == ProcessState.LISTENING;
    boolean begins = standsBy && due && settled && !waiting.getAndSet(true);
    if (waiting.get()) {
      // The pause counts from a trial's end, so that slow failures do not fill the lane.
      probes = 0;
      dueAt = clock.get().plus(EVERY);
    }
    if (begins) {
      lane.execute(() -> {
        run();
        waiting.set(false);
      });
    }
    return status.withObstacle(last);
  }

  /** A start that the core has ordered. On a standby it begins a trial. */
  void start() throws DriverException {
    obstacle = UNTRIED;
    Optional<String> known = startedWith;
    startedWith = Optional.empty();
    // The start may find the program running, so it proves nothing about files that have changed.
    Optional<String> inputs = known.isEmpty() && standsBy ? inputs() : known;
    start.run();
    started(inputs);
    run();
  }

  private void run() {
    if (!standsBy) {
      return;
    }
    try {
      // The cheap steps come first, so that a program which still runs is not ended in vain.
      bugs.run(TASK, cell.secrets()::check);
      bugs.run(TASK, cell.standby().inputs()::check);
      startAgainIfDue();
      bugs.run(TASK, cell.gateway()::trial);
      if (obstacle.filter(StandbyObstacle.TRIAL_FAILED::matches).isPresent()) {
        log.info("Passed the trial of a takeover gateway={}", cell.id());
      }
      obstacle = Optional.empty();
    } catch (DriverException e) {
      Optional<Reason> failure =
          Optional.of(
              StandbyObstacle.TRIAL_FAILED.because(
                  "its trial of a takeover failed: " + e.getMessage()));
      if (!failure.equals(obstacle) && standsBy) {
        log.warn(
            "Failed the trial of a takeover gateway={} reason=\"{}\"", cell.id(), e.getMessage());
      }
      obstacle = failure;
    }
  }

  private void startAgainIfDue() throws DriverException {
    Optional<String> inputs = inputs();
    if (inputs.isEmpty()
        || (switchover && startedWith.isPresent())
        || (inputs.equals(startedWith) && clock.get().isBefore(startedAt.plus(START_EVERY)))) {
      return;
    }
    startedWith = Optional.empty();
    obstacle = obstacle.or(() -> UNTRIED);
    cell.gateway().fence(cell.logoutTimeout());
    bugs.run(TASK, start);
    if (!cell.standby().warm() && standsBy) {
      cell.gateway().fence(cell.logoutTimeout());
    }
    started(inputs);
  }

  private Optional<String> inputs() throws DriverException {
    return bugs.read(TASK, () -> cell.gateway().startInputs(!cell.standby().warm()));
  }

  private void started(Optional<String> inputs) {
    startedWith = inputs;
    startedAt = clock.get();
  }
}
