package io.understudy.node.core.positions;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * The explanations that a leader has found between comparisons. They stand in for fills that IBKR
 * no longer lists. Any change of the books ends them: an engine that writes new books without a
 * fill may have lost it.
 *
 * @param books identifies the rows and the last execution for which they hold
 */
@Immutable
public record InterimExplanations(long books, ImmutableList<Allowance> all) {
  public static final InterimExplanations NONE = new InterimExplanations(0, ImmutableList.of());

  /** Without any, new books change nothing that must be stored. */
  public static InterimExplanations of(long books, ImmutableList<Allowance> all) {
    return all.isEmpty() ? NONE : new InterimExplanations(books, all);
  }

  /** Of two explanations for a holding, the one with the later fills counts. */
  public ImmutableList<Allowance> addedTo(ImmutableList<Allowance> others, long currentBooks) {
    if (currentBooks != books) {
      return others;
    }
    ImmutableList<Allowance> newest =
        all.stream()
            .filter(one ->
                others.stream()
                    .noneMatch(other -> competes(other, one) && end(other).isAfter(end(one))))
            .collect(toImmutableList());
    return Stream.concat(
            others.stream().filter(other -> newest.stream().noneMatch(one -> competes(other, one))),
            newest.stream())
        .collect(toImmutableList());
  }

  private static boolean competes(Allowance other, Allowance one) {
    return other.explained()
        && other.account().equals(one.account())
        && other.instrument().equals(one.instrument());
  }

  private static Instant end(Allowance one) {
    return one.until().orElse(Instant.EPOCH);
  }
}
