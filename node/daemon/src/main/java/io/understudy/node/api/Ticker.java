package io.understudy.node.api;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Repeats a task on a lane of one thread: four times a second for a while after each {@link
 * #hurry}, otherwise every five seconds.
 */
final class Ticker {
  static final Duration QUICK = Duration.ofMillis(250);
  static final Duration SLOW = Duration.ofSeconds(5);
  static final int QUICK_TICKS = 20;

  private final ScheduledThreadPoolExecutor lane;
  private final Runnable task;
  private int quickTicksLeft = QUICK_TICKS;
  private Optional<Future<?>> slowTick = Optional.empty();

  /** The task must not throw. The lane's shutdown does not wait for the next tick. */
  Ticker(ScheduledThreadPoolExecutor lane, Runnable task) {
    this.lane = lane;
    this.task = task;
    lane.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /** Call once, on any thread. */
  void start(Duration firstTickIn) {
    var _ = schedule(firstTickIn);
  }

  /** On the lane. */
  void hurry() {
    quickTicksLeft = QUICK_TICKS;
    if (slowTick.isPresent()) {
      slowTick.orElseThrow().cancel(false);
      slowTick = Optional.empty();
      var _ = schedule(QUICK);
    }
  }

  private void tick() {
    slowTick = Optional.empty();
    quickTicksLeft = Math.max(0, quickTicksLeft - 1);
    task.run();
    if (quickTicksLeft > 0) {
      var _ = schedule(QUICK);
    } else {
      slowTick = schedule(SLOW);
    }
  }

  /** Empty if the lane is closed. */
  private Optional<Future<?>> schedule(Duration delay) {
    try {
      return Optional.of(lane.schedule(this::tick, delay.toMillis(), TimeUnit.MILLISECONDS));
    } catch (RejectedExecutionException _) {
      return Optional.empty();
    }
  }
}
