package io.understudy.node.core.holdings;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Sentence;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Locale;

/**
 * One fill, which changed one holding. A combination appears as its legs.
 *
 * @param id the broker's
 * @param time by the broker's clock, cut to whole seconds
 * @param account the full account id (never logged)
 * @param instrument IBKR's conid, as in {@link Position}
 * @param quantity what it added to the holding: negative for a sale
 * @param orderId as in {@link WorkingOrder}; empty if the broker does not say
 * @param reference the trading program's own id of the order, or empty
 */
@Immutable
public record Execution(
    String id,
    Instant time,
    String account,
    String instrument,
    String instrumentClass,
    BigDecimal quantity,
    BigDecimal price,
    String orderId,
    String reference,
    Origin origin,
    Instrument description) {
  private static final int TEXT_MAX = 70;

  /** Who placed the order. */
  public enum Origin {
    /** A program, through one of IBKR's APIs. */
    API,
    /** A person in one of IBKR's applications, or IBKR itself, as in a liquidation. */
    OTHER,
    /** The broker's answer does not show it. */
    UNKNOWN
  }

  public Execution {
    if (id.isBlank() || account.isBlank() || instrument.isBlank()) {
      throw new IllegalArgumentException("execution without id, account or instrument");
    }
    id = Sentence.cut(id, TEXT_MAX);
    instrumentClass = instrumentClass.toUpperCase(Locale.ROOT);
    quantity = quantity.stripTrailingZeros();
    price = price.stripTrailingZeros();
    orderId = Sentence.cut(orderId, TEXT_MAX);
    reference = Sentence.cut(reference, TEXT_MAX);
  }
}
