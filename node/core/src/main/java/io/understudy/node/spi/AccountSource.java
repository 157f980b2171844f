package io.understudy.node.spi;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.account.AccountReading;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Orders;
import io.understudy.node.core.holdings.Position;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Reads the accounts behind a brokerage session: positions, orders, executions and balances. No
 * method submits credentials or changes an order. {@code AccountSourceContract} among the tests
 * checks an implementation.
 *
 * <p>Threads: one call at a time, by the thread that also logs in; see {@link GatewayDriver}.
 */
public interface AccountSource {
  /**
   * The positions of all accounts, from the broker and not from a cache.
   *
   * @param mayGoOn asked by the calling thread between two requests; ends the call with an error
   */
  ImmutableList<Position> positions(BooleanSupplier mayGoOn) throws DriverException;

  default ImmutableList<Position> positions() throws DriverException {
    return positions(() -> true);
  }

  /**
   * The open orders of all accounts, whoever placed them. May take half a minute, since a broker
   * may load them only when asked.
   *
   * @param followed ids of orders that were open before, and whose end the caller wants to know
   * @param mayGoOn asked by the calling thread; ends the wait for that with an error
   */
  Orders orders(ImmutableSet<String> followed, BooleanSupplier mayGoOn) throws DriverException;

  /**
   * The executions of all accounts, whoever placed the orders. May take as long as {@link #orders}.
   *
   * @param since how far back the caller needs them. The result may begin earlier, or later where
   *     the broker keeps no more: see {@link Executions#covers}
   * @param mayGoOn asked by the calling thread; ends the wait with an error
   */
  Executions executions(Instant since, BooleanSupplier mayGoOn) throws DriverException;

  /** Whether {@link #executions} lists only those of the current day. */
  default boolean forgetsExecutionsAtMidnight() {
    return false;
  }

  /** Whether {@link #orders} may be called now only to show them. */
  boolean listsOrders();

  /** Whether that list takes seconds and the gate is shut, so that the gate should open first. */
  default boolean listsOrdersLater() {
    return false;
  }

  /**
   * What the accounts are worth and what became of their orders, for metrics alone. Makes few
   * calls, asks before each of them whether it may continue, and ends within two seconds once it
   * may not: other calls wait for it.
   *
   * @param mayGoOn asked by the calling thread
   */
  AccountReading account(BooleanSupplier mayGoOn) throws DriverException;

  /**
   * Before the first call. The listener gets the bugs of a driver that reads answers on a thread of
   * its own. A call that waits for such an answer ends with a {@link DriverException}.
   */
  default void onBug(Consumer<Throwable> listener) {}
}
