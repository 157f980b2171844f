package io.understudy.simulator.gateway;

import static io.understudy.simulator.gateway.World.PASSWORD;
import static io.understudy.simulator.gateway.World.USER;
import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gateways that do not say who they are, and keep their connections open between calls. */
final class GenuineGatewayTest {
  private World world;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    world = new World(folder);
  }

  @AfterEach
  void stop() {
    world.close();
  }

  private HttpResponse<String> post(HttpClient gateway, String path, String body, String cookie)
      throws Exception {
    return gateway.send(
        HttpRequest.newBuilder(URI.create(world.brokerAddress() + path))
            .header("Origin", "https://localhost:5001")
            .header("Cookie", cookie)
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build(),
        BodyHandlers.ofString());
  }

  /** Logs in and opens the brokerage session. */
  private void work(HttpClient gateway) throws Exception {
    String form =
        "ACTION=LOGIN&paper=false&user="
            + USER
            + "&password="
            + URLEncoder.encode(PASSWORD, StandardCharsets.UTF_8);
    String attempt =
        World.read(post(gateway, "/sso/Authenticator", form, "").body()).path("loginId").asText();
    String code = "ACTION=CODE&loginId=" + attempt + "&code=" + world.code();
    post(gateway, "/sso/Authenticator", code, "");
    String cookie =
        post(gateway, "/sso/Dispatcher", "loginId=" + attempt, "")
            .headers()
            .allValues("Set-Cookie")
            .getFirst();
    String init = "{\"publish\": true, \"compete\": true}";
    assertThat(post(gateway, "/v1/api/iserver/auth/ssodh/init", init, cookie).statusCode())
        .isEqualTo(200);
  }

  @Test
  void aTakeoverRightAfterItsLastConnectionClosedIsClean() throws Exception {
    try (HttpClient gateway = HttpClient.newHttpClient()) {
      work(gateway);
    }
    await().until(() -> world.journalled("source-disconnected"));

    world.gateway("b").submitCredentials(PASSWORD);

    world.assertNoViolation();
  }

  @Test
  void aTakeoverWhileItIsConnectedIsAViolation() throws Exception {
    try (HttpClient gateway = HttpClient.newHttpClient()) {
      work(gateway);

      world.gateway("b").submitCredentials(PASSWORD);

      assertThat(world.report().at("/violationsByPromise/SingleSession").asInt()).isEqualTo(1);
    }
  }
}
