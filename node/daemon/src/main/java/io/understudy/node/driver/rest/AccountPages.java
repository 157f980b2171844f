package io.understudy.node.driver.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.account.AccountFigures;
import io.understudy.node.core.account.AccountReading;
import io.understudy.node.core.account.HighWaterMarks;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.DriverException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads what the accounts are worth and what became of their orders, with few calls: each reading
 * covers some of the accounts of the last reconciliation in turn, and the orders of one of them.
 * For one thread.
 */
final class AccountPages {
  static final int ACCOUNTS_PER_POLL = 4;

  private static final int CURRENCY_LENGTH_MAX = 40;
  private static final Logger LOG = LoggerFactory.getLogger(AccountPages.class);

  /** For all calls of one reading. */
  private static final Duration READ_MAX = Duration.ofSeconds(10);

  private final OrderLists orderLists;
  private final BooleanSupplier countOrders;
  private final OrderTally orders;
  private ImmutableList<String> accounts = ImmutableList.of();

  /** The last reading of each account. */
  private final Map<String, AccountFigures> figures = new LinkedHashMap<>();

  private int next;
  private int nextOfOrders;

  /**
   * @param orderLists shared with everything else that reads orders
   * @param countOrders whether orders are read; asked before each reading
   */
  AccountPages(OrderLists orderLists, OrderTally orders, BooleanSupplier countOrders) {
    this.orderLists = orderLists;
    this.orders = orders;
    this.countOrders = countOrders;
  }

  /** A login begins: orders of earlier sessions may be missing from now on. */
  void beginSession() {
    know(ImmutableSet.of());
    orders.beginSession();
  }

  /** The accounts that the session has, as read by the reconciliation. */
  void know(ImmutableSet<String> found) {
    accounts =
        found.stream().limit(HighWaterMarks.ACCOUNTS_MAX).collect(ImmutableList.toImmutableList());
    figures.keySet().retainAll(found);
  }

  /**
   * Reads some of them.
   *
   * @param mayGoOn asked before each account; the pages end by themselves once they may not go on
   */
  AccountReading read(Pages pages, BooleanSupplier mayGoOn) throws DriverException {
    if (accounts.isEmpty()) {
      throw DriverException.transientError(
          "The accounts are not known: they are read with the positions, by a reconciliation");
    }
    Countdown deadline = Countdown.of(READ_MAX);
    boolean listed = countOrders.getAsBoolean() && readOrders(pages);
    boolean known = orders.takeListedByProgram() || listed;
    Optional<DriverException> failure = Optional.empty();
    int turns = Math.min(ACCOUNTS_PER_POLL, accounts.size());
    for (int turn = 0; turn < turns && !deadline.isOver(); turn++) {
      if (!mayGoOn.getAsBoolean()) {
        throw DriverException.transientError("Reading the account was interrupted");
      }
      String account = accounts.get(next++ % accounts.size());
      figures.remove(account);
      try {
        figures(pages, account).ifPresent(read -> figures.put(account, read));
      } catch (DriverException e) {
        // One that cannot be read does not keep the others from being read.
        LOG.debug("Left out an account reason=\"{}\"", e.getMessage());
        failure = Optional.of(e);
      }
    }
    if (failure.isPresent() && figures.isEmpty()) {
      throw failure.get();
    }
    return new AccountReading(ImmutableList.copyOf(figures.values()), orders.counts(), known);
  }

  private static Optional<AccountFigures> figures(Pages pages, String account)
      throws DriverException {
    JsonNode summary =
        pages.get("/v1/api/portfolio/" + account + "/summary", "the summary of " + account);
    JsonNode value = summary.path("netliquidation");
    String currency = value.path("currency").asText("");
    Optional<BigDecimal> worth = Amounts.of(value.path("amount"));
    if (worth.isEmpty()
        || value.path("isNull").asBoolean(false)
        || currency.isEmpty()
        || currency.length() > CURRENCY_LENGTH_MAX) {
      return Optional.empty();
    }
    Exposure exposure =
        new PositionPages<>(pages, row -> Exposure.of(row, currency))
            .read(account).values().stream().reduce(Exposure.NONE, Exposure::plus);
    return Optional.of(
        new AccountFigures(
            account,
            currency,
            worth.orElseThrow(),
            exposure.known() ? Optional.of(exposure.gross()) : Optional.empty(),
            exposure.known() ? Optional.of(exposure.net()) : Optional.empty()));
  }

  /** A sum over positions; not known once one of them has no value in the account's currency. */
  private record Exposure(BigDecimal gross, BigDecimal net, boolean known) {
    static final Exposure NONE = new Exposure(BigDecimal.ZERO, BigDecimal.ZERO, true);
    static final Exposure UNKNOWN = new Exposure(BigDecimal.ZERO, BigDecimal.ZERO, false);

    static Exposure of(JsonNode row, String currency) {
      boolean own = row.path("currency").asText("").equals(currency);
      return Amounts.of(row.path(own ? "mktValue" : "baseMktValue"))
          .map(value -> new Exposure(value.abs(), value, true))
          .orElse(UNKNOWN);
    }

    Exposure plus(Exposure other) {
      return new Exposure(gross.add(other.gross), net.add(other.net), known && other.known);
    }
  }

  /** Reads one account only, since IBKR allows this call once in five seconds. */
  private boolean readOrders(Pages pages) {
    String account = accounts.get(nextOfOrders % accounts.size());
    try {
      Optional<JsonNode> list = orderLists.read(pages, account);
      nextOfOrders++;
      list.ifPresent(rows -> orders.add(account, rows));
      return list.isPresent();
    } catch (DriverException e) {
      LOG.debug("Left out the orders reason=\"{}\"", e.getMessage());
      return false;
    }
  }
}
