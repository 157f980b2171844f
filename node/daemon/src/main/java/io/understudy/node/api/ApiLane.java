package io.understudy.node.api;

import com.google.common.base.Ascii;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread that follows the status for the API or for the page. An exception is a bug of that task:
 * it is logged, and the lane continues.
 */
public final class ApiLane implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ApiLane.class);

  /** With more waiting tasks than this, {@link #offer} drops new ones. */
  private static final int QUEUE_MAX = 256;

  private final ScheduledThreadPoolExecutor executor;
  private final String name;

  private final Ticker ticker;

  /** {@code tick} is repeated from {@link #start} on, and more often after each task. */
  public ApiLane(String name, Runnable tick) {
    this.name = name;
    Thread.Builder thread = Thread.ofPlatform().name(Ascii.toLowerCase(name) + "-lane").daemon();
    executor = new ScheduledThreadPoolExecutor(1, thread.factory());
    ticker = new Ticker(executor, () -> guarded(tick));
  }

  public void start(Duration firstTickIn) {
    ticker.start(firstTickIn);
  }

  /** Runs the task later, unless the lane is closed. */
  public void execute(Runnable task) {
    try {
      executor.execute(() -> {
        ticker.hurry();
        guarded(task);
      });
    } catch (RejectedExecutionException e) {
      LOG.debug("Dropped a task of the closed {} lane", name, e);
    }
  }

  /** Like {@link #execute}, but drops the task if the lane is behind: a later tick repeats it. */
  void offer(Runnable task) {
    if (executor.getQueue().size() < QUEUE_MAX) {
      execute(task);
    }
  }

  /** Keeps the ticks frequent. On the lane. */
  public void hurry() {
    ticker.hurry();
  }

  private void guarded(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      LOG.error("A task of the {} lane failed because of a bug", name, e);
    }
  }

  /** Runs the waiting tasks, then ends; returns within the timeout. */
  void close(Duration timeout) {
    executor.shutdown();
    try {
      if (!executor.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        executor.shutdownNow();
      }
    } catch (InterruptedException e) {
      executor.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    close(Duration.ofSeconds(1));
  }

  /** Drops the waiting tasks, and does not wait. */
  public void closeNow() {
    var _ = executor.shutdownNow();
  }
}
