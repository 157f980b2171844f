package io.understudy.simulator.broker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;

/**
 * Places and changes the orders that come through IB Gateway. A market order is filled at once.
 *
 * <p>Guarded by the broker's lock.
 */
final class DesktopOrders {
  private final Judge judge;
  private int lastOrder = 600_000_000;

  DesktopOrders(Judge judge) {
    this.judge = judge;
  }

  /** Returns the order's permanent id. */
  int place(SsoSession session, JsonNode wanted, Instant now) {
    Holdings holdings = session.user().holdings();
    String account = wanted.path("account").asText(holdings.selectedAtFirst());
    holdings.checkAccount(account);
    ObjectNode order = OrderRows.placed(wanted, account, ++lastOrder);
    wanted.path("desktop").properties().forEach(f -> order.set(f.getKey(), f.getValue()));
    holdings
        .orders()
        .valueStream()
        .filter(other -> same(order, other, "apiClient") && same(order, other, "apiOrder"))
        .findFirst()
        .ifPresent(first -> reused(session, first, now));
    judge.orderPlaced(session.user().name(), session.source(), wanted.path("cOID").asText(), now);
    holdings.orders().add(holdings.contracts().describe(order));
    Fills.ifAtMarket(holdings, order, now);
    return lastOrder;
  }

  /**
   * A new order under the id of a working one arrives as a change. The judge knows it by another
   * reference.
   */
  void change(SsoSession session, int permId, JsonNode wanted, Instant now) {
    Holdings holdings = session.user().holdings();
    ObjectNode order =
        OrderRows.find(holdings.orders(), permId)
            .orElseThrow(() -> new BadInputException("unknown order " + permId));
    if (!wanted.path("cOID").asText().equals(order.path("order_ref").asText())) {
      reused(session, order, now);
    }
    OrderRows.change(order, wanted);
    order.set("auxPrice", wanted.path("desktop").get("auxPrice"));
    Fills.ifAtMarket(holdings, order, now);
  }

  private static boolean same(JsonNode one, JsonNode other, String field) {
    return one.path(field).equals(other.path(field));
  }

  private void reused(SsoSession session, JsonNode first, Instant now) {
    judge.orderIdReused(
        session.user().name(),
        session.source(),
        first.path("apiClient").asInt(),
        first.path("apiOrder").asInt(),
        now);
  }
}
