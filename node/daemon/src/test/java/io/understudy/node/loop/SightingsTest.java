package io.understudy.node.loop;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static io.understudy.node.testing.ClusterScript.LIVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineRecord.Condition;
import io.understudy.node.core.engine.EngineRecord.Intent;
import io.understudy.node.core.engine.EngineStatus.Health;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.RestartDetail;
import io.understudy.node.core.interruptions.Interruption;
import io.understudy.node.core.interruptions.InterruptionRecord;
import io.understudy.node.core.interruptions.Stretch;
import io.understudy.node.core.leadership.Compliance;
import io.understudy.node.core.leadership.Directives.Switchover;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginAttempt.Verdict;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.records.NodeRecord.Access;
import io.understudy.node.core.records.Phase;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.SampleEngine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What node a makes of the statuses of some minutes. It saves after each step. */
class SightingsTest {
  private final ClusterScript cluster = new ClusterScript().lastContact(Duration.ZERO);
  private final Sightings sightings =
      new Sightings(LIVE, ClusterScript.SETTINGS.maintenance(), Duration.ofSeconds(30));
  private Optional<Instant> troubleSince = Optional.empty();
  private Instant begin = cluster.now();
  private InterruptionRecord saved = InterruptionRecord.EMPTY;

  private void goOn(int seconds) {
    sightings.add(cluster.status(), troubleSince);
    for (int i = 0; i < seconds; i++) {
      sightings.add(cluster.after(Duration.ofSeconds(1)).status(), troubleSince);
    }
    saved = sightings.fill(saved, sightings.due());
    sightings.savedUntil(sightings.due());
  }

  private void bIsSilent(int seconds) {
    for (int i = 1; i <= seconds; i++) {
      sightings.add(
          cluster.after(Duration.ofSeconds(1)).lastContact(Duration.ofSeconds(i)).status(),
          Optional.empty());
    }
  }

  private void serves(NodeId node, long epoch) {
    cluster.elected(node).claimed(epoch).custody(node, epoch).cell(node, Phase.SERVING, epoch);
    goOn(10);
  }

  private void aLogsIn(int seconds, Verdict verdict) {
    cluster.elected(A).custody(A, 2).cell(A, Phase.LOGGING_IN, 2);
    LoginAttempt attempt =
        new LoginAttempt("" + cluster.now(), A, new Epoch(2), cluster.now(), verdict);
    cluster.ledger(cluster.ledger().withAttempt(attempt));
    goOn(seconds);
  }

  private void aPausesAfterALogin(String code) {
    LoginAttempt attempt = new LoginAttempt("x", A, new Epoch(1), cluster.now(), Verdict.UNKNOWN);
    cluster.ledger(cluster.ledger().withAttempt(attempt));
    cluster.elected(A).custody(A, 1).cell(A, Phase.LOGGING_IN, 1).reason(A, code, "a pause");
  }

  private void aSays(SessionState session, String detail) {
    cluster.cell(
        A,
        cluster.status().self().cells().getFirst().withSession(session).withGatewayDetail(detail));
  }

  private void aDoesNotReachIbkr() {
    Access access = new Access(Optional.empty(), Optional.empty(), false, Optional.of(false));
    cluster.cell(A, cluster.status().self().cells().getFirst().withAccess(access));
  }

  private List<Interruption> all() {
    return sightings.fill(saved, Instant.MAX).interruptions();
  }

  /** Seconds, kind, cause and logins. */
  private List<String> lines() {
    return all().stream()
        .map(each ->
            "%d-%d %s %s %d"
                .formatted(
                    Duration.between(begin, each.from()).toSeconds(),
                    Duration.between(begin, each.to()).toSeconds(),
                    each.kind().word(),
                    each.code(),
                    each.logins()))
        .toList();
  }

  @Test
  void theRecordBeginsWhenOrdersFirstPass() {
    goOn(100);
    aLogsIn(20, Verdict.SUCCEEDED);
    assertThat(saved.isEmpty()).isTrue();
    serves(A, 2);
    assertThat(saved.from()).isEqualTo(begin.plusSeconds(120));
    assertThat(saved.withOrders()).hasSeconds(10);
  }

