package io.understudy.simulator.broker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.simulator.http.HttpResponse;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * Portfolio, orders and trades, as far as a cluster reads them.
 *
 * <p>Rows come from the users file or the control API. Positions need the single sign-on only;
 * orders and trades need the brokerage session. Guarded by the broker's lock.
 */
final class AccountApi {
  private static final int PAGE_ROWS = 100;
  private static final int SMALL_PAGE_ROWS = 30;

  /** All accounts of an advisor's clients in the short list, and those of a page. */
  private static final int SUBACCOUNTS_MAX = 100;

  private static final int SUBACCOUNTS_PAGE = 20;

  private final Faults faults;
  private final OrderApi orderApi;

  AccountApi(Faults faults, Judge judge) {
    this.faults = faults;
    this.orderApi = new OrderApi(faults, judge);
  }

  Optional<HttpResponse> answer(Call call, SsoSession session) {
    List<String> parts = List.of(call.path().substring(1).split("/", -1));
    if (parts.contains("positions") && faults.active(Fault.Kind.UNREADABLE_POSITIONS)) {
      return Optional.of(HttpResponse.json(400, Json.object().put("error", "Bad Request")));
    }
    return switch (parts.getFirst()) {
      case "portfolio" -> portfolio(call, session, parts);
      case "portfolio2" -> portfolio2(call, session.user(), parts);
      case "iserver" -> Optional.of(brokerage(call, session));
      default -> Optional.empty();
    };
  }

  private Optional<HttpResponse> portfolio(Call call, SsoSession session, List<String> parts) {
    User user = session.user();
    String second = part(parts, 1);
    switch (second) {
      case "accounts" -> {
        return rows(user, user.holdings().master().map(List::of).orElse(user.accounts()));
      }
      case "subaccounts" -> {
        return rows(user, clients(user).stream().limit(SUBACCOUNTS_MAX).toList());
      }
      case "subaccounts2" -> {
        return subaccountsPage(call, user);
      }
      default -> {}
    }
    if (!user.accounts().contains(second)) {
      return Optional.of(badAccount());
    }
    return switch (part(parts, 2)) {
      case "positions" -> Optional.of(positions(call, session, second, part(parts, 3)));
      case "summary" -> Optional.of(HttpResponse.json(200, summary(call, user, second)));
      case "ledger" -> Optional.of(HttpResponse.json(200, ledger(call, user, second)));
      case "meta" -> Optional.of(HttpResponse.json(200, account(user, second)));
      case "allocation" -> Optional.of(HttpResponse.json(200, Json.object()));
      default -> Optional.empty();
    };
  }

  private static Optional<HttpResponse> portfolio2(Call call, User user, List<String> parts) {
    String account = part(parts, 1);
    if (!part(parts, 2).equals("positions")) {
      return Optional.empty();
    }
    if (!user.accounts().contains(account)) {
      return Optional.of(badAccount());
    }
    return Optional.of(
        HttpResponse.json(200, PositionRows.fresh(user, account, call.at().getEpochSecond())));
  }

  private HttpResponse positions(Call call, SsoSession session, String account, String page) {
    if (page.equals("invalidate")) {
      if (!call.post()) {
        return HttpResponse.empty(404);
      }
      session.user().holdings().invalidatePositions(account);
      return HttpResponse.json(200, Json.object().put("message", "success"));
    }
    Optional<Integer> number = number(page.isEmpty() ? "0" : page);
    if (number.isEmpty()) {
      return badPage();
    }
    int rowsMax = faults.active(Fault.Kind.SMALL_PAGES) ? SMALL_PAGE_ROWS : PAGE_ROWS;
    return HttpResponse.json(
        200, PositionRows.page(session, account, number.get(), rowsMax, call.request().query()));
  }

