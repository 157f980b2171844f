package io.understudy.node.undertaker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The note that IB Gateway's agent leaves when it closes the program without the daemon: {@code PID
 * UNTIL}, the time being milliseconds of the kernel's {@code /proc/uptime}. Until then the node's
 * lease runs, so that no other node can log in.
 */
record ClosingNote(long pid, Duration until) {
  private static final Path UPTIME = Path.of("/proc/uptime");

  /** The note in that file; empty without one that can be read. */
  static Optional<ClosingNote> read(Path file) {
    try {
      String[] words = Files.readString(file).strip().split(" ", -1);
      return words.length == 2
          ? Optional.of(
              new ClosingNote(
                  Long.parseLong(words[0]), Duration.ofMillis(Long.parseLong(words[1]))))
          : Optional.empty();
    } catch (IOException | NumberFormatException _) {
      // Without a note the program gets no time.
      return Optional.empty();
    }
  }

  /**
   * Whether the program may go on closing.
   *
   * @param max the longest time that a note can give; one with more is wrong
   */
  boolean isRunning(Duration max) throws IOException {
    Duration left = until.minus(uptime());
    return left.compareTo(Duration.ZERO) > 0 && left.compareTo(max) <= 0;
  }

  static Duration uptime() throws IOException {
    String seconds = Files.readString(UPTIME).strip().split(" ", 2)[0];
    return Duration.ofMillis(Math.round(Double.parseDouble(seconds) * 1_000));
  }
}
