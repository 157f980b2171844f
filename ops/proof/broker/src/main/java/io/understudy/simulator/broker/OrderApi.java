package io.understudy.simulator.broker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.simulator.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Placing, changing and cancelling orders. A market order is filled at once; any other rests until
 * the control API fills it.
 *
 * <p>Guarded by the broker's lock.
 */
final class OrderApi {
  /** IBKR's number of the question about a price cap. */
  private static final String QUESTION = "o163";

  private static final int SUPPRESSED_MAX = 51;

  /** IBKR does not say which orders it leaves out; here they are the newest. */
  private static final int LISTED_MAX = 1_000;

  /** Every spread counts as one of futures, since legs are not played. */
  private static final Set<String> FUTURES = Set.of("FUT", "FOP", "BAG");

  private static final List<String> FUTURES_FIELDS = List.of("manualIndicator", "extOperator");

  private final Faults faults;
  private final Judge judge;
  private int lastOrderId = 1_000_000;

  OrderApi(Faults faults, Judge judge) {
    this.judge = judge;
    this.faults = faults;
  }

  /** Answers calls that concern orders; the session must hold the brokerage session. */
  Optional<HttpResponse> answer(Call call, SsoSession session) {
    List<String> parts = List.of(call.path().substring(1).split("/", -1));
    String shape = shape(call, parts);
    if (!shape.isEmpty() && !session.accountsAsked()) {
      return Optional.of(error(500, "Please query /accounts first"));
    }
    return switch (shape) {
      case "list" -> Optional.of(list(call, session));
      case "place" -> Optional.of(place(call, session, parts.get(2)));
      case "reply" -> Optional.of(reply(call, session, parts.get(2)));
      case "suppress" -> Optional.of(suppress(call, session));
      case "reset" -> Optional.of(resetSuppressed(session));
      case "change" -> Optional.of(change(call, session, parts.get(2), parts.get(4)));
      case "cancel" -> Optional.of(cancel(call, session, parts.get(2), parts.get(4)));
      case "status" -> Optional.of(status(session, parts.get(4)));
      default -> Optional.empty();
    };
  }

  private static String shape(Call call, List<String> parts) {
    String method = call.request().method();
    String path = call.path();
    if (path.equals("/iserver/account/orders") && method.equals("GET")) {
      return "list";
    }
    if (path.equals("/iserver/questions/suppress") && call.post()) {
      return "suppress";
    }
    if (path.equals("/iserver/questions/suppress/reset") && call.post()) {
      return "reset";
    }
    if (parts.size() == 3 && parts.get(1).equals("reply") && call.post()) {
      return "reply";
    }
    if (parts.size() == 4 && parts.get(3).equals("orders") && call.post()) {
      return "place";
    }
    if (parts.size() == 5 && parts.get(3).equals("order") && call.post()) {
      return "change";
    }
    if (parts.size() == 5 && parts.get(3).equals("order") && method.equals("DELETE")) {
      return "cancel";
    }
    return path.startsWith("/iserver/account/order/status/") && parts.size() == 5 ? "status" : "";
  }

  /**
   * The orders of the day that a session is shown, whatever session placed them. With {@code
   * forgetful-sessions}, IBKR's description is taken literally: an order that has ended is shown
   * only to the session that placed it.
   */
  static ArrayNode known(SsoSession session, Faults faults) {
    ArrayNode rows = Json.array();
    session
        .user()
        .holdings()
        .listedOrders()
        .valueStream()
        .filter(order -> OrderRows.works(order) || remembers(session, order, faults))
        .forEach(rows::add);
    return rows;
  }

  private static boolean remembers(SsoSession session, JsonNode order, Faults faults) {
    return session.view().hasPlaced(order.path("orderId").asInt())
        || !faults.activeFor(Fault.Kind.FORGETFUL_SESSIONS, session.user().name());
  }

