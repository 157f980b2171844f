package io.understudy.node.driver.file;

import com.google.common.base.CharMatcher;
import io.understudy.node.spi.DriverException;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;

/**
 * The text of a file, and when it was last changed.
 *
 * <p>Files from Windows start with a byte order mark; all others are UTF-8. Invalid bytes are
 * harmless in columns that are not used, and are refused elsewhere.
 */
final class FileText {
  static final int BYTES_MAX = 8 << 20;

  private static final int TRIES_MAX = 3;
  private static final int MARK = '\uFEFF';

  /** Not decoded as a whole: that would take up to three times the memory. */
  private final byte[] bytes;

  private final Instant changedAt;

  /** The first and last character that are not white space; NUL if there is none. */
  private char first;

  private char last;
  private boolean endsLine;

  private FileText(byte[] bytes, Instant changedAt) {
    this.bytes = bytes;
    this.changedAt = changedAt;
  }

  /** All errors here are transient: the next attempt may succeed. */
  static FileText read(Path file) throws DriverException {
    try {
      FileText text = withItsTime(file);
      text.scan(file);
      return text;
    } catch (NoSuchFileException e) {
      throw DriverException.transientError(
          file + ": no such file (the trading engine writes it; check positions.path)", e);
    } catch (AccessDeniedException e) {
      throw DriverException.transientError(
          file + ": permission denied (check its mode and owner, and those of the folders above)",
          e);
    } catch (IOException e) {
      throw DriverException.transientError(file + ": cannot be read (check its disk)", e);
    }
  }

  /** Reads again if the file was replaced meanwhile, because the time was then another file's. */
  private static FileText withItsTime(Path file) throws IOException, DriverException {
    for (int tries = 1; ; tries++) {
      BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
      if (!found.isRegularFile()) {
        throw DriverException.permanentError(file + ": not a regular file (check positions.path)");
      }
      byte[] bytes = bytes(file);
      if (tries == TRIES_MAX || stamp(found).equals(stamp(file))) {
        return new FileText(bytes, found.lastModifiedTime().toInstant());
      }
    }
  }

  /** Changes when the file is written or replaced. */
  static String stamp(Path file) throws IOException {
    return stamp(Files.readAttributes(file, BasicFileAttributes.class));
  }

  private static String stamp(BasicFileAttributes file) {
    return file.fileKey() + " " + file.lastModifiedTime() + " " + file.size();
  }

  private static byte[] bytes(Path file) throws IOException, DriverException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(BYTES_MAX + 1);
      if (bytes.length > BYTES_MAX) {
        throw DriverException.permanentError(
            file + ": larger than 8 MiB (expected: one line per position)");
      }
      return bytes;
    }
  }

  private void scan(Path file) throws IOException, DriverException {
    char[] buffer = new char[8192];
    try (Reader text = open()) {
      for (int read = text.read(buffer); read > 0; read = text.read(buffer)) {
        for (int i = 0; i < read; i++) {
          char letter = buffer[i];
          if (letter == '\0') {
            throw DriverException.permanentError(
                file
                    + ": holds NUL characters, like UTF-16 without a byte order mark (save it as UTF-8)");
          }
          if (!CharMatcher.whitespace().matches(letter)) {
            first = first == '\0' ? letter : first;
            last = letter;
          }
          endsLine = letter == '\n' || letter == '\r';
        }
      }
    }
  }

  /** The text from its beginning, without the mark. */
  BufferedReader open() {
    BufferedReader text =
        new BufferedReader(new InputStreamReader(new ByteArrayInputStream(bytes), charset(bytes)));
    try {
      text.mark(1);
      if (text.read() != MARK) {
        text.reset();
      }
      return text;
    } catch (IOException e) {
      throw new UncheckedIOException("reading from memory", e);
    }
  }

  Instant changedAt() {
    return changedAt;
  }

  private static Charset charset(byte[] bytes) {
    int first = bytes.length < 2 ? 0 : ((bytes[0] & 0xff) << 8) | (bytes[1] & 0xff);
    return switch (first) {
      case 0xfffe -> StandardCharsets.UTF_16LE;
      case 0xfeff -> StandardCharsets.UTF_16BE;
      default -> StandardCharsets.UTF_8;
    };
  }

  /** The first character that is not white space; NUL if there is none. */
  char first() {
    return first;
  }

  /** Whether the file has a proper end; one that is still being written usually has not. */
  boolean ends() {
    return switch (first) {
      case '[' -> last == ']';
      case '{' -> last == '}';
      case '<' -> last == '>';
      case '\0' -> false;
      default -> endsLine;
    };
  }
}