  @Test
  void aDeadLeadersGapBeginsAtItsLastSignOfLife() {
    serves(B, 1);
    bIsSilent(30);
    cluster.gone(B);
    goOn(1);
    aLogsIn(5, Verdict.NOT_SUBMITTED);
    aLogsIn(15, Verdict.SUCCEEDED);
    serves(A, 2);
    assertThat(lines()).containsExactly("10-61 fault LeaderLost 1");
    assertThat(all().getFirst().sentence()).isEqualTo("the leader, node b, died or lost its lease");
  }

  @Test
  void aSwitchoverIsPlannedUntilItsLoginTakesTooLong() {
    serves(B, 1);
    cluster.switchover(B, A, 1, "r").cell(B, Phase.CEDING, 1);
    goOn(2);
    cluster.noCustody().cell(B, Phase.STANDBY, 0);
    aLogsIn(300, Verdict.SUCCEEDED);
    serves(A, 2);
    assertThat(lines()).containsExactly("10-193 planned Switchover 1", "193-312 fault Stalled 0");
  }

  @Test
  void aHaltIsTheOperatorsEvenWhileTheLeaderDies() {
    serves(B, 1);
    cluster
        .prohibited(
            new Prohibition(LIVE, Prohibition.Kind.HALT, "r", "anna", "news", cluster.now()))
        .gate(B, false);
    goOn(400);
    bIsSilent(30);
    cluster.gone(B);
    aLogsIn(20, Verdict.SUCCEEDED);
    cluster.directives(all -> all.withTradingHalted(false));
    serves(A, 2);
    assertThat(lines()).containsExactly("10-460 operator Halted 1");
    assertThat(all().getFirst().sentence()).isEqualTo("halted by anna: news");
  }

  @Test
  void aHaltAfterTheLeadersLastSignDoesNotHideItsLoss() {
    serves(B, 1);
    cluster.prohibited(
        new Prohibition(LIVE, Prohibition.Kind.HALT, "r", "anna", "news", cluster.now()));
    bIsSilent(30);
    cluster.gone(B);
    goOn(1);
    aLogsIn(20, Verdict.SUCCEEDED);
    cluster.directives(all -> all.withTradingHalted(false));
    serves(A, 2);
    assertThat(lines()).containsExactly("10-40 fault LeaderLost 0", "40-61 operator Halted 1");
  }

  @Test
  void aSessionThatAnotherProgramTakesForAMomentIsNotIbkrsDoing() {
    serves(A, 1);
    aSays(SessionState.COMPETING, "another login took the session");
    goOn(2);
    serves(A, 1);
    assertThat(lines()).containsExactly("10-12 fault CompetingSession 0");
  }

  @Test
  void aHaltHasItsOperatorBeforeItIsOnRecord() {
    serves(A, 1);
    ImmutableList<Prohibition> held =
        ImmutableList.of(
            new Prohibition(LIVE, Prohibition.Kind.HALT, "r", "anna", "news", cluster.now()));
    cluster
        .complies(
            A, Optional.of(new Compliance(ImmutableList.of(), ImmutableList.of(), held, true, "")))
        .directives(all -> all.withHeld(held))
        .gate(A, false);
    goOn(5);
    assertThat(all().getFirst().sentence()).isEqualTo("halted by anna: news");
  }

  @Test
  void ordersThatAreRefusedBeforeTheVerdictDoNotReadAsServing() {
    serves(A, 1);
    cluster.refusesOrders(A).reason(A, "Serving", "holds the lease, epoch 1, serving");
    goOn(5);
    assertThat(all().getFirst().sentence()).isEqualTo("node a: positions differ from the books");
  }

  @Test
  void aSilentSessionIsUnknownUntilItsCauseShows() {
    serves(A, 1);
    aSays(SessionState.UNKNOWN, "no answer");
    goOn(4);
    serves(A, 1);
    aSays(SessionState.UNKNOWN, "no answer");
    goOn(20);
    aPausesAfterALogin("IbkrAway");
    goOn(600);
    aLogsIn(20, Verdict.SUCCEEDED);
    serves(A, 2);
    assertThat(lines()).containsExactly("10-14 unknown NoAnswer 0", "24-664 ibkr IbkrAway 2");
  }

