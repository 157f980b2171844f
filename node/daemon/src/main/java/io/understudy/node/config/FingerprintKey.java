package io.understudy.node.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import io.understudy.node.core.login.HeldSecret;
import io.understudy.node.core.login.SecretFingerprint;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Secret;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/** The key with which nodes compare the secrets of a gateway. No other host has it. */
final class FingerprintKey {
  /** Its file is next to the node's key for the API. */
  static final String FILE = "fingerprint.key";

  /** A guessable key would allow testing passwords against the records. */
  private static final int LENGTH_MIN = 32;

  private static final int DIGITS = 32;

  private final HashFunction hmac;
  private final GatewayId gateway;

  private FingerprintKey(String key, GatewayId gateway) {
    this.hmac = Hashing.hmacSha256(key.getBytes(UTF_8));
    this.gateway = gateway;
  }

  /** Empty without a usable key: the node then compares nothing. */
  static Optional<FingerprintKey> read(Path file, GatewayId gateway) {
    try (Secret key = SecretFile.read(file)) {
      return Optional.of(key.reveal())
          .filter(text -> text.length() >= LENGTH_MIN)
          .map(text -> new FingerprintKey(text, gateway));
    } catch (DriverException _) {
      return Optional.empty();
    }
  }

  SecretFingerprint fingerprint(HeldSecret.Kind kind, Secret value, Instant storedAt) {
    String series = kind.name().toLowerCase(Locale.ROOT) + "/" + digest("series");
    return new SecretFingerprint(
        series,
        digest(series + "\n" + gateway + "\n" + value.reveal()),
        storedAt,
        /* accepted= */ false);
  }

  long seal(String text) {
    return hmac.hashString("seal\n" + gateway + "\n" + text, UTF_8).asLong();
  }

  private String digest(String text) {
    return hmac.hashString(text, UTF_8).toString().substring(0, DIGITS);
  }
}
