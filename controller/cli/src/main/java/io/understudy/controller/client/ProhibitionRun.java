package io.understudy.controller.client;

import io.understudy.v1.Progress;
import io.understudy.v1.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * One halt, logout or pause. It goes to the leader first. Unless that has recorded it a moment
 * later, it also goes to every other node that the context or the cluster names, because nodes
 * without a quorum may not reach each other. Each call has a thread and connections of its own.
 */
final class ProhibitionRun {
  private static final Duration HEAD_START = Duration.ofMillis(500);
  private static final Duration TICK = Duration.ofMillis(100);
  private static final Duration END_MAX = Duration.ofSeconds(1);

  /** Once a node has a result, nodes that have said nothing by then count as not reached. */
  private static final Duration SILENCE_MAX = Duration.ofSeconds(5);

  /** The two ways to ask; both block, and throw {@link Failure}. */
  interface Calls {
    /** Follows the leader, with repetitions. */
    MutationOutcome leader(ProgressObserver observer);

    /** Asks that node once. */
    MutationOutcome node(Endpoint endpoint, ProgressObserver observer);
  }

  private sealed interface News {}

  private record Progressed(Endpoint from, Progress progress) implements News {}

  private record Ended(Endpoint from, MutationOutcome outcome) implements News {}

  private record Failed(Endpoint from, RuntimeException failure) implements News {}

  private final Calls calls;
  private final ProgressObserver observer;
  private final Endpoint first;
  private final Set<Endpoint> unasked;
  private final boolean stale;
  private final BlockingQueue<News> news = new LinkedBlockingQueue<>();
  private final List<Thread> threads = new ArrayList<>();
  private final Set<Endpoint> running = new LinkedHashSet<>();
  private final Set<Endpoint> heard = new LinkedHashSet<>();
  private final List<Result> results = new ArrayList<>();
  private final Map<Endpoint, Failure> failures = new LinkedHashMap<>();
  private final long started = System.nanoTime();
  private boolean accepted;

  ProhibitionRun(
      Context context,
      ClusterSnapshot snapshot,
      String gateway,
      Calls calls,
      ProgressObserver observer) {
    this.calls = calls;
    this.observer = observer;
    first = snapshot.leaderOf(gateway);
    stale = snapshot.cluster().getStale();
    unasked = new LinkedHashSet<>(context.endpoints());
    unasked.addAll(snapshot.endpoints());
    unasked.remove(first);
  }

  /**
   * Runs to the end.
   *
   * @param subject for example "The halt of live"
   */
  MutationOutcome run(String subject) {
    try {
      start(first, calls::leader);
      do {
        News next =
            news.poll(stale && !unasked.isEmpty() ? 0 : TICK.toNanos(), TimeUnit.NANOSECONDS);
        Optional<MutationOutcome> certain = next == null ? idle() : take(next);
        if (certain.isPresent()) {
          return certain.get();
        }
        if (running.isEmpty() || (!accepted && (stale || after(HEAD_START)))) {
          unasked.forEach(endpoint -> start(endpoint, watcher -> calls.node(endpoint, watcher)));
          unasked.clear();
        }
      } while (worthWaiting());
      if (results.isEmpty()) {
        throw failure();
      }
      return new MutationOutcome.Ended(Tally.of(subject, results));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure(
          ExitCode.UNKNOWN,
          "OUTCOME_UNKNOWN",
          "Interrupted. It may or may not have been carried out: see `understudy status`.");
    } finally {
      end();
    }
  }

  private Optional<MutationOutcome> idle() {
    observer.stillRunning();
    return Optional.empty();
  }

  /** The outcome, if this news settles it. */
  private Optional<MutationOutcome> take(News next) {
    switch (next) {
      case Progressed(Endpoint from, Progress progress) -> {
        heard.add(from);
        accepted |= !progress.getProvisional();
        // One node's steps are shown: the leader's, or else those of the first that answers.
        if (from.equals(heard.contains(first) ? first : heard.iterator().next())) {
          observer.progressed(progress);
        }
      }
      case Ended(Endpoint from, MutationOutcome outcome) -> {
        running.remove(from);
        if (!(outcome instanceof MutationOutcome.Ended(Result result))
            || result.getOutcome() != Result.Outcome.OUTCOME_DEGRADED
            || !result.hasConfirmations()) {
          return Optional.of(outcome);
        }
        results.add(result);
      }
      case Failed(Endpoint from, RuntimeException thrown) -> {
        running.remove(from);
        if (!(thrown instanceof Failure failure)) {
          throw thrown;
        }
        boolean refused =
            failure.exitCode() != ExitCode.UNKNOWN && failure.exitCode() != ExitCode.UNREACHABLE;
        if (refused && threads.size() == 1) {
          throw failure;
        }
        failures.put(from, failure);
      }
    }
    return Optional.empty();
  }

  private boolean worthWaiting() {
    return !running.isEmpty()
        && (results.isEmpty() || !after(SILENCE_MAX) || running.stream().anyMatch(heard::contains));
  }

  /** "Nothing was changed" is true only if it is true of every node. */
  private Failure failure() {
    Failure ofLeader = failures.getOrDefault(first, failures.values().iterator().next());
    return ofLeader.exitCode() == ExitCode.UNKNOWN
        ? ofLeader
        : failures.values().stream()
            .filter(failure -> failure.exitCode() == ExitCode.UNKNOWN)
            .findFirst()
            .orElse(ofLeader);
  }

  private boolean after(Duration duration) {
    return System.nanoTime() - started >= duration.toNanos();
  }

  private void start(Endpoint endpoint, Function<ProgressObserver, MutationOutcome> call) {
    running.add(endpoint);
    ProgressObserver reporter = progress -> news.add(new Progressed(endpoint, progress));
    threads.add(
        Thread.ofPlatform()
            .name("ask-" + endpoint)
            .daemon()
            .start(() -> {
              try {
                news.add(new Ended(endpoint, call.apply(reporter)));
              } catch (RuntimeException e) {
                news.add(new Failed(endpoint, e));
              }
            }));
  }

  /** Ends the calls that still run. What a node has accepted continues there. */
  private void end() {
    threads.forEach(Thread::interrupt);
    try {
      for (Thread thread : threads) {
        boolean _ = thread.join(END_MAX);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
