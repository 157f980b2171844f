package io.understudy.node.core.positions;

import com.google.errorprone.annotations.Immutable;
import java.math.BigDecimal;

/**
 * A difference that an earlier comparison of this epoch let pass. It ends when the holding agrees.
 *
 * @param accepted by an operator, so that it holds while the engine trades on. Otherwise fills
 *     explained it, and it holds until the engine changes this line of its books
 */
@Immutable
public record Allowance(
    String account,
    String instrument,
    BigDecimal expected,
    BigDecimal difference,
    boolean accepted) {
  static Allowance of(Discrepancy found, boolean accepted) {
    return new Allowance(
        found.account(), found.instrument(), found.expected(), found.difference(), accepted);
  }

  boolean holdsFor(Discrepancy found) {
    return account.equals(found.account())
        && instrument.equals(found.instrument())
        && (accepted || expected.compareTo(found.expected()) == 0);
  }
}
