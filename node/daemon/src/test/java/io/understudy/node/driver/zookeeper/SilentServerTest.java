package io.understudy.node.driver.zookeeper;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.leadership.Lease;
import io.understudy.node.core.leadership.LeaseTimings;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.SessionId;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.spi.RecordingListener;
import io.understudy.testing.SystemTier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingCluster;
import org.junit.jupiter.api.Test;

/** Real servers, of which the one that a node speaks to answers late, or says nothing more. */
@SystemTier
final class SilentServerTest {
  private static final Duration T = Duration.ofSeconds(6);
  private static final LeaseTimings TIMINGS = LeaseTimings.of(T);
  private static final int TICK_MILLIS = 300;
  private static final int NODES = 20;
  private static final Duration START_TIMEOUT = Duration.ofSeconds(20);

  /** As soon as the core renews again after a failure. */
  private static final Duration AGAIN = Duration.ofMillis(200);

  @Test
  void aServerThatFallsSilentRightAfterAnAnswerCostsNoNodeItsLeaseOrItsSession() throws Exception {
    try (TestingCluster cluster =
            new TestingCluster(
                TestServers.spec(TICK_MILLIS),
                TestServers.spec(TICK_MILLIS),
                TestServers.spec(TICK_MILLIS));
        ExecutorService lanes = Executors.newVirtualThreadPerTaskExecutor()) {
      cluster.start();
      ImmutableList<InstanceSpec> servers = ImmutableList.copyOf(cluster.getInstances());
      List<Future<Duration>> left = new ArrayList<>();
      for (int i = 0; i < NODES; i++) {
        NodeId node = new NodeId("n" + i);
        left.add(lanes.submit(() -> leftBeforeSelfFencing(node, servers)));
      }
      for (Future<Duration> each : left) {
        assertThat(each.get(1, TimeUnit.MINUTES)).isPositive();
      }
    }
  }

  @Test
  void onALongLineALateAnswerIsAwaited() throws Exception {
    NodeId node = new NodeId("far");
    try (TestingCluster cluster = new TestingCluster(TestServers.spec(TICK_MILLIS))) {
      cluster.start();
      try (TestLink line = new TestLink(cluster.getInstances().iterator().next().getPort())) {
        ZooKeeperCoordination driver = driver(line.address());
        try {
          driver.start(record(node), new RecordingListener(), START_TIMEOUT);
          line.delayAnswers(LeaseTimings.roundTripMax(T).plusMillis(10));
          for (int i = 0; i < 3; i++) {
            Lease _ = renewed(driver, node, Optional.empty());
          }
          int connections = line.connections();
          line.delayAnswers(LeaseTimings.answerMax(T).plusMillis(100));
          SessionId _ = driver.renew(record(node));
          assertThat(line.connections()).isEqualTo(connections);
        } finally {
          driver.close();
        }
      }
    }
  }

  private static ZooKeeperCoordination driver(String connect) {
    return new ZooKeeperCoordination(
        ZooKeeperSettings.of(
            connect, "demo", T, ImmutableList.of(new GatewayId("live")), Optional.empty()));
  }

  /** The least time that the node had until self-fencing, while its server fell silent. */
  private static Duration leftBeforeSelfFencing(NodeId node, ImmutableList<InstanceSpec> servers)
      throws Exception {
    try (TestLink local = new TestLink(servers.getFirst().getPort())) {
      String connect =
          Stream.concat(
                  Stream.of(local.address()),
                  servers.stream().skip(1).map(server -> "127.0.0.1:" + server.getPort()))
              .collect(Collectors.joining(","));
      ZooKeeperCoordination driver = driver(connect);
      try {
        driver.start(record(node), new RecordingListener(), START_TIMEOUT);
        Lease before = renewed(driver, node, Optional.empty());
        before = renewed(driver, node, Optional.of(before));
        local.silence();
        Lease after = renewed(driver, node, Optional.of(before));
        assertThat(after.session()).isEqualTo(before.session());
        return before.selfFenceAt(TIMINGS).orElseThrow().since(now());
      } finally {
        driver.close();
      }
    }
  }

  /** The lease after the next renewal, which is due after the regular interval. */
  private static Lease renewed(ZooKeeperCoordination driver, NodeId node, Optional<Lease> before)
      throws InterruptedException {
    if (before.isPresent()) {
      sleepUntil(before.get().lastSent().plus(TIMINGS.renewInterval()));
      // As in the core: a renewal right after a slow one would not count.
      sleepUntil(before.get().spacedAt());
    }
    return await("the lease is renewed")
        .pollInterval(AGAIN)
        .until(
            () -> {
              MonotonicTime sentAt = now();
              SessionId session = driver.renew(record(node));
              MonotonicTime writtenAt = now();
              driver.sync();
              return Lease.renewed(before, session, sentAt, writtenAt);
            },
            _ -> true);
  }

  private static MonotonicTime now() {
    return new MonotonicTime(System.nanoTime());
  }

  private static void sleepUntil(MonotonicTime time) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(time.since(now()).toNanos());
  }

  private static NodeRecord record(NodeId node) {
    return new NodeRecord(
        node,
        new InstanceId("1"),
        "127.0.0.1:7420",
        "0.1.0",
        Instant.parse("2026-11-20T10:00:00Z"),
        Optional.empty(),
        ImmutableList.of());
  }
}