  /** The orders of one account; a new session begins with empty lists, until IBKR has them. */
  private HttpResponse list(Call call, SsoSession session) {
    User user = session.user();
    Map<String, String> query = call.request().query();
    String selected = session.view().selected(user);
    String account =
        faults.active(Fault.Kind.SELECTED_ORDER_LIST)
            ? selected
            : query.getOrDefault("accountId", selected);
    if (!user.accounts().contains(account)) {
      return error(400, "Bad Request: unknown account");
    }
    AccountView.OrderList state = session.view().nextOrderList(user.holdings().coldOrderLists());
    boolean forced = query.getOrDefault("force", "").equals("true");
    ObjectNode node = Json.object();
    boolean blank = faults.activeForAccount(Fault.Kind.BLANK_ORDER_LIST, account);
    String filters =
        session
            .view()
            .filters(
                query.getOrDefault("filters", ""),
                !forced && faults.active(Fault.Kind.STICKY_FILTERS));
    OrderRows.ofAccount(known(session, faults), account)
        .valueStream()
        .filter(order -> filters.isEmpty() || passes(order, filters))
        .limit(forced || blank || state == AccountView.OrderList.COLD ? 0 : LISTED_MAX)
        .map(OrderRows::listed)
        .forEach(node.putArray("orders")::add);
    node.put("snapshot", !forced && state == AccountView.OrderList.LOADED);
    return HttpResponse.json(200, node);
  }

  /** IBKR's filters name a status in lower case, such as {@code pre_submitted}. */
  private static boolean passes(JsonNode order, String filters) {
    return Stream.of(filters.replace("_", "").split(",", -1))
        .anyMatch(order.path("status").asText()::equalsIgnoreCase);
  }

  private HttpResponse place(Call call, SsoSession session, String account) {
    if (!session.user().accounts().contains(account)) {
      return error(400, "Bad Request: unknown account");
    }
    JsonNode orders = call.body().path("orders");
    if (!orders.isArray() || orders.isEmpty()) {
      return error(400, "Bad Request: orders");
    }
    boolean asks =
        faults.active(Fault.Kind.ORDER_QUESTION) && !session.questions().isSuppressed(QUESTION);
    return repetition(session, orders)
        .orElseGet(
            () -> asks ? ask(session, account, orders) : accept(call, session, account, orders));
  }

  /** The refusal of orders of which one has an id that IBKR knows. */
  private Optional<HttpResponse> repetition(SsoSession session, JsonNode orders) {
    return orders
        .valueStream()
        .map(order -> order.path("cOID").asText(""))
        .filter(own -> !own.isEmpty() && isRegistered(session, own))
        .findFirst()
        .map(own ->
            refusal(
                "Order couldn't be submitted: Local order ID=" + own + " is already registered."));
  }

  private boolean isRegistered(SsoSession session, String ownId) {
    if (faults.active(Fault.Kind.SPENT_QUESTION_IDS) && session.questions().wasAbout(ownId)) {
      return true;
    }
    return session
        .user()
        .holdings()
        .orders()
        .valueStream()
        .filter(order -> remembers(session, order, faults))
        .anyMatch(order -> order.path("order_ref").asText().equals(ownId));
  }

  private static HttpResponse ask(SsoSession session, String account, JsonNode orders) {
    String id = session.questions().ask(account, orders);
    ObjectNode question = Json.object().put("id", id).put("isSuppressed", false);
    question
        .putArray("message")
        .add("The price exceeds the cap. Are you sure to submit this order?");
    question.putArray("messageIds").add(QUESTION);
    question.putArray("messageOptions").add("Yes").add("No");
    return HttpResponse.json(200, Json.array().add(question));
  }

  private HttpResponse reply(Call call, SsoSession session, String id) {
    JsonNode confirmed = call.body().path("confirmed");
    if (!confirmed.isBoolean()) {
      return error(500, "confirmed must be a boolean");
    }
    if (session.questions().isVoid(id)) {
      return error(503, "Service Unavailable");
    }
    Optional<OrderQuestions.Question> question = session.questions().take(id);
    if (question.isEmpty()) {
      return HttpResponse.json(200, Json.object().put("error", "reply id not found: '" + id + "'"));
    }
    if (!confirmed.asBoolean()) {
      return HttpResponse.json(200, Json.array());
    }
    if (faults.active(Fault.Kind.REVIVED_QUESTIONS)) {
      session.questions().takeVoid().forEach(earlier -> confirm(call, session, earlier));
    }
    return confirm(call, session, question.get());
  }

  private HttpResponse confirm(Call call, SsoSession session, OrderQuestions.Question question) {
    return repetition(session, question.orders())
        .orElseGet(() -> accept(call, session, question.account(), question.orders()));
  }

