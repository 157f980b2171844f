package io.understudy.node.driver.rest;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * Reads quantities and sums of money. One with a huge exponent, such as the largest double, would
 * fail the arithmetic, or leave a record that no node can read.
 */
final class Amounts {
  private static final int LENGTH_MAX = 56;
  private static final int SCALE_MAX = 64;

  private Amounts() {}

  /** From a number or a text; empty if it is no amount that an account could have. */
  static Optional<BigDecimal> of(JsonNode field) {
    try {
      return Optional.of(field.asText(""))
          .filter(text -> text.length() <= LENGTH_MAX)
          .map(BigDecimal::new)
          .filter(amount -> Math.abs((long) amount.scale()) <= SCALE_MAX);
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }
}
