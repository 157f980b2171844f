package io.understudy.node.driver.rest;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.account.AccountReading;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Orders;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.DriverException;
import io.understudy.settings.gateway.CountOrders;
import io.understudy.settings.gateway.Mode;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/**
 * What the accounts of a login hold and are worth, and what became of their orders. For one thread.
 */
public final class Accounts {
  /** How long a call for positions or orders may wait for its turn behind trading programs. */
  private static final Duration BULK_WAIT_MAX = Duration.ofMinutes(1);

  /** For one call about an account's value: later calls on the same lane wait for it. */
  private static final Duration ACCOUNT_CALL_MAX = Duration.ofMillis(1500);

  /** For its turn, which the list of orders has once in five seconds. The wait can be cut short. */
  private static final Duration ACCOUNT_WAIT_MAX = Duration.ofSeconds(9);

  /** An empty list of orders is believed after this many pauses between two calls. */
  private static final int ORDER_PAUSES = 6;

  private final Settings settings;
  private final IbkrLimits limits;
  private final Sessions sessions;
  private final OrderLists orderLists;
  private final ExecutionLists executionLists;
  private final AccountPages values;

  /**
   * How to read them.
   *
   * @param mode what the accounts must be
   * @param countOrders whether a poll of their value reads the orders, too
   * @param callMax for one call
   * @param ordersPause an empty list of orders counts after six of these
   */
  public record Settings(
      GatewayId gateway,
      Mode mode,
      CountOrders countOrders,
      Duration callMax,
      Duration ordersPause) {}

  /** Sends requests that are not urgent. */
  @FunctionalInterface
  public interface Calls {
    /**
     * Sends one when its turn has come.
     *
     * @param waitMax for its turn
     * @param isAborted asked while it waits; ends the wait
     */
    Reply ask(
        String method, String path, Duration callMax, Duration waitMax, BooleanSupplier isAborted);
  }

  /**
   * @param limits shared by all gateways of this node
   */
  public Accounts(Settings settings, IbkrLimits limits, Sessions sessions) {
    this.settings = settings;
    this.limits = limits;
    this.sessions = sessions;
    this.orderLists =
        new OrderLists(settings.ordersPause().multipliedBy(ORDER_PAUSES), sessions::listed);
    this.executionLists = new ExecutionLists(sessions);
    this.values = new AccountPages(orderLists, sessions.tally(), this::mayCountOrders);
  }

  /** A login begins, possibly with other accounts. */
  public void beginSession() {
    know(ImmutableSet.of());
    values.beginSession();
    orderLists.beginSession();
  }

  /** The positions of all accounts, fresh from IBKR. */
  public ImmutableList<Position> positions(Calls calls, BooleanSupplier isAborted)
      throws DriverException {
    Pages pages = new Pages(source(calls, isAborted));
    return new Portfolio(pages).positions(readAccounts(pages));
  }

  /**
   * The orders of all accounts.
   *
   * @param followed ids of those whose end matters
   */
  public Orders orders(Calls calls, ImmutableSet<String> followed, BooleanSupplier isAborted)
      throws DriverException {
    Pages pages = new Pages(source(calls, isAborted));
    return orderLists.orders(pages, accounts(pages), followed);
  }

  /** As {@link io.understudy.node.spi.GatewayDriver#cancel}. */
  public ImmutableMap<String, String> cancel(
      Calls calls, ImmutableList<WorkingOrder> orders, BooleanSupplier isAborted)
      throws DriverException {
    Pages.Source ibkr = source(calls, isAborted);
    if (orders.isEmpty()) {
      Cancellations.sendForAll(ibkr, accounts(new Pages(ibkr)), isAborted);
    }
    return Cancellations.send(ibkr, orders, isAborted);
  }

  Executions executions(Calls calls, Instant since, Instant now, BooleanSupplier isAborted)
      throws DriverException {
    Pages pages = new Pages(source(calls, isAborted));
    return executionLists.read(pages, accounts(pages), since, now);
  }

  private ImmutableSet<String> accounts(Pages pages) throws DriverException {
    return sessions.accounts().isEmpty() ? readAccounts(pages) : sessions.accounts();
  }

  private ImmutableSet<String> readAccounts(Pages pages) throws DriverException {
    know(new AccountList(pages).read(settings.mode()));
    return sessions.accounts();
  }

  private void know(ImmutableSet<String> accounts) {

    values.know(accounts);
    sessions.accounts(accounts);
    limits.onlyAccount(
        settings.gateway(), accounts.size() == 1 ? accounts.asList().getFirst() : "");
  }

  /** What they are worth, and what became of their orders. */
  public AccountReading value(Calls calls, BooleanSupplier isWanted) throws DriverException {
    return values.read(
        new Pages((method, path) ->
            calls.ask(
                method, path, ACCOUNT_CALL_MAX, ACCOUNT_WAIT_MAX, () -> !isWanted.getAsBoolean())),
        isWanted);
  }

  /** Metrics are no reason to make a trading program wait, unless the operator says so. */
  private boolean mayCountOrders() {
    return switch (settings.countOrders()) {
      case AUTO -> !limits.programsListOrders(settings.gateway());
      case TRUE -> true;
      case FALSE -> false;
    };
  }

  private Pages.Source source(Calls calls, BooleanSupplier isAborted) {
    return (method, path) -> calls.ask(method, path, settings.callMax(), BULK_WAIT_MAX, isAborted);
  }
}
