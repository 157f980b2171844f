package io.understudy.node.core.login;

import com.google.errorprone.annotations.Immutable;
import java.time.Instant;

/**
 * One value of a secret, in a form that may be published. The fingerprint is made with a key that
 * only nodes have, so it gives a reader of the records no way to test a guess.
 *
 * @param series names the secret and that key; only marks of one series can be compared
 * @param storedAt when an operator stored the value
 * @param accepted a login with it has succeeded
 */
@Immutable
public record SecretMark(String series, String fingerprint, Instant storedAt, boolean accepted) {
  SecretMark asAccepted() {
    return new SecretMark(series, fingerprint, storedAt, true);
  }
}
