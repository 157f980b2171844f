package io.understudy.node.core.interruptions;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multimaps;
import io.understudy.node.core.model.Sentence;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a record small without shortening the last quarter or changing its totals. A day needs at
 * most six entries: a sum for each kind, and one interruption that lasts beyond its midnight.
 */
public final class RecordBound {
  public static final int ENTRIES_MAX = 600;
  public static final Duration KEPT = Duration.ofDays(92);

  /** So many of the newest are never added up. */
  private static final int IN_FULL = 32;

  /** A sentence is never cut to fewer characters. */
  private static final int SENTENCE_LEAST = 110;

  /** Room for that many in each entry, at three bytes each. No version reads a larger record. */
  private static final int SENTENCES_BYTES_MAX = ENTRIES_MAX * SENTENCE_LEAST * 3;

  private record Day(Instant begin, Cause.Kind kind) {}

  private RecordBound() {}

  /** Drops what is older than a quarter, and then adds up the busiest days. */
  public static InterruptionRecord apply(InterruptionRecord record, Instant now) {
    InterruptionRecord rest = record;
    while (rest.interruptions().size() > ENTRIES_MAX) {
      Instant oldestEnd = rest.interruptions().getFirst().to();
      Optional<Collection<Interruption>> busiest =
          oldestEnd.isBefore(now.minus(KEPT)) ? Optional.empty() : busiestDay(rest);
      rest = busiest.isPresent() ? summed(rest, busiest.get()) : rest.between(oldestEnd, rest.to());
    }
    return withSentencesThatFit(rest);
  }

  /** Cuts the oldest sentences, and only as many as it must. */
  private static InterruptionRecord withSentencesThatFit(InterruptionRecord record) {
    int excess =
        record.interruptions().stream().mapToInt(RecordBound::bytes).sum() - SENTENCES_BYTES_MAX;
    ImmutableList.Builder<Interruption> all = ImmutableList.builder();
    for (Interruption each : record.interruptions()) {
      Interruption kept =
          excess > 0 ? each.withSentence(Sentence.cut(each.sentence(), SENTENCE_LEAST)) : each;
      excess -= bytes(each) - bytes(kept);
      all.add(kept);
    }
    return new InterruptionRecord(record.from(), record.to(), all.build());
  }

  private static int bytes(Interruption entry) {
    return entry.sentence().getBytes(StandardCharsets.UTF_8).length;
  }

  private static Optional<Collection<Interruption>> busiestDay(InterruptionRecord record) {
    ImmutableList<Interruption> older =
        record.interruptions().stream()
            .limit(record.interruptions().size() - IN_FULL)
            .filter(each -> day(each.from()).equals(day(each.to())))
            .collect(toImmutableList());
    return Multimaps.index(older, each -> new Day(day(each.from()), each.kind()))
        .asMap()
        .values()
        .stream()
        .filter(parts -> parts.size() > 1)
        .max(Comparator.comparingInt(Collection::size));
  }

  private static InterruptionRecord summed(
      InterruptionRecord record, Collection<Interruption> parts) {
    int count = parts.stream().mapToInt(Interruption::count).sum();
    Interruption sum =
        parts.stream()
            .reduce(Interruption::plus)
            .orElseThrow()
            .with()
            .code("Several")
            .sentence(count + " interruptions, added up to keep the record small")
            .count(count)
            .build();
    List<Interruption> all = new ArrayList<>(record.interruptions());
    all.set(all.indexOf(parts.iterator().next()), sum);
    all.removeAll(parts);
    return new InterruptionRecord(record.from(), record.to(), ImmutableList.copyOf(all));
  }

  private static Instant day(Instant moment) {
    return moment.truncatedTo(ChronoUnit.DAYS);
  }
}
