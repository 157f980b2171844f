package io.understudy.node.driver.ibgateway;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.node.driver.twsapi.TextClient;
import io.understudy.node.driver.twsapi.TwsClient;
import io.understudy.node.spi.DriverException;
import io.understudy.node.testing.FirstLogin;
import io.understudy.node.testing.TestAuthority;
import io.understudy.node.testing.TlsZooKeeper;
import io.understudy.simulator.ports.FreePorts;
import io.understudy.testing.LongTier;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real understudyd that is the only node of its cluster, with a real ZooKeeper on the same small
 * disk. One connection of a trading program lasts through everything that happens to ZooKeeper.
 */
@Timeout(600)
@LongTier
class SingleNodeTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** Longer than the session timeout, and than ZooKeeper's client waits before it gives up. */
  private static final double OUTAGE_SECONDS = 16;

  private static final String AGE = "understudy_coordination_snapshot_age_seconds";
  private static final String WITHOUT = "understudy_cell_without_coordination";

  private final int http = FreePorts.next();

  @TempDir Path disk;

  @Test
  void itKeepsItsSessionWhileZooKeeperStandsStillAndWhileTheDiskIsFull() throws Exception {
    assumeTrue(
        Files.isExecutable(Path.of("/usr/bin/Xvfb")),
        "IB Gateway needs a display: install the package xvfb for this");
    assumeTrue(
        succeeds("mount", "-t", "tmpfs", "-o", "size=64m,mode=700", "tmpfs", disk.toString()),
        "Only root can mount a small disk");
    try {
      runOnTheDisk();
    } finally {
      assertThat(succeeds("umount", "--lazy", disk.toString())).isTrue();
    }
  }

  private void runOnTheDisk() throws Exception {
    WholeNode node = new WholeNode(disk);
    TestAuthority authority = new TestAuthority(disk, "cluster");
    TestAuthority operators = new TestAuthority(disk, "api");
    try (PlayedDesktop played = PlayedDesktop.install(disk);
        TlsZooKeeper zookeeper = TlsZooKeeper.start(disk, authority)) {
      int relay = FreePorts.next();
      int api = FreePorts.next();
      String settings =
          node.config(played, authority, zookeeper, relay, api, operators)
              .replace(
                  "coordination:",
                  "http: {listen: [\"127.0.0.1:%d\"]}\ncoordination:\n  alone: true"
                      .formatted(http));
      Path config = Files.writeString(disk.resolve("understudyd.yaml"), settings);
      Process daemon = node.start(config, played.settings().program().agent().orElseThrow());
      try {
        FirstLogin.order(api, operators.issue("olga", "operator"));
        await("the gate opens").atMost(PATIENCE).until(() -> metric("understudy_gate_open") == 1);
        try (TwsClient client = TextClient.connect(relay, 5, Duration.ofSeconds(30))) {
          zookeeper.signal("STOP");
          tradesThroughAnOutage(client);
          zookeeper.signal("CONT");
          tradesUntilZooKeeperIsBack(client);

          Path filler = disk.resolve("filler");
          assertThat(succeeds("dd", "if=/dev/zero", "of=" + filler, "bs=1M")).isFalse();
          tradesThroughAnOutage(client);
          Files.delete(filler);
          zookeeper.restart(authority);
          tradesUntilZooKeeperIsBack(client);
        }
        assertThat(played.report().path("logins").path("succeeded").asInt()).isEqualTo(1);
        assertThat(played.report().path("violations").asInt()).isZero();
      } finally {
        daemon.destroyForcibly();
        node.gateways().forEach(ProcessHandle::destroyForcibly);
        var _ = daemon.waitFor();
      }
    } catch (AssertionError | ConditionTimeoutException | DriverException e) {
      throw new AssertionError(Files.readString(disk.resolve("understudyd.log")), e);
    }
  }

  private void tradesThroughAnOutage(TwsClient client) throws Exception {
    tradesUntil(client, "the outage is long", () -> metric(AGE) > OUTAGE_SECONDS);
    assertThat(metric(WITHOUT)).isEqualTo(1);
    assertThat(page("/health"))
        .contains("ServingWithoutCoordination", "Orders pass through node a");
  }

  private void tradesUntilZooKeeperIsBack(TwsClient client) throws Exception {
    tradesUntil(
        client,
        "the node is elected again",
        () -> metric(WITHOUT) == 0 && metric(AGE) < 5 && metric("understudy_cell_leader") == 1);
    assertThat(metric("understudy_cell_epoch")).isEqualTo(1);
    assertThat(metric("understudy_cell_alone")).isEqualTo(1);
  }

  /** The client never connects again, so a single cut fails the test. */
  private static void tradesUntil(TwsClient client, String what, Callable<Boolean> done) {
    await(what)
        .atMost(PATIENCE)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> !client.positions().isEmpty() && done.call());
  }

  private double metric(String name) throws IOException {
    return page("/metrics")
        .lines()
        .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .findFirst()
        .orElseThrow();
  }

  private String page(String path) throws IOException {
    try (InputStream in = URI.create("http://127.0.0.1:" + http + path).toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static boolean succeeds(String... command) throws IOException, InterruptedException {
    return new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(Redirect.DISCARD)
            .start()
            .waitFor()
        == 0;
  }
}
