package io.understudy.node.metrics;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static io.understudy.node.testing.ClusterScript.LIVE;
import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.drill.DrillStage;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Directives.CompletedRequest;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginAttempt.Verdict;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.TradingRelay.Traffic;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.FakeNodeControl;
import io.understudy.node.testing.SampleDrill;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NodeMetricsTest {
  private final ClusterScript cluster = new ClusterScript();
  private final FakeNodeControl control = new FakeNodeControl(cluster.status());
  private final NodeMetrics metrics =
      new NodeMetrics(
          control,
          ImmutableList.of(ClusterScript.SETTINGS),
          ImmutableMap.of(LIVE, () -> new Traffic(3, 1_000, 2_000, 1, 2, 4, 5, 0, 6)),
          ImmutableMap.of("api", this::certificateEnds),
          Path.of("/"),
          cluster::now);

  private Instant certificateEnds() {
    return cluster.now().plus(Duration.ofDays(30));
  }

  @AfterEach
  void close() {
    metrics.close();
  }

  private void publish() {
    control.publish(cluster.status());
  }

  private void shows(String line) {
    assertThat(metrics.scrape(ScrapeFormat.TEXT).lines()).contains(line);
  }

  /** Counters follow on a thread of their own. */
  private void willShow(String line) {
    await().untilAsserted(() -> shows(line));
  }

  @Test
  void thePhaseIsAStateSet() {
    cluster.cell(A, Phase.SERVING, 7);
    publish();
    shows("understudy_cell_phase{gateway=\"live\",phase=\"serving\"} 1.0");
    shows("understudy_cell_phase{gateway=\"live\",phase=\"standby\"} 0.0");
    shows("understudy_cell_epoch{gateway=\"live\"} 7.0");
    shows("understudy_gate_open{gateway=\"live\"} 1.0");
    shows("understudy_gateway_authenticated{gateway=\"live\"} 1.0");
  }

  @Test
  void theSilenceOfALeaderThatNeedsNoLeaseCountsFromItsLastSign() {
    String silence = "understudy_holder_silence_seconds{gateway=\"live\"} ";
    cluster.cell(B, Phase.SERVING, 7).custody(B, 7).lastContact(Duration.ofSeconds(20));
    publish();
    shows("understudy_takeover_manual{gateway=\"live\"} 0.0");
    shows(silence + "0.0");

    cluster.custodyAlone(B, 7);
    publish();
    shows("understudy_takeover_manual{gateway=\"live\"} 1.0");
    shows(silence + "20.0");

    cluster.gone(B).alone();
    publish();
    shows(silence + "+Inf");

    cluster.bAnswers(7);
    publish();
    shows(silence + "0.0");

    cluster.bDoesNotAnswer(Duration.ofSeconds(9)).connected(false);
    publish();
    shows(silence + "9.0");
  }

  @Test
  void aGatewayThatIsNewIsNotLoggedOutByAnOperator() {
    String loggedOut = "understudy_directive{directive=\"logged_out\",gateway=\"live\"} ";
    cluster.elected(A, B).directives(directives -> directives.withLoggedOut(true));
    publish();
    shows(loggedOut + "0.0");

    cluster.claimed(7);
    publish();
    shows(loggedOut + "1.0");
  }

  @Test
  void aStandbyThatCouldNotTakeOverHasOneSeriesWithItsLatestSentence() {
    String name = "understudy_cell_not_ready_message";
    String line = name + "{gateway=\"live\",message=\"%s\"} 1.0";
    assertThat(series(name)).isEmpty();

    cluster.notReady(A, "GatewayDoesNotStart", "there is no program\n\tin \"/opt/gw\"");
    publish();
    assertThat(series(name))
        .containsExactly(line.formatted("there is no program in \\\"/opt/gw\\\""));

    cluster.notReady(A, "GatewayDoesNotStart", "x".repeat(100_000));
    publish();
    assertThat(series(name)).containsExactly(line.formatted("x".repeat(499) + "…"));

    cluster.cell(A, Phase.SERVING, 7);
    publish();
    assertThat(series(name)).isEmpty();
  }

  @Test
  void ibkrsWordsShowWhileItsTroubleKeepsTheNodeFromLoggingIn() {
    String name = "understudy_login_outage_message";
    cluster.notReady(A, "GatewayDoesNotStart", "there is no program");
    publish();
    assertThat(series(name)).isEmpty();

    cluster.notReady(A, "IbkrAway", "servers not ready; next login by 2026-11-20T12:01:30Z");
    publish();
    assertThat(series(name))
        .containsExactly(name + "{gateway=\"live\",message=\"servers not ready\"} 1.0");
  }

  @Test
  void theVerdictHasOneSeriesAndATapOneOfItsOwn() {
    String tap = "understudy_login_tap_awaited{certain=\"%s\",gateway=\"live\"} %s";
    cluster.cell(A, Phase.LOGGING_IN, 7).reason(A, "TapAwaited", "it waits");
    publish();
    shows(tap.formatted("true", "1.0"));
    shows(tap.formatted("false", "0.0"));
    assertThat(series("understudy_verdict_message"))
        .singleElement()
        .asString()
        .contains("it waits • confirm");

    cluster.reason(A, "TapPossible", "it may wait");
    publish();
    shows(tap.formatted("true", "0.0"));
    shows(tap.formatted("false", "1.0"));
    assertThat(series("understudy_verdict_message"))
        .singleElement()
        .asString()
        .contains("it may wait");
  }

  @Test
  void onlyAnOperatorsLogoutWithoutATimeHasNoEnd() {
    String endless = "understudy_logout_without_end{gateway=\"live\"} ";
    cluster.directives(directives -> directives.withLoggedOut(true));
    publish();
    shows(endless + "0.0");

    cluster.claimed(7);
    logsOut("olga", Optional.of(Duration.ofHours(2)));
    shows(endless + "0.0");
    logsOut(Directives.COMPOSE_DOWN, Optional.empty());
    shows(endless + "0.0");
    logsOut("olga", Optional.empty());
    shows(endless + "1.0");
  }

  @Test
  void onlyAPauseWithoutATimeHasNoEnd() {
    String endless = "understudy_pause_without_end{gateway=\"live\"} ";
    cluster.claimed(7);
    logsOut("olga", Optional.empty());
    shows(endless + "0.0");
    pauses(Optional.of(Duration.ofHours(2)));
    shows(endless + "0.0");
    pauses(Optional.empty());
    shows(endless + "1.0");
  }

  private void pauses(Optional<Duration> lasts) {
    CompletedRequest request =
        new CompletedRequest(
            "r", Prohibition.Kind.PAUSE.command(), "olga", "why", new Epoch(7), cluster.now());
    cluster.directives(
        _ -> Directives.NONE.withPaused(true).withCompleted(request.withLasts(lasts)));
    publish();
  }

  @Test
  void aGatewayIsStoppedWhileTheLeaderWaitsForItsOwnerOrThatStopIsALogout() {
    String stopped = "understudy_gateway_stopped{gateway=\"live\"} ";
    cluster.claimed(7).cell(A, Phase.LOGGING_IN, 7);
    cluster.reason(A, ReasonCode.STOPPED_BY_OWNER.text(), "its owner has stopped the gateway");
    publish();
    shows(stopped + "1.0");

    cluster.cell(A, Phase.STANDBY, 7);
    logsOut(Directives.COMPOSE_DOWN, Optional.empty());
    shows(stopped + "0.0");
    logsOut(Directives.STOP_REQUEST + "7-1", Directives.COMPOSE_DOWN, Optional.empty());
    shows(stopped + "1.0");
  }

  private void logsOut(String operator, Optional<Duration> lasts) {
    logsOut("r", operator, lasts);
  }

  private void logsOut(String id, String operator, Optional<Duration> lasts) {
    CompletedRequest request =
        new CompletedRequest(
            id, Prohibition.Kind.LOGOUT.command(), operator, "why", new Epoch(7), cluster.now());
    cluster.directives(
        _ -> Directives.NONE.withLoggedOut(true).withCompleted(request.withLasts(lasts)));
    publish();
  }

  @Test
  void threeLoansOfTheSessionAreNoChangeOfLeader() {
    for (int epoch = 1; epoch <= 4; epoch++) {
      leadsAndLogsOut(epoch);
    }
    String changes = "understudy_leader_changes_total{gateway=\"live\",reason=\"%s\"} %s";
    String logouts = "understudy_transitions_total{gateway=\"live\",phase=\"standby\"} ";
    willShow(logouts + "4.0");
    shows(changes.formatted("first", "1.0"));
    shows(changes.formatted("ceded", "0.0"));

    // Another node has had epoch 5.
    leadsAndLogsOut(6);
    willShow(changes.formatted("ceded", "1.0"));
  }

  private void leadsAndLogsOut(int epoch) {
    cluster.after(Duration.ofSeconds(1)).cell(A, Phase.FENCING, epoch);
    publish();
    cluster.after(Duration.ofSeconds(1)).cell(A, Phase.STANDBY, 0);
    publish();
  }

  @Test
  void theTimeWithoutADrillCountsFromTheFirstCommandUntilTheFirstDrill() {
    String name = "understudy_drill_none_since_timestamp_seconds";
    Instant first = cluster.now();
    cluster.accepted("r1").after(Duration.ofDays(1)).accepted("r2");
    publish();
    shows(name + "{gateway=\"live\"} " + (double) first.getEpochSecond());
    cluster.drill(SampleDrill.of("drill-1", DrillStage.FAULT, cluster.now()));
    publish();
    assertThat(series(name)).isEmpty();
  }

  private Stream<String> series(String name) {
    return metrics.scrape(ScrapeFormat.TEXT).lines().filter(line -> line.startsWith(name + "{"));
  }

  @Test
  void aStandbyThatCouldNotTakeOverSaysWhyInAWordAndNotInASentence() {
    String why = "understudy_cell_not_ready{gateway=\"live\",reason=\"%s\"} ";
    shows(why.formatted("gateway_does_not_start") + "0.0");

    cluster.notReady(A, "GatewayDoesNotStart", "there is no program in /opt/clientportal.gw");
    publish();
    shows(why.formatted("gateway_does_not_start") + "1.0");
    shows(why.formatted("other") + "0.0");
    assertThat(series("understudy_cell_not_ready")).noneMatch(line -> line.contains("/opt/"));

    cluster.notReady(A, "SomethingNew", "nobody has seen that before");
    publish();
    shows(why.formatted("gateway_does_not_start") + "0.0");
    shows(why.formatted("other") + "1.0");

    cluster.cell(A, Phase.SERVING, 7);
    publish();
    shows(why.formatted("other") + "0.0");
  }

  @Test
  void theLastDrillIsShownOnceItHasEnded() {
    shows("understudy_drill_under_way{gateway=\"live\"} 0.0");
    assertThat(metrics.scrape(ScrapeFormat.TEXT)).doesNotContain("understudy_drill_last_passed{");

    Instant begin = Instant.ofEpochSecond(1_790_000_000);
    cluster.drill(SampleDrill.of("drill-1", DrillStage.FAULT, begin));
    publish();
    shows("understudy_drill_under_way{gateway=\"live\"} 1.0");
    assertThat(metrics.scrape(ScrapeFormat.TEXT)).doesNotContain("understudy_drill_last_passed{");

    cluster.drill(SampleDrill.of("drill-1", DrillStage.PASSED, begin));
    publish();
    shows("understudy_drill_under_way{gateway=\"live\"} 0.0");
    shows("understudy_drill_last_timestamp_seconds{gateway=\"live\"} 1.79000002E9");
    shows("understudy_drill_last_passed{gateway=\"live\"} 1.0");
    shows("understudy_drill_last_recovery_seconds{gateway=\"live\"} 12.0");

    cluster.drill(SampleDrill.of("drill-2", DrillStage.FAILED, begin));
    publish();
    shows("understudy_drill_last_passed{gateway=\"live\"} 0.0");
  }

  @Test
  void leadershipFollowsTheElection() {
    shows("understudy_cell_leader{gateway=\"live\"} 1.0");
    cluster.elected(B, A);
    publish();
    shows("understudy_cell_leader{gateway=\"live\"} 0.0");
  }

  @Test
  void everyNodeTellsWhetherAnybodyIsElected() {
    cluster.elected(B, A);
    publish();
    shows("understudy_cell_elected{gateway=\"live\"} 1.0");
    cluster.elected();
    publish();
    shows("understudy_cell_elected{gateway=\"live\"} 0.0");
  }

  @Test
  void theLeaseRunsDownWhileNothingIsPublished() {
    shows("understudy_lease_remaining_seconds 5.0");
    cluster.after(Duration.ofSeconds(2));
    shows("understudy_lease_remaining_seconds 3.0");
    shows("understudy_loop_status_age_seconds 2.0");
    cluster.after(Duration.ofSeconds(9));
    shows("understudy_lease_remaining_seconds 0.0");
  }

  @Test
  void theRelaysTrafficIsCounted() {
    shows("understudy_relay_bytes_total{direction=\"to_gateway\",gateway=\"live\"} 1000.0");
    shows("understudy_relay_bytes_total{direction=\"to_clients\",gateway=\"live\"} 2000.0");
    shows("understudy_relay_refusals_total{gateway=\"live\",reason=\"full\"} 4.0");
    shows("understudy_relay_refusals_total{gateway=\"live\",reason=\"silent\"} 5.0");
    shows("understudy_relay_connections_total{gateway=\"live\"} 3.0");
    shows("understudy_relay_open_connections{gateway=\"live\"} 1.0");
  }

  @Test
  void theSpaceThatIsLeftForTheStateIsShown() {
    assertThat(metrics.scrape(ScrapeFormat.TEXT))
        .containsPattern("disk_free_bytes\\{path=\"/\"} [1-9]")
        .containsPattern("disk_total_bytes\\{path=\"/\"} [1-9]");
  }

  @Test
  void theEndOfACertificateIsAMomentThatFollowsTheFiles() {
    String series = "understudy_certificate_expiry_timestamp_seconds{certificate=\"api\"} ";
    shows(series + (double) certificateEnds().getEpochSecond());
    cluster.after(Duration.ofDays(400));
    shows(series + (double) certificateEnds().getEpochSecond());
  }

  @Test
  void transitionsAreCountedByThePhaseReached() {
    cluster.after(Duration.ofSeconds(1)).cell(A, Phase.CLAIMING, 1);
    publish();
    publish();
    cluster.after(Duration.ofSeconds(1)).cell(A, Phase.FENCING, 1);
    publish();
    willShow("understudy_transitions_total{gateway=\"live\",phase=\"fencing\"} 1.0");
    shows("understudy_transitions_total{gateway=\"live\",phase=\"claiming\"} 1.0");
    shows("understudy_transitions_total{gateway=\"live\",phase=\"serving\"} 0.0");
  }

  private static LoginAttempt attempt(String id, NodeId node, Verdict verdict) {
    return new LoginAttempt(id, node, new Epoch(1), Instant.parse("2026-11-20T12:00:00Z"), verdict);
  }

  @Test
  void onlyThisNodesAttemptsAreCountedAndOnceEachWhenTheyAreSettled() {
    cluster.ledger(
        LoginLedger.EMPTY
            .withAttempt(attempt("a1", A, Verdict.OPEN))
            .withAttempt(attempt("b1", B, Verdict.REFUSED)));
    publish();
    cluster.ledger(cluster.ledger().withVerdict("a1", Verdict.REFUSED, cluster.now()));
    publish();
    publish();
    willShow("understudy_login_attempts_total{gateway=\"live\",verdict=\"refused\"} 1.0");
    shows("understudy_login_failures_in_row{gateway=\"live\"} 2.0");
  }

  @Test
  void theBudgetThatIsLeftIsWhatTheLedgerLeavesAndNothingWhileLoginsAreLocked() {
    shows("understudy_login_budget_left{gateway=\"live\"} 3.0");
    cluster.ledger(
        LoginLedger.EMPTY
            .withAttempt(attempt("a1", A, Verdict.REFUSED))
            .withAttempt(attempt("a2", A, Verdict.UNKNOWN))
            .withAttempt(attempt("b1", B, Verdict.REFUSED)));
    publish();
    shows("understudy_login_budget_left{gateway=\"live\"} 1.0");
    cluster.ledger(cluster.ledger().locked(cluster.now().plusSeconds(60), "too many"));
    publish();
    shows("understudy_login_budget_left{gateway=\"live\"} 0.0");
  }

  @Test
  void aLoginThatDidNotSucceedIsAFailureToReconnect() {
    cluster.ledger(
        LoginLedger.EMPTY
            .withAttempt(attempt("a1", A, Verdict.OPEN))
            .withAttempt(attempt("a2", A, Verdict.OPEN)));
    publish();
    cluster.ledger(
        cluster
            .ledger()
            .withVerdict("a1", Verdict.UNKNOWN, cluster.now())
            .withVerdict("a2", Verdict.SUCCEEDED, cluster.now()));
    publish();
    willShow("understudy_login_attempts_total{gateway=\"live\",verdict=\"succeeded\"} 1.0");
    willShow("ib_reconnect_failures_total{gateway=\"live\"} 1.0");
  }

  @Test
  void aReconnectIsCountedFromTheSecondTimeOnAndAnUnansweredProbeIsNone() {
    assertThat(metrics.scrape(ScrapeFormat.TEXT)).doesNotContain("ib_last_reconnect_unix{");
    for (SessionState session :
        ImmutableList.of(
            SessionState.ESTABLISHED,
            SessionState.UNKNOWN,
            SessionState.ESTABLISHED,
            SessionState.COMPETING,
            SessionState.ESTABLISHED)) {
      cluster.after(Duration.ofSeconds(1)).session(A, session);
      publish();
    }
    shows("ib_connection_up{gateway=\"live\"} 1.0");
    willShow("ib_reconnect_total{gateway=\"live\"} 1.0");
    shows("understudy_competing_sessions_total{gateway=\"live\"} 1.0");
    assertThat(metrics.scrape(ScrapeFormat.TEXT).lines())
        .contains(
            "ib_last_reconnect_unix{gateway=\"live\"} " + (double) cluster.now().getEpochSecond());
  }

  @Test
  void aSessionThatOurNextLoginTookBackWasTakenOnce() {
    cluster.session(A, SessionState.ESTABLISHED);
    publish();
    for (SessionState session :
        ImmutableList.of(SessionState.NOT_ESTABLISHED, SessionState.COMPETING)) {
      cluster.reason(A, ReasonCode.COMPETING_SESSION.text(), "taken").session(A, session);
      publish();
    }
    willShow("understudy_competing_sessions_total{gateway=\"live\"} 1.0");
    cluster.reason(A, "Serving", "serving").session(A, SessionState.ESTABLISHED);
    publish();
    cluster.reason(A, ReasonCode.COMPETING_SESSION.text(), "taken");
    publish();
    willShow("understudy_competing_sessions_total{gateway=\"live\"} 2.0");
  }

  @Test
  void aMaintenanceWindowShowsWhileItLasts() {
    shows("understudy_maintenance{gateway=\"live\"} 0.0");
    // From Friday noon to five past midnight on Sunday.
    cluster.after(Duration.ofMinutes(36 * 60 + 5));
    shows("understudy_maintenance{gateway=\"live\"} 1.0");
    // It is a weekly one, and ends at 00:45.
    cluster.after(Duration.ofMinutes(54));
    shows("understudy_maintenance{gateway=\"live\"} 1.0");
    shows("understudy_maintenance_weekly{gateway=\"live\"} 1.0");
    cluster.after(Duration.ofMinutes(1));
    shows("understudy_maintenance{gateway=\"live\"} 0.0");
    shows("understudy_maintenance_weekly{gateway=\"live\"} 0.0");
  }

  @Test
  void theTimeOfAPassIsTakenFromEachStatus() {
    publish();
    willShow("understudy_loop_pass_seconds_bucket{le=\"0.005\"} 1");
    shows("understudy_loop_pass_seconds_bucket{le=\"0.001\"} 0");
  }

  @Test
  void aWaitForTheNextTimeStepIsMeasuredFromItsBeginningToItsEnd() {
    cluster.cell(A, Phase.LOGGING_IN, 1).reason(A, "CodeStepAwaited", "waits");
    publish();
    cluster.after(Duration.ofSeconds(12));
    publish();
    cluster.after(Duration.ofSeconds(5)).reason(A, "CodeGranted", "submitting a one-time code");
    publish();
    willShow("understudy_login_totp_wait_seconds_sum{gateway=\"live\"} 17.0");
    shows("understudy_login_totp_wait_seconds_count{gateway=\"live\"} 1");
  }

  @Test
  void peersHaveTheTimeSinceTheyLastSpoke() {
    shows("understudy_peer_last_contact_seconds{node=\"b\"} 0.4");
  }

  @Test
  void theProcessItselfIsMeasured() {
    assertThat(metrics.scrape(ScrapeFormat.TEXT))
        .contains("jvm_memory_used_bytes", "jvm_threads_live_threads", "jvm_gc_");
  }

  @Test
  void nothingListensAnyMoreAfterTheEnd() {
    metrics.close();
    assertThat(control.listeners()).isZero();
  }
}
