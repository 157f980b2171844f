package io.understudy.node.core.holdings;

import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.model.Sentence;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;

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
 * @param multiplier the size of a future or option, where it is known
 */
@Immutable
@RecordBuilder
public record Instrument(
    String symbol,
    String instrumentClass,
    String currency,
    String expiry,
    String strike,
    String right,
    String otherMonth,
    Optional<String> multiplier)
    implements InstrumentBuilder.With {
  private static final ImmutableSet<String> OPTIONS = ImmutableSet.of("OPT", "FOP", "WAR");
  private static final int TEXT_MAX = 40;

  public static final Instrument UNKNOWN = new Instrument("", "", "", "", "", "");

  public Instrument {
    symbol = Sentence.cut(symbol.strip(), TEXT_MAX).intern();
    instrumentClass = code(instrumentClass);
    currency = code(currency);
    // The TWS API says 0 for a contract that it has not loaded.
    expiry = expiry.strip().equals("0") ? "" : code(expiry);
    strike = number(code(strike)).intern();
    right =
        switch (code(right)) {
          case "C", "CALL" -> "C";
          case "P", "PUT" -> "P";
          default -> "";
        };
    otherMonth = expiry.startsWith(code(otherMonth)) ? "" : code(otherMonth);
    multiplier =
        multiplier.map(size -> number(code(size)).intern()).filter(size -> !size.isEmpty());
  }

  public Instrument(
      String symbol,
      String instrumentClass,
      String currency,
      String expiry,
      String strike,
      String right,
      String otherMonth) {
    this(symbol, instrumentClass, currency, expiry, strike, right, otherMonth, Optional.empty());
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

  /** One of which only the last trading day is known, or nothing if that is empty. */
  public static Instrument endingOn(String day) {
    return day.isEmpty() ? UNKNOWN : new Instrument("", "", "", day, "", "");
  }

  /** Whether one symbol stands for many contracts of this class. */
  public static boolean isDerivative(String instrumentClass) {
    return instrumentClass.equals("FUT") || OPTIONS.contains(instrumentClass);
  }

  /** With this multiplier, unless it is of a class in which that distinguishes nothing. */
  public Instrument sized(String size) {
    return size.isEmpty() || !(instrumentClass.isEmpty() || isDerivative(instrumentClass))
        ? this
        : withMultiplier(Optional.of(size));
  }

  /** As yyyyMM; empty if it has no expiry. */
  public String month() {
    return otherMonth.isEmpty() ? expiry.substring(0, Math.min(expiry.length(), 6)) : otherMonth;
  }

  /** Whether it says all that a contract of that class needs besides its symbol. */
  public boolean namesOneOf(String kind) {
    return !isDerivative(kind)
        || (!expiry.isEmpty() && (kind.equals("FUT") || !(strike.isEmpty() || right.isEmpty())));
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
