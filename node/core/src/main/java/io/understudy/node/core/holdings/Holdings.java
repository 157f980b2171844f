package io.understudy.node.core.holdings;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Sentence;
import java.time.Instant;

/** What the accounts hold, have ordered and have traded, as an operator sees it. */
@Immutable
public record Holdings(
    Instant readAt,
    Part<Position> positions,
    Part<WorkingOrder> orders,
    Part<Execution> executions,
    Instant executionsSince) {
  /** Keeps an answer below the 4 MiB that a client accepts. */
  public static final int SHOWN_MAX = 2_000;

  /**
   * One list.
   *
   * @param count how many were read, without inactive orders; at most {@link #SHOWN_MAX} are kept
   * @param doubt why there may be more; empty if there are none
   */
  @Immutable(containerOf = "T")
  public record Part<T>(ImmutableList<T> shown, int count, String doubt) {
    /** Keeps the first. */
    public static <T> Part<T> of(ImmutableList<T> all, String doubt) {
      return new Part<>(
          all.stream().limit(SHOWN_MAX).collect(ImmutableList.toImmutableList()),
          all.size(),
          Sentence.cut(doubt));
    }
  }
}
