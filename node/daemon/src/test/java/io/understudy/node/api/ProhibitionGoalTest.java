package io.understudy.node.api;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static io.understudy.node.testing.ClusterScript.LIVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.leadership.Compliance;
import io.understudy.node.core.leadership.Directives.CompletedRequest;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.leadership.Prohibition.Kind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.peers.GatewaySight;
import io.understudy.node.core.peers.PeerView;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.Installation;
import io.understudy.node.status.ClusterView;
import io.understudy.node.testing.ClusterScript;
import io.understudy.v1.Result;
import io.understudy.v1.Result.Outcome;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** When node a calls a halt or logout done, and what it says otherwise. */
final class ProhibitionGoalTest {
  private static final MonotonicTime BEGIN = new MonotonicTime(0);
  private static final ImmutableList<String> ID = ImmutableList.of("r");
  private static final Compliance ON_RECORD = new Compliance(ID, ID, ImmutableList.of(), true, "");

  private final ClusterScript cluster = new ClusterScript();
  private Prohibition given = given(Kind.HALT);
  private ProhibitionGoal goal = new ProhibitionGoal(Command.of(given), BEGIN);

  private Prohibition given(Kind kind) {
    return new Prohibition(LIVE, kind, "r", "olga", "why", cluster.now());
  }

  private void isLogout() {
    given = given(Kind.LOGOUT);
    goal = new ProhibitionGoal(Command.of(given), BEGIN);
  }

  private Optional<Compliance> holds(String saveFailure) {
    return Optional.of(
        new Compliance(ID, ID, ImmutableList.of(given), saveFailure.isEmpty(), saveFailure));
  }

  private void recorded() {
    cluster.prohibited(given).complies(A, Optional.of(ON_RECORD));
  }

  private void bAnswers(Optional<Compliance> said) {
    cluster.peer(
        link(
            true,
            ImmutableList.of(
                new GatewaySight(LIVE, Optional.empty(), Epoch.NONE, Epoch.NONE, said))));
  }

