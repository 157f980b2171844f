package io.understudy.agent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.StandardCopyOption;

/**
 * Tells the undertaker until when the program may close by itself. The undertaker runs after the
 * daemon's death, and kills at once what has left no note.
 */
final class ClosingNote {
  private static final long MILLI = 1_000_000L;

  private final Path file;

  /**
   * @param directory the gateway's private one
   */
  ClosingNote(Path directory) {
    this.file = directory.resolve("closing");
  }

  /**
   * Writes the process and the time, in milliseconds of the kernel's {@code /proc/uptime}: the
   * agent's own clock means nothing to another process.
   *
   * @param until on the agent's clock
   */
  void write(long until) {
    try {
      String uptime = text(Paths.get("/proc/uptime"));
      long left = (until - System.nanoTime()) / MILLI;
      long end =
          (long) (Double.parseDouble(uptime.substring(0, uptime.indexOf(' '))) * 1_000) + left;
      Path fresh = file.resolveSibling("closing.new");
      Files.write(fresh, (pid() + " " + end + "\n").getBytes(StandardCharsets.US_ASCII));
      Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException | NumberFormatException e) {
      // The undertaker does not wait, which is safe.
    }
  }

  private static String pid() throws IOException {
    return String.valueOf(Paths.get("/proc/self").toRealPath().getFileName());
  }

  private static String text(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.US_ASCII);
  }
}
