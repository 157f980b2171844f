package io.understudy.node.driver.endpoint;

import static io.understudy.node.driver.endpoint.PlayedEndpoint.ACCOUNT;
import static io.understudy.node.driver.endpoint.PlayedEndpoint.USER;
import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.node.driver.rest.RestSession;
import io.understudy.settings.gateway.Driver;
import io.understudy.testing.IndependentTest;
import io.understudy.testing.SystemTier;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A program repeats its orders after a failover. The broker enforces IBKR's limits, and its new
 * session neither refuses an id of the former one nor lists its filled orders.
 */
@SystemTier
final class OrdersAcrossFailoverTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String ORDERS = "/v1/api/iserver/account/" + ACCOUNT + "/orders";
  private static final String ORDER =
      """
      {"orders": [{"conid": 265598, "side": "BUY", "orderType": "LMT", "price": 10,
                   "quantity": 5, "tif": "DAY"%s}]}
      """;
  private static final EndpointSettings ORDERS_ONCE =
      new EndpointSettings(PlayedEndpoint.GATEWAY, Optional.empty(), Optional.empty(), true, 64);

  @IndependentTest
  void noOrderIsLostOrDoubledWithWebApi() throws Exception {
    noOrderIsLostOrDoubled(Driver.WEB_API);
  }

  @IndependentTest
  void noOrderIsLostOrDoubledWithClientPortal() throws Exception {
    noOrderIsLostOrDoubled(Driver.CLIENT_PORTAL);
  }

  private static void noOrderIsLostOrDoubled(Driver driver) throws Exception {
    // The first node does not look for its orders, which saves the test that wait.
    try (PlayedEndpoint first = PlayedEndpoint.open(driver)) {
      // The fixture's clock has jumped over the login, so its first requests would come too soon.
      first.control("limits", "{\"on\": false}");
      first.control("faults", "{\"kind\": \"forgetful-sessions\"}");
      first.control("faults", "{\"kind\": \"order-question\"}");
      assertThat(first.ask("GET", "/v1/api/iserver/accounts", "").statusCode()).isEqualTo(200);
      var _ =
          first.ask("POST", "/v1/api/iserver/questions/suppress", "{\"messageIds\": [\"o163\"]}");
      var _ = placed(first, order(first, "answered"));
      first.control(
          "fills/" + USER, "{\"orderId\": " + placed(first, order(first, "filled")) + "}");
      first.control(
          "faults", "{\"kind\": \"answer-withheld\", \"count\": 1, \"path\": \"" + ORDERS + "\"}");
      var _ = first.client().sendAsync(order(first, "in-flight"), BodyHandlers.ofString());
      await("the broker has the order").until(() -> atBroker(first).size() == 3);

      try (PlayedEndpoint second = first.failOver(driver, ORDERS_ONCE)) {
        // Skips most of the 5 s between two readings of a list; the broker demands what is left.
        second.control("limits", "{\"speed\": 5}");
        var _ = second.ask("GET", "/", "");
        second.passForLimits(Duration.ofMillis(3_800));

        List<String> names = List.of("answered", "in-flight", "new");
        for (String name : names) {
          String number = placed(second, keyed(second, name));
          assertThat(placed(second, order(second, name))).isEqualTo(number);
          assertThat(atBroker(second))
              .filteredOn(row -> row.path("order_ref").asText().equals(name))
              .extracting(row -> row.path("orderId").asText())
              .as(name)
              .containsExactly(number);
        }
        // Only its execution is listed, which does not show the terms.
        assertThat(passedOn(second, order(second, "filled")).body()).contains("already registered");
        String stop = ORDER.formatted(", \"cOID\": \"answered\"").replace("LMT", "STP");
        assertThat(second.ask("POST", ORDERS, stop).body()).contains("already registered");
        assertThat(atBroker(second)).hasSize(4);
        assertThat(second.endpoint().sessions().tally().counts().submitted()).isEqualTo(1);
        assertThat(second.report().path("bans").asInt()).isZero();
      }
    }
  }

  @IndependentTest
  void anOrderThatItsVoidQuestionPlacedIsNotPlacedAgain() throws Exception {
    try (PlayedEndpoint node = PlayedEndpoint.open(Driver.WEB_API, ORDERS_ONCE)) {
      node.control("limits", "{\"on\": false}");
      for (String fault : List.of("forgetful-sessions", "order-question", "revived-questions")) {
        node.control("faults", "{\"kind\": \"" + fault + "\"}");
      }
      var _ = question(node, "one");
      var _ = question(node, "two");
      String reply = "/v1/api/iserver/reply/" + question(node, "confirmed");
      assertThat(node.ask("POST", reply, "{\"confirmed\": true}").body()).contains("order_id");
      List<String> numbers =
          atBroker(node).stream().map(row -> row.path("orderId").asText()).toList();
      assertThat(numbers).hasSize(3);

      // The new session accepts the ids again.
      node.control("third-party-logout/" + USER, "");
      assertThat(node.ask("POST", RestSession.INIT, "{}").statusCode()).isEqualTo(200);

      assertThat(placed(node, order(node, "one"))).isEqualTo(numbers.get(0));
      assertThat(placed(node, order(node, "two"))).isEqualTo(numbers.get(1));
      assertThat(atBroker(node)).hasSize(3);
    }
  }

  private static String question(PlayedEndpoint node, String name) throws Exception {
    return JSON.readTree(passedOn(node, order(node, name)).body()).path(0).path("id").asText();
  }

  private static HttpResponse<String> passedOn(PlayedEndpoint node, HttpRequest order) {
    return await("the order is passed on")
        .until(
            () -> node.client().send(order, BodyHandlers.ofString()),
            each -> each.statusCode() != 503);
  }

  /** Sends the order until it is passed on, and returns its number. */
  private static String placed(PlayedEndpoint node, HttpRequest order) throws Exception {
    HttpResponse<String> answer = passedOn(node, order);
    String number = JSON.readTree(answer.body()).path(0).path("order_id").asText("");
    assertThat(number).as(answer.body()).isNotEmpty();
    assertThat(answer.headers().firstValue("Understudy-Unchecked")).isEmpty();
    return number;
  }

  private static HttpRequest order(PlayedEndpoint node, String name) {
    return node.request("POST", ORDERS, ORDER.formatted(", \"cOID\": \"" + name + "\""));
  }

  private static HttpRequest keyed(PlayedEndpoint node, String name) {
    return node.request("POST", ORDERS, ORDER.formatted(""), "Idempotency-Key", name);
  }

  private static List<JsonNode> atBroker(PlayedEndpoint node) throws Exception {
    return JSON.readTree(node.control("GET", "orders/" + USER, "")).valueStream().toList();
  }
}
