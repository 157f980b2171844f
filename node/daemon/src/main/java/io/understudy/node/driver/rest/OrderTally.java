package io.understudy.node.driver.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.node.core.account.OrderCounts;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Counts orders from IBKR's answers to trading programs and from its lists, each order once. Orders
 * in an account's first list of a brokerage session are older than the session: they are remembered
 * and not counted, since a new leader must not count the day's orders again. Any thread.
 */
public final class OrderTally {
  private static final int ORDERS_REMEMBERED_MAX = 10_000;
  private static final int ACCOUNTS_MAX = 1_000;

  /**
   * @param counted as submitted
   */
  private record Seen(OrderState state, boolean counted) {}

  /** An order never moves back: one that is inactive repeatedly was rejected once. */
  private final Map<String, Seen> seen =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Seen> eldest) {
          return size() > ORDERS_REMEMBERED_MAX;
        }
      };

  /** The accounts whose first list of the session was seen. */
  private final Set<String> begun = new HashSet<>();

  private OrderCounts counts = OrderCounts.NONE;
  private boolean listedByProgram;

  /** The next list of each account is the first of a session. */
  synchronized void beginSession() {
    begun.clear();
  }

  public synchronized OrderCounts counts() {
    return counts;
  }

  /** Whether a complete list has passed the endpoint since this was last asked. */
  synchronized boolean takeListedByProgram() {
    boolean listed = listedByProgram;
    listedByProgram = false;
    return listed;
  }

  /** IBKR has given a trading program's order this number. */
  public synchronized void accepted(String id) {
    Seen before = seen.get(id);
    if (before == null || !before.counted()) {
      // A first list may have shown it before its answer came.
      OrderState state = before == null ? OrderState.OPEN : before.state();
      seen.put(id, new Seen(state, true));
      count(true, Optional.of(state));
    }
  }

  /** IBKR has refused an order at once. It gets no number, and appears in no list. */
  public synchronized void refused() {
    count(true, Optional.of(OrderState.REJECTED));
  }

  /** A list that has passed the endpoint. Of a part, only the known orders count. */
  public synchronized void add(OrderList list) {
    Optional<String> account = list.covered().filter(_ -> list.isLoaded());
    if (account.isPresent()) {
      listedByProgram = true;
      add(account.get(), list.rows());
      return;
    }
    for (JsonNode order : list.rows()) {
      if (seen.containsKey(id(order))) {
        add(order, true);
      }
    }
  }

  synchronized void add(String account, JsonNode orders) {
    boolean firstList = !begun.contains(account);
    if (begun.size() < ACCOUNTS_MAX) {
      begun.add(account);
    }
    for (JsonNode order : orders) {
      if (!id(order).isEmpty()) {
        add(order, firstList);
      }
    }
  }

  private void add(JsonNode order, boolean firstList) {
    OrderState shown = OrderState.of(order);
    Seen before = seen.get(id(order));
    if (before == null) {
      seen.put(id(order), new Seen(shown, !firstList));
      count(!firstList, Optional.of(shown).filter(_ -> !firstList));
    } else if (shown.compareTo(before.state()) > 0) {
      seen.put(id(order), new Seen(shown, before.counted()));
      count(false, Optional.of(shown));
    }
  }

  private void count(boolean submitted, Optional<OrderState> reached) {
    counts =
        new OrderCounts(
            counts.submitted() + (submitted ? 1 : 0),
            counts.filled() + (reached.equals(Optional.of(OrderState.FILLED)) ? 1 : 0),
            counts.rejected() + (reached.equals(Optional.of(OrderState.REJECTED)) ? 1 : 0));
  }

  private static String id(JsonNode order) {
    return order.path("orderId").asText("");
  }
}
