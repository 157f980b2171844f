package io.understudy.node.supervisor.host;

import io.understudy.node.supervisor.model.Words;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** The two clocks that nobody sets. */
public final class Clocks {
  private Clocks() {}

  /** The clock of systemd's monotonic timestamps. */
  public static Duration monotonic() {
    return Duration.ofNanos(System.nanoTime());
  }

  /** The clock of the start times of processes. */
  public static Duration uptime() {
    String seconds = Words.of(HostFiles.read(Path.of("/proc/uptime")).orElse("0")).getFirst();
    return Duration.ofMillis(Math.round(Double.parseDouble(seconds) * 1_000));
  }

  public static boolean hasPassed(Duration moment) {
    return monotonic().compareTo(moment) >= 0;
  }

  public static Duration until(Duration moment) {
    return moment.minus(monotonic());
  }

  /** May return early. */
  public static void pause(Duration time) {
    LockSupport.parkNanos(time.toNanos());
  }
}
