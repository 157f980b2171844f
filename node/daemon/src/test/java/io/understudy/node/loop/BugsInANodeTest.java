package io.understudy.node.loop;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.ComparisonSettings;
import io.understudy.node.core.ports.ComparisonSettings.OnDifference;
import io.understudy.node.core.records.Phase;
import io.understudy.node.metrics.NodeMetrics;
import io.understudy.node.metrics.ScrapeFormat;
import io.understudy.node.spi.DriverException;
import io.understudy.node.testing.ServerSpecs;
import io.understudy.testing.SystemTier;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which bugs stop a real loop, and what a failed comparison does to its gate. */
@SystemTier
final class BugsInANodeTest {
  private final Map<NodeId, TestNode> nodes = new ConcurrentHashMap<>();
  private TestingServer server;

  @BeforeEach
  void startServer() throws Exception {
    server = new TestingServer(ServerSpecs.withTick(600), true);
  }

  @AfterEach
  void stop() throws Exception {
    for (TestNode node : nodes.values()) {
      node.bug.remove();
      node.stop();
    }
    server.close();
  }

  private TestNode node(OnDifference policy) throws DriverException {
    return new TestNode(
        "a",
        server.getConnectString(),
        new FakeBroker(),
        nodes,
        SecondFactorKind.NONE,
        new SilentJournal(),
        Duration.ofSeconds(6),
        new ComparisonSettings(true, policy, Duration.ZERO));
  }

  @ParameterizedTest
  @EnumSource(OnDifference.class)
  void aComparisonWithABugOpensNoGateUnderAnyPolicy(OnDifference policy) throws Exception {
    TestNode node = node(policy);
    node.bug.plantIn("positions");
    node.logsInFirst();

    await("the comparison has failed")
        .atMost(LivePair.PATIENCE)
        .until(() -> node.cell().recorded().failure().isPresent());

    assertThat(node.cell().phase()).isEqualTo(Phase.RECONCILING);
    assertThat(node.relay.openedNanos()).as("when the relay opened").isZero();
    assertThat(node.loop.status().self().readingBug()).contains("compare positions");
    assertThat(node.end()).isEmpty();
    try (NodeMetrics metrics =
        new NodeMetrics(
            node.loop,
            ImmutableList.of(),
            ImmutableMap.of(),
            ImmutableMap.of(),
            Path.of("."),
            InstantSource.system())) {
      assertThat(metrics.scrape(ScrapeFormat.TEXT)).contains("\nunderstudy_reading_bug 1");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"login", "open"})
  void aBugInTheLoginOrTheRelayStopsTheNode(String method) throws Exception {
    TestNode node = node(OnDifference.SHUT);
    node.bug.plantIn(method);
    node.logsInFirst();

    expectStopped(node);
  }

  /** In a pass of the core, the lease, the reports to systemd, and the fence. */
  @ParameterizedTest
  @ValueSource(strings = {"pass", "renew", "status", "fence"})
  void aBugInWhatEntitlesItStopsALeader(String method) throws Exception {
    TestNode node = node(OnDifference.SHUT);
    node.logsInFirst();
    await("it serves").atMost(LivePair.PATIENCE).until(node::serves);
    node.bug.plantIn(method);
    // A logout that fails is followed by a fence, and changes what systemd is told.
    node.gateway.cannotBeStopped();
    node.loop.stop();

    expectStopped(node);
  }

  private static void expectStopped(TestNode node) {
    await("it has ended").atMost(LivePair.PATIENCE).until(() -> node.end().isPresent());
    assertThat(node.end()).contains(ControlLoop.End.BUG);
    assertThat(node.relay.isOpen()).isFalse();
  }
}
