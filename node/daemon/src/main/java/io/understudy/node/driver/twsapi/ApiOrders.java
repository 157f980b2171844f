package io.understudy.node.driver.twsapi;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.holdings.Orders;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.spi.DriverException;
import java.util.HashSet;
import java.util.Set;

/** The orders as the API lists them: the open ones in one list, and those that ended in another. */
final class ApiOrders {
  private ApiOrders() {}

  /**
   * Reads the orders.
   *
   * @param followed the second list is read only if one of these is missing in the first
   */
  static Orders read(TwsClient client, ImmutableSet<String> followed) throws DriverException {
    ImmutableList.Builder<WorkingOrder> open = ImmutableList.builder();
    ImmutableList.Builder<WorkingOrder> inactive = ImmutableList.builder();
    Set<String> gone = new HashSet<>(followed);
    for (OpenOrder order : client.openOrders()) {
      (order.status() == OpenOrder.Status.INACTIVE ? inactive : open).add(order.shown());
      gone.remove(order.shown().id());
    }
    ImmutableMap.Builder<String, Orders.Ending> ended = ImmutableMap.builder();
    if (!gone.isEmpty()) {
      client
          .completedOrders()
          .forEach((id, status) -> {
            if ((status.isFinal() || status == OpenOrder.Status.INACTIVE)
                && gone.contains(id.toString())) {
              ended.put(
                  id.toString(),
                  status == OpenOrder.Status.FILLED
                      ? Orders.Ending.FILLED
                      : Orders.Ending.CANCELLED);
            }
          });
    }
    return new Orders(
        open.build(),
        inactive.build(),
        ended.buildOrThrow(),
        client.isBrokerConnected() ? "" : "IB Gateway has lost its connection to IBKR");
  }
}
