package io.understudy.node.config;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.node.spi.DriverException;
import io.understudy.node.tls.Reloaded;
import io.understudy.settings.Format;
import io.understudy.settings.SavedText;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The list of revoked certificates: one serial number per line in hexadecimal digits, as openssl
 * prints it, with or without {@code serial=} and colons. What follows a {@code #} is a comment. A
 * list that cannot be read whole is not used at all, since a caller that it would have refused
 * might get in.
 */
final class RevokedFile {
  private static final int BYTES_MAX = 1 << 20;

  /** RFC 5280 allows twenty octets. */
  private static final int DIGITS_MAX = 40;

  private static final Pattern SERIAL =
      Pattern.compile(
          "(?:serial=)?([0-9a-f]{1,40}|[0-9a-f]{2}(?::[0-9a-f]{2}){0,19})",
          Pattern.CASE_INSENSITIVE);

  private RevokedFile() {}

  /** The list in effect, now and whenever the file changes. */
  static Reloaded<ImmutableSet<BigInteger>> reloaded(Path file) throws DriverException {
    return Reloaded.of(
        "revoked", ImmutableList.of(file), () -> FileReading.orFail(() -> read(file)));
  }

  @CanIgnoreReturnValue // Callers that only check ignore it.
  static ImmutableSet<BigInteger> read(Path file) throws Format.Rejected {
    ImmutableSet.Builder<BigInteger> serials = ImmutableSet.builder();
    List<String> lines = text(file).lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      int comment = line.indexOf('#');
      String serial = (comment < 0 ? line : line.substring(0, comment)).strip();
      if (!serial.isEmpty()) {
        serials.add(serial(file, i + 1, serial));
      }
    }
    return serials.build();
  }

  private static BigInteger serial(Path file, int line, String text) throws Format.Rejected {
    Matcher serial = SERIAL.matcher(text);
    if (!serial.matches()) {
      throw new Format.Rejected(
          "%s: line %d: '%s' (expected: the serial number of a certificate, 1 to %d hexadecimal digits, or a # comment)"
              .formatted(file, line, shown(text), DIGITS_MAX));
    }
    return new BigInteger(serial.group(1).replace(":", ""), 16);
  }

  private static String shown(String text) {
    String printable = CharMatcher.inRange(' ', '~').negate().replaceFrom(text, '?');
    return printable.length() > DIGITS_MAX ? printable.substring(0, DIGITS_MAX) + "…" : printable;
  }

  private static String text(Path file) throws Format.Rejected {
    if (!Files.isRegularFile(file)) {
      throw new Format.Rejected(
          file + ": no such file (create it, empty as long as no certificate is revoked)");
    }
    try {
      if (Files.size(file) > BYTES_MAX) {
        throw new Format.Rejected("is larger than 1 MiB (expected: one serial number per line)");
      }
      return SavedText.of(Files.readAllBytes(file));
    } catch (Format.Rejected e) {
      throw new Format.Rejected(file + ": " + e.sentence());
    } catch (IOException e) {
      throw new Format.Rejected(
          file
              + ": cannot be read by user "
              + SecretFile.user()
              + " (run: chmod 644 "
              + file
              + ")");
    }
  }
}
