package io.understudy.lab.week;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Judges the time in which a storm's gate lets no order pass.
 *
 * @param spans the storm so far, in order
 */
record Gaps(List<Span> spans) {
  static final Duration GAP_MAX = Duration.ofSeconds(75);

  /** The successor of a silent node first waits for the session timeout. */
  static final Duration GAP_MAX_AFTER_SILENCE = Duration.ofSeconds(99);

  static final Duration GAP_MAX_MAKING_WAY = Duration.ofSeconds(195);

  /** Further waiting counts, so that an endless start or endless retries fail. */
  private static final Duration WAITING_MAX = Duration.ofMinutes(2);

  /** A time without orders, of which only a part may count. */
  record Gap(Instant from, Duration counted, Duration limit) {
    /** The one that came closest to its limit, or went furthest beyond it. */
    static Optional<Gap> worst(Collection<Gap> gaps) {
      return gaps.stream().min(Comparator.comparing(gap -> gap.limit().minus(gap.counted())));
    }

    boolean isTooLong() {
      return counted.compareTo(limit) > 0;
    }
  }

  /** A gap counts from the last setback, without halts, pauses and waits. */
  Optional<Gap> worst() {
    List<Gap> gaps = new ArrayList<>();
    Instant from = Instant.EPOCH;
    Duration counted = Duration.ZERO;
    Duration waited = Duration.ZERO;
    boolean silent = false;
    boolean lame = false;
    for (Span span : spans) {
      silent = span.gate() != Span.Gate.OPEN && (silent || span.silent());
      lame = span.gate() != Span.Gate.OPEN && (lame || span.lame());
      if (span.gate() == Span.Gate.OPEN || span.isSetback()) {
        from = span.until();
        counted = Duration.ZERO;
        waited = Duration.ZERO;
      } else if (span.gate() == Span.Gate.WAITING && waited.compareTo(WAITING_MAX) < 0) {
        waited = waited.plus(span.length());
      } else if (span.weather() == Span.Weather.FAIR && span.gate() != Span.Gate.PAUSED) {
        counted = counted.plus(span.length());
        Duration usual = silent ? GAP_MAX_AFTER_SILENCE : GAP_MAX;
        gaps.add(new Gap(from, counted, lame ? GAP_MAX_MAKING_WAY : usual));
      }
    }
    return Gap.worst(gaps);
  }

  /** How long the gate was in that state while IBKR, a quorum and a healthy node were there. */
  Duration time(Span.Gate gate) {
    return spans.stream()
        .filter(span -> span.weather() == Span.Weather.FAIR && span.gate() == gate)
        .map(Span::length)
        .reduce(Duration.ZERO, Duration::plus);
  }
}
