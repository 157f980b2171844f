package io.understudy.node.copier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class HeavyFilesTest {
  private static final Stamp RUNNING = new Stamp(1, 1, 1, false);

  private long nanos;
  private final HeavyFiles heavy = new HeavyFiles(() -> nanos);

  /** Returns when the reading began. */
  private long reads(int millis, int otherMillis) {
    return reads(100, millis, otherMillis);
  }

  private long reads(long mib, int millis, int otherMillis) {
    long start = nanos;
    nanos += Duration.ofMillis(millis).toNanos();
    heavy.recordRead(new Entry("/s/a", Entry.Kind.FILE, mib * Settings.MIB, 0, 0, 0, 0, ""), start);
    nanos += Duration.ofMillis(otherMillis).toNanos();
    return start;
  }

  @Test
  void aFileIsBlamedOnlyForALongWaitThatItHasCaused() {
    heavy.recordWait(reads(90, 5));
    heavy.recordWait(reads(10, 300));
    assertThat(heavy.slow()).isEmpty();

    heavy.recordWait(reads(90, 20));
    heavy.recordWait(reads(1, 1));
    assertThat(heavy.slow().orElseThrow())
        .startsWith("/s/a makes orders wait")
        .containsOnlyOnce("/s/a")
        .doesNotContain("state-except:");

    nanos += Duration.ofMinutes(10).toNanos();
    assertThat(heavy.slow()).as("also without a further order").isEmpty();
  }

  @Test
  void aSegmentOfADatabasesJournalIsNotBlamedForABusyHost() {
    heavy.recordWait(reads(16, 300, 5));

    assertThat(heavy.slow()).isEmpty();
  }

  @Test
  void overrunsInARowSuspendTheCopyingForMinutes() throws IOException {
    for (int allowed : new int[] {10, 3}) {
      for (int pause = 0; pause < allowed; pause++) {
        heavy.refuseIfSuspended(RUNNING);
        heavy.recordPause(reads(200, 0), true);
      }
      nanos += Duration.ofMinutes(4).toNanos();
      assertThatThrownBy(() -> heavy.refuseIfSuspended(RUNNING))
          .hasMessageStartingWith("/s/a cannot be read");
      nanos += Duration.ofMinutes(1).toNanos();
    }
  }
}
