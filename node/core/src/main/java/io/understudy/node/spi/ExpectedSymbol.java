package io.understudy.node.spi;

import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.InstrumentClasses;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.YearMonth;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a row without a conid names its instrument, as text. Only the symbol is needed; the other
 * parts are empty where the row does not say them.
 */
public record ExpectedSymbol(
    String symbol, String currency, String expiry, String strike, String right, String multiplier) {
  public static final ExpectedSymbol NONE = new ExpectedSymbol("", "", "", "", "", "");

  private static final Pattern SYMBOL = Pattern.compile("[A-Z0-9][A-Z0-9 .&/_+-]{0,39}");
  private static final Pattern CURRENCY = Pattern.compile("([A-Z]{3})?");

  private static final String MONEY =
      "(AED|AUD|CAD|CHF|CNH|CZK|DKK|EUR|GBP|HKD|HUF|ILS|JPY|KRW|MXN|NOK|NZD|PLN|SEK|SGD|TRY|USD|ZAR)";

  /** By class. IBKR has EUR.USD as the symbol EUR in the currency USD. */
  private static final ImmutableMap<String, Pattern> PAIRS =
      ImmutableMap.of(
          "CASH", Pattern.compile("([A-Z]{3})[./_ -]?([A-Z]{3})"),
          "CRYPTO", Pattern.compile("([A-Z]{2,10})[./_ -]" + MONEY),
          "CFD", Pattern.compile(MONEY + "[./_ -]?" + MONEY),
          "", Pattern.compile(MONEY + "[./]" + MONEY));

  /** The exchanges' codes. Years are few, so that an index like WIG20 is not taken for one. */
  private static final Pattern FUTURE_CODE =
      Pattern.compile(
          "([A-Z0-9]{2,4}?)[FGHJKMNQUVXZ](?<year>[0-9]|2[6-9]|3[0-4])(?: [CP][0-9.]+)?");

  private static final Pattern OPTION_CODE = Pattern.compile("(\\S{1,6}?) *[0-9]{6}[CP][0-9]{8}");

  /** Data frames add .0 to a number and midnight to a date. */
  private static final Pattern EXPIRY =
      Pattern.compile(
          "(?<year>2[01][0-9]{2})[-/]?(?<month>0[1-9]|1[0-2])(?:[-/]?(?<day>[0-9]{2}))?"
              + "(?:[.,]0{1,20}|[ T][0-9]{2}:[0-9]{2}.{0,40})?");

  private static final Pattern STRIKE =
      Pattern.compile("-?([0-9]{1,12}(\\.[0-9]{0,20})?|\\.[0-9]{1,20})(E[-+]?0?[0-9])?");

  /** Floating-point arithmetic leaves strikes like 1.1500000000000001. */
  private static final MathContext STRIKE_DIGITS = new MathContext(12);

  /** What the TWS API and its libraries write for a part that the contract does not have. */
  private static final Pattern NOTHING = Pattern.compile("|\\?|0([.,]0{1,20})?");

  public ExpectedSymbol {
    symbol = ExpectedRow.trimmed(symbol);
    currency = ExpectedRow.trimmed(currency);
    expiry = ExpectedRow.trimmed(expiry);
    strike = ExpectedRow.trimmed(strike);
    right = ExpectedRow.trimmed(right);
    multiplier = ExpectedRow.trimmed(multiplier);
  }

  /**
   * The instrument that it means, in the broker's spelling.
   *
   * @param held whether the row expects anything, and so must be able to match
   */
  Instrument instrument(String instrumentClass, boolean held, RowRefusal refusal)
      throws DriverException {
    String name = upper(symbol);
    String kind = InstrumentClasses.spelled(instrumentClass);
    String money = upper(currency);
    if (!SYMBOL.matcher(name).matches()) {
      throw refusal.invalid(symbol, "symbol", "IBKR's, like AAPL, BRK B or EUR.USD");
    }
    if (!kind.matches("[A-Z]{0,10}")
        || (held && !kind.isEmpty() && !InstrumentClasses.ALL.contains(kind))) {
      throw refusal.invalidOptional(
          instrumentClass,
          "instrument class",
          "one of " + String.join(", ", InstrumentClasses.ALL));
    }
    if (held) {
      refuseCode(name, kind, refusal);
    }
    if (!CURRENCY.matcher(money).matches()) {
      throw refusal.invalidOptional(currency, "currency", "three letters, like USD");
    }
    Matcher pair = PAIRS.containsKey(kind) ? PAIRS.get(kind).matcher(name) : null;
    if (pair != null && pair.matches()) {
      if (!money.isEmpty() && !money.equals(pair.group(2))) {
        throw refusal.contradictory(
            currency, "not the second currency of the pair", "USD or nothing with EUR.USD");
      }
      name = pair.group(1);
      money = pair.group(2);
      kind = kind.isEmpty() ? "CASH" : kind;
    }
    String price = number(strike, "strike", refusal);
    String size = Instrument.isDerivative(kind) ? number(multiplier, "multiplier", refusal) : "";
    return new Instrument(name, kind, money, lastDay(refusal), price, letter(refusal)).sized(size);
  }

  private void refuseCode(String name, String kind, RowRefusal refusal) throws DriverException {
    boolean ofFuture = kind.equals("FUT") || kind.equals("FOP");
    Matcher code = (ofFuture ? FUTURE_CODE : OPTION_CODE).matcher(name);
    if (code.matches() && (!ofFuture || mayEndIn(code.group("year")))) {
      String root = refusal.values() == ExpectedRow.Values.SHOWN ? code.group(1) : "ES or SPY";
      throw refusal.contradictory(
          symbol,
          "the exchange's code of a contract",
          "the conid; or IBKR's symbol of the underlying, like %s, with %s"
              .formatted(root, kind.equals("FUT") ? "the expiry" : "expiry, strike and right"));
    }
  }

  /**
   * Whether the expiry fits the year of a code, or the one before. If not, the symbol only looks
   * like a code, as the shares MUV2 and HEN3 do.
   */
  private boolean mayEndIn(String year) {
    Matcher date = EXPIRY.matcher(expiry);
    if (!date.matches()) {
      return true;
    }
    String said = date.group("year");
    return said.endsWith(year) || Integer.toString(Integer.parseInt(said) + 1).endsWith(year);
  }

  /** For a row with a conid. */
  public static ExpectedSymbol ending(String expiry) {
    return new ExpectedSymbol("", "", expiry, "", "", "");
  }

  boolean hasExpiry() {
    return !NOTHING.matcher(expiry).matches();
  }

  /** The expiry as yyyyMMdd; empty if it is anything else. */
  String dayIfAny() {
    Matcher date = EXPIRY.matcher(expiry);
    return date.matches() && date.group("day") != null && exists(date)
        ? date.group("year") + date.group("month") + date.group("day")
        : "";
  }

  private static boolean exists(Matcher date) {
    return YearMonth.of(Integer.parseInt(date.group("year")), Integer.parseInt(date.group("month")))
        .isValidDay(Integer.parseInt(date.group("day")));
  }

  private String lastDay(RowRefusal refusal) throws DriverException {
    if (NOTHING.matcher(expiry).matches()) {
      return "";
    }
    Matcher date = EXPIRY.matcher(expiry);
    if (date.matches()) {
      String year = date.group("year");
      String month = date.group("month");
      String day = date.group("day");
      if (day == null) {
        return year + month;
      }
      if (exists(date)) {
        return year + month + day;
      }
    }
    throw refusal.invalidOptional(
        expiry, "expiry", "the year first, like 20261218, 2026-12-18 or 202612");
  }

  private static String number(String text, String noun, RowRefusal refusal)
      throws DriverException {
    if (NOTHING.matcher(text).matches()) {
      return "";
    }
    if (!STRIKE.matcher(upper(text)).matches()) {
      throw refusal.invalidOptional(
          text, noun, "a number like 150 or 152.5, without thousands separators");
    }
    return new BigDecimal(text, STRIKE_DIGITS).toPlainString();
  }

  private String letter(RowRefusal refusal) throws DriverException {
    if (NOTHING.matcher(right).matches()) {
      return "";
    }
    return switch (upper(right)) {
      case "C", "CALL" -> "C";
      case "P", "PUT" -> "P";
      default -> throw refusal.invalidOptional(right, "right", "C or Call, P or Put");
    };
  }

  private static String upper(String text) {
    return text.toUpperCase(Locale.ROOT);
  }
}
