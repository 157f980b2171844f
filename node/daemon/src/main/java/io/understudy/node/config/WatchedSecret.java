package io.understudy.node.config;

import io.understudy.node.core.login.HeldSecret;
import io.understudy.node.core.login.SecretFingerprint;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Secret;
import io.understudy.node.spi.SecretSource;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** The file of one secret that logins submit, followed from the daemon's start. Any thread. */
final class WatchedSecret {
  private final HeldSecret.Kind kind;
  private final Path file;
  private final SecretSource value;
  private final boolean copiedBySystemd;
  private final Optional<InstalledSecret> installed;

  /** When the value in systemd's copy was stored, if that is known. */
  private final Optional<Instant> storedAtStart;

  /** The stored file was changed between systemd's copy and the daemon's first check. */
  private final boolean missedAtStart;

  /**
   * @param value in one form for all ways to write it
   */
  WatchedSecret(
      HeldSecret.Kind kind, Path file, SecretSource value, Map<String, String> environment) {
    this.kind = kind;
    this.file = file;
    this.value = value;
    copiedBySystemd = CredentialsDirectory.of(environment).holds(file);
    installed = InstalledSecret.of(file, environment);
    Optional<Instant> stored = installed.flatMap(InstalledSecret::storedAt);
    Instant copied = InstalledSecret.changedAt(file).orElse(Instant.MAX);
    // A time in the future is from a wrong clock, and no restart would get past it.
    missedAtStart =
        stored.filter(at -> at.isAfter(copied) && !at.isAfter(Instant.now())).isPresent();
    storedAtStart = stored.filter(_ -> !missedAtStart);
  }

  HeldSecret check(Optional<FingerprintKey> key) {
    Optional<Instant> storedAt = storedAt();
    Optional<SecretFingerprint> fingerprint =
        key.flatMap(with -> storedAt.flatMap(at -> fingerprint(with, at)))
            // If the file were replaced meanwhile, the new value would get the old time.
            .filter(_ -> storedAt.equals(storedAt()));
    boolean superseded =
        installed
            .flatMap(InstalledSecret::storedAt)
            .map(now -> storedAt.map(held -> !held.equals(now)).orElse(missedAtStart))
            .orElse(false);
    return new HeldSecret(kind, storedAt, fingerprint, superseded, remedy());
  }

  private Optional<Instant> storedAt() {
    return copiedBySystemd
        ? installed.flatMap(i -> InstalledSecret.changedAt(i.renewed())).or(() -> storedAtStart)
        : InstalledSecret.changedAt(file);
  }

  /** What cannot be read is reported when a login is prepared. */
  private Optional<SecretFingerprint> fingerprint(FingerprintKey key, Instant storedAt) {
    try (Secret secret = value.read()) {
      return Optional.of(key.fingerprint(kind, secret, storedAt));
    } catch (DriverException _) {
      return Optional.empty();
    }
  }

  private String remedy() {
    if (installed.isPresent()) {
      return "run 'sudo understudy secret set " + file.getFileName() + "'";
    }
    if (copiedBySystemd) {
      return "correct the credential " + file.getFileName() + " and restart the daemon";
    }
    return InstalledSecret.isOfBundle(file)
        ? "run 'understudy secret set " + file.getFileName() + " --folder' on the folder of secrets"
        : "correct " + file;
  }
}
