package io.understudy.node.driver.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.understudy.node.core.model.GatewayId;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SystemTier
final class RestCallsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final String ACCOUNTS = "/v1/api/iserver/accounts";

  private final List<String> received = new CopyOnWriteArrayList<>();
  private volatile boolean leads = true;
  private HttpServer ibkr;
  private RestCalls calls;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    ibkr = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    ibkr.createContext(
        "/",
        exchange -> {
          received.add(exchange.getRequestURI().getPath());
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    ibkr.start();
    calls =
        new RestCalls(
            new GatewayId("live"),
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build(),
            new IbkrLimits(folder, InstantSource.system(), _ -> leads),
            cause -> new Reply.Failed(Reply.Failure.BROKEN, String.valueOf(cause)));
  }

  @AfterEach
  void close() {
    calls.close();
    ibkr.stop(0);
  }

  @Test
  void aLeaseThatEndsAfterTheTurnStopsWhatUsesTheSessionAndNoLogout() {
    Reply read = calls.bulk(ACCOUNTS, () -> late("GET", ACCOUNTS), PATIENCE, PATIENCE, () -> false);
    leads = true;
    Reply opening = calls.urgent(RestSession.INIT, () -> late("POST", RestSession.INIT), PATIENCE);
    Reply logout = calls.urgent(IbkrLimits.LOGOUT, () -> late("POST", IbkrLimits.LOGOUT), PATIENCE);

    assertThat(List.of(read, opening)).hasOnlyElementsOfType(Reply.Failed.class);
    assertThat(logout).isInstanceOf(Reply.Answered.class);
    assertThat(received).containsExactly(IbkrLimits.LOGOUT);
  }

  /** A request is made when its turn has come. */
  private HttpRequest late(String method, String path) {
    leads = false;
    return HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + ibkr.getAddress().getPort() + path))
        .method(method, BodyPublishers.noBody())
        .build();
  }
}