  private HttpResponse accept(Call call, SsoSession session, String account, JsonNode orders) {
    ArrayNode answers = Json.array();
    for (JsonNode wanted : orders) {
      lastOrderId++;
      Holdings holdings = session.user().holdings();
      ObjectNode order = OrderRows.placed(wanted, account, lastOrderId);
      holdings.orders().add(holdings.contracts().describe(order));
      judge.orderPlaced(
          session.user().name(), session.source(), wanted.path("cOID").asText(), call.at());
      session.view().placed(lastOrderId);
      holdings.arrivals().put(lastOrderId, call.at());
      answers.add(accepted(order));
      Fills.ifAtMarket(holdings, order, call.at());
    }
    return HttpResponse.json(200, answers);
  }

  private static ObjectNode accepted(JsonNode order) {
    return Json.object()
        .put("order_id", order.path("orderId").asText())
        .put("order_status", order.path("status").asText())
        .put("encrypt_message", "1");
  }

  private HttpResponse change(Call call, SsoSession session, String account, String id) {
    for (JsonNode order : OrderRows.ofAccount(session.user().holdings().orders(), account)) {
      if (order.path("orderId").asText().equals(id) && OrderRows.works(order)) {
        if (faults.active(Fault.Kind.FOREIGN_ORDERS)
            && !session.view().hasPlaced(order.path("orderId").asInt())) {
          break;
        }
        try {
          OrderRows.change((ObjectNode) order, call.body());
        } catch (BadInputException | NumberFormatException e) {
          return error(400, "Bad Request: " + e.getMessage());
        }
        return HttpResponse.json(200, Json.array().add(accepted(order)));
      }
    }
    return unknownOrder(id);
  }

  private static HttpResponse unknownOrder(String id) {
    return refusal("OrderID " + id + " doesn't exist");
  }

  private static HttpResponse refusal(String text) {
    return HttpResponse.json(200, Json.object().put("error", text));
  }

  private static HttpResponse suppress(Call call, SsoSession session) {
    List<String> ids = Json.strings(call.body().path("messageIds"));
    if (ids.size() > SUPPRESSED_MAX) {
      return error(400, "more than " + SUPPRESSED_MAX + " messageIds");
    }
    session.questions().suppress(ids);
    return submitted();
  }

  private static HttpResponse resetSuppressed(SsoSession session) {
    session.questions().resetSuppressed();
    return submitted();
  }

  private static HttpResponse submitted() {
    return HttpResponse.json(200, Json.object().put("status", "submitted"));
  }

  /** What was cancelled stays in the list of the day. */
  private HttpResponse cancel(Call call, SsoSession session, String account, String id) {
    boolean all = id.equals("-1");
    boolean signed = call.request().query().keySet().containsAll(FUTURES_FIELDS);
    int cancelled = 0;
    for (JsonNode order : OrderRows.ofAccount(session.user().holdings().orders(), account)) {
      boolean meant =
          all
              ? !faults.active(Fault.Kind.NO_CANCEL_ALL)
              : order.path("orderId").asText().equals(id);
      if (!meant || !OrderRows.canBeCancelled(order)) {
        continue;
      }
      if (signed || !FUTURES.contains(order.path("secType").asText())) {
        OrderRows.cancel((ObjectNode) order);
        cancelled++;
      } else if (!all) {
        return refusal("futures need " + FUTURES_FIELDS);
      }
    }
    if (cancelled == 0 && !all) {
      return unknownOrder(id);
    }
    ObjectNode node = Json.object().put("msg", "Request was submitted");
    return HttpResponse.json(
        200, node.put("order_id", Long.parseLong(id)).put("conid", -1).putNull("account"));
  }

  /** IBKR searches only the selected account. */
  private HttpResponse status(SsoSession session, String id) {
    return OrderRows.ofAccount(known(session, faults), session.view().selected(session.user()))
        .valueStream()
        .filter(order -> order.path("orderId").asText().equals(id))
        .findFirst()
        .map(order -> HttpResponse.json(200, OrderRows.status(order)))
        .orElseGet(() -> error(503, "the order is not known"));
  }

  private static HttpResponse error(int status, String text) {
    return HttpResponse.json(status, Json.object().put("error", text).put("statusCode", status));
  }
}