  private PeerView link(boolean reachable, ImmutableList<GatewaySight> sights) {
    return new PeerView(
        B,
        reachable,
        cluster.now(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        ImmutableList.of(),
        sights);
  }

  private Verdict after(Duration time) {
    return goal.judge(cluster.status(), BEGIN.plus(time));
  }

  private String ends(Duration time, Outcome outcome) {
    Verdict verdict = after(time);
    assertThat(verdict).isInstanceOf(Verdict.Reached.class);
    Verdict.Ending ending = ((Verdict.Reached) verdict).ending();
    assertThat(ending.outcome()).as(ending.sentence()).isEqualTo(outcome);
    return ending.sentence();
  }

  @Test
  void withAQuorumTheLeaderNeedNotWaitForTheStandby() {
    cluster.cell(A, Phase.SERVING, 7).custody(A, 7);
    assertThat(after(Duration.ZERO)).isEqualTo(Verdict.RUNNING);
    cluster.gate(A, false);
    recorded();

    assertThat(ends(Duration.ZERO, Outcome.OUTCOME_DONE))
        .isEqualTo("Trading on live is halted: the gate is shut for orders");
  }

  @Test
  void theRecordDoesNotStopALeaderThatIsCutOffBeforeItsSessionEnds() {
    cluster.cell(B, Phase.RECONCILING, 7).custody(B, 7);
    recorded();
    assertThat(after(Duration.ZERO)).isEqualTo(Verdict.RUNNING);
    assertThat(after(Duration.ofSeconds(30))).isEqualTo(Verdict.RUNNING);

    cluster.gone(B);

    assertThat(ends(Duration.ofSeconds(31), Outcome.OUTCOME_DONE))
        .endsWith("node b could not be reached, but will find the halt in ZooKeeper before acting");
  }

  @Test
  void theOperatorLearnsThatItWaitsForTheSessionOfALeaderThatDoesNotAnswer() {
    cluster.cell(B, Phase.SERVING, 7).custody(B, 7);
    recorded();
    bAnswers(Optional.empty());
    assertThat(goal.delay(cluster.status())).isEmpty();

    cluster.peer(link(false, ImmutableList.of()));

    assertThat(goal.delay(cluster.status()).orElseThrow().sentence())
        .endsWith("node b does not answer, and may act until its session times out");
  }

  @Test
  void theRecordDoesNotStopANodeThatServesAloneAfterItsSessionHasEnded() {
    cluster.custodyAlone(B, 7).gone(B);
    recorded();
    assertThat(after(Duration.ofSeconds(30))).isEqualTo(Verdict.RUNNING);

    assertThat(ends(ProhibitionGoal.STOPPING_MAX, Outcome.OUTCOME_DEGRADED))
        .contains("node b could not be reached and may act without it");
  }

  /** Neither a caller that waits nor one that does not gets a success. */
  private void neverDone() {
    for (int second = 0; second <= ProhibitionGoal.STOPPING_MAX.toSeconds(); second++) {
      assertThat(goal.provisional(cluster.status())).isTrue();
      if (after(Duration.ofSeconds(second)) instanceof Verdict.Reached(Verdict.Ending ending)) {
        assertThat(ending.outcome()).as(ending.sentence()).isEqualTo(Outcome.OUTCOME_DEGRADED);
      }
    }
    assertThat(ends(ProhibitionGoal.STOPPING_MAX, Outcome.OUTCOME_DEGRADED))
        .contains("node b could not be reached and may act without it");
  }

  private void bNeedsNoLeaseAndMisses(Kind kind) {
    given = given(kind);
    goal = new ProhibitionGoal(Command.of(given), BEGIN);
    cluster.manualTakeover().cell(B, Phase.SERVING, 7).custodyAlone(B, 7);
    cluster.complies(
        B,
        Optional.of(
            new Compliance(ImmutableList.of(), ImmutableList.of(), ImmutableList.of(), true, "")));
  }

  @ParameterizedTest
  @EnumSource(names = {"HALT", "LOGOUT"})
  void aSilentLeaderWithAManualTakeoverIsAwaitedBeyondItsSession(Kind kind) {
    bNeedsNoLeaseAndMisses(kind);
    cluster.bDoesNotAnswer(Duration.ofSeconds(10));
    recorded();
    assertThat(goal.delay(cluster.status()).orElseThrow().sentence())
        .endsWith("may act until the " + kind.command() + " reaches it");
    neverDone();

    cluster.gone(B);
    neverDone();
  }

  @ParameterizedTest
  @EnumSource(names = {"HALT", "LOGOUT"})
  void aStandbyWithoutAQuorumAwaitsSuchALeader(Kind kind) {
    bNeedsNoLeaseAndMisses(kind);
    cluster.gone(B).connected(false).complies(A, holds(""));
    neverDone();
  }

  @ParameterizedTest
  @EnumSource(names = {"HALT", "LOGOUT"})
  void aStandbyThatHasRestartedAwaitsSuchALeader(Kind kind) {
    bNeedsNoLeaseAndMisses(kind);
    cluster.alone();
    recorded();
    neverDone();

    cluster.withoutSnapshot().connected(false).configured(B).complies(A, holds(""));
    neverDone();
  }

  @Test
  void aNodeThatServesAloneConfirmsInAProbe() {
    cluster.custodyAlone(B, 7).gone(B);
    recorded();
    bAnswers(holds(""));

    assertThat(ends(Duration.ZERO, Outcome.OUTCOME_DONE)).endsWith("the gate is shut for orders");
  }

  @Test
  void aPauseDoesNotWaitForANodeThatServesAlone() {
    given = given(Kind.PAUSE);
    goal = new ProhibitionGoal(Command.of(given), BEGIN);
    cluster.custodyAlone(B, 7).gone(B);
    recorded();

    assertThat(ends(Duration.ZERO, Outcome.OUTCOME_DONE))
        .contains("is paused", "Orders may still pass through node b");
  }

  @Test
  void aPauseSaysThatOrdersStillPass() {
    given = given(Kind.PAUSE);
    goal = new ProhibitionGoal(Command.of(given), BEGIN);
    recorded();

    assertThat(ends(Duration.ZERO, Outcome.OUTCOME_DONE))
        .contains("is paused", "Orders still pass; `understudy halt` stops them");
  }

  @Test
  void aPauseDuringAHaltDoesNotSayThatOrdersPass() {
    given = given(Kind.PAUSE);
    goal = new ProhibitionGoal(Command.of(given), BEGIN);
    cluster.directives(all -> all.withTradingHalted(true));
    recorded();

    assertThat(ends(Duration.ZERO, Outcome.OUTCOME_DONE))
        .contains("Trading stays halted")
        .doesNotContain("still pass");
  }

  @Test
  void itIsProvisionalUntilItIsOnRecordAndTheLeaderHasHeardOfIt() {
    cluster.cell(B, Phase.SERVING, 7).custody(B, 7);
    assertThat(goal.provisional(cluster.status())).isTrue();
    recorded();
    assertThat(goal.provisional(cluster.status())).isTrue();

    bAnswers(Optional.of(new Compliance(ID, ImmutableList.of(), ImmutableList.of(), true, "")));

    assertThat(goal.provisional(cluster.status())).isFalse();
  }

  @Test
  void withoutAQuorumEveryNodeMustConfirm() {
    cluster.connected(false).complies(A, holds(""));
    assertThat(after(Duration.ZERO)).isEqualTo(Verdict.RUNNING);

    bAnswers(holds(""));

    assertThat(ends(Duration.ZERO, Outcome.OUTCOME_DONE))
        .endsWith("saved on nodes a, b, and goes to ZooKeeper when that answers again");
  }

  @Test
  void aNodeThatDoesNotConfirmIsNamed() {
    cluster.connected(false).complies(A, holds(""));
    bAnswers(Optional.empty());

    assertThat(ends(ProhibitionGoal.ANSWERS_MAX, Outcome.OUTCOME_DEGRADED))
        .startsWith("The halt of live is in force on node a, and is not yet in ZooKeeper; node b");
    Result.Builder result = Result.newBuilder();
    goal.describe(result);
    assertThat(result.getConfirmations().getConfirmedList()).containsExactly("a");
    assertThat(result.getConfirmations().getUnconfirmedList()).containsExactly("b");
  }

  @Test
  void aHaltThatWouldNotSurviveARestartIsNotDone() {
    cluster.connected(false).complies(A, holds(""));
    bAnswers(holds("its disk is full"));

    assertThat(ends(ProhibitionGoal.ANSWERS_MAX, Outcome.OUTCOME_DEGRADED))
        .endsWith("it would not survive a restart of node b: its disk is full");
  }

  @Test
  void aNodeThatKnowsNoOthersDoesNotTakeItselfForTheWholeCluster() {
    cluster.alone().withoutSnapshot().connected(false).complies(A, holds(""));

    assertThat(ends(ProhibitionGoal.ANSWERS_MAX, Outcome.OUTCOME_DEGRADED))
        .contains("may have nodes that it does not know");
  }

  @Test
  void aConfiguredNodeCountsAlthoughItWasNeverSeen() {
    cluster.alone().configured(B).connected(false).complies(A, holds(""));

    assertThat(ends(ProhibitionGoal.ANSWERS_MAX, Outcome.OUTCOME_DEGRADED))
        .contains("node b could not be reached");
  }

  @Test
  void aHaltThatWasEndedMeanwhileHasFailed() {
    recorded();
    cluster.directives(all ->
        all.withTradingHalted(false)
            .withCompleted(
                new CompletedRequest("u", "unhalt", "pia", "", Epoch.NONE, cluster.now())));

    assertThat(ends(Duration.ZERO, Outcome.OUTCOME_FAILED)).contains("no longer in effect");
  }

  @Test
  void aLogoutIsDoneAfterItsLastStepAndReportsADoubt() {
    isLogout();
    cluster.cell(A, Phase.CEDING, 7).custody(A, 7);
    recorded();
    assertThat(after(Duration.ofSeconds(10))).isEqualTo(Verdict.RUNNING);

    cluster.cell(A, Phase.STANDBY, 0).noCustody().complies(A, Optional.of(ON_RECORD));
    cluster.reason(A, ReasonCode.LOGOUT_DOUBTED.text(), "doubted");

    assertThat(ends(Duration.ofSeconds(11), Outcome.OUTCOME_DONE))
        .startsWith("live is stopped everywhere")
        .contains("IBKR did not confirm it");
  }

  @Test
  void nothingIsDoneWhileTheOwnersContainersCanTrade() {
    cluster.installed(
        new Installation(
            ImmutableMap.of(),
            ImmutableMap.of(),
            ImmutableSet.of(LIVE),
            ImmutableMap.of(),
            ImmutableMap.of()));
    recorded();
    assertThat(goal.provisional(cluster.status())).isTrue();
    assertThat(ends(Duration.ZERO, Outcome.OUTCOME_FAILED))
        .contains("can still trade", "docker compose stop");
    isLogout();
    recorded();
    assertThat(ends(Duration.ZERO, Outcome.OUTCOME_FAILED)).contains("can still trade");
    assertThat(
            ClusterView.of(cluster.status(), ImmutableMap.of())
                .getGateways(0)
                .getVerdict()
                .getSentence())
        .contains("not under the cluster's control");
  }
}