  @Test
  void aGatewayWithoutNewConnectionsInterruptsOnlyIfProgramsTry() {
    serves(A, 1);
    cluster.reason(A, "NoNewConnections", "no greeting");
    goOn(20);
    Instant firstTry = cluster.now();
    goOn(40);
    troubleSince = Optional.of(firstTry);
    cluster.reason(A, "ProgramsTurnedAway", "no greeting");
    goOn(30);
    serves(A, 1);
    assertThat(lines()).containsExactly("30-100 fault TurnedAway 0");
  }

  @Test
  void aSilenceBeginsWithItsProbeButNotBeforeTheClockWasSet() {
    serves(A, 1);
    troubleSince = Optional.of(begin.plusSeconds(2));
    aSays(SessionState.UNKNOWN, "no answer");
    goOn(5);
    serves(A, 1);
    cluster.after(Duration.ofSeconds(100));
    goOn(5);
    aSays(SessionState.UNKNOWN, "no answer");
    goOn(5);
    assertThat(lines())
        .containsExactly(
            "2-15 unknown NoAnswer 0", "25-125 unknown Unseen 0", "125-135 unknown NoAnswer 0");
  }

  @Test
  void aPauseAfterALoginThatWasCutShortIsNotIbkrs() {
    serves(B, 1);
    cluster.gone(B);
    goOn(1);
    aPausesAfterALogin("LoginCutShort");
    goOn(90);
    serves(A, 2);
    assertThat(lines()).containsExactly("10-101 fault LeaderLost 1");
  }

  @Test
  void aLoginThatGotStuckIsNotIbkrsDoingUnlessTheProbeFails() {
    serves(B, 1);
    cluster.gone(B);
    goOn(30);
    aPausesAfterALogin("LoginStuck");
    goOn(60);
    cluster.reason(A, "IbkrAway", "a pause");
    goOn(20);
    serves(A, 2);
    assertThat(lines())
        .containsExactly(
            "10-40 fault LeaderLost 0", "40-100 fault LoginStuck 1", "100-120 ibkr IbkrAway 0");
  }

  @ParameterizedTest
  @CsvSource({
    "LoginFailed, fault LoginFailed",
    "LoginRefused, fault LoginRefused",
    "LoginUnanswered, fault LoginUnanswered",
    "ToolFailed, fault LoginUnanswered",
    "IbkrAway, ibkr IbkrAway"
  })
  void aFailedLoginEndsTheSwitchoverAndHasItsOwnCause(String code, String entry) {
    serves(B, 1);
    cluster.switchover(B, A, 1, "r").cell(B, Phase.CEDING, 1);
    goOn(2);
    cluster.cell(B, Phase.STANDBY, 0);
    aPausesAfterALogin(code);
    goOn(400);
    serves(A, 2);
    assertThat(lines()).containsExactly("10-12 planned Switchover 0", "12-412 " + entry + " 1");
  }

  @ParameterizedTest
  @CsvSource({"20, 10-50 ibkr IbkrAway 1", "400, 10-410 fault LoginUnanswered 1"})
  void aProbeExplainsOnlyARecentLoginWithoutAnAnswer(int seconds, String first) {
    serves(A, 1);
    aPausesAfterALogin("LoginUnanswered");
    goOn(seconds);
    cluster.reason(A, "IbkrAway", "a pause");
    goOn(20);
    assertThat(lines()).first().isEqualTo(first);
  }

  @Test
  void aHandBackIsAFaultOfTheTargetUntilTheOtherNodeServes() {
    serves(B, 1);
    cluster.switchover(B, A, 1, "r").cell(B, Phase.CEDING, 1);
    goOn(2);
    cluster.noCustody().cell(B, Phase.STANDBY, 0);
    aLogsIn(20, Verdict.UNKNOWN);
    cluster.cell(A, Phase.CEDING, 2).reason(A, "LoginFailed", "handing over to node b: too slow");
    goOn(1);
    cluster.noCustody().directives(all -> all.abortingSwitchover("too slow"));
    goOn(1);
    cluster.cell(A, Phase.STANDBY, 0).elected(B).custody(B, 3).cell(B, Phase.LOGGING_IN, 3);
    goOn(10);
    serves(B, 3);
    assertThat(lines()).containsExactly("10-32 planned Switchover 1", "32-44 fault HandedBack 0");
    assertThat(all().getLast().sentence()).isEqualTo("node a: handing over to node b: too slow");
  }

