package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.rules.phases.SessionRules;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Logins that succeed, and sessions that are lost again soon. */
final class LoginsInVainTest {
  private final FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
  private OneNode node = begun();

  private OneNode begun() {
    try {
      return OneNode.begun(ensemble, SecondFactorKind.NONE);
    } catch (DriverException e) {
      throw new AssertionError(e);
    }
  }

  @BeforeEach
  void serve() {
    node.serves();
  }

  /** The gateway program ends, and the next one is ready for a login. */
  private void losesItsSession() {
    node.gatewayIs(ProcessState.STOPPED, SessionState.LOGGED_OUT);
    node.waits(Duration.ofSeconds(3));
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.ends(Effect.StartGateway.class);
    node.waits(Duration.ofSeconds(1));
  }

  private void logsInAgain() {
    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.loginEnds(LoginResult.Kind.SUBMITTED);
    node.waits(Duration.ofMillis(500));
    node.compares();
    assertThat(node.phase()).isEqualTo(Phase.SERVING);
  }

  private void losesThreeSessions() {
    for (int i = 0; i < 2; i++) {
      losesItsSession();
      logsInAgain();
    }
    losesItsSession();
  }

  @Test
  void afterThreeLoginsWithoutAStableServiceTheNextOneWaitsForSeconds() {
    losesThreeSessions();

    assertThat(node.cell().reason().code()).isEqualTo("NoStableService");
    assertThat(node.cell().reason().sentence()).contains("; next login by 2026-");
    assertThat(node.asks(Effect.Login.class)).isFalse();

    node.waits(Duration.ofSeconds(6));
    logsInAgain();
  }

  /** A crash, an end of memory, a change of leader: the ledger remembers. */
  @Test
  void aNewLifeWaitsAsTheFormerOneDid() throws DriverException {
    losesThreeSessions();
    ensemble.expire(node.coordination().session().orElseThrow());
    node = begun();
    node.standsBy();
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.ends(Effect.StartGateway.class);
    assertThat(node.cell().reason().code()).isEqualTo("NoStableService");

    node.waits(Duration.ofSeconds(20));
    logsInAgain();
  }

  @Test
  void aMinuteOfServiceBeginsANewCount() {
    for (int i = 0; i < 5; i++) {
      node.waits(SessionRules.STABLE_AFTER.plus(OneNode.PROBE_INTERVAL));
      losesItsSession();
      assertThat(node.asks(Effect.Login.class)).isTrue();
      logsInAgain();
    }
  }

  @Test
  void whatAnOperatorEndsDoesNotCount() throws DriverException {
    for (int i = 0; i < 5; i++) {
      node.isOrdered(Directives.NONE.withLoggedOut(true));
      node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
      node.ends(Effect.Logout.class);
      node.waits(Duration.ofSeconds(1));
      assertThat(node.phase()).isEqualTo(Phase.STANDBY);
      node.isOrdered(Directives.NONE);
      node.waits(Duration.ofSeconds(1));
      node.ends(Effect.StartGateway.class);
      assertThat(node.asks(Effect.Login.class)).isTrue();
      logsInAgain();
    }
  }
}
