package io.understudy.lab.week;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Judges the time without trading in a storm.
 *
 * @param spans the storm so far, in order
 * @param trades for each program, when IBKR confirmed a request
 */
record Gaps(ImmutableList<Span> spans, ImmutableList<ImmutableSortedSet<Instant>> trades) {
  static final Duration GAP_MAX = Duration.ofSeconds(75);
  static final Duration GAP_MAX_MAKING_WAY = Duration.ofSeconds(195);

  /** The relay may hold an order back for so long, so a shorter pause is no gap. */
  private static final Duration PAUSE_MAX = Duration.ofSeconds(5);

  /** What the cluster has to work with. */
  enum Weather {
    /** IBKR, a quorum and a healthy node are there. */
    FAIR,
    HALT,
    OUTAGE,
    /** A person holds the session, or a quorum or a healthy node is missing. */
    FOUL
  }

  /**
   * A short time in which nothing changes.
   *
   * @param struck whether a fault began that concerns more than a bystander
   * @param lame whether the leader has a fault for which it has to make way
   * @param announced whether the status announces a wait for a code, or a pause between logins
   */
  record Span(
      Instant from,
      Instant until,
      Weather weather,
      boolean struck,
      boolean lame,
      boolean announced) {
    Duration length() {
      return Duration.between(from, until);
    }
  }

  /**
   * One program's time without trading.
   *
   * @param counted since the last fault, in fair weather, without announced waits
   */
  record Gap(Instant from, Duration counted, Duration limit) {
    boolean isTooLong() {
      return counted.compareTo(limit) > 0;
    }

    private Duration spare() {
      return limit.minus(counted);
    }
  }

  /** The gap that came closest to its limit, or went furthest beyond it. */
  Optional<Gap> worst() {
    return trades.stream()
        .flatMap(program -> gaps(program).stream())
        .min(Comparator.comparing(Gap::spare));
  }

  private List<Gap> gaps(ImmutableSortedSet<Instant> program) {
    ImmutableList.Builder<Gap> gaps = ImmutableList.builder();
    Duration counted = Duration.ZERO;
    boolean lame = false;
    for (Span span : spans) {
      Instant last = Optional.ofNullable(program.floor(span.until())).orElse(Instant.EPOCH);
      if (last.isAfter(span.from())) {
        counted = Duration.ZERO;
        lame = false;
        continue;
      }
      lame |= span.lame();
      if (span.struck() || span.weather() == Weather.OUTAGE || span.weather() == Weather.FOUL) {
        counted = Duration.ZERO;
      } else if (span.weather() == Weather.FAIR && !span.announced()) {
        counted = counted.plus(span.length());
        gaps.add(new Gap(last, counted, lame ? GAP_MAX_MAKING_WAY : GAP_MAX));
      }
    }
    return gaps.build();
  }

  /** Without trading by any program, while IBKR, a quorum and a healthy node were there. */
  Duration missed() {
    return withoutTrading(span -> span.weather() == Weather.FAIR);
  }

  /** How much of the run, which ends then, lies outside the halts and outages so far. */
  Duration tradingTime(Instant begin, Instant end) {
    return Duration.between(begin, end)
        .minus(sum(span -> span.from().isBefore(end) && isClosed(span)));
  }

  /** How much of that has gone by without trading. */
  Duration lost(Instant end) {
    return withoutTrading(span -> span.from().isBefore(end) && !isClosed(span));
  }

  private static boolean isClosed(Span span) {
    return span.weather() == Weather.HALT || span.weather() == Weather.OUTAGE;
  }

  private Duration withoutTrading(Predicate<Span> wanted) {
    ImmutableSortedSet<Instant> all =
        ImmutableSortedSet.copyOf(trades.stream().flatMap(Collection::stream).toList());
    return sum(
        wanted.and(span -> {
          Instant before = Optional.ofNullable(all.floor(span.until())).orElse(Instant.EPOCH);
          Instant after =
              Optional.ofNullable(all.higher(span.until())).orElse(spans.getLast().until());
          return Duration.between(before, after).compareTo(PAUSE_MAX) > 0;
        }));
  }

  private Duration sum(Predicate<Span> wanted) {
    return spans.stream().filter(wanted).map(Span::length).reduce(Duration.ZERO, Duration::plus);
  }
}
