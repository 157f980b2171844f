package io.understudy.node.core.interruptions;

import com.google.common.collect.Comparators;
import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.model.Sentence;
import java.time.Duration;
import java.time.Instant;

/**
 * A time in which orders could not pass, or the sum of several.
 *
 * @param code the code of its {@link Cause}, which a later version may have added
 * @param count more than 1 for a sum
 * @param lost the time without orders: all of it, unless it is a sum
 * @param routine as {@link Routines} finds when the record is read; it is never stored
 */
@Immutable
@RecordBuilder
public record Interruption(
    Instant from,
    Instant to,
    Cause.Kind kind,
    String code,
    String sentence,
    int logins,
    int count,
    Duration lost,
    boolean routine)
    implements InterruptionBuilder.With {
  /** The longest reason of an operator, and who gave it. {@link RecordBound} limits their sum. */
  public static final int SENTENCE_MAX = Sentence.LENGTH_MAX + 100;

  public Interruption {
    if (!from.isBefore(to)) {
      throw new IllegalArgumentException("an interruption from " + from + " ends at " + to);
    }
    sentence = Sentence.cut(sentence, SENTENCE_MAX);
  }

  public static Interruption of(Instant from, Instant to, Cause cause, String sentence) {
    return new Interruption(
        from, to, cause.kind(), cause.code(), sentence, 0, 1, Duration.between(from, to), false);
  }

  static Interruption unseen(Instant from, Instant to) {
    return of(from, to, Cause.UNSEEN, "no node saw whether orders passed");
  }

  public Cause cause() {
    return Cause.of(code);
  }

  boolean overlaps(Instant begin, Instant end) {
    return from.isBefore(end) && begin.isBefore(to);
  }

  /** The part in a period that overlaps it. A sum counts as spread evenly. */
  Interruption within(Instant begin, Instant end) {
    Instant first = Comparators.max(from, begin);
    Instant last = Comparators.min(to, end);
    double part = seconds(Duration.between(first, last)) / seconds(Duration.between(from, to));
    Duration left = Duration.ofMillis(Math.round(part * 1000 * seconds(lost)));
    return with().from(first).to(last).lost(left).build();
  }

  /** Both together, under this one's name. */
  Interruption plus(Interruption other) {
    return with()
        .from(Comparators.min(from, other.from))
        .to(Comparators.max(to, other.to))
        .logins(logins + other.logins)
        .lost(lost.plus(other.lost))
        .build();
  }

  private static double seconds(Duration length) {
    return length.getSeconds() + length.getNano() / 1e9;
  }
}
