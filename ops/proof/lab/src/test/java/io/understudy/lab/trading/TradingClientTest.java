package io.understudy.lab.trading;

import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.understudy.lab.cluster.Identity;
import io.understudy.lab.cluster.Pki;
import io.understudy.lab.process.Host;
import io.understudy.simulator.ports.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TradingClientTest {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final AtomicInteger orders = new AtomicInteger();

  @TempDir Path directory;

  @Test
  void answersAreTimedAndGoOnAfterTheServerWasAway() throws Exception {
    int port = FreePorts.next();
    HttpsServer server = serve(port, 200);
    try (TradingClient client =
        TradingClient.start(Host.loopback("a"), port, TradingClients.PAUSE, webApi(), false)) {
      long started = System.nanoTime();
      await().until(() -> client.answered() >= 3);
      server.stop(0);
      long away = System.nanoTime();
      assertThat(client.lastBefore(away).orElseThrow()).isBetween(started - 1, away);
      assertThat(client.lastBefore(started - LIMIT.toNanos())).isEmpty();

      server = serve(port, 200);

      await().until(() -> client.firstAfter(away).isPresent());
    } finally {
      server.stop(0);
    }
  }

  /** IBKR takes ten calls a second from a gateway, and the daemon needs some of them. */
  @Test
  void ibkrIsAskedTwiceASecondWhateverHappensToTheConnection() throws Exception {
    int port = FreePorts.next();
    HttpsServer server = serve(port, 200);
    try (TradingClient client =
        TradingClient.start(Host.loopback("a"), port, TradingClients.PAUSE, webApi(), false)) {
      long started = System.nanoTime();
      await().until(() -> client.answered() >= 20);
      server.stop(0);
      server = serve(port, 200);
      await().until(() -> client.answered() >= 60);
      long halfSeconds = (System.nanoTime() - started) / 500_000_000 + 1;
      assertThat((long) orders.get()).isBetween(2L, halfSeconds);
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aRefusalIsNoAnswer() throws Exception {
    int port = FreePorts.next();
    HttpsServer server = serve(port, 401);
    try (TradingClient client =
        TradingClient.start(Host.loopback("a"), port, TradingClients.PAUSE, webApi(), false)) {
      await("the client has read a refusal and asks again").until(() -> orders.get() >= 2);

      assertThat(client.answered()).isZero();
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aResponseInChunksIsReadToItsEnd() throws Exception {
    int port = FreePorts.next();
    HttpsServer server = serve(port, 200, 0);
    try (TradingClient client =
        TradingClient.start(Host.loopback("a"), port, TradingClients.PAUSE, webApi(), false)) {
      await().until(() -> client.answered() >= 3);
    } finally {
      server.stop(0);
    }
  }

  private static TradingApi webApi() {
    return new WebApi(AnyCertificate.socketFactory(), "U1", "/demo/");
  }

  private HttpsServer serve(int port, int status) throws IOException {
    return serve(port, status, 2);
  }

  /** With a length of 0 the JDK's server answers in chunks. */
  private HttpsServer serve(int port, int status, int length) throws IOException {
    Identity identity =
        Pki.create("lab")
            .issue(directory, "gateway", Pki.Role.NODE, Pki.Validity.lasting(Duration.ofDays(1)));
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(identity.sslContext()));
    server.createContext(
        "/v1/api/iserver/accounts",
        exchange -> {
          var _ = orders.incrementAndGet();
          exchange.getRequestBody().readAllBytes();
          exchange.sendResponseHeaders(status, length);
          exchange.getResponseBody().write(new byte[] {'{', '}'});
          exchange.close();
        });
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
    return server;
  }
}
