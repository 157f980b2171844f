package io.understudy.node.driver.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.spi.DriverException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Reads all positions of an account, which IBKR returns a hundred at a time.
 *
 * <p>The pages are sorted by name, and a new session loads the names while the pages are read: a
 * holding may move to another page meanwhile, so that one is seen twice and another one never. IBKR
 * is therefore asked to wait for the names, and if a holding still appears twice, the account is
 * read again.
 */
final class PositionPages<T> {
  /** 50,000 positions, and the empty page that ends them. */
  private static final int PAGES_MAX = 501;

  private static final int ATTEMPTS_MAX = 3;

  /**
   * One holding: a contract may be held once by each model portfolio.
   *
   * @param model empty outside of model portfolios
   */
  record Holding(String account, String contract, String model) {}

  /** Takes what is needed of a row: whole rows of a large account would not fit into memory. */
  interface Extract<T> {
    T from(JsonNode row) throws DriverException;
  }

  private final Pages pages;
  private final Extract<T> extract;

  PositionPages(Pages pages, Extract<T> extract) {
    this.extract = extract;
    this.pages = pages;
  }

  /** What was taken of each row. */
  ImmutableMap<Holding, T> read(String account) throws DriverException {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      Map<Holding, T> rows = new LinkedHashMap<>();
      if (readOnce(account, rows)) {
        return ImmutableMap.copyOf(rows);
      }
    }
    throw Pages.unusable(
        "the positions of " + account + " moved between the pages each time they were read");
  }

  /** Whether each holding appeared once. */
  private boolean readOnce(String account, Map<Holding, T> found) throws DriverException {
    String path = "/v1/api/portfolio/" + account + "/positions/";
    for (int page = 0; page < PAGES_MAX; page++) {
      JsonNode rows =
          pages.list(path + page + "?waitForSecDef=true", "the positions of " + account);
      if (rows.isEmpty()) {
        return true;
      }
      for (JsonNode row : rows) {
        if (found.put(holding(account, row), extract.from(row)) != null) {
          return false;
        }
      }
    }
    throw Pages.unusable("the positions of " + account + " do not end");
  }

  private static Holding holding(String account, JsonNode row) throws DriverException {
    String contract = row.path("conid").asText("");
    if (contract.isBlank()) {
      throw Pages.unusable("a position without a contract in " + account);
    }
    String named = row.path("acctId").asText("");
    return new Holding(
        (named.isBlank() ? account : named).intern(), contract, row.path("model").asText(""));
  }
}
