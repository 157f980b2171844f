package io.understudy.node.driver.ibgateway;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.driver.twsapi.TextClient;
import io.understudy.node.driver.twsapi.TwsClient;
import io.understudy.node.spi.DriverException;
import io.understudy.node.testing.FirstLogin;
import io.understudy.node.testing.TestAuthority;
import io.understudy.node.testing.TlsZooKeeper;
import io.understudy.simulator.ports.FreePorts;
import io.understudy.testing.SystemTier;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real understudyd with IB Gateway's stand-in: it leads, logs in with a one-time code, and lets a
 * trading program through. When it is killed, the agent closes the program, and the undertaker
 * waits for that.
 */
@Timeout(240)
@SystemTier
class WholeNodeTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir Path folder;

  @Test
  void tradesThroughTheRelayAndEndsWithItsDaemon() throws Exception {
    assumeTrue(
        Files.isExecutable(Path.of("/usr/bin/Xvfb")),
        "IB Gateway needs a display: install the package xvfb for this");
    WholeNode node = new WholeNode(folder);
    TestAuthority authority = new TestAuthority(folder, "cluster");
    try (PlayedDesktop played = PlayedDesktop.install(folder);
        TlsZooKeeper zookeeper = TlsZooKeeper.start(folder, authority)) {
      int relay = FreePorts.next();
      int api = FreePorts.next();
      TestAuthority operators = new TestAuthority(folder, "api");
      Path config =
          Files.writeString(
              folder.resolve("understudyd.yaml"),
              node.config(played, authority, zookeeper, relay, api, operators));
      Process daemon = node.start(config, played.settings().program().agent().orElseThrow());
      try {
        FirstLogin.order(api, operators.issue("olga", "operator"));
        await("a client is let through").atMost(PATIENCE).until(() -> sees(relay));
        assertThat(node.gateways()).hasSize(2);
        assertThat(played.report().path("logins").path("succeeded").asInt()).isEqualTo(1);

        daemon.destroyForcibly();
        assertThat(bury()).contains("session closed by");
        assertThat(node.gateways()).isEmpty();
        assertThat(played.report().path("logouts").asInt())
            .as("the program had the time to end its session at IBKR")
            .isEqualTo(1);
        assertThat(played.report().path("violations").asInt())
            .as(played.report().path("violationList").toString())
            .isZero();
      } finally {
        daemon.destroyForcibly();
        node.gateways().forEach(ProcessHandle::destroyForcibly);
        var _ = daemon.waitFor();
      }
    } catch (AssertionError | ConditionTimeoutException e) {
      throw new AssertionError(Files.readString(folder.resolve("understudyd.log")), e);
    }
  }

  private static boolean sees(int relay) {
    try (TwsClient client = TextClient.connect(relay, 5, Duration.ofSeconds(5))) {
      return client
          .positions()
          .contains(
              new Position(
                  PlayedDesktop.ACCOUNT,
                  "265598",
                  "STK",
                  new BigDecimal(100),
                  new Instrument("AAPL", "STK", "USD", "", "", "")));
    } catch (DriverException _) {
      return false;
    }
  }

  /** What the undertaker says, which systemd runs after the daemon's death. */
  private String bury() throws Exception {
    Process undertaker =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                "io.understudy.node.undertaker.Undertaker",
                "--state",
                folder.resolve("state").toString())
            .redirectErrorStream(true)
            .start();
    return new String(undertaker.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
