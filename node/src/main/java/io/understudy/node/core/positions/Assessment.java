package io.understudy.node.core.positions;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;

/**
 * A comparison without the differences that may pass.
 *
 * @param report what is published
 * @param discrepancies all that remain
 * @param allowances for the next comparison
 */
@Immutable
public record Assessment(
    ReconciliationReport report,
    ImmutableList<Discrepancy> discrepancies,
    ImmutableList<Allowance> allowances) {
  public Assessment with(ReconciliationReport value) {
    return new Assessment(value, discrepancies, allowances);
  }

  /** Whether the books lack no fill. */
  public boolean booksAreCurrent() {
    return report.clean() && report.explanation().passed() == 0;
  }
}
