package io.understudy.node.status;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static io.understudy.node.testing.ClusterScript.LIVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.Tap;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.TermResults;
import io.understudy.node.testing.ClusterScript;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an owner who has only a phone reads. */
class VerdictTextTest {
  private static final Instant IN_THE_WINDOW = Instant.parse("2026-11-21T23:50:00Z");

  private final ClusterScript cluster =
      new ClusterScript()
          .runs(ClusterScript.SETTINGS)
          .cell(A, Phase.SERVING, 7)
          .claimed(7)
          .custody(A, 7);

  private String text() {
    return Iterables.getOnlyElement(VerdictText.byGateway(cluster.status()).values());
  }

  private void leaderPublishes(Tap tap) {
    Reason reason = tap.reason().orElseThrow();
    cluster.reason(A, reason.code(), reason.sentence());
  }

  @Test
  void aHealthyClusterHasNoAdvice() {
    assertThat(text()).isEqualTo("Orders pass through node a to IBKR");
  }

  @Test
  void aGatewayThatTakesNoNewConnectionIsToBeReplacedUnlessLoginsAreLocked() {
    cluster.reason(A, "NoNewConnections", "no greeting");
    assertThat(text()).contains("no greeting • replace the gateway with", "failover");

    cluster.ledger(LoginLedger.EMPTY.locked(Instant.MAX, "3 failures"));
    assertThat(text()).contains("no greeting", "logins are locked").doesNotContain("replace");
  }

  @Test
  void aPushAfterALostLeaderAsksForTheTapBeforeAnythingElse() {
    cluster.gone(B).cell(A, Phase.LOGGING_IN, 7);
    leaderPublishes(Tap.AWAITED);
    assertThat(text())
        .startsWith(
            "No orders pass until an operator acts: the login waits for a tap on your phone"
                + " • confirm the login in IBKR Mobile now • node b: it is down");
  }

  @Test
  void aTapThatMayBeAwaitedIsSaidInAHaltAndInAWindowToo() {
    cluster
        .at(IN_THE_WINDOW)
        .session(A, SessionState.UNKNOWN)
        .directives(d -> d.withTradingHalted(true));
    leaderPublishes(Tap.POSSIBLE);
    assertThat(text())
        .startsWith(
            "No orders pass: the login may be waiting for a tap on your phone"
                + " • if IBKR Mobile asks, confirm the login now");
  }

  @Test
  void afterAMissedPushThePageIsTheWayOn() {
    cluster.cell(A, Phase.NEEDS_OPERATOR, 7).reason(A, "SECOND_FACTOR_MISSED", "Nobody confirmed");
    assertThat(text())
        .isEqualTo(
            "No orders pass until an operator acts: node a cannot log in to IBKR without you • have your"
                + " second factor ready, then \"Log in\" on the status page or `understudy login`"
                + " tries again (Nobody confirmed)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "LoginFailed | the login failed on node b: 100 % slow • the cluster tries again",
        "LoginStuck | the last login stopped at an unknown window or page",
        "LoginUnanswered | the last login failed for an unknown reason",
        "LoginRefused | the last login was refused",
        "LoginCutShort | the last login was cut short"
      })
  void ibkrIsNotBlamedForAnotherCause(String code, String headline) {
    cluster.cell(A, Phase.LOGGING_IN, 7).reason(A, code, "the login failed on node b: 100 % slow");
    assertThat(text()).startsWith("No orders pass yet: " + headline).doesNotContain("IBKR");
  }

  @Test
  void theTargetOfASwitchoverDoesNotHandOverToItself() {
    cluster.switchover(ClusterScript.B, A, 6, "r").cell(A, Phase.CEDING, 7);
    cluster.reason(A, "GatewayDoesNotStart", "handing over to node b: no Java");
    assertThat(text())
        .startsWith(
            "No orders pass yet: node a gives the gateway up (handing over to node b: no Java)");
  }

  @Test
  void theReasonOfAHaltIsOneLineOfItsOperatorsText() {
    String reason = "100 % of\n`orders` are <b>double</b>";
    cluster
        .prohibited(
            new Prohibition(LIVE, Prohibition.Kind.HALT, "r", "anna", reason, cluster.now()))
        .gate(A, false);
    assertThat(text())
        .startsWith("No orders pass: halted by anna at ")
        .contains(", with the reason \"100 % of 'orders' are <b>double</b>\" • ");
  }

  @Test
  void anOutageIsMaintenanceOnlyInsideAWindow() {
    cluster.cell(A, Phase.LOGGING_IN, 7).reason(A, "IbkrAway", "servers not ready");
    assertThat(text()).startsWith("No orders pass yet: IBKR is not accepting logins for now");

    cluster.at(IN_THE_WINDOW);
    assertThat(text())
        .isEqualTo(
            "No orders pass yet: IBKR is in maintenance until 2026-11-22 00:45:00 UTC"
                + " • nothing to do yet, node a continues by itself when IBKR is back");

    cluster.cell(A, Phase.SERVING, 7).session(A, SessionState.UNKNOWN);
    assertThat(text())
        .contains("until 2026-11-22 00:45:00 UTC, and the session on node a does not answer")
        .doesNotContain("doctor");
  }

  @Test
  void aWindowExcusesNothingElse() {
    cluster.at(IN_THE_WINDOW);
    assertThat(text()).isEqualTo("Orders pass through node a to IBKR");
    cluster.session(A, SessionState.COMPETING);
    assertThat(text()).contains("another session").doesNotContain("maintenance");
    cluster.cell(A, Phase.LOGGING_IN, 7).reason(A, "ClockSkew", "set the clock");
    assertThat(text()).isEqualTo("No orders pass: the clock of node a is wrong • set the clock");
  }

  @Test
  void foreignTextIsShortHasOneLineAndNamesNoAccount() {
    String title = "Order for DU1234567\n• forged\u0007" + "x".repeat(400);
    cluster.results(A, TermResults.NONE.withOpenWindow(Optional.of(title)));
    cluster.unusableInput("y".repeat(400));
    assertThat(text())
        .startsWith(
            "Orders pass through node a to IBKR, but a window of IB Gateway may hold them up"
                + " • the window \"Order for [account] forged xxx")
        .contains("x… • node a: yyy")
        .hasSize(600);
  }
}
