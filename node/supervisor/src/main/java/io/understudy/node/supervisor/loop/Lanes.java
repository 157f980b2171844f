package io.understudy.node.supervisor.loop;

import io.understudy.node.supervisor.core.Effect;
import io.understudy.node.supervisor.core.Observation;
import io.understudy.node.supervisor.core.Result;
import io.understudy.node.supervisor.core.Task;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.task.TaskRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs each task on a thread of its own, with a deadline. A thread that hangs is left behind, so it
 * holds up no other task. For the loop's thread.
 */
final class Lanes {
  /** For killing a task's programs. */
  private static final Duration CANCEL_MAX = Duration.ofSeconds(4);

  private static final int LOG_LINES_MAX = 1_000;

  private record Lane(ProgramRunner runner, Duration deadline, boolean isCancelled) {}

  private final Map<Long, Lane> lanes = new HashMap<>();
  private final TaskRunner tasks;
  private final Consumer<Observation> mailbox;
  private final Semaphore logRoom = new Semaphore(LOG_LINES_MAX);
  private CompletableFuture<Void> logged = CompletableFuture.completedFuture(null);

  Lanes(TaskRunner tasks, Consumer<Observation> mailbox) {
    this.tasks = tasks;
    this.mailbox = mailbox;
  }

  /** For work that lasts as long as the process or a connection. */
  static void startThread(String name, Runnable work) {
    Thread.ofPlatform().daemon().name(name).start(work);
  }

  void begin(long number, Task task) {
    begin(number, task.limit(), runner -> tasks.run(task, runner));
  }

  /** The task fails without having done anything. */
  void refuse(long number, String sentence) {
    begin(number, Task.USUAL_LIMIT, _ -> new Result.Failed(sentence, false));
  }

  private void begin(long number, Duration limit, Function<ProgramRunner, Result> work) {
    ProgramRunner runner = new ProgramRunner();
    lanes.put(number, new Lane(runner, Clocks.monotonic().plus(limit), false));
    ProgramRunner.THREADS.execute(() -> {
      Result result = work.apply(runner);
      // The children of its programs may still run.
      if (!runner.isCancelled()) {
        mailbox.accept(new Observation.Finished(number, result));
      }
    });
  }

  void cancel(long number) {
    Lane lane = lanes.get(number);
    if (lane == null || lane.isCancelled) {
      return;
    }
    lanes.put(number, new Lane(lane.runner, Clocks.monotonic().plus(CANCEL_MAX), true));
    ProgramRunner.THREADS.execute(() -> {
      lane.runner.cancel();
      mailbox.accept(new Observation.Finished(number, Result.Failed.TIMED_OUT));
    });
  }

  /** Returns whether this is the first end of that task. */
  boolean finish(long number) {
    return lanes.remove(number) != null;
  }

  Optional<Duration> nextDeadline() {
    return lanes.values().stream().map(Lane::deadline).min(Comparator.naturalOrder());
  }

  /** Cancels each task that is overdue. Returns the ends of those whose cancellation hangs too. */
  List<Observation> enforceDeadlines() {
    List<Observation> ends = new ArrayList<>();
    for (Map.Entry<Long, Lane> each : List.copyOf(lanes.entrySet())) {
      if (Clocks.hasPassed(each.getValue().deadline)) {
        if (each.getValue().isCancelled) {
          ends.add(new Observation.Finished(each.getKey(), Result.Failed.TIMED_OUT));
        } else {
          cancel(each.getKey());
        }
      }
    }
    return ends;
  }

  /** A journal that hangs loses lines, and delays no signal. */
  void log(Effect.Log log) {
    if (logRoom.tryAcquire()) {
      Consumer<String> journal = log.isWarning() ? Journal::warn : Journal::info;
      logged =
          logged.thenRunAsync(
              () -> {
                journal.accept(log.line());
                logRoom.release();
              },
              ProgramRunner.THREADS);
    }
  }

  void flushLog() {
    logged.completeOnTimeout(null, CANCEL_MAX.toMillis(), TimeUnit.MILLISECONDS).join();
  }
}