  @Test
  void aToolsSilenceIsNoRestartIfIbkrIsNotReached() {
    serves(A, 1);
    aSays(SessionState.UNKNOWN, RestartDetail.SILENT);
    goOn(5);
    aDoesNotReachIbkr();
    goOn(20);
    assertThat(lines()).containsExactly("10-35 ibkr IbkrUnreachable 0");
    assertThat(all().getFirst().sentence())
        .isEqualTo("node a: the gateway's API is silent, and this node does not reach IBKR");
  }

  @Test
  void theDeadLineOfALeaderWithAManualTakeoverIsNoRestart() {
    servesWithoutNeedOfALease(A, 1);
    cluster.connected(false);
    aSays(SessionState.UNKNOWN, RestartDetail.SILENT);
    goOn(20);
    cluster.gate(A, false).reason(A, "CustodyInDoubt", "lost both coordination and IBKR");
    goOn(25);
    assertThat(lines()).containsExactly("10-55 fault CutOff 0");
    assertThat(all().getFirst().sentence()).isEqualTo("node a: lost both coordination and IBKR");
  }

  @Test
  void aLaggingRecordOfTheFormerLeaderDoesNotSplitASwitchover() {
    serves(B, 1);
    cluster.switchover(B, A, 1, "r").noCustody();
    goOn(2);
    cluster.cell(B, Phase.CEDING, 1);
    goOn(1);
    cluster.cell(B, Phase.STANDBY, 0);
    serves(A, 2);
    assertThat(lines()).containsExactly("10-13 planned Switchover 0");
  }

  @Test
  void inAWindowASilentSessionIsMaintenance() {
    begin = cluster.at(Instant.parse("2026-11-21T23:50:00Z")).now();
    serves(A, 1);
    aSays(SessionState.UNKNOWN, "no answer");
    goOn(300);
    serves(A, 1);
    assertThat(lines()).containsExactly("10-310 ibkr Maintenance 0");
  }

  @Test
  void aDailyRestartIsPlannedAndAToolThatHangsIsNot() {
    serves(A, 1);
    aSays(SessionState.UNKNOWN, RestartDetail.CLOSING);
    goOn(7);
    aLogsIn(13, Verdict.SUCCEEDED);
    serves(A, 2);
    aSays(SessionState.UNKNOWN, RestartDetail.SILENT);
    goOn(30);
    serves(A, 2);
    aSays(SessionState.UNKNOWN, RestartDetail.SILENT);
    goOn(200);
    serves(A, 2);
    assertThat(lines())
        .containsExactly(
            "10-30 planned Restart 1", "40-70 planned ToolRestart 0", "80-280 fault Stalled 0");
  }

  @Test
  void aNodeThatWasFrozenOrWhoseClockWasSetHasSeenNothing() {
    serves(A, 1);
    cluster.after(Duration.ofSeconds(20));
    goOn(10);
    assertThat(lines()).containsExactly("10-30 unknown Unseen 0");

    cluster.at(Instant.EPOCH.plusSeconds(100));
    goOn(10);
    cluster.at(begin.plus(Duration.ofDays(3650)));
    goOn(10);
    cluster.at(begin.plusSeconds(60));
    goOn(10);
    saved = saved.between(begin, cluster.now());
    assertThat(saved.interruptions()).extracting(Interruption::code).containsOnly("Unseen");
    assertThat(saved.withOrders()).hasSeconds(30);
  }

  @Test
  void aLeaderWithoutAQuorumTradesUntilItFencesItself() {
    serves(A, 1);
    cluster.connected(false);
    goOn(15);
    cluster.cell(A, Phase.SELF_FENCING, 1);
    goOn(100);
    cluster.connected(true);
    aLogsIn(20, Verdict.SUCCEEDED);
    serves(A, 2);
    assertThat(lines()).containsExactly("25-145 fault NoQuorum 1");
  }

  @Test
  void aLeaderThatWasFrozenDoesNotBlameTheQuorumWhileItReconnects() {
    serves(A, 1);
    cluster.after(Duration.ofSeconds(35)).connected(false).cell(A, Phase.SELF_FENCING, 1);
    goOn(2);
    cluster.connected(true).cell(A, Phase.STANDBY, 0);
    goOn(1);
    aLogsIn(20, Verdict.SUCCEEDED);
    serves(A, 2);
    assertThat(lines()).containsExactly("10-47 unknown Unseen 0", "47-68 fault LeaderLost 1");
  }

