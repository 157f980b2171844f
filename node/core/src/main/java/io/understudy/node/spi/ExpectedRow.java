package io.understudy.node.spi;

import com.google.common.base.CharMatcher;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.InstrumentClasses;
import io.understudy.node.core.holdings.InstrumentName;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.model.Sentence;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of what the trading engine expects to hold, as text. The same rules hold whatever it
 * comes from, so that a file and a query with the same content mean the same.
 *
 * @param conid IBKR's number of the contract; {@code 265598.0} is 265598, as programs write it that
 *     keep numbers as fractions
 * @param quantity signed, unless {@code side} says whether it is long or short
 * @param side empty where the source has no such column
 * @param symbol beside a conid only its expiry counts, and only if that is a day
 */
public record ExpectedRow(
    String account,
    String conid,
    String instrumentClass,
    String quantity,
    String side,
    ExpectedSymbol symbol) {
  private static final int SHOWN_MAX = 40;
  private static final int NUMBER_MAX = 100;
  private static final int DIGITS_MAX = 40;
  private static final int SCALE_MAX = 20;

  /** The class only selects a tolerance, and is published with each discrepancy. */
  private static final int CLASS_MAX = 40;

  /** Also the ones that spreadsheets and web pages leave, which {@code strip} keeps. */
  private static final CharMatcher BLANK = CharMatcher.whitespace().or(CharMatcher.is('\uFEFF'));

  /** With a digit, as all of IBKR's have: "Total" below a table is not an account. */
  private static final Pattern ACCOUNT =
      Pattern.compile("(?=[^0-9]*[0-9])[A-Za-z0-9][A-Za-z0-9._-]{0,31}");

  private static final Pattern CLASS = Pattern.compile("[^\\p{Cc}\uFFFD]*");
  private static final Pattern CONID = Pattern.compile("([1-9][0-9]{0,11})([.,]0{1,20})?");

  /** The TWS API's libraries have 0 in a contract that they have not looked up. */
  private static final Pattern NO_CONID = Pattern.compile("|0([.,]0{1,20})?");

  /** 265000 in groups of three digits; without them it would be read as 265. */
  private static final Pattern GROUPED = Pattern.compile("[0-9]{1,3}[.,]000");

  /** Whether a refusal repeats the value that it refuses. */
  public enum Values {
    SHOWN,
    HIDDEN
  }

  public ExpectedRow {
    account = BLANK.trimFrom(account);
    conid = BLANK.trimFrom(conid);
    instrumentClass = BLANK.trimFrom(instrumentClass);
    quantity = BLANK.trimFrom(quantity);
    side = BLANK.trimFrom(side);
  }

  /**
   * Whether a column that happens to be called {@code side} gives the sign with this value. With
   * other values it may be the side of the last trade.
   */
  public static boolean isLongOrShort(String side) {
    String word = BLANK.trimFrom(side);
    return word.equalsIgnoreCase("Long") || word.equalsIgnoreCase("Short");
  }

  /**
   * Whether the row needs its symbol. Only then may those columns be refused: beside a conid they
   * may hold anything.
   */
  public static boolean lacksConid(String conid) {
    return NO_CONID.matcher(trimmed(conid)).matches();
  }

  static String trimmed(String text) {
    return BLANK.trimFrom(text);
  }

  /**
   * The position that it means.
   *
   * @param where the source and the place in it, with which a refusal begins
   * @throws DriverException with what is wrong and what is expected
   */
  public Position position(String where, Values values) throws DriverException {
    RowRefusal refusal = new RowRefusal(where, values);
    if (!ACCOUNT.matcher(account).matches()) {
      throw refusal.invalid(account, "account", "one like U1234567");
    }
    String contract = contract(refusal);
    if (!CLASS.matcher(instrumentClass).matches()) {
      throw refusal.invalid(instrumentClass, "instrument class", "one like STK");
    }
    // Most rows of a large source have the same account and class.
    String kind = Sentence.cut(instrumentClass.toUpperCase(Locale.ROOT), CLASS_MAX).intern();

    return new Position(
        account.intern(),
        contract,
        kind,
        signed(refusal),
        Instrument.endingOn(mayExpire() ? symbol.dayIfAny() : ""));
  }

  /** Beside a stock, an expiry means something else. */
  private boolean mayExpire() {
    return !lacksConid(conid)
        && (instrumentClass.isEmpty()
            || Instrument.isDerivative(InstrumentClasses.spelled(instrumentClass)));
  }

  /** Not a refusal: the conid names the contract without it. */
  public Optional<String> remark() {
    return symbol.hasExpiry() && mayExpire() && symbol.dayIfAny().isEmpty()
        ? Optional.of(
            "ignored an expiry beside a conid (expected: a day with the year first, like 20261218)")
        : Optional.empty();
  }

  private String contract(RowRefusal refusal) throws DriverException {
    if (lacksConid(conid) && !symbol.symbol().isEmpty()) {
      return InstrumentName.of(
          symbol.instrument(instrumentClass, !NO_CONID.matcher(quantity).matches(), refusal));
    }
    Matcher matcher = CONID.matcher(conid);
    if (!matcher.matches() || GROUPED.matcher(conid).matches()) {
      boolean number = !conid.isEmpty() && !Character.isLetter(conid.charAt(0));
      throw refusal.invalid(
          conid,
          "conid",
          "IBKR's number of the contract, like 265598"
              + (number ? "" : "; or none, and a symbol under 'symbol'"));
    }
    return matcher.group(1);
  }

  /** A sign says it already; without one, the side counts. */
  private BigDecimal signed(RowRefusal refusal) throws DriverException {
    BigDecimal value = number(refusal);
    String word = side.toUpperCase(Locale.ROOT);
    if (value.signum() < 0 && word.equals("LONG")) {
      throw refusal.contradictory(quantity, "negative, but its side is Long", "a sign or a side");
    }
    if (value.signum() <= 0) {
      return value;
    }
    return switch (word) {
      case "", "LONG", "L", "BUY" -> value;
      case "SHORT", "S", "SELL" -> value.negate();
      default -> throw refusal.invalid(side, "side", "Long or Short, L or S, Buy or Sell");
    };
  }

  private BigDecimal number(RowRefusal refusal) throws DriverException {
    try {
      // Millions of digits would take minutes to parse.
      if (quantity.length() <= NUMBER_MAX) {
        BigDecimal value = withoutSurplusDecimals(new BigDecimal(quantity));
        if (value.precision() <= DIGITS_MAX && value.scale() >= -SCALE_MAX) {
          return value;
        }
      }
    } catch (NumberFormatException _) {
      // Said below, with the place.
    }
    throw refusal.invalid(
        quantity, "quantity", "a number like 100 or -2.5, without thousands separators");
  }

  /** Floating-point arithmetic leaves numbers like 5.551115123125783e-17. */
  private static BigDecimal withoutSurplusDecimals(BigDecimal value) {
    if (value.scale() <= SCALE_MAX) {
      return value;
    }
    // Rounding 1e-999999999 would compute a power of ten of that size.
    return value.scale() - value.precision() > SCALE_MAX
        ? BigDecimal.ZERO
        : value.setScale(SCALE_MAX, RoundingMode.HALF_EVEN);
  }

  /**
   * Shortens outside text for a message to one brief line, so that the remedy after it is not
   * truncated.
   */
  public static String shown(String text) {
    return shown(text, SHOWN_MAX);
  }

  /** The same, with at most this many characters. */
  public static String shown(String text, int lengthMax) {
    return Sentence.cut(CharMatcher.javaIsoControl().replaceFrom(text, '?'), lengthMax);
  }
}
