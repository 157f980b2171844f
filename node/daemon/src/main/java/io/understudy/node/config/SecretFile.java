package io.understudy.node.config;

import com.google.common.base.CharMatcher;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Secret;
import io.understudy.settings.Format;
import io.understudy.settings.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * A file that holds one secret. It is refused unless its owner is this user or root, and neither
 * group nor others have any access. A credential that systemd passes may show access of its group,
 * see {@link CredentialsDirectory}.
 */
public final class SecretFile {
  private static final long BYTES_MAX = 1 << 20;

  /** Other blanks may belong to a password. */
  private static final CharMatcher LINE_END = CharMatcher.anyOf("\r\n");

  private SecretFile() {}

  /** Converts a text, or refuses it with a sentence that lacks its subject, the file. */
  interface Rule<T, R> {
    R apply(T from) throws Format.Rejected;
  }

  /**
   * Reads the one line of a file, with the blanks around it.
   *
   * @throws DriverException permanent, with one sentence that names file and remedy, never the
   *     contents
   */
  public static Secret read(Path file) throws DriverException {
    return secret(file, TypedLine::secret);
  }

  /** Reads a user name of IBKR's as it is typed; otherwise like {@link #read}. */
  public static Secret readUsername(Path file) throws DriverException {
    return secret(file, TypedLine::username);
  }

  /** Reads all lines of a file, but for line ends at its end; otherwise like {@link #read}. */
  public static Secret readText(Path file) throws DriverException {
    return secret(file, text -> text);
  }

  private static Secret secret(Path file, Rule<String, String> rule) throws DriverException {
    return FileReading.orFail(() -> new Secret(checked(file, rule).toCharArray()));
  }

  /** The text of the file, converted by a rule. */
  static <R> R checked(Path file, Rule<String, R> rule) throws Format.Rejected {
    return about(file, checkedText(file), rule);
  }

  private static <T, R> R about(Path file, T from, Rule<T, R> rule) throws Format.Rejected {
    try {
      return rule.apply(from);
    } catch (Format.Rejected e) {
      throw new Format.Rejected(file + ": " + e.sentence());
    }
  }

  /** Without a byte-order mark and empty lines at the end; the sentence lacks its subject. */
  static String text(byte[] saved) throws Format.Rejected {
    String text = SavedText.of(saved);
    if (text.isBlank()) {
      throw new Format.Rejected("empty (expected: one secret)");
    }
    int end = LINE_END.indexIn(text, CharMatcher.whitespace().trimTrailingFrom(text).length());
    return end < 0 ? text : text.substring(0, end);
  }

  @CanIgnoreReturnValue // Callers that only check ignore it.
  static String checkedText(Path file) throws Format.Rejected {
    Path current =
        InstalledSecret.of(file, System.getenv()).map(InstalledSecret::current).orElse(file);
    return checkedText(current, CredentialsDirectory.ofProcess());
  }

  @CanIgnoreReturnValue // Callers that only check ignore it.
  static String checkedText(Path file, CredentialsDirectory credentials) throws Format.Rejected {
    try {
      if (!Files.isRegularFile(file)) {
        throw new Format.Rejected(
            "%s: no such file (%s)"
                .formatted(file, credentials.remedy(file).orElse("create it with mode 600")));
      }
      checkAccess(file, credentials);
      if (!Files.isReadable(file)) {
        throw new Format.Rejected(denied(file, "readable"));
      }
      if (Files.size(file) > BYTES_MAX) {
        throw new Format.Rejected(file + ": larger than 1 MiB (expected: one secret)");
      }
      return about(file, Files.readAllBytes(file), SecretFile::text);
    } catch (IOException e) {
      throw new Format.Rejected(file + ": cannot be read (check the file and its directory)");
    }
  }

  /** Refuses a file that other users can read or write. */
  static void checkAccess(Path file) throws IOException, Format.Rejected {
    checkAccess(file, CredentialsDirectory.ofProcess());
  }

  private static void checkAccess(Path file, CredentialsDirectory credentials)
      throws IOException, Format.Rejected {
    Map<String, Object> attributes = Files.readAttributes(file, "unix:uid,permissions");
    Object owner = attributes.get("uid");
    if (!Integer.valueOf(0).equals(owner)
        && !Files.getAttribute(processSelf(), "unix:uid").equals(owner)) {
      throw new Format.Rejected(
          "%s: owned by another user (%s)"
              .formatted(
                  file,
                  credentials
                      .remedy(file)
                      .orElse(
                          "run this as the daemon's user; if that is "
                              + user()
                              + ", run: chown "
                              + user()
                              + " "
                              + file)));
    }
    Set<PosixFilePermission> permissions = EnumSet.copyOf(Files.getPosixFilePermissions(file));
    if (credentials.holds(file)) {
      credentials.checkAccess();
      permissions.remove(PosixFilePermission.GROUP_READ);
    }
    if (PrivateDirectory.sharesAccess(permissions)) {
      throw new Format.Rejected(
          "%s: readable or writable by other users (%s)"
              .formatted(file, credentials.remedy(file).orElse("run: chmod 600 " + file)));
    }
  }

  static Path processSelf() {
    return Path.of("/proc/self");
  }

  static String user() {
    return System.getProperty("user.name", "the daemon's user");
  }

  /** Says that the path is not readable or writable by this user, and how to fix that. */
  static String denied(Path path, String access) {
    return "%1$s: not %2$s by user %3$s (run: chown %3$s %1$s)".formatted(path, access, user());
  }
}