  @Test
  void aStandbyThatWasCutOffInventsNoInterruption() {
    serves(B, 1);
    cluster.connected(false);
    bIsSilent(100);
    cluster.connected(true).lastContact(Duration.ZERO);
    goOn(10);
    assertThat(lines()).containsExactly("10-110 unknown Unseen 0");
  }

  private void servesWithoutNeedOfALease(NodeId node, long epoch) {
    cluster.manualTakeover().elected(node).claimed(epoch).custodyAlone(node, epoch);
    cluster.cell(node, Phase.SERVING, epoch);
    goOn(10);
  }

  /** As the recorder shows it. */
  private void showsUntilNow() {
    saved = sightings.fill(saved, Instant.MAX).unseenUntil(cluster.now());
  }

  @Test
  void theSilenceOfALeaderWithAManualTakeoverIsUnknownEvenInAHalt() {
    servesWithoutNeedOfALease(B, 1);
    bIsSilent(30);
    cluster.gone(B);
    goOn(300);
    cluster.prohibited(
        new Prohibition(LIVE, Prohibition.Kind.HALT, "r", "anna", "news", cluster.now()));
    goOn(100);
    cluster.connected(false);
    goOn(100);
    showsUntilNow();
    assertThat(lines()).containsExactly("10-540 unknown Unseen 0");
  }

  @Test
  void aStandbyWithoutAQuorumDoesNotCallSuchALeaderStopped() {
    servesWithoutNeedOfALease(B, 1);
    cluster.connected(false);
    bIsSilent(200);
    showsUntilNow();
    assertThat(lines()).containsExactly("10-210 unknown Unseen 0");
  }

  @Test
  void suchALeaderFillsItsSilenceInWhenItReturns() {
    servesWithoutNeedOfALease(B, 1);
    bIsSilent(30);
    cluster.gone(B);
    goOn(170);
    cluster.lastContact(Duration.ZERO).elected(B).cell(B, Phase.SERVING, 1).gate(B, false);
    cluster.reason(B, "CustodyInDoubt", "in doubt");
    goOn(2);
    servesWithoutNeedOfALease(B, 1);
    goOn(100);
    assertThat(lines()).containsExactly("10-210 unknown Unseen 0", "210-212 fault CutOff 0");

    saved = saved.with(new Stretch(begin, begin.plusSeconds(210), Optional.empty(), ""));
    assertThat(lines()).containsExactly("210-212 fault CutOff 0");
  }

  @Test
  void afterAForcedTakeoverOnlyTheTimeSinceThenIsAFault() {
    servesWithoutNeedOfALease(B, 1);
    bIsSilent(30);
    cluster.gone(B);
    goOn(600);
    cluster.claimed(2).cell(A, Phase.FENCING, 2);
    goOn(1);
    aLogsIn(20, Verdict.SUCCEEDED);
    servesWithoutNeedOfALease(A, 2);
    assertThat(lines()).containsExactly("10-640 unknown Unseen 0", "640-661 fault LeaderLost 1");
  }

  @Test
  void aForcedTakeoverIsNoSwitchoverWhileTheFrozenLeadersRecordStays() {
    servesWithoutNeedOfALease(B, 1);
    bIsSilent(20);
    Switchover forced = new Switchover(A, A, new Epoch(1), true, "r", cluster.now());
    cluster.directives(all -> all.withSwitchover(Optional.of(forced)));
    cluster.claimed(2).cell(A, Phase.FENCING, 2);
    goOn(5);
    cluster.gone(B);
    aLogsIn(20, Verdict.SUCCEEDED);
    servesWithoutNeedOfALease(A, 2);
    assertThat(lines()).containsExactly("10-30 unknown Unseen 0", "30-55 fault LeaderLost 1");
    assertThat(all().getLast().sentence())
        .isEqualTo("node a replaced the silent leader, node b, by force");
  }

