package io.understudy.node.core.positions;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Sentence;
import java.math.BigDecimal;
import java.util.Locale;

/**
 * How the broker describes a contract; its key is the conid. What the broker does not say is empty.
 * Each part has one spelling, whichever API reported it.
 *
 * @param symbol the underlying's, also for options and futures: AAPL, ES
 * @param instrumentClass STK, OPT, FUT, CASH, CRYPTO, …
 * @param expiry the last day as yyyyMMdd, or the month as yyyyMM where the broker says no more
 * @param strike without trailing zeros; empty, and not 0, for a contract that has none
 * @param right C or P
 * @param otherMonth the contract month as yyyyMM, where the broker shows that it is not the month
 *     of the expiry: crude oil for January ends in December
 */
@Immutable
public record Instrument(
    String symbol,
    String instrumentClass,
    String currency,
    String expiry,
    String strike,
    String right,
    String otherMonth) {
  private static final int TEXT_MAX = 40;

  public static final Instrument UNKNOWN = new Instrument("", "", "", "", "", "");

  public Instrument {
    symbol = Sentence.cut(symbol.strip(), TEXT_MAX).intern();
    instrumentClass = code(instrumentClass);
    currency = code(currency);
    expiry = code(expiry);
    strike = number(code(strike)).intern();
    right =
        switch (code(right)) {
          case "C", "CALL" -> "C";
          case "P", "PUT" -> "P";
          default -> "";
        };
    otherMonth = expiry.startsWith(code(otherMonth)) ? "" : code(otherMonth);
  }

  /** One that ends in its contract month, as far as is known. */
  public Instrument(
      String symbol,
      String instrumentClass,
      String currency,
      String expiry,
      String strike,
      String right) {
    this(symbol, instrumentClass, currency, expiry, strike, right, "");
  }

  /** Interned, because thousands of holdings share a few codes. */
  private static String code(String text) {
    return Sentence.cut(text.strip().toUpperCase(Locale.ROOT), TEXT_MAX).intern();
  }

  private static String number(String text) {
    if (!text.matches("-?\\d+(\\.\\d*)?(E-?\\d)?")) {
      return "";
    }
    BigDecimal value = new BigDecimal(text);
    return value.signum() == 0 ? "" : value.stripTrailingZeros().toPlainString();
  }
}
