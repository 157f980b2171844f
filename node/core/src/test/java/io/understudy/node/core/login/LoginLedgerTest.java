package io.understudy.node.core.login;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LoginLedgerTest {
  private static final TotpStep STEP = new TotpStep(59_000_000);
  private static final Duration NEEDED = Duration.ofSeconds(8);

  @Test
  void aCodeMayBeSubmittedAtOnceInAStepThatNobodyUsed() {
    Instant now = STEP.begin().plusSeconds(22);

    assertThat(LoginLedger.EMPTY.codeUsableAt(now, NEEDED)).isEqualTo(now);
    assertThat(
            LoginLedger.EMPTY.withStep(new TotpStep(STEP.number() - 1)).codeUsableAt(now, NEEDED))
        .isEqualTo(now);
  }

  @Test
  void aStepThatIsNearlyOverIsLeftToPass() {
    assertThat(LoginLedger.EMPTY.codeUsableAt(STEP.begin().plusSeconds(23), NEEDED))
        .isEqualTo(STEP.next().begin());
  }

  @Test
  void aStepThatWasUsedIsLeftToPass() {
    assertThat(LoginLedger.EMPTY.withStep(STEP).codeUsableAt(STEP.begin(), NEEDED))
        .isEqualTo(STEP.next().begin());
  }

  @Test
  void aLaterStepOfAFasterClockIsLeftToPassToo() {
    assertThat(LoginLedger.EMPTY.withStep(STEP.next()).codeUsableAt(STEP.begin(), NEEDED))
        .isEqualTo(STEP.next().next().begin());
  }

  private static final NodeId A = new NodeId("a");
  private static final NodeId B = new NodeId("b");
  private static final Instant AT = Instant.parse("2026-03-02T10:00:00Z");

  private static LoginLedger loggedIn(LoginLedger ledger, String id, NodeId node, Instant at) {
    return ledger
        .withAttempt(new LoginAttempt(id, node, new Epoch(1), at, LoginAttempt.Verdict.OPEN))
        .withVerdict(id, LoginAttempt.Verdict.SUCCEEDED, at.plusSeconds(5));
  }

  @Test
  void eachNodesLastLoginIsKeptWhenItsAttemptIsForgotten() {
    LoginLedger ledger = loggedIn(LoginLedger.EMPTY, "b-1", B, AT);
    for (int day = 1; day <= 2 * LoginLedger.ATTEMPTS_MAX; day++) {
      ledger = loggedIn(ledger, "a-" + day, A, AT.plus(Duration.ofDays(day)));
    }

    assertThat(ledger.attempt("b-1")).isEmpty();
    assertThat(ledger.lastLogin(B)).contains(AT.plusSeconds(5));
    assertThat(ledger.lastLogin(new NodeId("c"))).isEmpty();
  }

  @Test
  void whatAVersionWithoutLoginsByNodeHasLeftIsLearntFromTheAttempts() {
    LoginLedger known = loggedIn(LoginLedger.EMPTY, "b-1", B, AT);
    LoginLedger ledger =
        new LoginLedger(
            known.attempts(),
            ImmutableList.of(),
            Optional.empty(),
            "",
            Optional.empty(),
            ImmutableList.of(),
            ImmutableList.of());

    assertThat(ledger.lastLogin(B)).contains(AT);
    for (int day = 1; day <= LoginLedger.ATTEMPTS_MAX; day++) {
      ledger = loggedIn(ledger, "a-" + day, A, AT.plus(Duration.ofDays(day)));
    }
    assertThat(ledger.attempt("b-1")).isEmpty();
    assertThat(ledger.lastLogin(B)).contains(AT);
  }

  @Test
  void anAddressWaitsForAPersonUntilALoginFromItSucceedsOrAnOperatorUnlocks() {
    LoginLedger waiting = loggedIn(LoginLedger.EMPTY, "b-1", B, AT).withUnconfirmed(B, AT);

    assertThat(waiting.unconfirmedSince(B)).contains(AT);
    assertThat(waiting.lastLogin(B)).contains(AT.plusSeconds(5));
    assertThat(loggedIn(waiting, "a-1", A, AT).unconfirmedSince(B)).contains(AT);
    assertThat(loggedIn(waiting, "b-2", B, AT).unconfirmedSince(B)).isEmpty();
    assertThat(waiting.unlocked(Optional.empty()).unconfirmedSince(B)).isEmpty();
  }
}
