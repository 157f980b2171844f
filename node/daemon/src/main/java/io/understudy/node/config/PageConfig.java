package io.understudy.node.config;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Secret;
import io.understudy.node.tls.Reloaded;
import io.understudy.settings.Format;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The status page.
 *
 * @param viewerTokenFile holds the token of viewers without a certificate; the file may come and go
 *     while the daemon runs, and without it only certificates give access
 */
@Immutable
@SuppressWarnings("Immutable") // Path is immutable in the JDK's default file system.
public record PageConfig(HostAndPort listen, Optional<Path> viewerTokenFile) {
  /** A shorter token could be guessed. */
  static final int TOKEN_LENGTH_MIN = 24;

  /** Where browsers find it. A page that listens on all addresses has the host of the API. */
  public HostAndPort advertised(HostAndPort api) {
    return Listeners.wildcard(listen.getHost())
        ? HostAndPort.fromParts(api.getHost(), listen.getPort())
        : listen;
  }

  /** The token, now and whenever the file changes. */
  public Reloaded<Optional<Secret>> viewerToken() throws DriverException {
    return Reloaded.of(
        "viewer-token",
        viewerTokenFile.map(ImmutableList::of).orElseGet(ImmutableList::of),
        () -> viewerTokenFile.isPresent() ? read(viewerTokenFile.get()) : Optional.empty());
  }

  private static Optional<Secret> read(Path file) throws DriverException {
    try {
      check(file);
    } catch (Format.Rejected e) {
      throw DriverException.permanentError(e.sentence());
    }
    return Files.exists(file) ? Optional.of(SecretFile.read(file)) : Optional.empty();
  }

  /** Refuses a token that is too short to be safe. The file may be absent. */
  static void check(Path file) throws Format.Rejected {
    if (Files.exists(file)
        && SecretFile.checked(file, TypedLine::secret).length() < TOKEN_LENGTH_MIN) {
      throw new Format.Rejected(
          "%s: shorter than %d characters (make one with: openssl rand -base64 33)"
              .formatted(file, TOKEN_LENGTH_MIN));
    }
  }
}
