package io.understudy.node.loop;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.peers.ServerView;
import io.understudy.node.spi.CoordinationServers;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes the coordination servers every few seconds, on a thread of its own. It decides nothing,
 * but shows that a quorum is at risk while there still is one.
 */
final class ServerWatch implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ServerWatch.class);
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** While all is well: each probe costs a TLS handshake with every server. */
  private static final Duration CALM_PAUSE = Duration.ofSeconds(15);

  /** Older results say nothing about the servers. */
  private static final Duration RESULT_KEPT = Duration.ofSeconds(30);

  private final CoordinationServers servers;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("watch-servers").daemon(true).factory());
  private final Supplier<MonotonicTime> clock;
  private volatile Result latest;

  private record Result(ImmutableList<ServerView> servers, MonotonicTime at) {}

  /** Reads the time from {@code clock}. */
  ServerWatch(CoordinationServers servers, Supplier<MonotonicTime> clock) {
    this.servers = servers;
    this.clock = clock;
    latest = new Result(ImmutableList.of(), clock.get());
  }

  /**
   * Begins after a pause: a node that starts has better things to do.
   *
   * @param calm whether nothing else suggests that a server is away
   */
  void start(BooleanSupplier calm) {
    var _ =
        thread.scheduleWithFixedDelay(
            () -> probeIfDue(calm.getAsBoolean()),
            PAUSE.toMillis(),
            PAUSE.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  void probeIfDue(boolean calm) {
    if (!calm || !allUp() || olderThan(CALM_PAUSE)) {
      probe();
    }
  }

  /** Like {@link #latest}, but first repeats a probe that calm has put off. Any thread; blocks. */
  ImmutableList<ServerView> fresh() {
    if (allUp() && olderThan(PAUSE)) {
      probe();
    }
    return latest();
  }

  private boolean allUp() {
    ImmutableList<ServerView> seen = latest.servers();
    return !seen.isEmpty() && seen.stream().allMatch(ServerView::up);
  }

  private boolean olderThan(Duration age) {
    return clock.get().since(latest.at()).compareTo(age) >= 0;
  }

  /** As last seen, none up when that is long ago; empty before the first probe. Any thread. */
  ImmutableList<ServerView> latest() {
    Result result = latest;
    return clock.get().since(result.at()).compareTo(RESULT_KEPT) <= 0
        ? result.servers()
        : result.servers().stream()
            .map(server ->
                new ServerView(
                    server.server(),
                    false,
                    "not checked for %d s; last seen: %s"
                        .formatted(RESULT_KEPT.toSeconds(), server.mode())))
            .collect(ImmutableList.toImmutableList());
  }

  /** Once; whatever goes wrong, the next probe comes. */
  synchronized void probe() {
    try {
      ImmutableList<ServerView> before = latest.servers();
      ImmutableList<ServerView> seen = servers.probe();
      latest = new Result(seen, clock.get());
      for (ServerView server : seen) {
        boolean news = !before.contains(server) && !(before.isEmpty() && server.up());
        if (news) {
          log.info(
              "Coordination server changed server={} up={} mode=\"{}\"",
              server.server(),
              server.up(),
              server.mode());
        }
      }
    } catch (Throwable bug) {
      log.error("Failed to probe the coordination servers", bug);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
