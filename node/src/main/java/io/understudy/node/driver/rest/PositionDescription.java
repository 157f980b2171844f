package io.understudy.node.driver.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import io.understudy.node.core.positions.Instrument;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes the contract of a row of IBKR's portfolio. Positions are compared right after a login,
 * and a session's first answers have no ticker, expiry, strike or right. They have the text that
 * IBKR shows, as in "AAPL", "EUR.USD", "ES MAR2026" or "SPY JAN2025 440 C [SPY 250117C00440000
 * 100]".
 */
final class PositionDescription {
  private static final ImmutableList<String> MONTHS =
      ImmutableList.of(
          "JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC");

  private static final Pattern DERIVATIVE =
      Pattern.compile(
          "(?<symbol>\\S{1,20}(?: \\S{1,3})?) +(?<month>%s)(?<year>[0-9]{4})"
                  .formatted(String.join("|", MONTHS))
              + "(?: +(?<strike>[0-9.]+) +(?<right>[CP]))?"
              + "(?: +\\[\\S+ +(?<day>[0-9]{6})[CP][0-9]{8} .*| .*)?");

  private PositionDescription() {}

  static Instrument of(JsonNode row) {
    String kind = row.path("assetClass").asText(row.path("secType").asText(""));
    String currency = row.path("currency").asText("");
    String expiry = row.path("expiry").asText("");
    Matcher text = DERIVATIVE.matcher(row.path("contractDesc").asText(""));
    boolean derivative = text.matches();
    if (expiry.isEmpty() && derivative) {
      return new Instrument(
          row.path("ticker").asText(text.group("symbol")),
          kind,
          currency,
          expiry(text),
          Strings.nullToEmpty(text.group("strike")),
          Strings.nullToEmpty(text.group("right")),
          month(text));
    }
    return new Instrument(
        symbol(row, kind),
        kind,
        currency,
        expiry,
        row.path("strike").asText(""),
        row.path("putOrCall").asText(""),
        derivative ? month(text) : "");
  }

  /** Only the code of an option in the United States has the day. */
  private static String expiry(Matcher text) {
    String day = text.group("day");
    return day == null ? month(text) : "20" + day;
  }

  private static String month(Matcher text) {
    return String.format(
        Locale.ROOT, "%s%02d", text.group("year"), MONTHS.indexOf(text.group("month")) + 1);
  }

  private static String symbol(JsonNode row, String kind) {
    String name = row.path("ticker").asText(row.path("contractDesc").asText(""));
    return switch (kind) {
      case "CASH" -> name.replaceFirst("\\..*", "");
      case "STK" -> name;
      default -> row.hasNonNull("ticker") ? name : name.replaceFirst(" .*", "");
    };
  }
}