  private static Optional<Integer> number(String text) {
    try {
      return Optional.of(Integer.parseInt(text));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  private static HttpResponse badPage() {
    return HttpResponse.json(
        400, Json.object().put("error", "Bad Request: page").put("statusCode", 400));
  }

  /** The accounts of an advisor's clients; without an advisor, all there are. */
  private static List<String> clients(User user) {
    Optional<String> master = user.holdings().master();
    return user.accounts().stream()
        .filter(account -> !master.equals(Optional.of(account)))
        .toList();
  }

  private static Optional<HttpResponse> subaccountsPage(Call call, User user) {
    Optional<Integer> page = number(call.request().query().getOrDefault("page", "0"));
    if (page.isEmpty()) {
      return Optional.of(badPage());
    }
    long skipped = (long) Math.max(0, page.get()) * SUBACCOUNTS_PAGE;
    return rows(user, clients(user).stream().skip(skipped).limit(SUBACCOUNTS_PAGE).toList());
  }

  private static Optional<HttpResponse> rows(User user, List<String> accounts) {
    ArrayNode rows = Json.array();
    accounts.forEach(account -> rows.add(account(user, account)));
    return Optional.of(HttpResponse.json(200, rows));
  }

  private static ObjectNode account(User user, String id) {
    boolean clientOfAdvisor = user.holdings().master().filter(m -> !m.equals(id)).isPresent();
    ObjectNode node = Json.object();
    node.put("id", id).put("accountId", id).put("accountVan", id).put("displayName", id);
    node.put("accountTitle", "Simulated account").putNull("accountAlias");
    node.put("accountStatus", 0)
        .put("currency", "USD")
        .put("type", user.paper() ? "DEMO" : "INDIVIDUAL");
    node.put("tradingType", "STKNOPT")
        .put("businessType", "INDEPENDENT")
        .put("ibEntity", "IBLLC-US");
    node.put("faclient", clientOfAdvisor).put("clearingStatus", "O").put("brokerageAccess", true);
    node.put("acctCustType", "INDIVIDUAL").put("desc", id);
    node.putObject("parent")
        .put("isMParent", false)
        .put("isMChild", false)
        .put("isMultiplex", false);
    return node;
  }

  private static BigDecimal marketValue(User user, String account) {
    BigDecimal sum = BigDecimal.ZERO;
    for (JsonNode position : user.holdings().positions(account)) {
      sum =
          sum.add(
              PositionRows.decimal(position, "position")
                  .multiply(PositionRows.decimal(position, "mktPrice")));
    }
    return sum;
  }

  private static BigDecimal grossValue(User user, String account) {
    BigDecimal sum = BigDecimal.ZERO;
    for (JsonNode position : user.holdings().positions(account)) {
      sum =
          sum.add(
              PositionRows.decimal(position, "position")
                  .multiply(PositionRows.decimal(position, "mktPrice"))
                  .abs());
    }
    return sum;
  }

  /** A few of IBKR's keys, as it writes them; all positions count as in dollars. */
  private static ObjectNode summary(Call call, User user, String account) {
    BigDecimal cash = user.holdings().cash(account);
    BigDecimal worth = cash.add(marketValue(user, account));
    ObjectNode node = Json.object();
    node.set("accountcode", told(call, account));
    node.set("netliquidation", amount(call, worth));
    node.set("equitywithloanvalue", amount(call, worth));
    node.set("totalcashvalue", amount(call, cash));
    node.set("grosspositionvalue", amount(call, grossValue(user, account)));
    return node;
  }

  private static ObjectNode amount(Call call, BigDecimal amount) {
    return Json.object()
        .put("amount", amount)
        .put("currency", "USD")
        .put("isNull", false)
        .put("timestamp", call.at().getEpochSecond())
        .put("value", amount.toPlainString())
        .put("severity", 0);
  }

  /** A key that holds a word has an amount all the same, of nothing. */
  private static ObjectNode told(Call call, String value) {
    return Json.object()
        .put("amount", 0.0)
        .putNull("currency")
        .put("isNull", false)
        .put("timestamp", call.at().getEpochSecond())
        .put("value", value)
        .put("severity", 0);
  }

  private static ObjectNode ledger(Call call, User user, String account) {
    ObjectNode node = Json.object();
    for (String currency : new String[] {"USD", "BASE"}) {
      BigDecimal cash = user.holdings().cash(account);
      node.putObject(currency)
          .put("stockmarketvalue", marketValue(user, account))
          .put("cashbalance", cash)
          .put("settledcash", cash)
          .put("netliquidationvalue", cash.add(marketValue(user, account)))
          .put("exchangerate", 1)
          .put("currency", currency)
          .put("acctcode", account)
          .put("timestamp", call.at().getEpochSecond())
          .put("key", "LedgerList")
          .put("secondkey", currency)
          .put("severity", 0);
    }
    return node;
  }

  private HttpResponse brokerage(Call call, SsoSession session) {
    if (session.brokerage() != SsoSession.Brokerage.HELD) {
      return SessionApi.noBrokerageSession();
    }
    return switch (call.path()) {
      case "/iserver/account/trades" -> trades(session);
      case "/iserver/account" -> select(call, session);
      case MarketDataApi.SNAPSHOT, MarketDataApi.HISTORY -> MarketDataApi.answer(call, session);
      default ->
          orderApi
              .answer(call, session)
              .orElseGet(() -> HttpResponse.json(404, Json.object().put("error", "not simulated")));
    };
  }

  /** The first answer of a session is empty, whatever was traded. */
  private HttpResponse trades(SsoSession session) {
    boolean loaded = session.view().askTrades() && !faults.active(Fault.Kind.UNLISTED_FILLS);
    return HttpResponse.json(200, loaded ? session.user().holdings().listedTrades() : Json.array());
  }

  private static HttpResponse select(Call call, SsoSession session) {
    String account = call.body().path("acctId").asText("");
    if (!session.user().accounts().contains(account)) {
      return HttpResponse.json(500, Json.object().put("error", "Invalid account ID"));
    }
    if (session.view().selected(session.user()).equals(account)) {
      return HttpResponse.json(200, Json.object().put("success", "Account already set"));
    }
    session.view().select(account);
    return HttpResponse.json(200, Json.object().put("set", true).put("acctId", account));
  }

  private static HttpResponse badAccount() {
    return HttpResponse.json(
        400, Json.object().put("error", "Bad Request: unknown account").put("statusCode", 400));
  }

  private static String part(List<String> parts, int index) {
    return index < parts.size() ? parts.get(index) : "";
  }
}
