package io.understudy.node.driver.twsapi;

import java.time.YearMonth;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the contract month from a local symbol like CLF7, because a position has only the last
 * trading day, which may be in another month.
 */
final class ContractMonth {
  private static final String CODES = "FGHJKMNQUVXZ";
  private static final int MONTHS_APART_MAX = 5;

  /** An option on a future goes on with its right and strike. */
  private static final Pattern LOCAL_SYMBOL =
      Pattern.compile(
          "[A-Z0-9]{1,10}(?<code>[" + CODES + "])[0-9]?(?<year>[0-9])(?: [CP][0-9.]+)?");

  private static final Pattern DAY =
      Pattern.compile("(?<year>2[0-9]{3})(?<month>0[1-9]|1[0-2])[0-9]{2}");

  private ContractMonth() {}

  /** As yyyyMM; empty if the local symbol has another form. */
  static String of(String localSymbol, String lastDay) {
    Matcher day = DAY.matcher(lastDay);
    Matcher local = LOCAL_SYMBOL.matcher(localSymbol);
    if (!day.matches() || !local.matches()) {
      return "";
    }
    YearMonth last =
        YearMonth.of(Integer.parseInt(day.group("year")), Integer.parseInt(day.group("month")));
    for (int apart = -MONTHS_APART_MAX; apart <= MONTHS_APART_MAX; apart++) {
      YearMonth month = last.plusMonths(apart);
      if (month.getMonthValue() == CODES.indexOf(local.group("code")) + 1
          && month.getYear() % 10 == Integer.parseInt(local.group("year"))) {
        return month.toString().replace("-", "");
      }
    }
    return "";
  }
}
