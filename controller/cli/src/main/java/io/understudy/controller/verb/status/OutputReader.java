package io.understudy.controller.verb.status;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.EventStream;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.verb.Environment;
import io.understudy.v1.Event;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** The reader of standard output. Endless output stops when it is gone, as with `head`. */
final class OutputReader {
  private static final Duration GLANCE = Duration.ofMillis(200);
  private static final Duration SEARCH_PAUSE = Duration.ofSeconds(1);

  private final Environment environment;

  OutputReader(Environment environment) {
    this.environment = environment;
  }

  boolean gone() {
    return environment.out().checkError() || !environment.terminal().outIsRead();
  }

  /** The next event; empty when none came in time, or when the output is no longer read. */
  Optional<Event> next(EventStream events, Duration wait) throws InterruptedException {
    long end = System.nanoTime() + wait.toNanos();
    while (true) {
      long left = end - System.nanoTime();
      Optional<Event> event = events.next(Duration.ofNanos(Math.clamp(left, 0, GLANCE.toNanos())));
      if (event.isPresent() || left <= GLANCE.toNanos() || gone()) {
        return event;
      }
    }
  }

  /** Asks until a node answers, and reports each failure; empty once the reader is gone. */
  Optional<ClusterSnapshot> search(ClusterClient client, Consumer<String> failures)
      throws InterruptedException {
    while (!gone()) {
      environment.pause().take(SEARCH_PAUSE);
      try {
        return Optional.of(client.snapshot());
      } catch (Failure unreachable) {
        if (unreachable.exitCode() != ExitCode.UNREACHABLE) {
          throw unreachable;
        }
        failures.accept(unreachable.sentence());
      }
    }
    return Optional.empty();
  }
}
