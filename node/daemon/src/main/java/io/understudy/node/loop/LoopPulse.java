package io.understudy.node.loop;

import io.understudy.node.core.model.MonotonicTime;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Whether the loop is alive, which it is while it publishes statuses. Called from time to time by
 * health checks; any thread.
 */
public final class LoopPulse {
  /** Far more than the time between two statuses, far less than an operator's patience. */
  public static final Duration SILENCE_MAX_DEFAULT = Duration.ofSeconds(10);

  private record Beat(long passes, Instant at, MonotonicTime seenAt) {}

  private final Duration silenceMax;
  private final AtomicReference<Beat> last =
      new AtomicReference<>(new Beat(-1, Instant.EPOCH, new MonotonicTime(0)));

  /** With the time without a new status after which the loop counts as dead. */
  public LoopPulse(Duration silenceMax) {
    this.silenceMax = silenceMax;
  }

  /**
   * Whether a status was published within the time allowed, as far as the calls so far have seen.
   */
  public boolean beats(NodeStatus status, MonotonicTime now) {
    Beat beat =
        last.updateAndGet(before ->
            before.passes() == status.passes() && before.at().equals(status.at())
                ? before
                : new Beat(status.passes(), status.at(), now));
    return now.since(beat.seenAt()).compareTo(silenceMax) <= 0;
  }
}
