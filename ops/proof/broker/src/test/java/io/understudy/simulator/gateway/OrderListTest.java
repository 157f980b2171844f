package io.understudy.simulator.gateway;

import static io.understudy.simulator.gateway.World.ACCOUNT;
import static io.understudy.simulator.gateway.World.USER;
import static io.understudy.simulator.gateway.World.body;
import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OrderListTest {
  private static final String SECOND = "U7654321";
  private static final String LIST = "/v1/api/iserver/account/orders";
  private static final String ORDER =
      "{\"orders\": [{\"conid\": 265598, \"orderType\": \"LMT\", \"side\": \"BUY\", \"tif\": \"GTC\","
          + " \"quantity\": 5, \"price\": 190}]}";

  private World world;
  private World.Gateway gateway;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    world = new World(folder);
    world.control(
        "POST",
        "users/" + USER,
        "{\"accounts\": [\"%s\", \"%s\"], \"orders\": []}".formatted(ACCOUNT, SECOND));
    gateway = world.gateway("a");
    logIn(gateway);
  }

  private static void logIn(World.Gateway gateway) {
    gateway.logIn();
    gateway.get("/v1/api/iserver/accounts");
  }

  @AfterEach
  void stop() {
    world.close();
  }

  private static JsonNode list(World.Gateway gateway, String query) {
    return body(gateway.get(LIST + query));
  }

  private static String place(World.Gateway gateway, String account) {
    return body(gateway.post("/v1/api/iserver/account/" + account + "/orders", ORDER))
        .at("/0/order_id")
        .asText();
  }

  @Test
  void aListThatLagsShowsAnOrderLate() {
    list(gateway, "");
    world.control("POST", "faults", "{\"kind\": \"lagging-lists\", \"delay\": \"5000m\"}");
    world.control("POST", "clock", "{\"offset\": \"1s\"}");
    String id = place(gateway, ACCOUNT);

    assertThat(list(gateway, "").path("orders")).isEmpty();
    world.control("DELETE", "faults", "");
    assertThat(list(gateway, "").findValuesAsText("orderId")).containsExactly(id);
  }

  @Test
  void aNewSessionLoadsTheListBeforeItTellsIt() {
    place(gateway, ACCOUNT);

    assertThat(list(gateway, "")).isEqualTo(World.read("{\"orders\": [], \"snapshot\": false}"));
    JsonNode fresh = list(gateway, "");
    assertThat(fresh.path("orders")).hasSize(1);
    assertThat(fresh.path("snapshot").asBoolean()).isFalse();
    JsonNode loaded = list(gateway, "");
    assertThat(loaded.path("orders")).hasSize(1);
    assertThat(loaded.path("snapshot").asBoolean()).isTrue();
  }

  @Test
  void theListMayTakeLongerToLoad() {
    world.control("POST", "users/" + USER, "{\"coldOrderLists\": 2}");
    place(gateway, ACCOUNT);

    assertThat(list(gateway, "").path("orders")).isEmpty();
    assertThat(list(gateway, "").path("orders")).isEmpty();
    assertThat(list(gateway, "").path("orders")).hasSize(1);
  }

  @Test
  void theOrdersOfTheDayAreShownToLaterSessions() {
    String id = place(gateway, ACCOUNT);
    gateway.post("/v1/api/logout", "");
    gateway.get("/clear");
    world.pass(Duration.ofSeconds(30));
    logIn(gateway);

    await().until(() -> list(gateway, "").path("orders").size() == 1);
    assertThat(list(gateway, "").at("/orders/0/orderId").asText()).isEqualTo(id);
    JsonNode status = body(gateway.get("/v1/api/iserver/account/order/status/" + id));
    assertThat(status.path("order_status").asText()).isEqualTo("Submitted");
  }

  @Test
  void eachAccountHasAListOfItsOwn() {
    place(gateway, SECOND);
    list(gateway, "");

    assertThat(list(gateway, "").path("orders")).isEmpty();
    assertThat(list(gateway, "?accountId=" + SECOND).path("orders")).hasSize(1);

    JsonNode selected =
        body(gateway.post("/v1/api/iserver/account", "{\"acctId\": \"" + SECOND + "\"}"));
    assertThat(selected.path("set").asBoolean()).isTrue();
    assertThat(list(gateway, "").path("orders")).hasSize(1);
    assertThat(body(gateway.get("/v1/api/iserver/accounts")).path("selectedAccount").asText())
        .isEqualTo(SECOND);
  }

  @Test
  void theSelectedAccountLastsForOneBrokerageSession() {
    String status = "/v1/api/iserver/account/order/status/" + place(gateway, SECOND);
    gateway.post("/v1/api/iserver/account", "{\"acctId\": \"" + SECOND + "\"}");
    assertThat(gateway.get(status).status()).isEqualTo(200);

    world.control("POST", "third-party-logout/" + USER, "");
    gateway.post("/v1/api/iserver/auth/ssodh/init", "{\"publish\": true}");

    assertThat(body(gateway.get("/v1/api/iserver/accounts")).path("selectedAccount").asText())
        .isEqualTo(ACCOUNT);
    assertThat(gateway.get(status).status()).isEqualTo(503);
  }

  @Test
  void aCancelledOrderStaysInTheListOfTheDay() {
    String id = place(gateway, ACCOUNT);
    String path = "/v1/api/iserver/account/" + ACCOUNT + "/order/" + id;
    list(gateway, "");

    JsonNode cancelled = body(World.request(gateway.address(), "DELETE", path, ""));

    assertThat(cancelled.path("msg").asText()).isEqualTo("Request was submitted");
    assertThat(list(gateway, "").at("/orders/0/status").asText()).isEqualTo("Cancelled");
    assertThat(World.request(gateway.address(), "DELETE", path, "").text())
        .contains("OrderID " + id + " doesn't exist");
  }

  @Test
  void aRejectionIsACancellationWithAReason() {
    world.control(
        "POST",
        "users/" + USER,
        "{\"orders\": [{\"orderId\": 7, \"status\": \"Cancelled\","
            + " \"order_cancellation_by_system_reason\": \"No buying power\"}]}");
    list(gateway, "");

    JsonNode order = list(gateway, "").at("/orders/0");

    assertThat(order.path("order_cancellation_by_system_reason").asText())
        .isEqualTo("No buying power");
    assertThat(order.path("account").asText()).isEqualTo(ACCOUNT);
  }

  @Test
  void anOrderForAForeignAccountIsRefusedInTheUsersFile() {
    assertThat(
            world
                .control("POST", "users/" + USER, "{\"orders\": [{\"account\": \"U9\"}]}")
                .path("error")
                .asText())
        .contains("U9");
  }
}