  @Test
  void aReplacedLeaderRecordsNothingAboutItsOwnGatewaySinceThen() {
    servesWithoutNeedOfALease(A, 1);
    Instant replaced = cluster.now().plusSeconds(30);
    InterruptionRecord ofSuccessor =
        saved.with(new Stretch(replaced, replaced.plusSeconds(35), Optional.empty(), ""));
    cluster.after(Duration.ofSeconds(60)).connected(false);
    sightings.add(cluster.status(), troubleSince);
    troubleSince = Optional.of(cluster.now());
    cluster.after(Duration.ofSeconds(1));
    aSays(SessionState.UNKNOWN, "the gateway has ended");
    saved = ofSuccessor;
    goOn(3);
    cluster.cell(A, Phase.LOGGING_IN, 1);
    goOn(3);
    cluster.connected(true).cell(A, Phase.STANDBY, 0).elected(B).claimed(2, replaced);
    cluster.custodyAlone(B, 2).cell(B, Phase.SERVING, 2);
    goOn(100);
    assertThat(all()).extracting(Interruption::code).containsOnly("Unseen");
  }

  @Test
  void aLeaderWithAManualTakeoverRecordsItsOwnTimeWithoutAQuorum() {
    servesWithoutNeedOfALease(A, 1);
    cluster.connected(false);
    goOn(100);
    cluster.gate(A, false).reason(A, "CustodyInDoubt", "in doubt");
    goOn(90);
    cluster.connected(true);
    goOn(1);
    assertThat(saved.to()).as("it may have a successor").isEqualTo(begin.plusSeconds(141));
    servesWithoutNeedOfALease(A, 1);
    assertThat(lines()).containsExactly("110-201 fault CutOff 0");
  }

  @Test
  void aStandbyLeavesTheLastMinuteToTheLeader() {
    serves(B, 1);
    goOn(90);
    assertThat(saved.to()).isEqualTo(begin.plusSeconds(40));
    assertThat(sightings.fill(saved, Instant.MAX).to()).isEqualTo(cluster.now());
  }

  private void engineIs(NodeId node, EngineRecord engine, int seconds) {
    cluster.engine(node, engine);
    goOn(seconds);
  }

  @Test
  void anEngineThatDoesNotRunIsAFaultUnlessItsOwnerIsTheCause() {
    serves(A, 1);
    for (EngineRecord idle :
        List.of(
            SampleEngine.without("trader"),
            SampleEngine.heldUp(Condition.STARTING, Intent.DEPLOYMENT),
            SampleEngine.heldUp(Condition.NEEDS_OPERATOR, Intent.DOWN),
            SampleEngine.in(Condition.WAITING, "it has ended"),
            SampleEngine.in(Condition.FAILED, "it keeps failing"))) {
      engineIs(A, idle, 10);
      engineIs(A, SampleEngine.in(Condition.STARTING, "it is starting"), 5);
      engineIs(A, SampleEngine.running(Health.HEALTHY), 5);
    }
    assertThat(lines())
        .containsExactly(
            "10-25 operator OwnerCommand 0",
            "30-45 operator OwnerCommand 0",
            "50-65 operator OwnerCommand 0",
            "70-85 fault EngineNotRunning 0",
            "90-105 fault EngineDown 0");
  }

  @Test
  void theEnginesStopAndStartBelongToTheSwitchover() {
    serves(B, 1);
    cluster.switchover(B, A, 1, "r");
    engineIs(B, SampleEngine.heldUp(Condition.STOPPING, Intent.HANDOVER), 20);
    cluster.cell(B, Phase.CEDING, 1);
    goOn(2);
    cluster.noCustody().cell(B, Phase.STANDBY, 0);
    aLogsIn(8, Verdict.SUCCEEDED);
    cluster.directives(all -> all.withSwitchover(Optional.empty())).cell(A, Phase.SERVING, 2);
    engineIs(A, SampleEngine.in(Condition.STARTING, "it is starting"), 10);
    engineIs(A, SampleEngine.running(Health.HEALTHY), 5);
    assertThat(lines()).containsExactly("10-50 planned Switchover 1");
  }

  @Test
  void aGatewayThatItsOwnerReplacesIsNoFault() {
    serves(A, 2);
    aSays(SessionState.UNKNOWN, RestartDetail.BY_OWNER);
    goOn(10);
    cluster.cell(A, Phase.LOGGING_IN, 2).reason(A, "ComposeRuns", "waiting");
    goOn(10);
    aLogsIn(20, Verdict.SUCCEEDED);
    serves(A, 2);
    assertThat(lines()).containsExactly("10-50 operator OwnerCommand 1");
  }
}
