package io.understudy.node.core.login;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The secrets that one node would submit for a gateway, and how they compare with the ledger.
 *
 * <p>The ledger records the newest value of each secret. A node with the same value is never
 * behind, whenever it got it. Between two different values, the one that was last stored, or last
 * accepted by IBKR, is newer.
 */
@Immutable
public record HeldSecrets(ImmutableList<HeldSecret> all) {
  public static final HeldSecrets NONE = new HeldSecrets(ImmutableList.of());

  /**
   * A time further ahead is from a wrong clock. It would outrank every correction, so it decides
   * nothing.
   */
  private static final Duration AHEAD_MAX = Duration.ofMinutes(1);

  /** Why this node must not log in, with the remedy; empty if its secrets are the newest. */
  public Optional<String> outdated(LoginLedger ledger, NodeId self, Instant now) {
    for (HeldSecret secret : all) {
      String words = secret.kind().words();
      if (secret.superseded()) {
        return Optional.of(
            "the %s was changed on %s after the daemon had read it: there, %s"
                .formatted(words, self, secret.remedy()));
      }
      Optional<SecretFingerprint> newer =
          secret
              .fingerprint()
              .flatMap(own -> rival(ledger, own, now).filter(m -> !outranks(own, m, ledger, self)));
      if (newer.isPresent()) {
        return Optional.of(
            "the %s on %s is not the one that another node got at %s: on %s, %s"
                .formatted(
                    words,
                    self,
                    newer.orElseThrow().storedAt().truncatedTo(ChronoUnit.SECONDS),
                    self,
                    secret.remedy()));
      }
    }
    return Optional.empty();
  }

  /** The ledger with the fingerprints of those values of this node that are the newest. */
  public LoginLedger markedIn(LoginLedger ledger, NodeId self, Instant now) {
    LoginLedger marked = ledger;
    for (HeldSecret secret : all) {
      Optional<SecretFingerprint> news =
          secret
              .fingerprint()
              .filter(own -> isCredible(own.storedAt(), now))
              .flatMap(own -> news(own, ledger, self, now));
      if (news.isPresent()) {
        marked = marked.withSecret(news.orElseThrow());
      }
    }
    return marked;
  }

  /** Whether logins use keys. IBKR locks nobody because it failed to serve those. */
  public boolean usesKeys() {
    return all.stream().anyMatch(secret -> secret.kind() == HeldSecret.Kind.KEYS);
  }

  /** Whether no login has succeeded, on any node, since this username and password were stored. */
  public boolean passwordNeverWorked(LoginLedger ledger) {
    if (all.stream().noneMatch(secret -> secret.kind() == HeldSecret.Kind.PASSWORD)) {
      return false;
    }
    Instant since =
        all.stream()
            .filter(
                s -> s.kind() == HeldSecret.Kind.USERNAME || s.kind() == HeldSecret.Kind.PASSWORD)
            .filter(secret ->
                fingerprintOf(secret, ledger).filter(SecretFingerprint::accepted).isEmpty())
            .flatMap(secret -> firstStored(secret, ledger).stream())
            .reduce(Instant.MIN, Comparators::max);
    return ledger.lastSuccess().filter(success -> success.isAfter(since)).isEmpty();
  }

  /** Storing the same value again, here or on another node, does not make it a new one. */
  private static Optional<Instant> firstStored(HeldSecret secret, LoginLedger ledger) {
    return Stream.concat(
            secret.storedAt().stream(),
            fingerprintOf(secret, ledger).map(SecretFingerprint::storedAt).stream())
        .min(Instant::compareTo);
  }

  /** The ledger's fingerprint, if it is of the same value. */
  private static Optional<SecretFingerprint> fingerprintOf(HeldSecret secret, LoginLedger ledger) {
    return secret
        .fingerprint()
        .flatMap(own ->
            ledger
                .secret(own.series())
                .filter(known -> known.fingerprint().equals(own.fingerprint())));
  }

  /** What the ledger does not yet say about this node's value. */
  private static Optional<SecretFingerprint> news(
      SecretFingerprint own, LoginLedger ledger, NodeId self, Instant now) {
    SecretFingerprint known = ledger.secret(own.series()).orElse(null);
    if (known == null) {
      return Optional.of(own);
    }
    if (known.fingerprint().equals(own.fingerprint())) {
      return !known.accepted() && loggedInLast(self, ledger, own.storedAt())
          ? Optional.of(known.asAccepted())
          : Optional.empty();
    }
    return rival(ledger, own, now)
        .filter(rival -> outranks(own, rival, ledger, self))
        .map(_ -> own);
  }

  /** The ledger's fingerprint, if it is of another value. */
  private static Optional<SecretFingerprint> rival(
      LoginLedger ledger, SecretFingerprint own, Instant now) {
    return ledger
        .secret(own.series())
        .filter(known -> !known.fingerprint().equals(own.fingerprint()))
        .filter(known -> isCredible(knownUntil(known, ledger), now));
  }

  /**
   * The second case is an upgrade: the node that logs in every day has the right password, even if
   * its standby got another one later.
   */
  private static boolean outranks(
      SecretFingerprint own, SecretFingerprint rival, LoginLedger ledger, NodeId self) {
    return own.storedAt().isAfter(knownUntil(rival, ledger))
        || (!rival.accepted()
            && loggedInLast(self, ledger, Comparators.max(own.storedAt(), rival.storedAt())));
  }

  private static Instant knownUntil(SecretFingerprint fingerprint, LoginLedger ledger) {
    return Comparators.max(fingerprint.storedAt(), ledger.lastSuccess().orElse(Instant.MIN));
  }

  /** Whether the last successful login was from that node, and after that time. */
  private static boolean loggedInLast(NodeId node, LoginLedger ledger, Instant after) {
    return ledger.lastSuccess().filter(after::isBefore).isPresent()
        && ledger.lastLogin(node).equals(ledger.lastSuccess());
  }

  private static boolean isCredible(Instant time, Instant now) {
    return time.isBefore(now.plus(AHEAD_MAX));
  }
}
