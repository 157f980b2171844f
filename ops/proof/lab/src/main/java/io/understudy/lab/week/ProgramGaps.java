package io.understudy.lab.week;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Judges the time in which one program of a storm does not trade although the gate is open.
 *
 * @param spans the storm so far, in order
 * @param requests when the program sent an order, a change or a cancellation
 * @param trades when IBKR confirmed one
 * @param losses the times in which the lab may have lost an answer
 */
record ProgramGaps(
    List<Span> spans,
    ImmutableSortedSet<Instant> requests,
    ImmutableSortedSet<Instant> trades,
    RangeSet<Instant> losses) {
  static final Duration AFTER_OPENING_MAX = Duration.ofSeconds(30);

  /** The relay may hold an order back for so long, and a busy node its status. */
  private static final Duration PAUSE_MAX = Duration.ofSeconds(5);

  /** So long a program waits for an answer. */
  private static final Duration SILENCE_MAX = Duration.ofSeconds(10);

  /** So long the relay may keep the client id of a connection that was cut. */
  private static final Duration ID_HELD_MAX = Duration.ofSeconds(30);

  /** A confirmation may be on its way for so long. */
  private static final Duration IN_FLIGHT = Duration.ofSeconds(2);

  /** A loss takes the next answer of any program, so it is over once a later one has arrived. */
  static RangeSet<Instant> losses(List<Instant> ordered, List<Instant> tradesOfAll) {
    ImmutableSortedSet<Instant> trades = ImmutableSortedSet.copyOf(tradesOfAll);
    RangeSet<Instant> losses = TreeRangeSet.create();
    ordered.forEach(at -> losses.add(Range.closed(at, next(trades, at.plus(IN_FLIGHT)))));
    return losses;
  }

  /** For each opening of the gate, the time until the program traded or was disturbed. */
  List<Gaps.Gap> afterOpenings() {
    Map<Instant, Gaps.Gap> gaps = new LinkedHashMap<>();
    Instant opened = Instant.EPOCH;
    Instant lastHit = Instant.MIN;
    Duration shut = Duration.ZERO;
    for (Span span : spans) {
      lastHit = span.hit() == Span.Hit.PROGRAMS ? span.until() : lastHit;
      if (!isOpen(span)) {
        shut = shut.plus(span.isSetback() ? PAUSE_MAX : span.length());
        continue;
      }
      opened = shut.compareTo(PAUSE_MAX) >= 0 ? span.from() : opened;
      shut = Duration.ZERO;
      Instant until = Comparators.min(span.until(), next(trades, opened));
      if (opened.isAfter(Instant.EPOCH)
          && lastHit.isBefore(opened.minus(ID_HELD_MAX))
          && !mayLackAnswer(opened, until)) {
        gaps.put(opened, new Gaps.Gap(opened, Duration.between(opened, until), AFTER_OPENING_MAX));
      }
    }
    return List.copyOf(gaps.values());
  }

  /** The most time at an open gate since a trade or a setback, however disturbed it was. */
  Optional<Gaps.Gap> longest() {
    List<Gaps.Gap> gaps = new ArrayList<>();
    Instant from = Instant.EPOCH;
    Duration counted = Duration.ZERO;
    for (Span span : spans) {
      if (span.isSetback() || !next(trades, span.from()).isAfter(span.until())) {
        from = span.until();
        counted = Duration.ZERO;
      } else if (isOpen(span)) {
        counted = counted.plus(span.length());
        gaps.add(new Gaps.Gap(from, counted, Gaps.GAP_MAX));
      }
    }
    return Gaps.Gap.worst(gaps);
  }

  /** In percent of the time outside halts and outages, how long the program traded. */
  long share() {
    long all = 0;
    long traded = 0;
    for (Span span : spans) {
      if (span.weather() != Span.Weather.HALT && span.weather() != Span.Weather.OUTAGE) {
        Instant before = Objects.requireNonNullElse(trades.floor(span.until()), Instant.MIN);
        Instant after = Comparators.min(next(trades, span.until()), spans.getLast().until());
        all += span.length().toMillis();
        traded += after.isAfter(before.plus(PAUSE_MAX)) ? 0 : span.length().toMillis();
      }
    }
    return Math.round(100.0 * traded / Math.max(1, all));
  }

  private boolean mayLackAnswer(Instant opened, Instant until) {
    Instant sent = next(requests, opened.minus(SILENCE_MAX));
    return sent.isBefore(until) && losses.intersects(Range.closed(sent, until));
  }

  private static boolean isOpen(Span span) {
    return span.gate() == Span.Gate.OPEN
        && span.weather() == Span.Weather.FAIR
        && !span.isSetback();
  }

  private static Instant next(ImmutableSortedSet<Instant> moments, Instant after) {
    return Objects.requireNonNullElse(moments.higher(after), Instant.MAX);
  }
}
