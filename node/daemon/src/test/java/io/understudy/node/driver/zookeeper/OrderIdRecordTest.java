package io.understudy.node.driver.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ContiguousSet;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.account.OrderIdMarks;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.OrderIdStore;
import io.understudy.node.spi.RelayedOrderStore;
import io.understudy.testing.SystemTier;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;

@SystemTier
final class OrderIdRecordTest {
  private static final String PATH = "/order-ids";

  @Test
  void writersThatRaceOrComeLateNeverLowerAMark() throws Exception {
    try (TestingServer server = TestServers.server()) {
      ZooKeeper raw = TestServers.connect(server.getConnectString());
      try {
        CoordinationSession session = new CoordinationSession(raw, raw.getACL("/", null), "");
        OrderIdStore store = new OrderIdRecord(PATH, () -> session, Duration.ofSeconds(15));
        assertThat(store.raise(OrderIdMarks.NONE)).isEqualTo(OrderIdMarks.NONE);
        assertThat(raw.exists(PATH, false)).isNull();

        for (Thread writer :
            IntStream.range(0, 8)
                .mapToObj(client -> Thread.ofVirtual().start(() -> raise(store, client)))
                .toList()) {
          writer.join();
        }
        var _ = store.raise(OrderIdMarks.atLeast(Map.of(0, 5, -1, 7), 2));
        OrderIdMarks record = store.raise(OrderIdMarks.NONE);
        assertThat(IntStream.range(-1, 9).map(record::of))
            .containsExactly(7, 100, 100, 100, 100, 100, 100, 100, 100, 2);

        raw.setData(PATH, new byte[] {-1}, -1);
        raise(store, 3);
        assertThat(store.raise(OrderIdMarks.NONE))
            .as("a damaged record is replaced")
            .isEqualTo(OrderIdMarks.NONE.raised(3, 100));
      } finally {
        raw.close();
      }
    }
  }

  @Test
  void theNumbersOfRelayedOrdersAreBoundedAndTheNewestStay() throws Exception {
    try (TestingServer server = TestServers.server()) {
      ZooKeeper raw = TestServers.connect(server.getConnectString());
      try {
        CoordinationSession session = new CoordinationSession(raw, raw.getACL("/", null), "");
        RelayedOrderStore store =
            new RelayedOrderRecord(PATH, () -> session, Duration.ofSeconds(15));
        assertThat(store.add(ImmutableSet.of())).isEmpty();
        var _ = store.add(ImmutableSet.of(-1L));
        var _ = store.add(ContiguousSet.closedOpen(0L, RelayedOrderStore.NUMBERS_MAX));
        assertThat(store.add(ImmutableSet.of()))
            .hasSize(RelayedOrderStore.NUMBERS_MAX)
            .doesNotContain(-1L);

        raw.setData(PATH, new byte[] {-1}, -1);
        assertThat(store.add(ImmutableSet.of(7L))).containsExactly(7L);
      } finally {
        raw.close();
      }
    }
  }

  /** Each lost race is another writer's success, so these attempts are enough. */
  private static void raise(OrderIdStore store, int client) {
    for (int attempt = 0; attempt < 8; attempt++) {
      try {
        var _ = store.raise(OrderIdMarks.NONE.raised(client, 100));
        return;
      } catch (DriverException _) {
        // Another writer was quicker.
      }
    }
  }
}
