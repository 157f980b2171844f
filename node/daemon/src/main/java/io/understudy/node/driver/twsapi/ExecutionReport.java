package io.understudy.node.driver.twsapi;

import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.spi.DriverException;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.Optional;

/**
 * An execution as the gateway reports it. The fields up to the reference are the same in all
 * versions.
 *
 * @param orderId the client's own; 0 for an order that was not placed through this API
 * @param side BOT or SLD
 */
record ExecutionReport(
    long orderId,
    long conid,
    Instrument description,
    String id,
    String time,
    String account,
    String side,
    String shares,
    String price,
    long permanentId,
    long clientId,
    boolean liquidation,
    String reference) {
  /** Reads what follows the number of the request. */
  static ExecutionReport read(Fields fields) throws DriverException {
    String name = "an execution";
    long orderId = fields.number(name);
    long conid = fields.number(name);
    Instrument description = Dialect.description(fields, name);
    String id = fields.text(name);
    String time = fields.text(name);
    String account = fields.text(name);
    fields.skip(1, "the exchange of an execution");
    String side = fields.text(name);
    String shares = fields.text(name);
    String price = fields.text(name);
    long permanentId = fields.number(name);
    long clientId = fields.number(name);
    boolean liquidation = fields.number(name) != 0;
    fields.skip(2, "the total quantity and average price of an execution");
    return new ExecutionReport(
        orderId,
        conid,
        description,
        id,
        time,
        account,
        side,
        shares,
        price,
        permanentId,
        clientId,
        liquidation,
        fields.longText(name));
  }

  /** It changes no holding: each of its legs has a report of its own. */
  boolean isCombination() {
    return description.instrumentClass().equals("BAG");
  }

  /**
   * Empty if it cannot be understood.
   *
   * @param zone the gateway's
   */
  Optional<Execution> execution(ZoneId zone) {
    boolean sold = side.equals("SLD");
    Optional<BigDecimal> quantity = Fields.toDecimal(shares);
    Optional<BigDecimal> paid = Fields.toDecimal(price);
    if (!(sold || side.equals("BOT"))
        || quantity.isEmpty()
        || paid.isEmpty()
        || conid <= 0
        || id.isBlank()
        || account.isBlank()) {
      return Optional.empty();
    }
    return Timestamps.instant(time, zone)
        .map(at ->
            new Execution(
                id,
                at,
                account,
                Long.toString(conid),
                description.instrumentClass(),
                sold ? quantity.get().negate() : quantity.get(),
                paid.get(),
                permanentId == 0 ? "" : Long.toString(permanentId),
                reference,
                origin(),
                description));
  }

  /**
   * IBKR's guide: an order entered by hand has the order id 0, and by default a negative one once
   * client 0 has bound it. The largest integer stands for "unset".
   */
  private Execution.Origin origin() {
    boolean numbered = orderId > 0 && orderId < Integer.MAX_VALUE;
    boolean ofClient = clientId > 0 && clientId < Integer.MAX_VALUE;
    return !liquidation && (numbered || ofClient) ? Execution.Origin.API : Execution.Origin.OTHER;
  }
}
