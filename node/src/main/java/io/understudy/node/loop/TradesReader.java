package io.understudy.node.loop;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.hash.Hashing;
import io.understudy.node.core.engine.KnownTrades;
import io.understudy.node.core.engine.Trades;
import io.understudy.node.core.failover.Effect;
import io.understudy.node.core.positions.Execution;
import io.understudy.node.core.positions.Executions;
import io.understudy.node.core.positions.Orders;
import io.understudy.node.core.positions.WorkingOrder;
import io.understudy.node.spi.AccountSource;
import io.understudy.node.spi.DriverException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Reads what shows whether a copy of the engine's state is too old. On the action lane. */
final class TradesReader {
  private TradesReader() {}

  static Trades read(AccountSource account, Effect.ListTrades list, BooleanSupplier mayGoOn) {
    try {
      return list.executionsSince().isPresent()
          ? forCheck(account, list.executionsSince().orElseThrow(), mayGoOn)
          : meanwhile(account, list.positions(), mayGoOn);
    } catch (DriverException e) {
      return Trades.unknown(e.getMessage());
    }
  }

  private static Trades meanwhile(AccountSource account, boolean positions, BooleanSupplier mayGoOn)
      throws DriverException {
    Orders orders =
        account.listsOrders()
            ? account.orders(ImmutableSet.of(), mayGoOn)
            : new Orders(ImmutableList.of(), ImmutableMap.of(), "orders are not listed");
    Optional<Long> digest = positions ? Optional.of(digest(account, mayGoOn)) : Optional.empty();
    return new Trades(ids(orders), blank(orders), Optional.empty(), false, digest, doubt(orders));
  }

  /** Executions come last, so that an order that is filled meanwhile is in one of the lists. */
  private static Trades forCheck(AccountSource account, Instant since, BooleanSupplier mayGoOn)
      throws DriverException {
    Orders orders = account.orders(ImmutableSet.of(), mayGoOn);
    Executions executions = account.executions(since, mayGoOn);
    boolean blank = executions.equals(Executions.UNKNOWN);
    return new Trades(
        ids(orders),
        blank(orders),
        executions.all().stream().map(Execution::time).max(Comparator.naturalOrder()),
        blank,
        blank ? Optional.of(digest(account, mayGoOn)) : Optional.empty(),
        blank || executions.covers(since)
            ? doubt(orders)
            : "IBKR's list of executions may not reach back to the copy");
  }

  private static ImmutableSet<String> ids(Orders orders) {
    return orders.open().stream()
        .map(WorkingOrder::id)
        .limit(KnownTrades.ORDERS_MAX)
        .collect(ImmutableSet.toImmutableSet());
  }

  private static boolean blank(Orders orders) {
    return orders.doubt().equals(Orders.BLANK);
  }

  private static String doubt(Orders orders) {
    if (orders.open().size() > KnownTrades.ORDERS_MAX) {
      return "more than " + KnownTrades.ORDERS_MAX + " orders are open";
    }
    if (ids(orders).size() < orders.open().size()) {
      return "IBKR lists orders without a number of their own";
    }
    return orders.defect();
  }

  /** The same in any order, and with or without the positions that were closed today. */
  private static long digest(AccountSource account, BooleanSupplier mayGoOn)
      throws DriverException {
    return account.positions(mayGoOn).stream()
        .filter(position -> position.quantity().signum() != 0)
        .map(position ->
            String.join(
                " ",
                position.account(),
                position.instrument(),
                position.quantity().stripTrailingZeros().toPlainString()))
        .mapToLong(
            row -> Hashing.farmHashFingerprint64().hashString(row, StandardCharsets.UTF_8).asLong())
        .sum();
  }
}
