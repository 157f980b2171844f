package io.understudy.node.driver.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.driver.rest.RestSession;
import io.understudy.settings.gateway.Driver;
import io.understudy.testing.SystemTier;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Timeout;

/** Trading programs at the endpoint of each REST driver, with the simulated broker behind it. */
@Timeout(120)
@SystemTier
final class EndpointTest {
  private static final String ACCOUNTS = "/v1/api/iserver/accounts";

  @BothDrivers
  void aProgramTradesAndStreamsButTheSessionStaysTheClusters(Driver driver) throws Exception {
    try (PlayedEndpoint played = PlayedEndpoint.open(driver)) {
      played.control("limits", "{\"on\": false}");
      assertThat(played.ask("GET", ACCOUNTS, "").body()).contains(PlayedEndpoint.ACCOUNT);
      assertThat(played.ask("GET", "/v1/portal/iserver/accounts", "").body())
          .contains(PlayedEndpoint.ACCOUNT);
      streams(played, driver);
      cannotEndTheSession(played, driver);
      cannotTakeTheSession(played);
    }
  }

  private static void streams(PlayedEndpoint played, Driver driver) throws Exception {
    URI address = URI.create("wss://127.0.0.1:" + played.port() + "/v1/api/ws");
    String session =
        new ObjectMapper()
            .readTree(played.ask("POST", RestSession.TICKLE, "").body())
            .path("session")
            .asText();
    played.passForLimits(Duration.ofSeconds(2));
    try (PlayedStream stream =
        PlayedStream.open(played.client(), address, "Cookie", "api=" + session)) {
      stream.send("{\"session\":\"" + session + "\"}");
      String greeting = stream.next();
      assertThat(greeting).contains(PlayedEndpoint.USER);
      assertThat(greeting.startsWith(PlayedStream.BINARY))
          .as("the gateway program sends binary frames")
          .isEqualTo(driver == Driver.CLIENT_PORTAL);
      stream.send("sor+{}");
      assertThat(stream.nextWith("\"sor\"")).contains("\"sor\"");

      assertThat(played.ask("GET", ACCOUNTS, "").statusCode()).isEqualTo(200);
      played.gate().shut();
      stream.send("sor+{}");
      assertThat(stream.nextWith(PlayedStream.END)).isEqualTo(PlayedStream.END);
    }
    played.gate().open();
    // The connection that the client has kept belongs to the former opening.
    HttpResponse<String> stale = played.ask("GET", ACCOUNTS, "");
    assertThat(stale.statusCode()).isEqualTo(503);
    assertThat(stale.headers().firstValue("Connection")).contains("close");
  }

  private static void cannotEndTheSession(PlayedEndpoint played, Driver driver) throws Exception {
    boolean portal = driver == Driver.CLIENT_PORTAL;
    for (String logout :
        List.of("/v1/api/logout", "/v1/portal/logout", "/v1/api//x/../%6Cogout/")) {
      assertThat(played.ask("POST", logout, "").statusCode()).isEqualTo(portal ? 200 : 403);
    }
    assertThat(played.ask("GET", "/clear", "").statusCode()).isEqualTo(portal ? 403 : 404);

    assertThat(played.report().path("logouts").asInt()).isZero();
    assertThat(state(played)).isEqualTo(SessionState.ESTABLISHED);
  }

  private static void cannotTakeTheSession(PlayedEndpoint played) throws Exception {
    long before = played.endpoint().sessions().number();
    assertThat(played.ask("POST", RestSession.INIT, RestSession.opening(true)).body())
        .contains("\"authenticated\":true");
    assertThat(played.endpoint().sessions().number()).isGreaterThan(before);
    played.control("third-party-login/" + PlayedEndpoint.USER, "{\"kind\": \"tws\"}");

    assertThat(played.ask("POST", "/v1/portal/iserver/reauthenticate?force=true", "").body())
        .isEqualTo("{\"message\":\"triggered\"}");
    var _ = played.ask("POST", RestSession.INIT + "?compete=true", RestSession.opening(true));

    assertThat(state(played)).isEqualTo(SessionState.COMPETING);
    long taken = played.endpoint().sessions().number();
    assertThat(played.session().reopen(played.calls(), true, () -> false).usable()).isTrue();
    assertThat(played.endpoint().sessions().number()).isEqualTo(taken + 1);
    assertThat(state(played)).isEqualTo(SessionState.ESTABLISHED);
    assertThat(played.endpoint().sessions().number()).isEqualTo(taken + 1);
  }

  private static SessionState state(PlayedEndpoint played) {
    played.passForLimits(Duration.ofSeconds(2));
    return played.session().ask(played.calls()).state();
  }
}
