package io.understudy.node.driver.clientportal;

import com.google.common.base.CharMatcher;
import com.google.common.primitives.Longs;
import io.understudy.settings.gateway.KeepReady;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Whether this machine has memory for a browser that only waits. */
final class FreeMemory {
  /** A Chromium with the login page open takes 400 MiB; the same is left for other programs. */
  private static final long TO_START_KIB = 800L << 10;

  /** Below this, other programs need the browser's memory. */
  private static final long TO_KEEP_KIB = 256L << 10;

  private static final Path MEMINFO = Path.of("/proc/meminfo");
  private static final String AVAILABLE = "MemAvailable:";

  private FreeMemory() {}

  /**
   * @param running whether the browser has its memory already
   */
  static boolean suffices(KeepReady keepReady, boolean running) {
    return suffices(keepReady, running, MEMINFO);
  }

  static boolean suffices(KeepReady keepReady, boolean running, Path meminfo) {
    return switch (keepReady) {
      case ALWAYS -> true;
      case NEVER -> false;
      case AUTO ->
          availableKib(meminfo)
              .filter(kib -> kib >= (running ? TO_KEEP_KIB : TO_START_KIB))
              .isPresent();
    };
  }

  private static Optional<Long> availableKib(Path meminfo) {
    try {
      return Files.readAllLines(meminfo).stream()
          .filter(line -> line.startsWith(AVAILABLE))
          .findFirst()
          .map(line -> Longs.tryParse(CharMatcher.inRange('0', '9').retainFrom(line)));
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
