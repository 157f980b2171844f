package io.understudy.node.supervisor.agent;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.Journal;
import java.util.Optional;

/** Work that the daemon's requests must not wait for. A bug in it stops nothing that trades. */
final class Background {
  interface Task {
    void run() throws HostException;
  }

  private Background() {}

  /** Returns why it has failed. */
  static Optional<String> attempt(Task task) {
    try {
      task.run();
      return Optional.empty();
    } catch (HostException e) {
      return Optional.of(e.sentence());
    } catch (RuntimeException e) {
      return Optional.of(Journal.bug(e));
    }
  }

  /** For a task that is tried again, and whose failure the doctor reports. */
  static void run(Task task, Runnable afterwards) {
    start(
        "task",
        () -> {
          var _ = attempt(task);
          afterwards.run();
        });
  }

  @CanIgnoreReturnValue
  static Thread start(String name, Runnable task) {
    return Thread.ofPlatform().daemon().name(name).start(task);
  }
}
