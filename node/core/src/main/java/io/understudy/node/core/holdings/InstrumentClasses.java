package io.understudy.node.core.holdings;

import com.google.common.collect.ImmutableSet;
import java.util.Locale;

/** IBKR's classes of instruments, and the words that others have for them. */
public final class InstrumentClasses {
  /** Those that an account can hold. */
  public static final ImmutableSet<String> ALL =
      ImmutableSet.of(
          "STK", "OPT", "FUT", "FOP", "CASH", "CFD", "BOND", "BILL", "FUND", "WAR", "IOPT", "CMDTY",
          "CRYPTO", "FWD", "FIXED", "SLB");

  private InstrumentClasses() {}

  /** IBKR's spelling; any other word comes back in upper case. */
  public static String spelled(String word) {
    String upper = word.toUpperCase(Locale.ROOT);
    return switch (upper) {
      case "STOCK", "STOCKS", "EQUITY", "ETF" -> "STK";
      case "OPTION", "OPTIONS", "FSOPT" -> "OPT";
      case "FUTURE", "FUTURES", "CONTFUT" -> "FUT";
      case "FSFOP", "FUTURESOPTION" -> "FOP";
      case "FOREX", "FX" -> "CASH";
      case "WARRANT" -> "WAR";
      case "COMMODITY" -> "CMDTY";
      default -> upper;
    };
  }
}
