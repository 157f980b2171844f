package io.understudy.node.core.positions;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import java.time.Duration;

/**
 * A comparison without the differences that may pass.
 *
 * @param report what is published
 * @param discrepancies all that remain
 * @param allowances for the next comparison
 * @param awaited what may be behind, so that the result could change if it is read again
 * @param notes what has passed, and belongs into the history
 */
@Immutable
public record Assessment(
    ReconciliationReport report,
    ImmutableList<Discrepancy> discrepancies,
    ImmutableList<Allowance> allowances,
    Awaited awaited,
    ImmutableList<String> notes) {
  /** One of IBKR's lists, which lag behind each other. */
  public enum Awaited {
    NOTHING(Duration.ZERO),
    /** The books name their last execution, but the one sum that follows from it does not fit. */
    POSITIONS(Fills.BLUR.plusSeconds(1)),
    /** A busy holding or its books may contain a fill that is not listed yet. */
    FILLS(Duration.ofSeconds(6));

    private final Duration lag;

    Awaited(Duration lag) {
      this.lag = lag;
    }

    /** After this time it has caught up. */
    public Duration lag() {
      return lag;
    }
  }

  public Assessment with(ReconciliationReport value) {
    return new Assessment(value, discrepancies, allowances, awaited, notes);
  }

  public Assessment awaiting(Awaited least) {
    return new Assessment(
        report, discrepancies, allowances, Comparators.max(awaited, least), notes);
  }

  public Assessment noting(ImmutableList<String> value) {
    return new Assessment(report, discrepancies, allowances, awaited, value);
  }

  /** Whether the books lack no fill. */
  public boolean booksAreCurrent() {
    return report.clean() && report.explanation().passed() == 0;
  }
}
