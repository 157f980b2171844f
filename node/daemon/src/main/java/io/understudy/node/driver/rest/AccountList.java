package io.understudy.node.driver.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.spi.DriverException;
import io.understudy.settings.gateway.Mode;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Finds all accounts of a login. IBKR's list of accounts names only an advisor's own account; those
 * of clients are in a second list, and beyond a hundred in a third one with pages. The accounts
 * that may be traded in are added as well, so that none is missed.
 *
 * <p>IBKR requires these calls, in this order, before any other call about accounts or orders.
 */
final class AccountList {
  private static final String ACCOUNTS = "the accounts";
  private static final String CLIENTS = "the accounts of clients";

  /** The second list is documented for fewer. */
  private static final int CLIENTS_MAX = 100;

  private static final int PAGES_MAX = 500;

  private final Pages pages;

  AccountList(Pages pages) {
    this.pages = pages;
  }

  /**
   * Reads the accounts.
   *
   * @param mode what the accounts must be; permanent error otherwise
   */
  ImmutableSet<String> read(Mode mode) throws DriverException {
    Set<String> found = new LinkedHashSet<>();
    add(pages.list("/v1/api/portfolio/accounts", ACCOUNTS), found);
    JsonNode clients = pages.list("/v1/api/portfolio/subaccounts", CLIENTS);
    add(clients, found);
    if (clients.size() >= CLIENTS_MAX) {
      addPages(found);
    }
    JsonNode tradable = pages.get("/v1/api/iserver/accounts", ACCOUNTS);
    checkMode(tradable, mode);
    addTradable(tradable, found);
    if (found.isEmpty()) {
      throw DriverException.transientError("IBKR names no account; it may still be loading them");
    }
    return ImmutableSet.copyOf(found);
  }

  private static void add(JsonNode rows, Set<String> found) throws DriverException {
    for (JsonNode account : rows) {
      found.add(id(account.path("accountId").asText(account.path("id").asText(""))));
    }
  }

  private static String id(String text) throws DriverException {
    if (!text.matches("[\\w.-]+")) {
      throw Pages.unusable("an account without an id");
    }
    return text;
  }

  /** IBKR describes these pages both as a list and as an object that holds one. */
  private void addPages(Set<String> found) throws DriverException {
    Set<String> ofPages = new HashSet<>();
    for (int page = 0; page < PAGES_MAX; page++) {
      JsonNode answer = pages.get("/v1/api/portfolio/subaccounts2?page=" + page, CLIENTS);
      JsonNode rows = answer.isArray() ? answer : answer.path("subaccounts");
      if (!rows.isArray()) {
        throw Pages.unusable("expected a list of " + CLIENTS);
      }
      int before = ofPages.size();
      add(rows, ofPages);
      if (ofPages.size() == before) {
        found.addAll(ofPages);
        return;
      }
    }
    throw Pages.unusable("the list of client accounts does not end");
  }

  /** The list also names groups and allocation profiles, which hold no positions themselves. */
  private static void addTradable(JsonNode answer, Set<String> found) throws DriverException {
    JsonNode accounts = answer.path("accounts");
    if (!accounts.isArray() || accounts.isEmpty()) {
      throw DriverException.transientError(
          "IBKR names no account to trade in; it may still be loading them");
    }
    Set<String> others = new HashSet<>(Set.of("All"));
    answer.path("groups").forEach(group -> others.add(group.asText()));
    answer.path("profiles").forEach(profile -> others.add(profile.asText()));
    for (JsonNode account : accounts) {
      if (!others.contains(account.asText())) {
        found.add(id(account.asText()));
      }
    }
  }

  private static void checkMode(JsonNode answer, Mode mode) throws DriverException {
    JsonNode isPaper = answer.path("isPaper");
    if (isPaper.isBoolean() && isPaper.booleanValue() != (mode == Mode.PAPER)) {
      throw DriverException.permanentError(
          isPaper.booleanValue()
              ? "IBKR logged in a paper account and live is configured: correct the username or"
                  + " gateway.mode"
              : "IBKR logged in a live account and paper is configured: correct the username or"
                  + " gateway.mode");
    }
  }
}
