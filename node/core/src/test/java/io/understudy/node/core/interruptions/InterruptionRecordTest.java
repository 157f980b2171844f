package io.understudy.node.core.interruptions;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class InterruptionRecordTest {
  private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");

  private static Stretch seen(int from, int to, Optional<Cause> cause) {
    return new Stretch(BEGIN.plusSeconds(from), BEGIN.plusSeconds(to), cause, "");
  }

  @Test
  void aLaterWriterFillsOnlyWhatNoNodeHadSeen() {
    InterruptionRecord record =
        InterruptionRecord.EMPTY
            .with(seen(0, 10, Optional.empty()))
            .with(seen(50, 60, Optional.of(Cause.TAKEOVER)))
            .with(seen(60, 70, Optional.empty()));
    assertThat(record.interruptions())
        .extracting(Interruption::cause)
        .containsExactly(Cause.UNSEEN, Cause.TAKEOVER);

    InterruptionRecord filled =
        record
            .with(seen(0, 20, Optional.empty()))
            .with(seen(20, 65, Optional.of(Cause.LEADER_LOST)))
            .with(seen(0, 70, Optional.of(Cause.HALTED)));
    assertThat(filled.interruptions())
        .containsExactly(
            Interruption.of(BEGIN.plusSeconds(20), BEGIN.plusSeconds(60), Cause.LEADER_LOST, ""));
  }

  @ParameterizedTest
  @EnumSource(names = {"SWITCHOVER", "HALTED", "LEADER_LOST", "POSITIONS_DIFFER"})
  void anEventDoesNotExplainTheTroubleBeforeIt(Cause event) {
    InterruptionRecord record =
        InterruptionRecord.EMPTY
            .with(seen(0, 10, Optional.empty()))
            .with(seen(10, 600, Optional.of(Cause.IBKR_UNREACHABLE)))
            .with(seen(600, 620, Optional.of(event)));
    assertThat(record.interruptions())
        .extracting(Interruption::cause)
        .containsExactly(Cause.IBKR_UNREACHABLE, event);
  }

  @Test
  void aTroubleThatIsNoticedLateReplacesOnlyTimeWithOrders() {
    InterruptionRecord record =
        InterruptionRecord.EMPTY
            .with(seen(0, 20, Optional.empty()))
            .with(seen(20, 30, Optional.of(Cause.HALTED)))
            .with(seen(30, 60, Optional.empty()))
            .withLate(seen(15, 70, Optional.of(Cause.TURNED_AWAY)));
    assertThat(record.interruptions())
        .extracting(Interruption::cause)
        .containsExactly(Cause.TURNED_AWAY, Cause.HALTED, Cause.TURNED_AWAY);
    assertThat(record.withOrders()).hasSeconds(15);
  }

  @Test
  void loginsThatTheLedgerHasForgottenStillCount() {
    InterruptionRecord record =
        InterruptionRecord.EMPTY
            .with(seen(0, 10, Optional.empty()))
            .with(seen(10, 60, Optional.of(Cause.IBKR_AWAY)))
            .withLogins(List.of(BEGIN, BEGIN.plusSeconds(10), BEGIN.plusSeconds(40)))
            .withLogins(List.of(BEGIN.plusSeconds(40)));
    assertThat(record.interruptions().getFirst().logins()).isEqualTo(2);
  }

  @Test
  void aCauseStaysWholeUntilTheRecordNeedsItsRoom() {
    String cause = "halted by anna: " + "é".repeat(500);
    ImmutableList.Builder<Interruption> all = ImmutableList.builder();
    Instant now = BEGIN;
    for (int entry = 0; entry < RecordBound.ENTRIES_MAX; entry++) {
      all.add(Interruption.of(now, now.plusSeconds(60), Cause.HALTED, cause));
      now = now.plusSeconds(3600);
    }
    List<String> sentences =
        RecordBound.apply(new InterruptionRecord(BEGIN, now, all.build()), now)
            .interruptions()
            .stream()
            .map(Interruption::sentence)
            .toList();

    assertThat(sentences.getFirst()).hasSize(110).endsWith("…");
    assertThat(sentences.reversed().subList(0, 80)).containsOnly(cause);
    assertThat(String.join("", sentences).getBytes(StandardCharsets.UTF_8))
        .hasSizeLessThanOrEqualTo(198_000);
  }

  @Test
  void aNodeThatFlapsForMonthsLeavesTheLastQuartersTotals() {
    List<Cause> causes =
        List.of(Cause.RESTART, Cause.HALTED, Cause.IBKR_AWAY, Cause.LEADER_LOST, Cause.UNSEEN);
    InterruptionRecord record = InterruptionRecord.EMPTY;
    int days = 130;
    for (int day = 0; day < days; day++) {
      ImmutableList.Builder<Interruption> all = ImmutableList.builder();
      all.addAll(record.interruptions());
      // The day's last one lasts beyond midnight.
      for (int hour = 1; hour <= 24; hour++) {
        Instant at = BEGIN.plus(Duration.ofDays(day).plusHours(hour));
        all.add(
            Interruption.of(at.minusSeconds(30), at.plusSeconds(30), causes.get(hour % 5), "")
                .withLogins(1));
      }
      Instant now = BEGIN.plus(Duration.ofDays(day + 1).plusSeconds(30));
      record =
          RecordBound.apply(
              new InterruptionRecord(day == 0 ? BEGIN : record.from(), now, all.build()), now);
      assertThat(record.interruptions()).hasSizeLessThanOrEqualTo(RecordBound.ENTRIES_MAX);
    }

    InterruptionRecord quarter = record.between(record.to().minus(RecordBound.KEPT), record.to());
    assertThat(Duration.between(quarter.from(), quarter.to())).isEqualTo(RecordBound.KEPT);
    assertThat(quarter.withOrders()).isEqualTo(RecordBound.KEPT.minusMinutes(92 * 24));
    assertThat(quarter.interruptions().stream().mapToInt(Interruption::count).sum())
        .isEqualTo(quarter.interruptions().stream().mapToInt(Interruption::logins).sum())
        .isEqualTo(92 * 24);
    assertThat(quarter.interruptions().reverse().subList(0, 32))
        .allMatch(each -> each.count() == 1);
  }
}
