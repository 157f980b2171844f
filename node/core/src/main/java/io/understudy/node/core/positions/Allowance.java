package io.understudy.node.core.positions;

import com.google.errorprone.annotations.Immutable;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * A difference that an earlier comparison let pass. It ends when the holding agrees.
 *
 * @param accepted by an operator, so that it holds while the engine trades on, and on the next
 *     leader. Otherwise fills explained it, and it holds until the engine changes this line of its
 *     books
 * @param doubt if present, only a lag explained it, and it allows nothing to the next comparison
 */
@Immutable
public record Allowance(
    String account,
    String instrument,
    BigDecimal expected,
    BigDecimal difference,
    boolean accepted,
    Optional<Doubt> doubt) {
  public Allowance(
      String account,
      String instrument,
      BigDecimal expected,
      BigDecimal difference,
      boolean accepted) {
    this(account, instrument, expected, difference, accepted, Optional.empty());
  }

  static Allowance of(Discrepancy found, Doubt doubt) {
    return new Allowance(
        found.account(),
        found.instrument(),
        found.expected(),
        found.difference(),
        false,
        Optional.of(doubt));
  }

  static Allowance of(Discrepancy found, boolean accepted) {
    return new Allowance(
        found.account(), found.instrument(), found.expected(), found.difference(), accepted);
  }

  /** Whether fills explained it for the gate. */
  public boolean explained() {
    return !accepted && doubt.isEmpty();
  }

  boolean holdsFor(Discrepancy found) {
    return account.equals(found.account())
        && instrument.equals(found.instrument())
        && (!explained() || expected.compareTo(found.expected()) == 0);
  }
}
