package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.login.LoginPauses;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import io.understudy.testing.ComputeTier;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Between a login page that said success and a session: what IBKR does then, and how often. */
class VerifyingRulesTest {
  private OneNode node;

  @BeforeEach
  void begin() throws DriverException {
    node = OneNode.begun(new FakeEnsemble(ImmutableList.of(OneNode.LIVE)), SecondFactorKind.TOTP);
  }

  @Test
  void aSessionThatDoesNotComeByItselfIsAskedForWithoutCompeting() {
    node.logsIn();
    node.loginEnds(LoginResult.Kind.SUBMITTED);
    node.gatewayIs(ProcessState.LISTENING, SessionState.NOT_ESTABLISHED);
    node.waits(Stage.SessionWait.OPENING_PAUSE.minus(OneNode.PROBE_INTERVAL));
    assertThat(node.asks(Effect.ReopenSession.class)).isFalse();

    node.waits(OneNode.PROBE_INTERVAL.multipliedBy(2));
    assertThat(node.asked(Effect.ReopenSession.class).compete()).isFalse();
    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.ends(Effect.ReopenSession.class);
    node.waits(Duration.ofSeconds(1));
    assertThat(node.phase()).isEqualTo(Phase.RECONCILING);
  }

  @Test
  void anOpeningThatFailsIsNoReasonToLogInAgain() {
    node.logsIn();
    node.loginEnds(LoginResult.Kind.SUBMITTED);
    node.gatewayIs(ProcessState.LISTENING, SessionState.NOT_ESTABLISHED);
    node.waits(Stage.SessionWait.OPENING_PAUSE.plus(OneNode.PROBE_INTERVAL));
    node.fails(Effect.ReopenSession.class);
    node.waits(Duration.ofSeconds(5));

    assertThat(node.phase()).isEqualTo(Phase.VERIFYING);
    assertThat(node.asks(Effect.ReopenSession.class)).isFalse();
  }

  @Test
  void aSessionThatIsLostBeforeItsFirstProbeIsNoFailedLoginAndNoOutage() throws DriverException {
    node.logsIn();
    losesItsSessionAtOnce();

    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
    assertThat(LoginPauses.failuresOfTheDay(node.records().ledger().value(), node.now().wall()))
        .isEmpty();
    startsANewProgram();
    assertThat(node.asks(Effect.Login.class)).isTrue();
  }

  @Test
  void sessionsThatAreAllLostAtOnceAreFollowedByPauses() {
    node.logsIn();
    for (int logins = 0; logins < 10 && node.asks(Effect.Login.class); logins++) {
      losesItsSessionAtOnce();
      startsANewProgram();
    }

    assertThat(node.asks(Effect.Login.class)).isFalse();
    assertThat(node.record().reason().sentence()).contains("lost soon after their login");
  }

  private void losesItsSessionAtOnce() {
    node.gatewayIs(ProcessState.LISTENING, SessionState.NOT_ESTABLISHED);
    node.loginEnds(LoginResult.Kind.SUBMITTED);
    node.waits(Stage.SessionWait.OPENING_PAUSE.plus(OneNode.PROBE_INTERVAL));
    node.failsForGood(Effect.ReopenSession.class, "the session is lost");
    node.waits(Duration.ofSeconds(1));
  }

  private void startsANewProgram() {
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.ends(Effect.StartGateway.class);
    node.waits(Duration.ofSeconds(1));
  }

  @Test
  void aProgramThatEndsBeforeThereIsASessionCostsNoMinuteOfWaiting() {
    node.logsIn();
    node.loginEnds(LoginResult.Kind.SUBMITTED);
    node.gatewayIs(ProcessState.STOPPED, SessionState.LOGGED_OUT);
    node.waits(Duration.ofSeconds(2));

    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
  }

  // ---- after a login that came to nothing

  @Test
  void aLoginWithoutAnAnswerIsFollowedByOneWithANewProgram() {
    node.logsIn();
    node.forgets(Effect.StartGateway.class);
    node.loginEnds(LoginResult.Kind.NO_ANSWER);
    node.waits(Duration.ofSeconds(1));
    assertThat(node.asks(Effect.StartGateway.class)).isFalse();

    node.ends(Effect.FenceGateway.class);
    node.pass();
    assertThat(node.asks(Effect.StartGateway.class)).isTrue();
  }

