package io.understudy.node.core.login;

import com.google.errorprone.annotations.Immutable;
import java.time.Instant;

/**
 * One value of a secret, in a form that may be published. The fingerprint is made with a key that
 * only nodes have, so it gives a reader of the records no way to test a guess.
 *
 * @param series names the secret and that key; only fingerprints of one series can be compared
 * @param storedAt when an operator stored the value
 * @param accepted a login with it has succeeded
 */
@Immutable
public record SecretFingerprint(
    String series, String fingerprint, Instant storedAt, boolean accepted) {
  SecretFingerprint asAccepted() {
    return new SecretFingerprint(series, fingerprint, storedAt, true);
  }
}
