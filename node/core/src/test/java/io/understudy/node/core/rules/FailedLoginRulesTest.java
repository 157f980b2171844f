package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Logins that IBKR accepted or refused in a way that needs more than another try. */
class FailedLoginRulesTest {
  private static final Duration LOCK = Duration.ofSeconds(30);

  private OneNode node;

  @BeforeEach
  void begin() throws DriverException {
    node = OneNode.begun(new FakeEnsemble(ImmutableList.of(OneNode.LIVE)), SecondFactorKind.TOTP);
    node.logsIn();
  }

  @Test
  void aSessionThatALoginTookBackIsLeftAloneTheNextTime() {
    node.loginEnds(LoginResult.Kind.SESSION_RETAKEN);
    assertThat(node.phase()).isEqualTo(Phase.VERIFYING);
    assertThat(node.cell().reason().is(ReasonCode.COMPETING_SESSION)).isTrue();

    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.waits(Duration.ofSeconds(1));
    assertThat(node.phase()).isEqualTo(Phase.RECONCILING);
    node.gatewayIs(ProcessState.LISTENING, SessionState.COMPETING);
    node.waits(Duration.ofSeconds(4));
    assertThat(node.cell().yielding()).isPresent();
  }

  /** IBKR's lock ends at a time, or an operator ends it. */
  private void isLocked() {
    node.loginEnds(
        new LoginResult(
            LoginResult.Kind.LOCKED_OUT, "locked", Optional.of(node.now().wall().plus(LOCK))));
    node.waits(Duration.ofSeconds(1));
    assertThat(node.phase()).isEqualTo(Phase.NEEDS_OPERATOR);
    node.ends(Effect.FenceGateway.class);
    var _ = node.transcript();
  }

  @Test
  void noOperatorHasActedWhenALockEnds() {
    isLocked();
    node.waits(LOCK);
    assertThat(node.transcript())
        .contains("NEEDS_OPERATOR -> LOGGING_IN: the lock on logins has ended; logging in again");
  }

  @Test
  void aLockWithoutAnEndKeepsTheNextLeaderFromLoggingIn() throws DriverException {
    node.loginEnds(LoginResult.of(LoginResult.Kind.LOCKED_OUT, "Your password has expired"));
    node.waits(Duration.ofSeconds(1));
    OneNode next =
        OneNode.begun(new FakeEnsemble(ImmutableList.of(OneNode.LIVE)), SecondFactorKind.TOTP);
    next.standsBy();
    next.remembers(node.records().ledger().value());
    next.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);

    for (OneNode leader : ImmutableList.of(node, next)) {
      leader.runsPrograms(Duration.ofMinutes(1));
      assertThat(leader.asks(Effect.Login.class)).isFalse();
      assertThat(leader.phase()).isEqualTo(Phase.NEEDS_OPERATOR);
      assertThat(leader.record().reason().sentence()).contains("Your password has expired");
    }
  }

  @Test
  void anOperatorWhoUnlocksHasActed() throws DriverException {
    isLocked();
    LoginLedger unlocked = node.records().ledger().value().unlocked(Optional.empty());
    node.remembers(unlocked);
    node.waits(Duration.ofSeconds(2));
    assertThat(node.transcript())
        .contains("NEEDS_OPERATOR -> LOGGING_IN: an operator has acted; logging in again");
  }
}
