package io.understudy.node.loop;

import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.interruptions.Cause;
import io.understudy.node.core.interruptions.Interruption;
import io.understudy.node.core.interruptions.InterruptionRecord;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.node.spi.DriverException;
import io.understudy.node.testing.ClusterScript;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InterruptionRecorderTest {
  private static final MaintenanceWindow NIGHTLY =
      new MaintenanceWindow(
          ImmutableSet.copyOf(DayOfWeek.values()),
          LocalTime.of(4, 0),
          LocalTime.of(5, 30),
          ZoneOffset.UTC);

  private static final MaintenanceWindow WEEKLY =
      new MaintenanceWindow(
          ImmutableSet.of(DayOfWeek.TUESDAY),
          LocalTime.of(12, 0),
          LocalTime.of(13, 0),
          ZoneOffset.UTC);

  @ParameterizedTest
  @CsvSource({
    "MAINTENANCE, 04:10, 1, true",
    "MAINTENANCE, 03:55, 100, true",
    "MAINTENANCE, 05:29, 2, true",
    "MAINTENANCE, 03:54, 10, false",
    "MAINTENANCE, 05:00, 36, false",
    "MAINTENANCE, 04:10, 1441, false",
    "MAINTENANCE, 12:30, 47, true",
    "MAINTENANCE, 12:30, 51, false",
    "LEADER_LOST, 04:10, 1, false",
    "SESSION_ENDED, 04:10, 1, false",
    "RESTART, 23:00, 5, true",
    "TOOL_RESTART, 23:00, 1, true",
    "RESTART, 04:10, 6, false",
    "SWITCHOVER, 23:00, 1, false"
  })
  void onlyAResetWithinItsWindowOrAShortRestartIsRoutine(
      Cause cause, String time, int minutes, boolean routine) throws DriverException {
    NodeStatus status = new ClusterScript().status();
    Instant from = Instant.parse("2026-01-06T" + time + ":00Z");
    Interruption entry = Interruption.of(from, from.plus(Duration.ofMinutes(minutes)), cause, "");
    InterruptionRecord stored = new InterruptionRecord(from, status.at(), ImmutableList.of(entry));

    try (var recorder =
        new InterruptionRecorder(
            ClusterScript.SETTINGS.withMaintenance(ImmutableList.of(NIGHTLY, WEEKLY)),
            Duration.ofSeconds(30),
            change -> change.apply(stored))) {
      recorder.handOver(status, Optional.empty());
      await("the first read").ignoreExceptions().until(() -> !recorder.record(status).isEmpty());

      assertThat(recorder.record(status).interruptions())
          .containsExactly(entry.withRoutine(routine));
    }
  }
}
