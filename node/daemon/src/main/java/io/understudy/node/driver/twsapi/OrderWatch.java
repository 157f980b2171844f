package io.understudy.node.driver.twsapi;

import io.understudy.node.core.account.OrderCounts;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the orders of the trading programs that pass the relay, each of them once. Only there is
 * seen what becomes of an order: the API tells that to the client that has placed it, and the
 * driver's own client learns no more than what is open.
 *
 * <p>While a program is connected whose messages could not all be read, the counts are not
 * complete.
 *
 * <p>The relay's thread calls; {@link #counts} and {@link #isComplete} are for any thread.
 */
public final class OrderWatch {
  private static final int REMEMBERED_MAX = 10_000;

  /** IBKR's code for an order that was refused, by its list of message codes. */
  private static final int ORDER_REJECTED = 201;

  /** An order as its client names it: a change of the order has the same name. */
  private record Name(long client, long order) {}

  /** The orders that were placed; true for one that was refused. */
  private final Map<Name, Boolean> placed = remembered();

  /**
   * The orders whose state was reported; true for one that was filled. One that is filled when it
   * is first seen is older than the connection, and was counted elsewhere.
   */
  private final Map<OpenOrder.Key, Boolean> told = remembered();

  private volatile OrderCounts counts = OrderCounts.NONE;
  private final Set<Object> unreadable = ConcurrentHashMap.newKeySet();

  private static <K> Map<K, Boolean> remembered() {
    return new LinkedHashMap<>() {
      private static final long serialVersionUID = 1L;

      @Override
      protected boolean removeEldestEntry(Map.Entry<K, Boolean> eldest) {
        return size() > REMEMBERED_MAX;
      }
    };
  }

  public OrderCounts counts() {
    return counts;
  }

  /** Whether the orders of all programs that are connected can be read. */
  public boolean isComplete() {
    return unreadable.isEmpty();
  }

  /** A message of that connection could not be read. */
  void missed(Object connection) {
    unreadable.add(connection);
  }

  void ended(Object connection) {
    unreadable.remove(connection);
  }

  /** The gateway has sent this to the client. */
  void told(long client, TwsResponse answer) {
    if (answer instanceof TwsResponse.OrderStatus(OpenOrder.Key order, OpenOrder.Status status)) {
      moved(order, status == OpenOrder.Status.FILLED);
    } else if (answer instanceof TwsResponse.Notified(Notice notice)
        && notice.code() == ORDER_REJECTED) {
      rejected(new Name(client, notice.request()));
    }
  }

  void submitted(long client, long order) {
    if (placed.putIfAbsent(new Name(client, order), false) == null) {
      counts = new OrderCounts(counts.submitted() + 1, counts.filled(), counts.rejected());
    }
  }

  private void moved(OpenOrder.Key order, boolean filled) {
    Boolean before = told.put(order, filled);
    if (filled && Boolean.FALSE.equals(before)) {
      counts = new OrderCounts(counts.submitted(), counts.filled() + 1, counts.rejected());
    } else if (Boolean.TRUE.equals(before)) {
      // It never moves back.
      told.put(order, true);
    }
  }

  private void rejected(Name order) {
    if (Boolean.FALSE.equals(placed.replace(order, true))) {
      counts = new OrderCounts(counts.submitted(), counts.filled(), counts.rejected() + 1);
    }
  }
}
