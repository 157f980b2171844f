package io.understudy.node.driver.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import com.google.common.collect.ImmutableList;
import com.sun.net.httpserver.HttpServer;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.EngineStatus.Activity;
import io.understudy.node.core.engine.EngineStatus.Health;
import io.understudy.node.core.engine.StoppedServices;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.TradingRelay;
import io.understudy.simulator.ports.FreePorts;
import io.understudy.testing.Waits;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The driver, with an agent that stops the engine when the connection that started it ends. */
final class AgentEngineTest {
  private long nanos;
  private int connections;
  private int accepted;
  private final Ticker ticker =
      new Ticker() {
        @Override
        public long read() {
          return nanos;
        }
      };

  @TempDir private Path directory;
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<SocketChannel> starters = new CopyOnWriteArrayList<>();
  private ServerSocketChannel server;
  private volatile String probe = "stopped";
  private volatile boolean refusesLeave;
  private volatile String stop = "ok\n";

  @BeforeEach
  void listen() throws IOException {
    server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    server.bind(UnixDomainSocketAddress.of(directory.resolve("agent")));
    Thread.startVirtualThread(() -> {
      try {
        while (true) {
          SocketChannel connection = server.accept();
          Thread.startVirtualThread(() -> serve(connection));
        }
      } catch (IOException _) {
        // The test is over.
      }
    });
  }

