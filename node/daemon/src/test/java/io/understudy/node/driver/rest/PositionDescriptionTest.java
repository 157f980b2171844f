package io.understudy.node.driver.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.node.core.holdings.InstrumentName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The contracts of IBKR's portfolio, before and after the session has looked them up. */
final class PositionDescriptionTest {
  private static ObjectNode firstAnswer(String kind, String text) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("assetClass", kind)
        .put("contractDesc", text)
        .put("currency", "USD")
        .put("strike", 0.0)
        .putNull("expiry")
        .putNull("putOrCall");
  }

  @ParameterizedTest
  @CsvSource({
    "STK, BRK B, BRK B (STK USD)",
    "CASH, EUR.USD, EUR (CASH USD)",
    "CFD, EUR.USD, EUR (CFD USD)",
    "CRYPTO, BTC CRYPTO, BTC (CRYPTO USD)",
    "FUT, ES       MAR2026, ES (FUT 202603 USD)",
    "OPT, SPY    JAN2025 440 C [SPY   250117C00440000 100], SPY (OPT 20250117 @440 C USD)",
    "OPT, META JUN2024 332.5 P [META 240621P00332500 100], META (OPT 20240621 @332.5 P USD)"
  })
  void aFirstAnswerHasOnlyTheText(String kind, String text, String name) {
    assertThat(InstrumentName.of(PositionDescription.of(firstAnswer(kind, text)))).isEqualTo(name);
  }

  @Test
  void theFieldsOfALaterAnswerCount() {
    ObjectNode row =
        firstAnswer("FUT", "CL       DEC2026")
            .put("ticker", "CL")
            .put("expiry", "20261120")
            .put("multiplier", 1000.0);

    assertThat(InstrumentName.of(PositionDescription.of(row)))
        .isEqualTo("CL (FUT 20261120 USD x1000)");
    assertThat(PositionDescription.of(row).otherMonth()).isEqualTo("202612");
  }
}
