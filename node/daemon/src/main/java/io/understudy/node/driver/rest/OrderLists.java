package io.understudy.node.driver.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.Orders;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Reads the day's orders, account by account. Lists are empty until IBKR has loaded them for the
 * session: an empty list counts only if IBKR marks it loaded, or if it has stayed empty for a
 * while. For one thread.
 */
final class OrderLists {
  private final Duration loadTimeout;
  private final Consumer<OrderList> reader;

  /** When the first empty list of an account was seen in this session. */
  private final Map<String, Countdown> loading = new HashMap<>();

  /**
   * @param loadTimeout how long a list must stay empty before it counts
   * @param reader gets each list, too
   */
  OrderLists(Duration loadTimeout, Consumer<OrderList> reader) {
    this.reader = reader;
    this.loadTimeout = loadTimeout;
  }

  void beginSession() {
    loading.clear();
  }

  /** The orders of an account; absent while IBKR may still be loading them. */
  Optional<JsonNode> read(Pages pages, String account) throws DriverException {
    return list(pages, account).map(OrderList::rows);
  }

  private Optional<OrderList> list(Pages pages, String account) throws DriverException {
    JsonNode answer =
        pages.get(
            "/v1/api/iserver/account/orders?accountId=" + account, "the orders of " + account);
    JsonNode orders = answer.path("orders");
    if (!orders.isArray()) {
      throw Pages.unusable("expected a list of the orders of " + account);
    }
    OrderList list = new OrderList(Optional.of(account), false, answer);
    reader.accept(list);
    boolean counts =
        list.isLoaded()
            || loading.computeIfAbsent(account, _ -> Countdown.of(loadTimeout)).isOver();
    return counts ? Optional.of(list) : Optional.empty();
  }

  /**
   * The orders of all accounts; reads lists again that may not be loaded yet. No account's list
   * vouches for another.
   *
   * @param followed ids of those whose end matters
   */
  Orders orders(Pages pages, ImmutableSet<String> accounts, ImmutableSet<String> followed)
      throws DriverException {
    Map<String, WorkingOrder> open = new LinkedHashMap<>();
    Map<String, WorkingOrder> inactive = new LinkedHashMap<>();
    Map<String, Orders.Ending> ended = new LinkedHashMap<>();
    String doubt = "";
    List<String> empty = new ArrayList<>();
    Queue<String> left = new ArrayDeque<>(accounts);
    while (!left.isEmpty()) {
      String account = left.remove();
      Optional<OrderList> list = list(pages, account);
      if (list.isEmpty()) {
        left.add(account);
        continue;
      }
      doubt =
          switch (list.get().extent()) {
            case WHOLE, EMPTY -> doubt;
            case LOADING -> "IBKR may still be loading the orders of " + account;
            case CUT -> "IBKR lists at most " + OrderList.ROWS_MAX + " of the day's orders";
            case FOREIGN -> "IBKR lists the orders of another account for " + account;
          };
      if (list.get().rows().isEmpty()) {
        empty.add(account);
      }
      for (JsonNode order : list.get().rows()) {
        String id = order.path("orderId").asText("");
        OrderState state = OrderState.of(order);
        if (state == OrderState.OPEN) {
          open.putIfAbsent(id, shown(order, account));
        } else if (OrderState.isInactive(order)) {
          inactive.putIfAbsent(id, shown(order, account));
        } else if (followed.contains(id)) {
          ended.put(
              id, state == OrderState.FILLED ? Orders.Ending.FILLED : Orders.Ending.CANCELLED);
        }
      }
    }
    if (empty.size() == accounts.size()) {
      doubt = Orders.BLANK;
    } else if (doubt.isEmpty() && !empty.isEmpty()) {
      String others = empty.size() > 1 ? " and " + (empty.size() - 1) + " more" : "";
      doubt = "for " + empty.getFirst() + others + ", " + Orders.BLANK;
    }
    return new Orders(
        ImmutableList.copyOf(open.values()),
        ImmutableList.copyOf(inactive.values()),
        ImmutableMap.copyOf(ended),
        doubt);
  }

  private static WorkingOrder shown(JsonNode order, String account) {
    return new WorkingOrder(
        order.path("orderId").asText(""),
        order.path("account").asText(account),
        order.path("conid").asText(""),
        order.path("side").asText(""),
        order.path("totalSize").asText(""),
        order.path("status").asText(""),
        order.path("order_ref").asText(""),
        new Instrument(
            order.path("ticker").asText(""), order.path("secType").asText(""), "", "", "", ""));
  }
}
