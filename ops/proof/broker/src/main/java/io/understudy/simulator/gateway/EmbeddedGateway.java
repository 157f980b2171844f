package io.understudy.simulator.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.simulator.http.Headers;
import io.understudy.simulator.http.HttpCaller;
import io.understudy.simulator.http.HttpResponse;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** The stand-in within a test's process: without TLS, a browser or pauses. */
public final class EmbeddedGateway implements AutoCloseable {
  private static final Duration RARELY = Duration.ofHours(1);

  private final GatewayProgram program;

  /**
   * @param folder for its logs
   */
  public EmbeddedGateway(Path folder, URI broker) throws IOException {
    program =
        GatewayProgram.start(
            folder,
            new GatewayConfig(
                0,
                false,
                folder.resolve("none"),
                "",
                broker,
                "US",
                Duration.ZERO,
                RARELY,
                "https://localhost",
                Optional.empty()),
            new GatewayOptions(
                "embedded", Optional.empty(), RARELY, RARELY, Optional.empty(), Optional.empty()));
  }

  public URI address() {
    return URI.create("http://127.0.0.1:" + program.port());
  }

  /** Passes the login page for a live user without a second factor. The session follows soon. */
  public void logIn(String user, String password) throws IOException {
    HttpResponse begun =
        post(
            "/sso/Authenticator",
            "ACTION=LOGIN&paper=false&user=%s&password=%s"
                .formatted(URLEncoder.encode(user, UTF_8), URLEncoder.encode(password, UTF_8)));
    String login = new ObjectMapper().readTree(begun.text()).path("loginId").asText();
    HttpResponse done = post("/sso/Dispatcher", "loginId=" + login);
    if (!done.text().equals("Client login succeeds")) {
      throw new IOException("The login failed: " + begun.text());
    }
  }

  private HttpResponse post(String page, String form) throws IOException {
    return new HttpCaller(address(), Optional.of(Duration.ofSeconds(30)))
        .call("POST", page, new Headers(), form.getBytes(UTF_8));
  }

  @Override
  public void close() {
    program.close();
  }
}
