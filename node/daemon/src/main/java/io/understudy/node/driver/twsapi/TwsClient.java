package io.understudy.node.driver.twsapi;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.spi.DriverException;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * A session with the API of the IB Gateway on this host. Places no orders.
 *
 * <p>Any thread. Each method returns within the limit given when it connected, those that read
 * lists within twice the limit when another thread reads one. {@link #close} cuts every call short.
 * After a failure the session is over: close it and connect again, with another client id.
 */
public interface TwsClient extends AutoCloseable {
  /**
   * Returns if the gateway can be used: it has that account and answers.
   *
   * @throws DriverException otherwise; permanent if the account is not among its accounts
   */
  void checkReady(String account) throws DriverException;

  /** The accounts of the login, as last reported. */
  ImmutableSet<String> accounts();

  /** The id that an order of this client would have; empty until the gateway has reported one. */
  OptionalLong nextOrderId();

  /**
   * Whether the API refuses to change anything. It is asked for the next order id, which a
   * read-only gateway was recorded to refuse.
   */
  boolean isReadOnly() throws DriverException;

  /** The gateway's time, in full seconds, as it reported it within about the last second. */
  Instant currentTime() throws DriverException;

  /**
   * The positions of all accounts, without those that were closed. They may be out of date while
   * {@link #isBrokerConnected} is false.
   */
  ImmutableList<Position> positions() throws DriverException;

  /**
   * The open orders of all clients, and those entered by hand; as the gateway knows them, like the
   * positions.
   */
  ImmutableList<OpenOrder> openOrders() throws DriverException;

  /**
   * By permanent id: how today's orders ended. Empty from a gateway that is too old to report them.
   */
  ImmutableMap<Long, OpenOrder.Status> completedOrders() throws DriverException;

  /** Today's executions of all accounts, as far as this client id may see them. */
  Executions executions() throws DriverException;

  /**
   * Asks IBKR to cancel every open order, also those of other clients and those entered by hand. A
   * client cannot cancel a single order of another one.
   *
   * @param mayGoOn asked immediately before the request leaves
   * @throws DriverException if it was not sent, or the gateway refused it
   */
  void cancelAllOrders(BooleanSupplier mayGoOn) throws DriverException;

  /**
   * What the accounts are worth, as the gateway last reported it: up to three minutes ago. The
   * first call subscribes, so ask for the same tags each time.
   *
   * @param tags IBKR's names of the values, e.g. NetLiquidation
   */
  ImmutableList<AccountValue> accountSummary(ImmutableList<String> tags) throws DriverException;

  /** IBKR's last warning on this connection that it will stop accepting the gateway's version. */
  Optional<String> versionWarning();

  /**
   * False from the notice that the gateway has lost IBKR to the one that it is back. That a client
   * which connects in between learns of the loss was not verified.
   */
  boolean isBrokerConnected();

  /** Ends the session and every call under way. Returns at once. */
  @Override
  void close();
}
