package io.understudy.node.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The places of a secret on a host that a bundle has installed; {@code secrets.sh} writes them.
 *
 * <p>The stored file is root's: the daemon sees only when it was changed. systemd copies it when
 * the daemon starts, and never again. So {@code understudy secret set} leaves a second copy for
 * this run of the daemon, with the time of the stored file.
 *
 * @param stored without the ending of its sealed form
 * @param atStart systemd's copy, which the configuration names
 * @param renewed the second copy, if there is one
 */
record InstalledSecret(Path stored, Path atStart, Path renewed) {
  private static final Path HANDED_OVER = Path.of("run/credentials/understudyd.service");

  /** Empty unless systemd has passed the file to the unit of a bundle. */
  static Optional<InstalledSecret> of(Path file, Map<String, String> environment) {
    String run = environment.get("INVOCATION_ID");
    if (run == null || !isOfBundle(file) || !CredentialsDirectory.of(environment).holds(file)) {
      return Optional.empty();
    }
    Path root = file.resolve("../../../..").normalize();
    Path name = file.getFileName();
    return Optional.of(
        new InstalledSecret(
            root.resolve("etc/understudy/credentials").resolve(name),
            file,
            root.resolve("run/understudy-secrets").resolve(run + "." + name)));
  }

  /** Whether a bundle's configuration names the file, on a host or in a container. */
  static boolean isOfBundle(Path file) {
    return file.endsWith(HANDED_OVER.resolve(file.getFileName()));
  }

  /** The newest copy. */
  Path current() {
    return Files.exists(renewed) ? renewed : atStart;
  }

  /** Empty if the daemon may not read the folder. */
  Optional<Instant> storedAt() {
    return changedAt(stored.resolveSibling(stored.getFileName() + ".cred"))
        .or(() -> changedAt(stored));
  }

  static Optional<Instant> changedAt(Path file) {
    try {
      return Optional.of(Files.getLastModifiedTime(file).toInstant());
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
