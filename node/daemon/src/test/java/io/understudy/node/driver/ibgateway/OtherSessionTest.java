package io.understudy.node.driver.ibgateway;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whose the other session is, and whether it took ours. */
class OtherSessionTest {
  private static final OtherSession SEEN =
      read("Existing session: IP 203.0.113.7 connected at 16:09:26 09/26/2026 GMT.");
  private static final Instant SINCE = Instant.parse("2026-09-26T16:09:26Z");

  private static OtherSession read(String text) {
    return OtherSession.of(text, ZoneOffset.UTC);
  }

  @ParameterizedTest
  @CsvSource({
    "16:09:26 09/26/2026 GMT., UTC, 2026-09-26T16:09:26Z",
    "16:09:26 09/26/2026 UTC, Asia/Tokyo, 2026-09-26T16:09:26Z",
    "12:09:26 09/26/2026 EDT., UTC, 2026-09-26T16:09:26Z",
    "18:09:26 09/26/2026 CEST., UTC, 2026-09-26T16:09:26Z",
    "13:09:26 09/26/2026 GMT-03:00., UTC, 2026-09-26T16:09:26Z",
    "21:39:26 09/26/2026 +0530, UTC, 2026-09-26T16:09:26Z",
    "12:09:26 09/26/2026 US/Eastern., UTC, 2026-09-26T16:09:26Z",
    // Chicago and Shanghai share this one.
    "10:00:00 01/12/2027 CST., America/Chicago, 2027-01-12T16:00:00Z",
    "10:00:00 01/12/2027 CST., Asia/Shanghai, 2027-01-12T02:00:00Z",
    "10:00:00 01/12/2027 CST., UTC,",
    // This hour comes twice.
    "02:30:00 10/25/2026 CEST., Europe/Zurich, 2026-10-25T00:30:00Z",
    "02:30:00 10/25/2026 CET., Europe/Zurich, 2026-10-25T01:30:00Z",
    "02:30:00 10/25/2026 Europe/Zurich., Europe/Zurich,",
    "16:09:26 09/26/2026 XYZ., UTC,",
    "16:09:26 09/26/2026., UTC,",
    "4:09 PM on Saturday., UTC,"
  })
  void readsATimeThatHasOneMeaningAndTheAddressInAnyCase(
      String time, ZoneId programZone, @Nullable Instant since) {
    assertThat(OtherSession.of("IP 203.0.113.7 connected at " + time, programZone))
        .isEqualTo(new OtherSession(Optional.of("203.0.113.7"), Optional.ofNullable(since)));
  }

  @ParameterizedTest
  @CsvSource({
    "It is connected from IP 203.0.113.7., 203.0.113.7",
    "IP address: 2001:db8::7 is connected, 2001:db8::7",
    "The IP changed.,"
  })
  void readsAnAddressWithoutATime(String text, @Nullable String address) {
    assertThat(read(text).address()).isEqualTo(Optional.ofNullable(address));
  }

  @Test
  void readsATimeWithoutAnAddress() {
    assertThat(read("Connected at 16:09:26 09/26/2026 UTC").since()).contains(SINCE);
  }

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
    assertThat(read("another text").mayBeginAfter(SINCE)).as("in doubt").isTrue();
    assertThat(read("another text").sentence(new NodeAddresses(ImmutableMap.of())))
        .isEqualTo("another session of this username is connected");
    assertThat(read("IP ::1 connected at 99:99:99 99/99/2026 GMT").since()).isEmpty();
  }
}
