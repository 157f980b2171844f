package io.understudy.node.core.holdings;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a future or option from the text that IBKR shows, as in "ES MAR2026" or "SPY JAN2025 440 C
 * [SPY 250117C00440000 100]". Both APIs say no more until they have loaded the contract.
 */
public final class ContractText {
  private static final ImmutableList<String> MONTHS =
      ImmutableList.of(
          "JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC");

  private static final Pattern DERIVATIVE =
      Pattern.compile(
          "(?<symbol>\\S{1,20}(?: \\S{1,3})?) +(?<month>%s)(?<year>[0-9]{4})"
                  .formatted(String.join("|", MONTHS))
              + "(?: +(?<strike>[0-9.]+) +(?<right>[CP]))?"
              + "(?: +\\[\\S+ +(?<day>[0-9]{6})[CP][0-9]{8} .*| .*)?");

  private ContractText() {}

  /** Empty for any other text. Only the code of an option in the United States has the day. */
  public static Optional<Instrument> read(String text, String instrumentClass, String currency) {
    Matcher parts = DERIVATIVE.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String day = parts.group("day");
    String month =
        String.format(
            Locale.ROOT, "%s%02d", parts.group("year"), MONTHS.indexOf(parts.group("month")) + 1);
    return Optional.of(
        new Instrument(
            parts.group("symbol"),
            instrumentClass,
            currency,
            day == null ? month : "20" + day,
            Strings.nullToEmpty(parts.group("strike")),
            Strings.nullToEmpty(parts.group("right")),
            month));
  }
}
