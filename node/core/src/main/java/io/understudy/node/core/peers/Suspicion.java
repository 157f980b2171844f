package io.understudy.node.core.peers;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.MonotonicTime;
import java.time.Duration;
import java.util.Optional;

/**
 * A suspicion that may become a condition, or a condition that may be ending.
 *
 * @param sentence as of the moment at which it became a condition, and the latest before
 * @param since when it arose
 * @param condition it has lasted, and is reported
 * @param quietSince since when a condition is no longer confirmed
 */
@Immutable
record Suspicion(
    String sentence, MonotonicTime since, boolean condition, Optional<MonotonicTime> quietSince) {
  private static final Duration QUIET = Duration.ofSeconds(3);

  static Suspicion arisen(PeerCondition.Type type, String sentence, MonotonicTime now) {
    return new Suspicion(sentence, now, durationMin(type).isZero(), Optional.empty());
  }

  /**
   * How long a suspicion must last. A peer counts as unreachable only after three lost probes;
   * views differ for a moment in each takeover; a restarted peer is registered again only after its
   * previous session has ended; versions differ during each update.
   */
  private static Duration durationMin(PeerCondition.Type type) {
    return switch (type) {
      case PEER_UNREACHABLE_BUT_REGISTERED -> Duration.ZERO;
      case CLOCK_SKEW, TUNNEL_STALE, SPLIT_VIEW -> Duration.ofSeconds(5);
      case PEER_REGISTERED_ELSEWHERE -> Duration.ofSeconds(15);
      case VERSION_SKEW -> Duration.ofSeconds(60);
    };
  }

  Suspicion confirmed(PeerCondition.Type type, String latest, MonotonicTime now) {
    boolean lasted = condition || now.since(since).compareTo(durationMin(type)) >= 0;
    return new Suspicion(condition ? sentence : latest, since, lasted, Optional.empty());
  }

  /** Not confirmed now; empty when it is over. */
  Optional<Suspicion> unconfirmed(MonotonicTime now) {
    if (!condition) {
      return Optional.empty();
    }
    MonotonicTime quiet = quietSince.orElse(now);
    return now.since(quiet).compareTo(QUIET) >= 0
        ? Optional.empty()
        : Optional.of(new Suspicion(sentence, since, true, Optional.of(quiet)));
  }
}
