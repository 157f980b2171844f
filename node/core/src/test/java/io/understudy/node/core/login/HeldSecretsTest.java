package io.understudy.node.core.login;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Histories of two nodes, one event a second. {@code a=X}: the password X is stored on a. {@code
 * a=X@0}: the same, in a file of that second. {@code a!}: a logs in. {@code a~X}: X is stored on a,
 * whose version knows no marks. {@code drop}: such a version writes the ledger.
 */
class HeldSecretsTest {
  private static final Instant BEGIN = Instant.parse("2026-03-02T10:00:00Z");
  private static final NodeId A = new NodeId("a");

  private final Map<String, HeldSecrets> nodes = new TreeMap<>();
  private LoginLedger ledger = LoginLedger.EMPTY;
  private Instant now = BEGIN;

  private static HeldSecrets password(String series, String value, Instant at) {
    return new HeldSecrets(
        ImmutableList.of(
            new HeldSecret(
                HeldSecret.Kind.PASSWORD,
                Optional.of(at),
                Optional.of(new SecretFingerprint(series, value, at, false)),
                false,
                "store it")));
  }

  private void play(String history) {
    for (String event : Splitter.on(' ').split(history)) {
      now = now.plusSeconds(1);
      String node = event.substring(0, 1);
      if (event.equals("drop")) {
        ledger =
            new LoginLedger(
                ledger.attempts(),
                ledger.steps(),
                ledger.lockedUntil(),
                ledger.lockReason(),
                ledger.lastSuccess(),
                ledger.logins(),
                ImmutableList.of());
      } else if (event.endsWith("!")) {
        String id = now.toString();
        ledger =
            ledger
                .withAttempt(
                    new LoginAttempt(
                        id, new NodeId(node), new Epoch(1), now, LoginAttempt.Verdict.OPEN))
                .withVerdict(id, LoginAttempt.Verdict.SUCCEEDED, now);
      } else if (event.charAt(1) == '=') {
        Instant at =
            event.contains("@") ? BEGIN.plusSeconds(Long.parseLong(event.substring(4))) : now;
        nodes.put(node, password("password/key", event.substring(2, 3), at));
      }
      markUntilAtRest();
    }
  }

  private void markUntilAtRest() {
    for (int round = 0; round < 4; round++) {
      nodes.forEach((node, held) -> ledger = held.markedIn(ledger, new NodeId(node), now));
    }
    nodes.forEach((node, held) ->
        assertThat(held.markedIn(ledger, new NodeId(node), now)).as("at rest").isEqualTo(ledger));
  }

  private List<String> outdated() {
    return nodes.entrySet().stream()
        .filter(
            node -> node.getValue().outdated(ledger, new NodeId(node.getKey()), now).isPresent())
        .map(Map.Entry::getKey)
        .toList();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the same value at different times,      a=X a! b=X,                       ''",
    "corrected on the leader,                a=X b=X a! a=Y,                   b",
    "corrected on the standby,               a=X b=X a! b=Y,                   a",
    "corrected on both,                      a=X b=X a! a=Y b=Y,               ''",
    "corrected on one that then logs in,     a=X b=X b! a=Y a!,                b",
    "a typing error is taken back,           a=X b=X a! b=Y b=X,               ''",
    "a typing error is overruled,            a=X b=X a! b=Y a=X,               b",
    "a reinstall,                            a=X b=X a! b=X,                   ''",
    "restored with the present value,        a=X b=X a! a=X@0,                 ''",
    "restored with a former value,           a=X b=X a=Y b=Y a! a=X@1,         a",
    "an upgrade,                             a~X b~X a! b=X@2 a=X@1,           ''",
    "an upgrade reveals a wrong standby,     a~X b~Y a! b=Y@2 a=X@1,           b",
    "the same in the other order,            a~X b~Y a! a=X@1 b=Y@2,           b",
    "marks were dropped,                     a=X b=X a! b=Y drop,              a",
    "a file from the future decides nothing, a=X b=X a! b=Y@9999,              ''",
    "files of the same moment,               a=X@1 b=Y@1,                      b",
  })
  void theNodeWithTheOlderValueIsOutdated(String name, String history, String expected) {
    play(history);

    assertThat(String.join("", outdated())).as(name).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a new cluster,                     a=X b=X,          true",
    "it has worked here,                a=X a!,           false",
    "it has worked on another node,     a=X b=X b!,       false",
    "this node got it after that,       b=X b! a=X,       false",
    "it was stored again,               a=X a! a=X,       false",
    "a standby got it before an upgrade, b~X b! a=X b=X@1, false",
    "a typing error was taken back,     b=X b! a=Y a=X,   false",
    "only its predecessor has worked,   a=X a! a=Y,       true",
    "it has worked before an upgrade,   a~X b~X b! a=X@1, false",
    "it did not work before an upgrade, a~X a=X@1,        true",
  })
  void aPasswordHasWorkedWhenALoginSucceededAfterItWasStored(
      String name, String history, boolean never) {
    play(history);

    assertThat(nodes.getOrDefault("a", HeldSecrets.NONE).passwordNeverWorked(ledger))
        .as(name)
        .isEqualTo(never);
  }

  @Test
  void marksUnderAnotherKeyAreNotCompared() {
    play("b=Y");
    HeldSecrets rotated = password("password/next key", "X", BEGIN);

    assertThat(rotated.outdated(ledger, A, now)).isEmpty();
    assertThat(rotated.markedIn(ledger, A, now).secrets()).hasSize(2);
  }

  @Test
  void aSecretThatWasChangedBehindTheDaemonIsOutdated() {
    HeldSecrets held =
        new HeldSecrets(
            ImmutableList.of(
                new HeldSecret(
                    HeldSecret.Kind.TOTP, Optional.empty(), Optional.empty(), true, "store it")));

    assertThat(held.outdated(ledger, A, now))
        .contains("the TOTP secret was changed on a after the daemon had read it: there, store it");
  }
}
