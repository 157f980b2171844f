package io.understudy.node.driver.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.node.core.holdings.ContractText;
import io.understudy.node.core.holdings.Instrument;
import java.util.Optional;

/**
 * Describes the contract of a row of IBKR's portfolio. Positions are compared right after a login,
 * and a session's first answers have no ticker, expiry, strike or right. They have the text that
 * IBKR shows, as in "AAPL", "EUR.USD" or a {@link ContractText}.
 */
final class PositionDescription {
  private PositionDescription() {}

  static Instrument of(JsonNode row) {
    String kind = row.path("assetClass").asText(row.path("secType").asText(""));
    String currency = row.path("currency").asText("");
    String expiry = row.path("expiry").asText("");
    Optional<Instrument> text =
        ContractText.read(row.path("contractDesc").asText(""), kind, currency);
    Optional<Instrument> first = text.filter(_ -> expiry.isEmpty());
    return new Instrument(
            row.hasNonNull("ticker")
                ? symbol(row, kind)
                : first.map(Instrument::symbol).orElseGet(() -> symbol(row, kind)),
            kind,
            currency,
            first.map(Instrument::expiry).orElse(expiry),
            first.map(Instrument::strike).orElse(row.path("strike").asText("")),
            first.map(Instrument::right).orElse(row.path("putOrCall").asText("")),
            text.map(Instrument::month).orElse(""))
        .sized(row.path("multiplier").asText(""));
  }

  private static String symbol(JsonNode row, String kind) {
    String name = row.path("ticker").asText(row.path("contractDesc").asText(""));
    if (kind.equals("CFD") && name.matches("[A-Z]{3}\\.[A-Z]{3}")) {
      return name.substring(0, name.indexOf('.'));
    }
    return switch (kind) {
      case "CASH" -> name.replaceFirst("\\..*", "");
      case "STK" -> name;
      default -> row.hasNonNull("ticker") ? name : name.replaceFirst(" .*", "");
    };
  }
}
