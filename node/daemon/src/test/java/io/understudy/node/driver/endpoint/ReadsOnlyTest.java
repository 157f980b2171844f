package io.understudy.node.driver.endpoint;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.driver.rest.RestSession;
import io.understudy.settings.gateway.Driver;
import io.understudy.testing.SystemTier;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs of the Web API while positions differ. */
@Timeout(90)
final class ReadsOnlyTest {
  private static final String ACCOUNT = "/v1/api/iserver/account/" + PlayedEndpoint.ACCOUNT;
  private static final String REFUSED = "refuses orders while positions differ";

  private static String order(String id) {
    return """
    {"orders": [{"cOID": "%s", "conid": 265598, "side": "BUY", "quantity": 1, "orderType": "LMT",
      "price": 150, "tif": "GTC"}]}
    """
        .formatted(id);
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /v1/api/portfolio/U1/positions/0, false",
    "POST, /v1/portal//tickle, false",
    "POST, /v1/api/portfolio/U1/positions/invalidate, false",
    "POST, /v1/api/iserver/account, false",
    "POST, /v1/api/iserver/account/U1/orders, true",
    "POST, /v1/api/tickle/../iserver/account/U1/orders, true",
    "POST, /v1/api/iserver/account/orders/group, true",
    "POST, /v1/api/iserver/account/U1/order/7, true",
    "DELETE, /v1/api/iserver/account/U1/order/7, true",
    "POST, /v1/api/iserver/reply/a1, true",
    "POST, /v1/api/iserver/notification, true",
    "POST, /v1/api/iserver/account/U1/alert, true",
    "POST, /v1/api/fa/model/submit-transfers, true",
    "POST, /v1/api/not/yet/invented, true",
    "PUT, /v1/api/tickle, true"
  })
  void onlyWhatIsKnownToBeHarmlessPasses(String method, String target, boolean refused) {
    PlayedGate gate = new PlayedGate();
    assertThat(ReadsOnly.refuses(gate, Request.of(method, target))).isFalse();
    gate.refuseOrders(true);
    assertThat(ReadsOnly.refuses(gate, Request.of(method, target))).isEqualTo(refused);
  }

  /** IBKR's older guide to the WebSocket ends a subscription without the plus sign. */
  @ParameterizedTest
  @CsvSource({"smd+265598+{}, false", "upl{}, false", "tic, false", "sorry, true", "xyz+{}, true"})
  void onlyKnownMessagesPass(String message, boolean refused) {
    PlayedGate gate = new PlayedGate();
    gate.refuseOrders(true);
    assertThat(ReadsOnly.refuses(gate, message)).isEqualTo(refused);
  }

  @Test
  void anOrderWhoseTurnComesAfterTheChangeIsRefused() {
    PlayedGate gate = new PlayedGate();
    RequestStage exchange = new GuardedExchange(Optional::empty, gate, new ByteBudget(1));
    RequestStage queue =
        (request, caller) -> {
          gate.refuseOrders(true);
          return exchange.send(request, caller);
        };

    Response answer =
        new ReadsOnly(gate, queue)
            .send(Request.of("POST", ACCOUNT + "/orders", "{}"), ScriptedIbkr.PROGRAM);

    assertThat(answer.status()).isEqualTo(403);
  }

  @SystemTier
  @BothDrivers
  void beforeTheVerdictAProgramReadsButTheNodeDoesNotServe(Driver driver) throws Exception {
    try (PlayedEndpoint played = PlayedEndpoint.open(driver)) {
      played.gate().compare();
      assertThat(played.ask("GET", "/v1/api/iserver/accounts", "").statusCode())
          .as("before the daemon has checked the accounts")
          .isEqualTo(503);
      played.endpoint().sessions().accounts(ImmutableSet.of(PlayedEndpoint.ACCOUNT));

      assertThat(played.ask("GET", "/v1/api/iserver/accounts", "").statusCode()).isEqualTo(200);
      for (HttpResponse<String> answer :
          List.of(
              played.ask("GET", "/", ""),
              played.ask("POST", ACCOUNT + "/orders", order("new")),
              played.ask("DELETE", ACCOUNT + "/order/-1", ""))) {
        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.headers().firstValue("Connection")).isNotEqualTo(Optional.of("close"));
      }
    }
  }

  @SystemTier
  @BothDrivers
  void aProgramReadsAndTradesAgainOnTheSameConnections(Driver driver) throws Exception {
    try (PlayedEndpoint played = PlayedEndpoint.open(driver)) {
      played.control("limits", "{\"on\": false}");
      var _ = played.ask("GET", "/v1/api/iserver/accounts", "");
      String number = placed(played, "stop");
      String session = field(played.ask("POST", RestSession.TICKLE, ""), "session");
      URI address = URI.create("wss://127.0.0.1:" + played.port() + "/v1/api/ws");
      try (PlayedStream stream =
          PlayedStream.open(played.client(), address, "Cookie", "api=" + session)) {
        played.gate().refuseOrders(true);
        for (HttpResponse<String> answer :
            List.of(
                played.ask("POST", "/v1/api/iserver/reply/1", "{\"confirmed\": true}"),
                played.ask("POST", ACCOUNT + "/orders", order("new")),
                played.ask("POST", ACCOUNT + "/order/" + number, "{\"price\": 151}"),
                played.ask("DELETE", ACCOUNT + "/order/" + number, ""))) {
          assertThat(answer.statusCode()).isEqualTo(403);
          assertThat(field(answer, "error")).contains(REFUSED);
          assertThat(answer.headers().firstValue("Connection")).isNotEqualTo(Optional.of("close"));
        }
        assertThat(played.ask("GET", "/v1/api/portfolio/accounts", "").statusCode()).isEqualTo(200);
        stream.send("{\"session\":\"" + session + "\"}");
        stream.send("buy+265598");
        assertThat(stream.nextWith(REFUSED)).contains(REFUSED);
        stream.send("sor+{}");
        assertThat(stream.nextWith("\"sor\"")).contains("\"sor\"");
        await("the list shows the one order, unchanged")
            .untilAsserted(() -> {
              played.passForLimits(Duration.ofSeconds(6));
              JsonNode list =
                  new ObjectMapper().readTree(played.ask("GET", OrderPages.LIST, "").body());
              assertThat(list.findValuesAsText("orderId")).containsExactly(number);
              assertThat(list.findPath("status").asText()).endsWith("Submitted");
              assertThat(list.findPath("price").asDouble()).isEqualTo(150);
            });

        played.gate().refuseOrders(false);
        assertThat(placed(played, "new")).isNotEmpty().isNotEqualTo(number);
      }
    }
  }

  private static String placed(PlayedEndpoint played, String id) throws Exception {
    HttpResponse<String> answer = played.ask("POST", ACCOUNT + "/orders", order(id));
    assertThat(field(answer, "order_id")).as(answer.body()).isNotEmpty();
    return field(answer, "order_id");
  }

  private static String field(HttpResponse<String> answer, String name) throws Exception {
    return new ObjectMapper().readTree(answer.body()).findPath(name).asText();
  }
}
