package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginAttempt.Verdict;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whom a leader blames for a failed login, and who logs in next. */
final class LoginCauseTest {
  private static final NodeId B = new NodeId("b");
  private static final Duration MOMENT = Duration.ofSeconds(2);
  private static final LoginResult TOO_SLOW =
      LoginResult.of(Kind.NO_ANSWER, "Typing took too long").causedBy(LoginCause.NODE);

  private FakeEnsemble ensemble;
  private OneNode node;

  @BeforeEach
  void begin() throws DriverException {
    ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
    node = OneNode.begun(ensemble, SecondFactorKind.NONE);
  }

  private void fails(LoginResult result) {
    node.loginEnds(result);
    node.runsPrograms(MOMENT);
  }

  private void bStandsBy() throws DriverException {
    ensemble
        .driver()
        .start(node.standbyRecord(B, true, Optional.empty()), new DrilledNode.Deaf(), MOMENT);
  }

  private LoginAttempt failure(NodeId at, LoginCause cause) {
    return new LoginAttempt("of-" + at, at, new Epoch(1), node.now().wall(), Verdict.UNKNOWN)
        .withRanToEnd(cause != LoginCause.CUT_SHORT)
        .withCause(cause);
  }

  private void leadsAfter(LoginLedger ledger) throws DriverException {
    node.standsBy();
    node.remembers(ledger);
    node.waits(MOMENT);
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.runsPrograms(Duration.ofSeconds(10));
  }

  @ParameterizedTest
  @CsvSource({
    "NO_ANSWER, LoginUnanswered",
    "FORM_RETURNED, LoginUnanswered",
    "PAGE_NOT_LOADED, LoginUnanswered",
    "SESSION_NOT_OPENED, LoginUnanswered",
    "PAGE_UNRECOGNISED, LoginStuck",
    "LOCAL_FAILURE, LoginFailed",
    "ABANDONED, LoginFailed",
    "CREDENTIALS_REFUSED, LoginRefused",
    "CODE_REFUSED, LoginRefused",
    "SERVER_FAULT, IbkrAway",
    "ADDRESS_REFUSED, IbkrAway"
  })
  void whileTheProbeFindsIbkrUpOnlyItsOwnAnswerBlamesIt(Kind kind, String code)
      throws DriverException {
    node.logsIn();
    node.ibkrIs(Reachability.UP);
    fails(LoginResult.of(kind, "It failed"));

    assertThat(node.record().reason().code()).isEqualTo(code);
    assertThat(node.records().ledger().value().attempts().getFirst().cause().code().text())
        .isEqualTo(code);
  }

  @Test
  void theProbeExplainsALoginWithoutAnAnswer() {
    node.logsIn();
    fails(LoginResult.of(Kind.NO_ANSWER, "No answer"));
    node.ibkrIs(Reachability.OUTAGE);
    node.runsPrograms(Duration.ofSeconds(30));

    assertThat(node.record().reason().code()).isEqualTo("IbkrAway");
  }

  @Test
  void aNodeNamesItsOwnFailureAndHandsOverAsSoonAsAnotherIsReady() throws DriverException {
    node.logsIn();
    fails(TOO_SLOW);
    node.runsPrograms(Duration.ofSeconds(20));
    assertThat(node.asks(Effect.Login.class)).isFalse();
    assertThat(node.record().reason().toString())
        .startsWith("LoginFailed: the login failed on node a: Typing took too long; next login");

    bStandsBy();
    node.waits(Duration.ofSeconds(5));

    assertThat(node.phase()).isEqualTo(Phase.CEDING);
    assertThat(node.record().reason().toString())
        .isEqualTo("LoginFailed: handing over to node b: Typing took too long");
  }

  @Test
  void theTargetOfASwitchoverLeavesItsReasonOnRecord() throws DriverException {
    node.logsIn();
    bStandsBy();
    Directives.Switchover order =
        new Directives.Switchover(B, OneNode.A, Epoch.NONE, false, "r1", node.now().wall());
    node.isOrdered(node.records().directives().value().withSwitchover(Optional.of(order)));
    node.waits(MOMENT);

    fails(TOO_SLOW);
    node.runsPrograms(MOMENT);

    Directives directives = node.records().directives().value();
    assertThat(directives.switchover()).isEmpty();
    assertThat(directives.whyAborted("r1"))
        .contains("node a could not take over (handing over to node b: Typing took too long)");
    assertThat(node.records().ledger().value().attempts().getLast().cause())
        .isEqualTo(LoginCause.NODE);
  }

  @Test
  void itLogsInAtOnceAfterAnotherNodesOwnFailure() throws DriverException {
    leadsAfter(LoginLedger.EMPTY.withAttempt(failure(B, LoginCause.NODE)));

    assertThat(node.asks(Effect.Login.class)).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "UNKNOWN | LoginUnanswered: the last login, on node b, got no clear answer",
        "STUCK | LoginStuck: the last login, on node b, stopped at an unknown window",
        "IBKR | IbkrAway: the last login, on node b, met a fault at IBKR"
      })
  void itPausesAfterAnyOtherFailureAndSaysWhoseThatWas(LoginCause cause, String reason)
      throws DriverException {
    leadsAfter(LoginLedger.EMPTY.withAttempt(failure(B, cause)));

    assertThat(node.asks(Effect.Login.class)).isFalse();
    assertThat(node.record().reason().toString()).startsWith(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "NODE | LoginFailed: the last login, on node b, failed because of that node",
        "CUT_SHORT | LoginCutShort: the last login, on node b, was cut short"
      })
  void itPausesIfItHasFailedItself(LoginCause cause, String reason) throws DriverException {
    leadsAfter(
        LoginLedger.EMPTY
            .withAttempt(failure(OneNode.A, LoginCause.NODE))
            .withAttempt(failure(B, cause)));

    assertThat(node.asks(Effect.Login.class)).isFalse();
    assertThat(node.record().reason().toString()).startsWith(reason);
  }
}
