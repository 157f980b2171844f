package io.understudy.node.loop;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.ComparisonSettings;
import io.understudy.node.testing.ServerSpecs;
import io.understudy.testing.SystemTier;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * Two real loops and a ZooKeeper server: node a serves, node b is ready. In the end the broker must
 * have seen no promise broken.
 */
@SystemTier
abstract class LivePair {
  private static final int TICKS_PER_SESSION = 10;
  static final Duration PATIENCE = Duration.ofSeconds(40);

  final FakeBroker broker = new FakeBroker();
  final Map<NodeId, TestNode> nodes = new ConcurrentHashMap<>();
  TestingServer server;
  TestNode a;
  TestNode b;
  private final SecondFactorKind secondFactor;
  private final Duration sessionTimeout;

  LivePair(SecondFactorKind secondFactor) {
    this(secondFactor, TestNode.SESSION_TIMEOUT);
  }

  LivePair(SecondFactorKind secondFactor, Duration sessionTimeout) {
    this.secondFactor = secondFactor;
    this.sessionTimeout = sessionTimeout;
  }

  @BeforeEach
  void startPair() throws Exception {
    int tickMillis = Math.toIntExact(sessionTimeout.toMillis() / TICKS_PER_SESSION);
    server = new TestingServer(ServerSpecs.withTick(tickMillis), true);
    a = node("a");
    a.logsInFirst();
    await().atMost(PATIENCE).until(a::serves);
    b = node("b");
    await().atMost(PATIENCE).until(() -> a.sees(b));
  }

  @AfterEach
  void stopPair() throws Exception {
    for (TestNode node : nodes.values()) {
      node.stop();
    }
    server.close();
    assertThat(broker.violations()).isEmpty();
  }

  final TestNode node(String name) throws Exception {
    return new TestNode(
        name,
        server.getConnectString(),
        broker,
        nodes,
        secondFactor,
        new SilentJournal(),
        sessionTimeout,
        comparisons());
  }

  ComparisonSettings comparisons() {
    return ComparisonSettings.DEFAULT;
  }
}
