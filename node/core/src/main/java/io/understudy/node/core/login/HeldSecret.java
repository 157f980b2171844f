package io.understudy.node.core.login;

import com.google.errorprone.annotations.Immutable;
import java.time.Instant;
import java.util.Optional;

/**
 * What a node knows about a secret that its logins submit.
 *
 * @param storedAt when an operator stored the value that it holds, if it can tell
 * @param fingerprint empty if the node cannot compare the value with that of other nodes
 * @param superseded another value may have been stored on this host, which the daemon cannot read
 * @param remedy how an operator corrects it on this node, as an imperative sentence without a full
 *     stop
 */
@Immutable
public record HeldSecret(
    Kind kind,
    Optional<Instant> storedAt,
    Optional<SecretFingerprint> fingerprint,
    boolean superseded,
    String remedy) {

  /** The secrets that IBKR judges. */
  public enum Kind {
    USERNAME("username"),
    PASSWORD("password"),
    TOTP("TOTP secret"),
    KEYS("key file");

    private final String words;

    Kind(String words) {
      this.words = words;
    }

    public String words() {
      return words;
    }
  }
}
