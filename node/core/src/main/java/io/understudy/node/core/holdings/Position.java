package io.understudy.node.core.holdings;

import com.google.errorprone.annotations.Immutable;
import java.math.BigDecimal;
import java.util.Locale;

/**
 * One holding.
 *
 * @param account the full account id (never logged)
 * @param instrument the contract's key: IBKR's conid where known, else an {@link InstrumentName}
 * @param instrumentClass STK, OPT, FUT, CASH, CRYPTO, …: selects the tolerance
 * @param quantity signed, exact
 * @param description the broker's; an expected position has at most the last trading day
 */
@Immutable
public record Position(
    String account,
    String instrument,
    String instrumentClass,
    BigDecimal quantity,
    Instrument description) {
  public Position {
    if (account.isBlank() || instrument.isBlank()) {
      throw new IllegalArgumentException("position without account or instrument");
    }
    instrumentClass = instrumentClass.toUpperCase(Locale.ROOT);
    quantity = quantity.stripTrailingZeros();
  }

  public Position(String account, String instrument, String instrumentClass, BigDecimal quantity) {
    this(account, instrument, instrumentClass, quantity, Instrument.UNKNOWN);
  }
}
