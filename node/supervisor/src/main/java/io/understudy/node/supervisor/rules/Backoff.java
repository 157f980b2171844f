package io.understudy.node.supervisor.rules;

import java.time.Duration;
import java.util.Optional;

/**
 * The restarts of one service. The first is at once, and then the pause doubles. All moments are
 * those of the monotonic clock.
 *
 * @param dueAt empty once the restart has begun
 * @param seenAt when the service was last seen down
 * @param expected the owner has caused this first restart, so it is no failure
 */
public record Backoff(
    Duration pause, Optional<Duration> dueAt, Duration seenAt, String sentence, boolean expected) {
  /** A service counts as failing until it has run for so long. */
  public static final Duration STEADY = Duration.ofSeconds(60);

  private static final Duration PAUSE_MIN = Duration.ofSeconds(2);

  /** With the daemon's probes and the start itself, a service is away for less than a minute. */
  private static final Duration PAUSE_MAX = Duration.ofSeconds(45);

  /** After a run of this length, the pauses begin again. */
  private static final Duration RAN = Duration.ofSeconds(20);

  /** Takes in that the service is down, while no restart of it is under way. */
  public static Backoff next(
      Optional<Backoff> before, Duration now, String sentence, boolean byOwner) {
    if (before.flatMap(Backoff::dueAt).isPresent()) {
      Backoff waiting = before.orElseThrow();
      return new Backoff(waiting.pause, waiting.dueAt, now, sentence, false);
    }
    Duration pause =
        before
            .filter(last -> now.minus(last.seenAt).compareTo(RAN) <= 0)
            .map(last -> last.pause.isZero() ? PAUSE_MIN : last.pause.multipliedBy(2))
            .map(doubled -> doubled.compareTo(PAUSE_MAX) < 0 ? doubled : PAUSE_MAX)
            .orElse(Duration.ZERO);
    return new Backoff(
        pause, Optional.of(now.plus(pause)), now, sentence, byOwner && pause.isZero());
  }

  public boolean isDue(Duration now) {
    return dueAt.filter(due -> now.compareTo(due) >= 0).isPresent();
  }

  public Backoff begun() {
    return new Backoff(pause, Optional.empty(), seenAt, sentence, expected);
  }

  public boolean isOver(Duration now) {
    return now.minus(seenAt).compareTo(STEADY) > 0;
  }
}
