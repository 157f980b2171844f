package io.understudy.node.driver.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.interruptions.Cause;
import io.understudy.node.core.interruptions.Interruption;
import io.understudy.node.core.interruptions.InterruptionRecord;
import io.understudy.node.core.interruptions.RecordBound;
import io.understudy.node.core.interruptions.Stretch;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.InterruptionStore;
import io.understudy.node.wire.InterruptionMessages;
import io.understudy.testing.SystemTier;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;

@SystemTier
final class InterruptionPathsTest {
  private static final String PATH = "/interruptions";
  private static final String EARLIER = PATH + "-earlier";
  private static final Instant BEGIN = Instant.parse("2026-11-20T12:00:00.999Z");

  @Test
  void twoNodesShareOneRecordOfBoundedSize() throws Exception {
    try (TestingServer server = TestServers.server()) {
      ZooKeeper raw = TestServers.connect(server.getConnectString());
      try {
        CoordinationSession session = new CoordinationSession(raw, raw.getACL("/", null), "");
        InterruptionStore a = new InterruptionPaths(PATH, () -> session, Duration.ofSeconds(15));
        InterruptionStore b = new InterruptionPaths(PATH, () -> session, Duration.ofSeconds(15));
        assertThat(a.update(same -> same)).isEqualTo(InterruptionRecord.EMPTY);
        assertThat(raw.exists(PATH, false)).isNull();

        InterruptionRecord largest = a.update(_ -> largest());
        assertThat(b.update(same -> same)).isEqualTo(largest);
        assertThat(raw.exists(PATH, false).getDataLength()).isLessThan(512);
        assertThat(raw.exists(EARLIER, false).getDataLength()).isLessThan(250_000);

        InterruptionRecord longer = b.update(record -> record.with(passing(record.to())));
        assertThat(raw.exists(EARLIER, false).getVersion()).as("not written again").isZero();
        assertThat(a.update(same -> same)).isEqualTo(longer);

        assertThatThrownBy(() -> a.update(_ -> overtaken(b))).isInstanceOf(DriverException.class);

        raw.setData(EARLIER, new byte[] {-1}, -1);
        InterruptionRecord again = a.update(record -> record.with(passing(longer.to())));
        assertThat(again.from()).as("a damaged record begins again").isEqualTo(longer.to());
        assertThat(b.update(same -> same)).isEqualTo(again);

        ImmutableList<Interruption> huge =
            ImmutableList.of(largest.interruptions().getFirst().withCode("x".repeat(900_000)));
        raw.setData(
            EARLIER, InterruptionMessages.encode(new InterruptionRecord(BEGIN, BEGIN, huge)), -1);
        assertThat(a.update(record -> record.with(passing(again.to()))).interruptions())
            .as("a huge one is not written back")
            .isEmpty();
      } finally {
        raw.close();
      }
    }
  }

  private static InterruptionRecord overtaken(InterruptionStore other) {
    try {
      return other.update(same -> same.with(passing(same.to())));
    } catch (DriverException e) {
      throw new AssertionError(e);
    }
  }

  private static Stretch passing(Instant from) {
    return new Stretch(from, from.plusSeconds(10), Optional.empty(), "");
  }

  private static InterruptionRecord largest() {
    ImmutableList<Interruption> all =
        IntStream.range(0, RecordBound.ENTRIES_MAX)
            .mapToObj(hour -> BEGIN.plus(Duration.ofHours(hour)))
            .map(at ->
                Interruption.of(
                        at, at.plusMillis(999_900), Cause.COMPETING_SESSION, "€".repeat(500))
                    .withLogins(200))
            .collect(ImmutableList.toImmutableList());
    Instant end = all.getLast().to();
    return RecordBound.apply(new InterruptionRecord(BEGIN, end, all), end);
  }
}
