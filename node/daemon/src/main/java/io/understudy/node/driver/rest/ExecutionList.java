package io.understudy.node.driver.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Instrument;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.regex.Pattern;

/**
 * One of IBKR's answers with a list of executions, whoever asked for it.
 *
 * @param account for rows that name none; empty if it is not known
 */
public record ExecutionList(String account, JsonNode rows) {
  /** IBKR's default, the current day, would miss an execution just before midnight. */
  public static final int DAYS_MIN = 2;

  static final int DAYS_MAX = 7;

  /**
   * The tools of Trader Workstation write their name into an order's reference. "OptTrader" was
   * recorded; the other names were not verified.
   */
  private static final Pattern TOOL =
      Pattern.compile("(Opt|Chart|Book|Basket|Spread|Combo|FX|Scale)Trader.*|MktDepth.*");

  /** The request for the executions of the selected account. Today counts as one day. */
  public static String target(int days) {
    return "/v1/api/iserver/account/trades?days=" + days;
  }

  /** The field {@code account} may hold an alias. */
  public String accountOf(JsonNode row) {
    return row.path("accountCode").asText(row.path("account").asText(account));
  }

  /** It changes no holding. That each leg has a row of its own was not verified. */
  static boolean isCombination(JsonNode row) {
    return row.path("sec_type").asText("").equals("BAG");
  }

  static Optional<Instant> time(JsonNode row) {
    long millis = row.path("trade_time_r").asLong();
    return millis > 0
        ? Optional.of(Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS))
        : Optional.empty();
  }

  /**
   * Empty for a row that is not understood, such as an expiry, whose side is X.
   *
   * @param relayed whether the order with that number has passed a relay
   */
  Optional<Execution> execution(JsonNode row, LongPredicate relayed) {
    String id = row.path("execution_id").asText("");
    String conid = row.path("conid").asText("");
    Optional<Instant> time = time(row);
    Optional<BigDecimal> price = decimal(row.path("price"));
    Optional<BigDecimal> size = decimal(row.path("size"));
    Optional<BigDecimal> quantity =
        switch (row.path("side").asText("")) {
          case "B", "BOT" -> size;
          case "S", "SLD" -> size.map(BigDecimal::negate);
          default -> Optional.empty();
        };
    if (id.isBlank()
        || conid.isBlank()
        || accountOf(row).isBlank()
        || time.isEmpty()
        || price.isEmpty()
        || quantity.isEmpty()) {
      return Optional.empty();
    }
    String kind = row.path("sec_type").asText("");
    long order = row.path("order_id").asLong();
    return Optional.of(
        new Execution(
            id,
            time.get(),
            accountOf(row),
            conid,
            kind,
            quantity.get(),
            price.get(),
            order > 0 ? Long.toString(order) : "",
            row.path("order_ref").asText(""),
            origin(row, () -> order > 0 && relayed.test(order)),
            new Instrument(row.path("symbol").asText(""), kind, "", "", "", "")));
  }

  /**
   * No field says who placed the order. A program's own id, its cOID, shows it, and so does the
   * relay.
   */
  private static Execution.Origin origin(JsonNode row, BooleanSupplier relayed) {
    String reference = row.path("order_ref").asText("");
    if (row.path("liquidation_trade").asInt() != 0 || TOOL.matcher(reference).matches()) {
      return Execution.Origin.OTHER;
    }
    return reference.isBlank() && !relayed.getAsBoolean()
        ? Execution.Origin.UNKNOWN
        : Execution.Origin.API;
  }

  private static Optional<BigDecimal> decimal(JsonNode value) {
    String text = value.asText("");
    return text.matches("-?\\d{1,20}(\\.\\d{1,20})?(E[+-]?\\d{1,2})?")
        ? Optional.of(new BigDecimal(text))
        : Optional.empty();
  }
}
