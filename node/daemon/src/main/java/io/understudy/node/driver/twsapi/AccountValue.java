package io.understudy.node.driver.twsapi;

import java.math.BigDecimal;
import java.util.Optional;

/**
 * One line of an account's summary.
 *
 * @param account the full account id (never logged)
 * @param tag which value, e.g. NetLiquidation
 * @param value an amount or, for tags such as AccountType, a word
 * @param currency empty if the value is not an amount
 */
public record AccountValue(String account, String tag, String value, String currency) {
  /** The value as a number; empty if it is not a number. */
  public Optional<BigDecimal> amount() {
    return Fields.toDecimal(value);
  }
}
