package io.understudy.node.loop;

import io.understudy.node.core.model.EffectId;
import io.understudy.node.desk.CallQueue;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** One thread with a bounded queue: calls to one driver, one at a time and in order. */
final class Lane implements CallQueue, AutoCloseable {
  private static final int CAPACITY = 256;
  private final ThreadPoolExecutor executor;
  private final Mailbox mailbox;
  private volatile LogSubject subject = LogSubject.NONE;

  /** A lane whose bugs end the loop that reads the mailbox. */
  Lane(String name, Mailbox mailbox) {
    this.mailbox = mailbox;
    executor =
        new ThreadPoolExecutor(
            1,
            1,
            30,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(CAPACITY),
            Thread.ofPlatform().name(name).daemon(true).factory());
    executor.allowCoreThreadTimeOut(true);
  }

  /** What the lines of the tasks that are handed in from now on are about. */
  void about(LogSubject next) {
    subject = next;
  }

  /**
   * Runs the task after those before it.
   *
   * @throws java.util.concurrent.RejectedExecutionException when the queue is full, which is a bug:
   *     the core has one effect of a kind in flight
   */
  void run(Runnable task) {
    LogSubject about = subject;
    executor.execute(() -> {
      about.begin();
      try {
        task.run();
      } catch (RuntimeException | Error bug) {
        mailbox.fail(bug);
      }
    });
  }

  /** Runs the action of an effect, and tells the loop how it ended. */
  void finish(EffectId effect, EffectRunner.Action action) {
    run(() -> EffectRunner.finish(mailbox, effect, action));
  }

  /**
   * Runs the task after those before it, and waits for its end. Its bugs are the caller's.
   *
   * @param turnMax how long to wait until it begins
   */
  @Override
  public <T> T call(Call<T> task, Duration turnMax) throws DriverException {
    LogSubject about = subject;
    FutureTask<T> future =
        new FutureTask<>(() -> {
          about.begin();
          return task.run();
        });
    try {
      executor.execute(future);
      try {
        return future.get(turnMax.toNanos(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException _) {
        if (executor.remove(future) || executor.isShutdown()) {
          throw DriverException.transientError("the gateway is busy with another call");
        }
        return future.get();
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof DriverException failure) {
        throw failure;
      }
      throw new IllegalStateException(e.getCause());
    } catch (RejectedExecutionException e) {
      throw DriverException.transientError("the daemon is stopping", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the daemon is stopping", e);
    }
  }

  /** Whether a task waits behind the one that runs. */
  @Override
  public boolean hasWaiting() {
    return !executor.getQueue().isEmpty();
  }

  /** Interrupts what runs and drops what waits. */
  @Override
  public void close() {
    executor.shutdownNow();
  }

  /** Waits until the running task has ended; false when it did not in time. */
  boolean awaitEnd(Duration timeout) throws InterruptedException {
    return executor.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }
}
