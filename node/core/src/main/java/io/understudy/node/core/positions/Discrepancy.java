package io.understudy.node.core.positions;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Sentence;
import java.math.BigDecimal;

/**
 * One difference between what the engine expects and what the broker holds.
 *
 * @param id stable name that an operator accepts: the same difference has the same id in every
 *     comparison
 * @param account like the instrument and its class as it is shown: cut where it is very long
 */
@Immutable
public record Discrepancy(
    String id,
    String account,
    String instrument,
    String instrumentClass,
    BigDecimal expected,
    BigDecimal actual,
    BigDecimal tolerance) {
  private static final int NAME_MAX = 100;

  public Discrepancy {
    account = Sentence.cut(account, NAME_MAX);
    instrument = Sentence.cut(instrument, NAME_MAX);
    instrumentClass = Sentence.cut(instrumentClass, NAME_MAX);
  }

  public BigDecimal difference() {
    return actual.subtract(expected);
  }
}
