package io.understudy.node.driver.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.records.GuardedWrite.RecordName;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.spi.ChoiceStore;
import io.understudy.node.spi.ChoiceStore.Choices;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.RecordingListener;
import io.understudy.node.spi.Secret;
import io.understudy.node.wire.StoredRecords;
import io.understudy.testing.SystemTier;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@SystemTier
final class ChoiceRecordTest {
  private static final GatewayId LIVE = new GatewayId("live");
  private static final Instant AT = Instant.parse("2026-11-20T10:00:00Z");
  private static final Choices CHOSEN = new Choices(ImmutableSet.of("o163", "o354"), "U2", "U3");

  @SuppressWarnings("NullAway.Init") // Set before all tests.
  private static TestingServer server;

  @SuppressWarnings("NullAway.Init") // Set before all tests.
  private static ZooKeeper raw;

  private static int clusters;

  private final ClusterPaths paths = new ClusterPaths("choices-" + ++clusters);
  private final ZooKeeperCoordination coordination =
      new ZooKeeperCoordination(
          ZooKeeperSettings.of(
              server.getConnectString(),
              paths.clusterName(),
              Duration.ofSeconds(3),
              ImmutableList.of(LIVE),
              Optional.empty()));
  private final ChoiceStore leader = store("ana");
  private Directives directives = Directives.NONE;

  @BeforeAll
  static void startServer() throws Exception {
    server = TestServers.server();
    raw = TestServers.connect(server.getConnectString());
  }

  @AfterAll
  static void stopServer() throws Exception {
    raw.close();
    server.close();
  }

  @BeforeEach
  void choose() throws Exception {
    coordination.start(
        new NodeRecord(
            new NodeId("a"),
            new InstanceId("1"),
            "127.0.0.1:7420",
            "test",
            AT,
            Optional.empty(),
            ImmutableList.of()),
        new RecordingListener(),
        Duration.ofSeconds(15));
    command(Prohibition.Kind.LOGOUT, "earlier");
    assertThat(leader.read()).isEqualTo(Choices.NONE);
    leader.write(CHOSEN);
  }

  @AfterEach
  void close() {
    coordination.close();
  }

  @Test
  void theNextLeaderReadsThemAndTheFormerOneCannotChangeThem() throws Exception {
    var _ = raw.setData(paths.record(LIVE, RecordName.CLAIM), new byte[0], -1);
    command(Prohibition.Kind.HALT, "halt");

    assertThatThrownBy(() -> leader.write(Choices.NONE)).isInstanceOf(DriverException.class);
    assertThat(store("ANA").read()).isEqualTo(CHOSEN);
  }

  @Test
  void anOperatorsLogoutEndsThem() throws Exception {
    command(Prohibition.Kind.LOGOUT, "later");

    assertThat(leader.read()).isEqualTo(Choices.NONE);
    leader.write(CHOSEN);
    assertThat(store("ana").read()).isEqualTo(CHOSEN);
  }

  @Test
  void anotherUserNameEndsThemPermanently() throws Exception {
    assertThat(store("ben").read()).isEqualTo(Choices.NONE);
    assertThat(leader.read()).isEqualTo(Choices.NONE);
  }

  @Test
  void aDamagedRecordCountsAsNone() throws Exception {
    var _ = raw.setData(paths.choices(LIVE), new byte[] {-1}, -1);

    assertThat(leader.read()).isEqualTo(Choices.NONE);
  }

  private ChoiceStore store(String username) {
    return coordination.choices(LIVE, () -> Secret.of(username));
  }

  private void command(Prohibition.Kind kind, String id) throws Exception {
    directives =
        directives.withCompleted(
            new Directives.CompletedRequest(id, kind.command(), "ana", "", Epoch.NONE, AT));
    var _ =
        raw.setData(
            paths.record(LIVE, RecordName.DIRECTIVES), StoredRecords.encode(directives), -1);
  }
}
