package io.understudy.node.driver.zookeeper;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.hash.Hashing;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.positions.Allowance;
import io.understudy.node.core.positions.BooksVersion;
import io.understudy.node.core.positions.ClosedNames;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.InterimExplanations;
import io.understudy.node.core.positions.Learned;
import io.understudy.node.core.positions.Moments;
import io.understudy.node.core.positions.Stop;
import io.understudy.node.core.records.GuardedWrite.RecordName;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.spi.BooksStore;
import io.understudy.node.spi.BooksStore.Copy;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.PositionSource.Expected;
import io.understudy.node.spi.RecordingListener;
import io.understudy.node.wire.StoredRecords;
import io.understudy.testing.SystemTier;
import io.understudy.v1.StoredAcceptance;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;

@SystemTier
final class BooksRecordTest {
  private static final GatewayId LIVE = new GatewayId("live");
  private static final NodeId A = new NodeId("a");
  private static final InstanceId RUN = new InstanceId("1");
  private static final Instant AT = Instant.parse("2026-11-20T10:00:00Z");
  private static final Epoch EPOCH = new Epoch(3);

  private static Copy copy(IntFunction<String> instrument) {
    ImmutableList<Position> rows =
        IntStream.range(0, 2_000)
            .mapToObj(i ->
                new Position(
                    "U1234567", instrument.apply(i), "OPT", new BigDecimal("-" + i + ".5")))
            .collect(toImmutableList());
    return new Copy(
        A,
        AT,
        new BooksVersion(-7, AT.minusSeconds(1), AT.minusSeconds(2)),
        Optional.of(new Expected(rows, OptionalInt.of(0), Optional.empty(), Optional.of("a.1.01"))),
        new Learned(
            ImmutableList.of(
                allowance("5", true, Optional.empty(), false),
                allowance("6", true, Optional.of(AT), true),
                allowance("7", false, Optional.of(AT), false).withListedAtEnd(2),
                stop(Optional.of("a.1.01"), false),
                stop(Optional.empty(), true)),
            ImmutableMap.of("8", "20261218"),
            new ClosedNames(ImmutableMap.of("U1 AAPL (STK)", "7")),
            InterimExplanations.of(
                -3, ImmutableList.of(allowance("4", false, Optional.of(AT), false)))));
  }

  private static Allowance allowance(
      String conid, boolean accepted, Optional<Instant> until, boolean claimed) {
    return new Allowance(
        "U1", conid, BigDecimal.ONE, BigDecimal.TEN, accepted, until, claimed, Optional.empty());
  }

  private static Allowance stop(Optional<String> last, boolean unconfirmed) {
    return Allowance.stopped(
        new Stop(
            new Discrepancy(
                "9-a", "U1", "9", "STK", BigDecimal.TEN, BigDecimal.TWO, BigDecimal.ONE),
            new Moments(AT.minusSeconds(9), last, AT.minusSeconds(5), AT.minusSeconds(4)),
            unconfirmed,
            /* overdue= */ !unconfirmed));
  }

  @Test
  void aReleasedVersionTakesNoExplanationOrStopForAnAcceptance() {
    assertThat(BooksMessages.message(copy(String::valueOf)).getAcceptedList())
        .extracting(StoredAcceptance::getInstrument)
        .containsExactly("5", "6");
  }

  @Test
  @SuppressWarnings("try") // ZooKeeper's close() may be interrupted.
  void onlyTheLeaderWritesTheCopyAndItsSizeIsBounded() throws Exception {
    ClusterPaths paths = new ClusterPaths("books");
    try (TestingServer server = TestServers.server();
        ZooKeeper raw = TestServers.connect(server.getConnectString());
        ZooKeeperCoordination coordination =
            new ZooKeeperCoordination(
                ZooKeeperSettings.of(
                    server.getConnectString(),
                    paths.clusterName(),
                    Duration.ofSeconds(3),
                    ImmutableList.of(LIVE),
                    Optional.empty()))) {
      coordination.start(
          new NodeRecord(
              A, RUN, "127.0.0.1:7420", "test", AT, Optional.empty(), ImmutableList.of()),
          new RecordingListener(),
          Duration.ofSeconds(15));
      var _ =
          raw.setData(
              paths.record(LIVE, RecordName.CLAIM),
              StoredRecords.encode(new Claim(EPOCH, A, RUN, AT)),
              -1);
      BooksStore leader = coordination.books(LIVE);
      BooksStore standby = coordination.books(LIVE);
      assertThat(standby.read()).isEmpty();

      Copy usual =
          copy(i -> i == 0 ? "DAX (FUT 20261218 x25)" : String.valueOf(400_000_000 + i * 7_919));
      assertThat(leader.write(usual, EPOCH).whole()).isTrue();
      assertThat(standby.read()).contains(usual);

      Copy huge = copy(i -> Hashing.sha384().hashInt(i).toString());
      assertThatThrownBy(() -> leader.write(huge, new Epoch(2)))
          .isInstanceOf(DriverException.class);
      assertThat(standby.read()).contains(usual);
      assertThat(leader.write(huge, EPOCH).whole()).isFalse();
      assertThat(standby.read())
          .contains(new Copy(A, AT, huge.version(), Optional.empty(), huge.learned()));

      var _ = raw.setData(paths.books(LIVE), new byte[] {-1}, -1);
      assertThat(standby.read()).as("damaged").isEmpty();
    }
  }
}
