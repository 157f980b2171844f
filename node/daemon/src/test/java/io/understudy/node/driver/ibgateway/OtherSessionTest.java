package io.understudy.node.driver.ibgateway;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Whose the other session is, and whether it took ours. */
class OtherSessionTest {
  private static final OtherSession SEEN =
      OtherSession.of("Existing session: IP 203.0.113.7 connected at 16:09:26 09/26/2026 GMT.");
  private static final Instant SINCE = Instant.parse("2026-09-26T16:09:26Z");

  @Test
  void tellsOwnNodesFromStrangers() {
    NodeAddresses nodes = new NodeAddresses(ImmutableMap.of("a", "192.0.2.1", "b", "203.0.113.7"));
    assertThat(SEEN.sentence(nodes)).as("before they were looked up").endsWith("7, since " + SINCE);
    nodes.refresh();
    assertThat(SEEN.sentence(nodes))
        .isEqualTo(
            "another session of this username is connected from 203.0.113.7, which is node b of"
                + " this cluster, since 2026-09-26T16:09:26Z");
    assertThat(nodes.whose("198.51.100.1")).isEqualTo(", which is not a node of this cluster");
    assertThat(nodes.whose("unknown")).isEmpty();
    assertThat(new NodeAddresses(ImmutableMap.of()).whose("198.51.100.1")).isEmpty();
  }

  @Test
  void hostNamesAreResolved() {
    NodeAddresses nodes = new NodeAddresses(ImmutableMap.of("a", "localhost"));
    nodes.refresh();
    await("it is resolved").until(() -> nodes.whose("127.0.0.1").contains("node a"));
  }

  @Test
  void aSessionThatMayBeNewerThanOursTookIt() {
    assertThat(SEEN.mayBeginAfter(SINCE.minus(Duration.ofSeconds(1)))).as("at once").isTrue();
    assertThat(SEEN.mayBeginAfter(SINCE)).as("our own").isFalse();
    assertThat(OtherSession.of("another text").mayBeginAfter(SINCE)).as("in doubt").isTrue();
    assertThat(OtherSession.of("another text").sentence(new NodeAddresses(ImmutableMap.of())))
        .isEqualTo("another session of this username is connected");
    assertThat(OtherSession.of("IP ::1 connected at 99:99:99 99/99/2026 GMT").since()).isEmpty();
  }
}
