package io.understudy.node.supervisor.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A file that no other process has open. Whoever opens it waits until it is closed here, and then
 * reads the new text. Java cannot take such a lease, and every Debian has Perl.
 */
public final class LeasedFile implements AutoCloseable {
  /** F_SETLEASE and F_WRLCK. Each text follows its length, so half a text is never written. */
  private static final String HOLDER =
      """
      $SIG{IO} = 'IGNORE'; alarm 40; local $/; $| = 1;
      open my $file, '+<', shift or exit 1;
      fcntl $file, 1024, 1 or exit 1;
      my $text = <$file> // '';
      print length $text, "\\n", $text;
      my ($length, $next) = (<STDIN> // '') =~ /\\A(\\d+)\\n(.*)\\z/s or exit 0;
      length $next == $length && sysseek $file, 0, 0 or exit 1;
      (syswrite($file, $next) // -1) == $length && truncate $file, $length or exit 1;
      """;

  private final Process holder;
  private final String text;

  private LeasedFile(Process holder, String text) {
    this.holder = holder;
    this.text = text;
  }

  /** Empty if it is missing, open elsewhere, or on a file system without leases. */
  public static Optional<LeasedFile> take(Path file) {
    try {
      Process holder =
          ProgramRunner.prepared(List.of("perl", "-e", HOLDER, file.toString()), Map.of())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      InputStream said = holder.getInputStream();
      int length = 0;
      for (int next = said.read(); next != '\n'; next = said.read()) {
        if (next < 0) {
          return Optional.empty();
        }
        length = 10 * length + next - '0';
      }
      return Optional.of(new LeasedFile(holder, new String(said.readNBytes(length), ISO_8859_1)));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** With one character for each byte. */
  public String text() {
    return text;
  }

  /** Writes in place, so the file keeps its owner and its mode. Returns whether that has worked. */
  @CanIgnoreReturnValue
  public boolean replace(byte[] next) {
    try (OutputStream input = holder.getOutputStream()) {
      input.write((next.length + "\n").getBytes(UTF_8));
      input.write(next);
    } catch (IOException _) {
      return false;
    }
    return holder.onExit().join().exitValue() == 0;
  }

  @Override
  public void close() {
    try {
      holder.getOutputStream().close();
    } catch (IOException _) {
      // It has ended already.
    }
    holder.onExit().join();
  }
}
