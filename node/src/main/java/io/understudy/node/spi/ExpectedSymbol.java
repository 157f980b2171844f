package io.understudy.node.spi;

import io.understudy.node.core.positions.Instrument;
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
    String symbol, String currency, String expiry, String strike, String right) {
  public static final ExpectedSymbol NONE = new ExpectedSymbol("", "", "", "", "");

  private static final Pattern SYMBOL = Pattern.compile("[A-Z0-9][A-Z0-9 .&/_+-]{0,39}");
  private static final Pattern CLASS = Pattern.compile("[A-Z]{0,10}");
  private static final Pattern CURRENCY = Pattern.compile("([A-Z]{3})?");

  /** IBKR has EUR.USD as the symbol EUR in the currency USD. */
  private static final Pattern PAIR = Pattern.compile("([A-Z]{3})[./]?([A-Z]{3})");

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
  }

  /** The instrument that it means, in the broker's spelling. */
  Instrument instrument(String instrumentClass, RowRefusal refusal) throws DriverException {
    String name = upper(symbol);
    String kind = upper(instrumentClass);
    String money = upper(currency);
    if (!SYMBOL.matcher(name).matches()) {
      throw refusal.invalid(symbol, "symbol", "IBKR's, like AAPL, BRK B or EUR.USD");
    }
    if (!CLASS.matcher(kind).matches()) {
      throw refusal.invalidOptional(instrumentClass, "instrument class", "one like STK");
    }
    if (!CURRENCY.matcher(money).matches()) {
      throw refusal.invalidOptional(currency, "currency", "three letters, like USD");
    }
    Matcher pair = PAIR.matcher(name);
    if (kind.equals("CASH") && pair.matches()) {
      if (!money.isEmpty() && !money.equals(pair.group(2))) {
        throw refusal.contradictory(
            currency, "not the second currency of the pair", "USD or nothing with EUR.USD");
      }
      name = pair.group(1);
      money = pair.group(2);
    }
    return new Instrument(name, kind, money, lastDay(refusal), price(refusal), letter(refusal));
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
      if (YearMonth.of(Integer.parseInt(year), Integer.parseInt(month))
          .isValidDay(Integer.parseInt(day))) {
        return year + month + day;
      }
    }
    throw refusal.invalidOptional(
        expiry, "expiry", "the year first, like 20261218, 2026-12-18 or 202612");
  }

  private String price(RowRefusal refusal) throws DriverException {
    if (NOTHING.matcher(strike).matches()) {
      return "";
    }
    if (!STRIKE.matcher(upper(strike)).matches()) {
      throw refusal.invalidOptional(
          strike, "strike", "a number like 150 or 152.5, without thousands separators");
    }
    return new BigDecimal(strike, STRIKE_DIGITS).toPlainString();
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