  private void serve(SocketChannel connection) {
    try (BufferedReader lines = new BufferedReader(Channels.newReader(connection, UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        requests.add(line);
        if (refusesLeave && line.startsWith("leave ")) {
          connection.write(UTF_8.encode("error: it cannot be noted\n"));
          break;
        }
        if (line.startsWith("start")) {
          starters.add(connection);
          probe = "running";
        }
        connection.write(
            UTF_8.encode(
                line.equals("look")
                    ? probe + "\n"
                    : line.equals("stop")
                        ? stop
                        : line.equals("images")
                            ? "ok a=1f\n"
                            : line.equals("project") ? "ok files/x=2e\n" : "ok\n"));
      }
    } catch (IOException _) {
      // As at its end.
    }
    if (starters.contains(connection)) {
      probe = "stopped";
    }
  }

  @AfterEach
  void stopListening() throws IOException {
    server.close();
  }

  private AgentEngine engine(Optional<URI> health) {
    return new AgentEngine(
        directory.resolve("agent"), Duration.ofMinutes(1), health, this::traffic, ticker);
  }

  @Test
  void itRunsUntilTheDriverLetsGoAndNothingOlderThanAStartIsReported() throws DriverException {
    try (AgentEngine engine = engine(Optional.empty())) {
      assertThat(engine.observe().activity()).isEqualTo(Activity.STOPPED);
      assertThat(engine.observe().activity()).isEqualTo(Activity.STOPPED);
      engine.start(new Epoch(7), false, Optional.empty(), Optional.empty());

      assertThat(engine.observe())
          .isEqualTo(new EngineStatus(Activity.RUNNING, Health.UNCHECKED, ""));
      assertThat(requests)
          .containsExactly("undeclared", "look", "start 7 unclean", "look", "jobs_ran 0");
    }
    Waits.await().until(() -> probe.equals("stopped"));
  }

  private TradingRelay.Traffic traffic() {
    return new TradingRelay.Traffic(accepted, 0, 0, connections, 0, 0, 0, 0, 0);
  }

  @Test
  void aFailingServiceStaysSmallWhileTheRelayIsUsed() {
    probe = "running failing: side has ended";
    connections = 1;
    try (AgentEngine engine = engine(Optional.empty())) {
      assertThat(engine.observe().failingService()).contains("side has ended");
      connections = 0;
      nanos += Duration.ofSeconds(100).toNanos();
      assertThat(engine.observe().activity()).isEqualTo(Activity.RUNNING);
      assertThat(engine.observe().images()).contains("a=1f");
      assertThat(engine.observe().project()).contains("files/x=2e");

      nanos += Duration.ofSeconds(21).toNanos();
      assertThat(engine.observe().crashing()).isTrue();
    }
  }

  @Test
  void aFailingHealthCheckIsPassedOnAndChangesNothingElse() {
    probe = "running [Checks db feed trader]";
    try (AgentEngine engine = engine(Optional.empty())) {
      EngineStatus status = engine.observe();

      assertThat(status.checks())
          .isEqualTo(EngineStatus.Checks.of(List.of("db"), List.of("feed"), List.of("trader")));
      assertThat(status)
          .usingRecursiveComparison()
          .ignoringFields("checks")
          .isEqualTo(new EngineStatus(Activity.RUNNING, Health.UNCHECKED, ""));
    }
  }

  @Test
  void aServiceThatConnectsAndCrashesDoesNotVouchForItself() {
    probe = "running recovering: trader has ended";
    connections = 1;
    try (AgentEngine engine = engine(Optional.empty())) {
      for (accepted = 1; accepted < 4; accepted++) {
        nanos += Duration.ofSeconds(50).toNanos();
        assertThat(engine.observe().crashing()).isTrue();
      }
      accepted = 3;
      nanos += Duration.ofSeconds(61).toNanos();
      assertThat(engine.observe().crashing()).isFalse();
    }
  }

  @Test
  void anAgentThatHasEndedIsReplacedAndItsRefusalIsPassedOn() throws Exception {
    try (AgentEngine engine = engine(Optional.empty())) {
      engine.start(new Epoch(1), true, Optional.empty(), Optional.empty());
      starters.getFirst().close();
      stop = "error: it has not ended\n";

      assertThatThrownBy(engine::stop).hasMessage("it has not ended");
    }
  }

  @Test
  void aStopWithoutAWholeAnswerFailsAndEndsTheConnection() throws DriverException {
    stop = "o";
    try (AgentEngine engine =
        new AgentEngine(
            directory.resolve("agent"),
            Duration.ofMillis(20),
            Optional.empty(),
            this::traffic,
            ticker)) {
      engine.start(new Epoch(1), true, Optional.empty(), Optional.empty());

      assertThatThrownBy(engine::stop).hasMessageContaining("no answer came in time");
      Waits.await().until(() -> probe.equals("stopped"));
    }
  }

  @Test
  void whatCannotBeLearntIsUnknown() throws IOException {
    try (AgentEngine engine = engine(Optional.empty())) {
      probe = "failed a.service has ended";
      assertThat(engine.observe())
          .isEqualTo(new EngineStatus(Activity.FAILED, Health.UNCHECKED, "a.service has ended"));
      probe = "fine";
      assertThat(engine.observe().activity()).isEqualTo(Activity.UNKNOWN);
      probe = "stopped " + "x".repeat(5_000);
      assertThat(engine.observe().detail()).contains("its answer is too long");
      server.close();
      assertThat(engine.observe().activity()).isEqualTo(Activity.UNKNOWN);
    }
  }

  @Test
  void theStatusOfTheHealthUrlCountsHoweverLongItsBodyIs() throws IOException {
    AtomicInteger status = new AtomicInteger(503);
    HttpServer web =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    web.createContext(
        "/",
        call -> {
          call.sendResponseHeaders(status.get(), 0);
          while (true) {
            call.getResponseBody().write(new byte[8_192]);
          }
        });
    web.start();
    URI url = URI.create("http://127.0.0.1:" + web.getAddress().getPort() + "/health");
    probe = "running";
    try (AgentEngine engine = engine(Optional.of(url))) {
      assertThat(engine.observe())
          .isEqualTo(
              new EngineStatus(
                  Activity.RUNNING, Health.UNHEALTHY, url + " answers with status 503"));
      status.set(200);
      assertThat(engine.observe().health()).isEqualTo(Health.HEALTHY);
    } finally {
      web.stop(0);
    }
  }

  @Test
  void aSilentEngineIsUnhealthy() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      URI url = URI.create("http://127.0.0.1:" + silent.getLocalPort());
      try (HealthUrl health = new HealthUrl(url, Duration.ofMillis(20))) {
        assertThat(health.complaint()).contains(url + " does not answer");
      }
    }
  }

  @Test
  void aStartLeavesOutWhatItsOwnerHasStoppedOrDoesNotHappen() throws DriverException {
    Optional<StoppedServices> without =
        Optional.of(
            new StoppedServices(Instant.ofEpochSecond(99), ImmutableList.of("a", "b.timer")));
    try (AgentEngine engine = engine(Optional.empty())) {
      engine.start(new Epoch(7), true, Optional.empty(), without);
      engine.resume();
      assertThat(requests).containsExactly("leave 99 a,b.timer", "start 7 clean", "resume");

      refusesLeave = true;
      assertThatThrownBy(() -> engine.start(new Epoch(8), true, Optional.empty(), without))
          .hasMessageContaining("it cannot be noted");
      assertThat(requests).doesNotContain("start 8 clean");
    }
  }

  @Test
  void theCodesOfAProbeAreNoPartOfItsDetail() {
    probe = "starting a is new [Stopped 7 99 a,b] [Compose busy 7 0]";
    try (AgentEngine engine = engine(Optional.empty())) {

      assertThat(engine.observe().detail()).isEqualTo("a is new");
      assertThat(engine.byOwner()).isPresent();
      assertThat(engine.stopped())
          .contains(
              new StoppedServices.Report(
                  new Epoch(7),
                  new StoppedServices(Instant.ofEpochSecond(99), ImmutableList.of("a", "b"))));
      probe = "running [Stopped 7 0 -]";
      assertThat(engine.observe().activity()).isEqualTo(Activity.RUNNING);
      assertThat(engine.stopped().orElseThrow().stopped().names()).isEmpty();
    }
  }

  @Test
  void theAgentLearnsAtOnceAndAgainWhetherTheNodeLeads() {
    try (AgentEngine engine = engine(Optional.empty())) {
      engine.leads(false);
      Waits.await().until(() -> requests.contains("lead no"));
      engine.leads(true);
      Waits.await().until(() -> Collections.frequency(requests, "lead yes") > 1);
    }
  }

  @Test
  void afterADeploymentItHasAMinuteToBecomeHealthy() {
    probe = "starting trader is new [Compose busy 7 0]";
    try (AgentEngine engine =
        engine(Optional.of(URI.create("http://127.0.0.1:" + FreePorts.next())))) {
      assertThat(engine.observe().activity()).isEqualTo(Activity.STARTING);
      probe = "running";
      assertThat(engine.observe().activity()).isEqualTo(Activity.STARTING);
      nanos += Duration.ofSeconds(61).toNanos();
      assertThat(engine.observe().health()).isEqualTo(Health.UNHEALTHY);
    }
  }
}
