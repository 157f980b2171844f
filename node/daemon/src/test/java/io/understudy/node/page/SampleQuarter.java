package io.understudy.node.page;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.interruptions.Cause;
import io.understudy.node.core.interruptions.InterruptionRecord;
import io.understudy.node.core.interruptions.RecordBound;
import io.understudy.node.core.interruptions.Routines;
import io.understudy.node.core.interruptions.Stretch;
import io.understudy.node.core.login.MaintenanceWindow;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Records of interruptions as months of operation leave them. */
final class SampleQuarter {
  private static final MaintenanceWindow WINDOW =
      new MaintenanceWindow(
          ImmutableSet.copyOf(DayOfWeek.values()),
          LocalTime.of(4, 0),
          LocalTime.of(7, 0),
          ZoneOffset.UTC);

  private final Instant now;
  private InterruptionRecord record = InterruptionRecord.EMPTY;
  private Instant reached;

  private SampleQuarter(Instant now, int days) {
    this.now = now;
    reached = at(days, 0);
  }

  static InterruptionRecord calm(Instant now) {
    SampleQuarter quarter = new SampleQuarter(now, 91);
    for (int ago = 91; ago >= 0; ago--) {
      quarter.night(ago);
    }
    return quarter.end();
  }

  static InterruptionRecord bad(Instant now) {
    SampleQuarter quarter = new SampleQuarter(now, 80);
    for (int ago = 80; ago >= 0; ago--) {
      quarter.night(ago);
      if (ago % 9 == 3) {
        quarter.add(ago, 870, 62, Cause.LEADER_LOST, "the leader, node b, died or lost its lease");
        quarter.add(ago, 900, 5400, Cause.HALTED, "halted by anna: <b>test</b>");
      } else if (ago == 20) {
        for (int minute = 400; minute < 1200; minute++) {
          quarter.add(ago, minute, 40, Cause.TAKEOVER, "node a: handing over to node b");
        }
      } else if (ago == 41) {
        quarter.add(ago, 600, 40_000, Cause.UNSEEN, "no node saw whether orders passed");
      }
    }
    return quarter.end();
  }

  private void night(int ago) {
    add(ago, 225, 35, Cause.RESTART, "node a: IB Gateway is closing for its restart");
    boolean saturday = at(ago, 0).atZone(ZoneOffset.UTC).getDayOfWeek() == DayOfWeek.SATURDAY;
    add(
        ago,
        240,
        saturday ? 10_800 : 20,
        Cause.MAINTENANCE,
        "IBKR was away in a maintenance window");
  }

  private void add(int ago, int minute, int seconds, Cause cause, String sentence) {
    Instant from = at(ago, minute);
    Stretch before = new Stretch(reached, from, Optional.empty(), "");
    reached = from.plusSeconds(seconds);
    record = record.with(before).with(new Stretch(from, reached, Optional.of(cause), sentence));
  }

  private InterruptionRecord end() {
    return Routines.marked(
        RecordBound.apply(record.with(new Stretch(reached, now, Optional.empty(), "")), now),
        at -> MaintenanceWindow.end(List.of(WINDOW), at));
  }

  private Instant at(int daysAgo, int minute) {
    return now.truncatedTo(ChronoUnit.DAYS).minus(Duration.ofDays(daysAgo).minusMinutes(minute));
  }
}
