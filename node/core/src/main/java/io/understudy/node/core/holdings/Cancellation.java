package io.understudy.node.core.holdings;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Sentence;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.Collectors;

/**
 * The result of cancelling the open orders.
 *
 * @param entries each order that was seen open or inactive, the worst first
 * @param doubt why other orders may be open; empty if none is
 */
@Immutable
public record Cancellation(ImmutableList<Entry> entries, String doubt) {
  /** The best first. */
  public enum Outcome {
    CANCELLED("cancelled"),
    INACTIVE("inactive"),
    FILLED("filled meanwhile"),
    STILL_OPEN("still open"),
    UNKNOWN("unknown");

    private final String words;

    Outcome(String words) {
      this.words = words;
    }
  }

  /**
   * One order.
   *
   * @param sentence why it is inactive, still open or unknown
   */
  @Immutable
  public record Entry(WorkingOrder order, Outcome outcome, String sentence) {
    private static final int SENTENCE_MAX = 200;

    public Entry {
      sentence = Sentence.cut(sentence, SENTENCE_MAX);
    }
  }

  public Cancellation {
    entries = ImmutableList.sortedCopyOf(Comparator.comparing(Entry::outcome).reversed(), entries);
    doubt = Sentence.cut(doubt);
  }

  /** {@code CANCELLED} only if no order is open, and each one that was is cancelled or inactive. */
  public Outcome outcome() {
    if (!doubt.isEmpty()) {
      return Outcome.UNKNOWN;
    }
    Outcome worst = entries.isEmpty() ? Outcome.CANCELLED : entries.getFirst().outcome();
    return worst == Outcome.INACTIVE ? Outcome.CANCELLED : worst;
  }

  public long count(Outcome outcome) {
    return entries.stream().filter(entry -> entry.outcome() == outcome).count();
  }

  /** For the operator and the history. */
  public String sentence() {
    String counts =
        Arrays.stream(Outcome.values())
            .filter(outcome -> count(outcome) > 0)
            .map(outcome -> count(outcome) + " " + outcome.words)
            .collect(Collectors.joining(", "));
    if (doubt.isEmpty()) {
      return entries.isEmpty() ? "no order is open" : counts;
    }
    return entries.isEmpty()
        ? "it is unknown whether orders are open: " + doubt
        : counts + "; it is unknown whether others are open: " + doubt;
  }
}
