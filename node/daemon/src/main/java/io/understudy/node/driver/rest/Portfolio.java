package io.understudy.node.driver.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.driver.rest.PositionPages.Holding;
import io.understudy.node.spi.DriverException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The positions of all accounts, fresh from IBKR.
 *
 * <p>A row that is not understood fails the whole reading: a position must never be skipped
 * silently.
 */
final class Portfolio {
  private record Key(String account, String instrument, String instrumentClass) {}

  private record Amount(Instrument description, BigDecimal quantity) {
    Amount plus(Amount other) {
      return new Amount(description, quantity.add(other.quantity));
    }
  }

  private final Pages pages;

  Portfolio(Pages pages) {
    this.pages = pages;
  }

  /**
   * Reads them.
   *
   * @param accounts as {@link AccountList} has just found them
   */
  ImmutableList<Position> positions(ImmutableSet<String> accounts) throws DriverException {
    // An advisor's account may list holdings of clients, which appear again in the clients'
    // accounts.
    Map<Holding, Amount> holdings = new LinkedHashMap<>();
    for (String account : accounts) {
      // IBKR answers {"message": "success"}; the fresh positions come with the pages.
      var _ =
          pages.post(
              "/v1/api/portfolio/" + account + "/positions/invalidate",
              "fresh positions of " + account);
      holdings.putAll(new PositionPages<>(pages, Portfolio::amount).read(account));
    }
    Map<Key, Amount> quantities = new LinkedHashMap<>();
    for (Map.Entry<Holding, Amount> entry : holdings.entrySet()) {
      Amount amount = entry.getValue();
      Key key =
          new Key(
              entry.getKey().account(),
              entry.getKey().contract(),
              amount.description().instrumentClass());
      var _ = quantities.merge(key, amount, Amount::plus);
    }
    return quantities.entrySet().stream()
        .filter(entry -> entry.getValue().quantity().signum() != 0)
        .map(entry ->
            new Position(
                entry.getKey().account(),
                entry.getKey().instrument(),
                entry.getKey().instrumentClass(),
                entry.getValue().quantity(),
                entry.getValue().description()))
        .collect(ImmutableList.toImmutableList());
  }

  private static Amount amount(JsonNode row) throws DriverException {
    return new Amount(PositionDescription.of(row), quantity(row.path("position")));
  }

  private static BigDecimal quantity(JsonNode node) throws DriverException {
    return Amounts.of(node).orElseThrow(() -> Pages.unusable("a position without a quantity"));
  }
}