  @Test
  void acceptedKeysWithoutASessionCostNoBudgetAndAreTriedAgainMoreSlowly() throws DriverException {
    node.logsIn();
    for (int tries = 1; tries <= 8; tries++) {
      node.forgets(Effect.StartGateway.class);
      node.loginEnds(LoginResult.Kind.SESSION_NOT_OPENED);
      node.waits(Duration.ofSeconds(3L * tries - 1));
      assertThat(node.asks(Effect.StartGateway.class)).isFalse();
      node.waits(Duration.ofSeconds(2));
      node.ends(Effect.StartGateway.class);
      node.waits(Duration.ofSeconds(1));
    }

    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
    assertThat(LoginPauses.failuresOfTheDay(node.records().ledger().value(), node.now().wall()))
        .as("the login under way")
        .hasSize(1);
  }

  @Test
  @ComputeTier
  void aSessionThatNeverComesIsFollowedByLoginsWithGrowingPauses() {
    node.logsIn();
    node.gatewayIs(ProcessState.LISTENING, SessionState.UNKNOWN);

    for (int failures = 1; failures <= 3; failures++) {
      submitsALoginThatBringsNoSession();
      restartsTheProgram();
      node.waits(LoginPauses.after(failures).minus(OneNode.VERIFY_TIMEOUT).minusSeconds(3));
      assertThat(node.record().reason().sentence()).contains("never established", "next login by");
      node.waits(Duration.ofSeconds(3));
    }
    assertThat(node.asks(Effect.Login.class)).isTrue();
  }

  /** The node gives up at the first probe after the timeout. */
  private void submitsALoginThatBringsNoSession() {
    node.loginEnds(LoginResult.Kind.SUBMITTED);
    node.waits(OneNode.VERIFY_TIMEOUT.plus(OneNode.PROBE_INTERVAL));
  }

  /** The node asks for the start in the pass after the one that saw the program end. */
  private void restartsTheProgram() {
    node.ends(Effect.FenceGateway.class);
    node.pass();
    node.ends(Effect.StartGateway.class);
  }

  // ---- positions

  @Test
  void comparisonsThatFailAreMadeAgainMoreAndMoreSeldom() {
    node.reconciles();
    for (int seconds : new int[] {6, 6, 6, 6, 6, 12, 18, 24, 30}) {
      node.cannotCompare();
      node.waits(Duration.ofSeconds(seconds).minusMillis(100));
      assertThat(node.asks(Effect.ComparePositions.class)).as("after %s s", seconds).isFalse();
      node.waits(Duration.ofMillis(200));
      assertThat(node.asks(Effect.ComparePositions.class)).as("after %s s", seconds).isTrue();
    }
  }

  // ---- within a window of IBKR's maintenance

  private void servesInMaintenance() throws DriverException {
    node = OneNode.begunInMaintenance(new FakeEnsemble(ImmutableList.of(OneNode.LIVE)));
    node.serves();
  }

  @Test
  void aSessionThatDropsInAWindowIsOpenedAgainAtOnceAndMoreThanOnce() throws DriverException {
    servesInMaintenance();
    node.gatewayIs(ProcessState.LISTENING, SessionState.NOT_ESTABLISHED);
    node.waits(Duration.ofSeconds(3));
    node.fails(Effect.ReopenSession.class);
    assertThat(node.phase()).isEqualTo(Phase.VERIFYING);

    node.waits(Stage.SessionWait.OPENING_PAUSE.plus(OneNode.PROBE_INTERVAL));
    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.ends(Effect.ReopenSession.class);
    node.waits(Duration.ofSeconds(1));
    assertThat(node.phase()).isEqualTo(Phase.RECONCILING);
  }

  @Test
  @ComputeTier
  void aLoginInAWindowIsTriedAndTheLastOfTheBudgetIsKeptForItsEnd() throws DriverException {
    servesInMaintenance();
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.waits(Duration.ofSeconds(3));
    for (int i = 0; i < 2; i++) {
      node.ends(Effect.StartGateway.class);
      node.waits(OneNode.BACKOFF.multipliedBy(2));
      node.loginEnds(LoginResult.Kind.CREDENTIALS_REFUSED);
      node.waits(Duration.ofSeconds(1));
    }
    node.ends(Effect.StartGateway.class);
    node.waits(Duration.ofMinutes(10));
    assertThat(node.record().reason().code()).isEqualTo("MaintenanceWindow");
    assertThat(node.asks(Effect.Login.class)).isFalse();

    node.waits(Duration.ofMinutes(50));
    assertThat(node.asks(Effect.Login.class)).isTrue();
  }
}
