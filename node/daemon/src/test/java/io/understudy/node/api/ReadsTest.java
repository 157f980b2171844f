package io.understudy.node.api;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import io.grpc.Status;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.interruptions.Cause;
import io.understudy.node.core.interruptions.Interruption;
import io.understudy.node.core.interruptions.InterruptionRecord;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.peers.PeerCondition;
import io.understudy.node.core.peers.PeerView;
import io.understudy.node.core.peers.ServerView;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.RelayRecord;
import io.understudy.node.spi.DriverException;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.FakeNodeControl;
import io.understudy.node.wire.WireTimes;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.Condition;
import io.understudy.v1.ConditionStatus;
import io.understudy.v1.ControlPlaneGrpc;
import io.understudy.v1.Event;
import io.understudy.v1.Gateway;
import io.understudy.v1.GetClusterRequest;
import io.understudy.v1.InterruptionReport;
import io.understudy.v1.ListDiscrepanciesRequest;
import io.understudy.v1.ListDiscrepanciesResponse;
import io.understudy.v1.ListHistoryRequest;
import io.understudy.v1.ListHistoryResponse;
import io.understudy.v1.ListInterruptionsRequest;
import io.understudy.v1.Node;
import io.understudy.v1.Reconciliation;
import io.understudy.v1.RecordDeploymentRequest;
import io.understudy.v1.RecordDeploymentResponse;
import io.understudy.v1.WatchEventsRequest;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What anybody may read: the cluster, its events, its history. */
class ReadsTest {
  private final ClusterScript script = new ClusterScript();
  private final FakeNodeControl control = new FakeNodeControl(script.status());
  private final InProcessApi api = new InProcessApi(control);

  @AfterEach
  void close() {
    api.close();
  }

  private Cluster cluster() {
    return ControlPlaneGrpc.newBlockingStub(api.as(CallerRole.VIEWER, "vera"))
        .getCluster(GetClusterRequest.getDefaultInstance());
  }

  private Received<Event> watch(String gateway) {
    Received<Event> received = new Received<>();
    ControlPlaneGrpc.newStub(api.operator())
        .watchEvents(WatchEventsRequest.newBuilder().setGateway(gateway).build(), received);
    return received;
  }

  private static HistoryEntry line(String kind, String sentence) {
    return new HistoryEntry(
        Instant.parse("2026-11-20T12:00:00Z"), A, new Epoch(7), kind, "a", sentence);
  }

  @Test
  void theClusterShowsWhoLeadsWhyAndUnderWhichEpoch() {
    script.elected(A, B).claimed(7).custody(A, 7).cell(A, Phase.SERVING, 7);
    control.publish(script.status());
    Cluster cluster = cluster();
    assertThat(cluster.getName()).isEqualTo("demo");
    assertThat(cluster.getAnsweredBy()).isEqualTo("a");
    assertThat(cluster.getStale()).isFalse();
    Gateway live = cluster.getGateways(0);
    assertThat(live.getLeader()).isEqualTo("a");
    assertThat(live.getEpoch()).isEqualTo(7);
    assertThat(live.getCustody().getNode()).isEqualTo("a");
    assertThat(live.getLoginBudget().getFailuresMax()).isEqualTo(3);
    Cell cell = live.getCells(0);
    assertThat(cell.getLeader()).isTrue();
    assertThat(cell.getGateOpen()).isTrue();
    assertThat(cell.getWhy().getSentence()).isEqualTo("the cell is SERVING");
    assertThat(live.getCells(1).getLeader()).isFalse();
  }

  @Test
  void aStandbySaysThatItWaitsForTheLeadersLeaseAndTheLeaderDoesNot() {
    script.elected(B, A).cell(B, Phase.SERVING, 7).cell(A, Phase.STANDBY, 0);
    control.publish(script.status());
    Gateway live = cluster().getGateways(0);
    assertThat(WireTimes.duration(live.getCells(0).getMayLeadIn()))
        .isEqualTo(Duration.ofMillis(3_200));
    assertThat(live.getCells(1).hasMayLeadIn()).isFalse();
  }

  @Test
  void theLeaseOfAnotherNodeShrinksWithTheTimeSinceItSpoke() {
    assertThat(cluster().getNodesList())
        .extracting(node -> node.getLeaseRemaining().getSeconds())
        .containsExactly(5L, 4L);
  }

  @Test
  void nodesHaveConditionsWithReasons() {
    Node a = cluster().getNodes(0);
    assertThat(a.getConditionsList())
        .extracting(Condition::getType)
        .containsExactly("Registered", "LeaseHeld", "Ready", "UntriedStandby", "Connected");
    assertThat(a.getConditionsList())
        .allSatisfy(condition -> {
          boolean warning = condition.getType().equals("UntriedStandby");
          assertThat(condition.getStatus())
              .isEqualTo(
                  warning
                      ? ConditionStatus.CONDITION_STATUS_FALSE
                      : ConditionStatus.CONDITION_STATUS_TRUE);
          assertThat(condition.getReason().getSentence()).isNotEmpty();
        });
  }

  @Test
  void aStandbyFromWhichNobodyHasLoggedInLatelyIsSaidToBeUntried() {
    Instant lastLogin = Instant.parse("2026-03-02T09:00:00Z");
    Instant shutOutUntil = Instant.parse("2026-11-20T12:10:00Z");
    script.cell(
        B,
        new NodeRecord.CellRecord(
            ClusterScript.LIVE,
            Phase.STANDBY,
            Epoch.NONE,
            script.now(),
            new Reason("Standby", "standby, node a leads"),
            true,
            false,
            GatewayStatus.ProcessState.LISTENING,
            GatewayStatus.SessionState.LOGGED_OUT,
            "seen",
            Optional.empty(),
            new NodeRecord.Access(
                Optional.of(shutOutUntil), Optional.of(lastLogin), true, Optional.empty()),
            RelayRecord.LOCAL,
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
    control.publish(script.status());

    Condition untried =
        cluster().getNodes(1).getConditionsList().stream()
            .filter(condition -> condition.getType().equals("UntriedStandby"))
            .findFirst()
            .orElseThrow();
    assertThat(untried.getStatus()).isEqualTo(ConditionStatus.CONDITION_STATUS_TRUE);
    assertThat(untried.getReason().getSentence()).contains("live", lastLogin.toString());
    Cell cell = cluster().getGateways(0).getCells(1);
    assertThat(cell.getUntried()).isTrue();
    assertThat(WireTimes.instant(cell.getLastLoginHere())).isEqualTo(lastLogin);
    assertThat(WireTimes.instant(cell.getShutOutUntil())).isEqualTo(shutOutUntil);
  }

  @Test
  void whatTheProbesSayOfAPeerIsPartOfIt() {
    script.peer(
        new PeerView(
            B,
            false,
            script.now(),
            Optional.of(Duration.ofMillis(12)),
            Optional.of(Duration.ofMillis(-3)),
            Optional.empty(),
            Optional.of("0.1.0"),
            ImmutableList.of(
                new PeerCondition(
                    PeerCondition.Type.PEER_UNREACHABLE_BUT_REGISTERED, "it does not answer")),
            ImmutableList.of()));
    script.servers(new ServerView("10.77.0.3:2281", false, "does not answer: timeout"));
    control.publish(script.status());

    Cluster cluster = cluster();
    Node b = cluster.getNodes(1);
    assertThat(WireTimes.duration(b.getLink().getClockOffset())).isEqualTo(Duration.ofMillis(-3));
    assertThat(b.getLink().hasHandshakeAge()).isFalse();
    assertThat(b.getConditionsList())
        .filteredOn(c -> c.getStatus() == ConditionStatus.CONDITION_STATUS_TRUE)
        .extracting(Condition::getType)
        .contains("PeerUnreachableButRegistered")
        .doesNotContain("Reachable", "SplitView");
    assertThat(b.getConditionsList())
        .extracting(Condition::getType)
        .contains("Reachable", "ClockSkew", "TunnelStale", "SplitView", "VersionSkew");
    assertThat(cluster.getNodes(0).hasLink()).isFalse();
    assertThat(cluster.getServers(0).getUp()).isFalse();
  }

  @Test
  void aNodeWhoseSessionIsGoneIsShownAsNotRegistered() {
    script.gone(B);
    control.publish(script.status());
    Node b = cluster().getNodes(1);
    assertThat(b.getId()).isEqualTo("b");
    assertThat(b.getRegistered()).isFalse();
  }

  @Test
  void withoutQuorumThePictureIsStaleAndRegistrationUnknown() {
    script.connected(false);
    control.publish(script.status());
    Cluster cluster = cluster();
    assertThat(cluster.getStale()).isTrue();
    assertThat(cluster.getNodes(0).getConditions(0).getStatus())
        .isEqualTo(ConditionStatus.CONDITION_STATUS_UNKNOWN);
  }

  @Test
  void beforeTheFirstSnapshotTheOwnCellIsShown() {
    script.withoutSnapshot().connected(false);
    control.publish(script.status());
    Gateway live = cluster().getGateways(0);
    assertThat(live.getCellsList()).extracting(Cell::getNode).containsExactly("a");
    assertThat(live.hasDirectives()).isFalse();
  }

  @Test
  void aLockUntilAnOperatorActsLiesInTheFarFuture() {
    script.ledger(LoginLedger.EMPTY.locked(Instant.MAX, "three failures"));
    control.publish(script.status());
    assertThat(cluster().getGateways(0).getLoginBudget().getLockedUntil().getSeconds())
        .isEqualTo(Instant.parse("9999-12-31T23:59:59Z").getEpochSecond());
  }

  @Test
  void aWatcherGetsThePictureFirstAndThenAtEachChangeButNotWithTimeAlone() {
    Received<Event> events = watch("");
    assertThat(events.take().getCluster().getGateways(0).getCells(0).getPhase())
        .isEqualTo(io.understudy.v1.Phase.PHASE_STANDBY);
    for (int pass = 0; pass < 5; pass++) {
      script.after(Duration.ofSeconds(1));
      control.publish(script.status());
    }
    script.cell(A, Phase.CLAIMING, 1);
    control.publish(script.status());
    assertThat(events.take().getCluster().getGateways(0).getCells(0).getPhase())
        .isEqualTo(io.understudy.v1.Phase.PHASE_CLAIMING);
  }

  @Test
  void aWatcherGetsNewHistoryLinesAndNotTheOldOnes() {
    control.history(ImmutableList.of(line("Claimed", "claimed")));
    Received<Event> events = watch("live");
    // The picture changes again when the last transition has been read.
    assertThat(events.takeUntil(e -> e.getCluster().getGateways(0).hasLastTransition()))
        .isNotNull();
    control.history(
        ImmutableList.of(
            line("Command", "pause: why"), line("Serving", "serving"), line("Claimed", "claimed")));
    script.cell(A, Phase.SERVING, 7);
    control.publish(script.status());
    Event first = events.takeUntil(Event::hasEntry);
    Event second = events.takeUntil(Event::hasEntry);
    assertThat(first.getEntry().getSentence()).isEqualTo("serving");
    assertThat(second.getEntry().getSentence()).isEqualTo("pause: why");
    assertThat(cluster().getGateways(0).getLastTransition().getKind()).isEqualTo("Serving");
  }

  @Test
  void aWatchOfAnUnknownGatewayIsRefused() {
    assertThat(watch("paper").refusal().getStatus().getCode()).isEqualTo(Status.Code.NOT_FOUND);
  }

  @Test
  void historyComesNewestFirstAndLimited() {
    control.history(ImmutableList.of(line("Serving", "2"), line("Claimed", "1")));
    ListHistoryResponse response =
        ControlPlaneGrpc.newBlockingStub(api.operator())
            .listHistory(ListHistoryRequest.newBuilder().setGateway("live").setLimit(1).build());
    assertThat(response.getEntriesList())
        .singleElement()
        .satisfies(entry -> assertThat(entry.getSentence()).isEqualTo("2"));
  }

  @Test
  void onlyIbkrsRoutineResetsAreLeftOutOfTheSecondShare() {
    Instant begin = script.now();
    control.interruptions(
        new InterruptionRecord(
            begin,
            begin.plusSeconds(1000),
            ImmutableList.of(
                Interruption.of(begin, begin.plusSeconds(500), Cause.MAINTENANCE, "")
                    .withRoutine(true),
                Interruption.of(begin.plusSeconds(600), begin.plusSeconds(630), Cause.RESTART, "")
                    .withRoutine(true),
                Interruption.of(
                    begin.plusSeconds(700), begin.plusSeconds(720), Cause.MAINTENANCE, ""))));
    var viewer = ControlPlaneGrpc.newBlockingStub(api.as(CallerRole.VIEWER, "vera"));
    var request = ListInterruptionsRequest.newBuilder();

    InterruptionReport report = viewer.listInterruptions(request.build()).getGateways(0);
    assertThat(report.getShareWithOrders()).isEqualTo(0.45);
    assertThat(report.getShareOutsideResets()).isEqualTo(0.9);
    assertThat(report.getInterruptionsList())
        .map(each -> each.getRoutine())
        .containsExactly(true, true, false);

    request.setUntil(WireTimes.timestamp(begin.plusSeconds(100)));
    assertThat(viewer.listInterruptions(request.build()).getGateways(0).hasShareOutsideResets())
        .isFalse();
  }

  @Test
  void aViewerGetsThePeriodsInterruptionsWithTheirTotals() {
    Instant begin = script.now();
    control.interruptions(
        new InterruptionRecord(
            begin,
            begin.plusSeconds(1000),
            ImmutableList.of(
                Interruption.of(begin.plusSeconds(90), begin.plusSeconds(120), Cause.HALTED, ""),
                Interruption.of(
                    begin.plusSeconds(200), begin.plusSeconds(270), Cause.UNSEEN, ""))));
    var viewer = ControlPlaneGrpc.newBlockingStub(api.as(CallerRole.VIEWER, "vera"));
    var request =
        ListInterruptionsRequest.newBuilder().setSince(WireTimes.timestamp(begin.plusSeconds(100)));

    InterruptionReport report = viewer.listInterruptions(request.build()).getGateways(0);
    assertThat(report.getShareWithOrders()).isEqualTo(0.9);
    assertThat(report.getTotalsList())
        .map(total -> total.getKind() + " " + total.getLost().getSeconds())
        .containsExactly("planned 0", "operator 20", "ibkr 0", "fault 0", "unknown 70");

    request.getUntilBuilder().setSeconds(Long.MAX_VALUE);
    assertThatThrownBy(() -> viewer.listInterruptions(request.build()))
        .hasMessageContaining("until: not a valid time");
  }

  private ListDiscrepanciesResponse discrepancies(int size, String token) {
    return ControlPlaneGrpc.newBlockingStub(api.as(CallerRole.VIEWER, "vera"))
        .listDiscrepancies(
            ListDiscrepanciesRequest.newBuilder()
                .setGateway("live")
                .setPageSize(size)
                .setPageToken(token)
                .build());
  }

  @Test
  void allDiscrepanciesComePageByPageAndTheStatusHasTheFirst() {
    ImmutableList<Discrepancy> all =
        IntStream.range(0, 50)
            .mapToObj(i ->
                new Discrepancy(
                    "d" + i, "U1", "" + i, "STK", BigDecimal.ONE, BigDecimal.TWO, BigDecimal.ZERO))
            .collect(ImmutableList.toImmutableList());
    script.cell(A, Phase.NEEDS_OPERATOR, 7);
    script.reconciled(A, new ReconciliationReport(60, all, 0, -1));
    control.discrepancies(all);
    control.publish(script.status());

    Reconciliation shown = cluster().getGateways(0).getCells(0).getReconciliation();
    assertThat(shown.getDiffering()).isEqualTo(50);
    assertThat(shown.getDiscrepanciesCount()).isEqualTo(20);
    ListDiscrepanciesResponse first = discrepancies(30, "");
    ListDiscrepanciesResponse second = discrepancies(30, first.getNextPageToken());
    assertThat(first.getDiscrepanciesList()).hasSize(30);
    assertThat(second.getDiscrepanciesList())
        .extracting(io.understudy.v1.Discrepancy::getId)
        .startsWith("d30")
        .endsWith("d49")
        .hasSize(20);
    assertThat(second.getNextPageToken()).isEmpty();
    assertThatThrownBy(() -> discrepancies(30, "gone")).hasMessageContaining("start over");
    assertThatThrownBy(() -> discrepancies(2_000, "")).hasMessageContaining("0 to 1000");
  }

  @Test
  void aNodeThatHasComparedNothingSaysWhomToAsk() {
    assertThatThrownBy(() -> discrepancies(0, "")).hasMessageContaining("ask the gateway's leader");
  }

  @Test
  void historyWithoutCoordinationIsToBeRetried() {
    control.failHistory(DriverException.transientError("ZooKeeper does not answer"));
    Received<ListHistoryResponse> received = new Received<>();
    ControlPlaneGrpc.newStub(api.operator())
        .listHistory(ListHistoryRequest.newBuilder().setGateway("live").build(), received);
    assertThat(received.refusal().getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(ErrorInfos.of(received.refusal()).getReason()).isEqualTo("NO_QUORUM");
  }

  private String refusalOfDeployment(String gateway, String sentence) {
    Received<RecordDeploymentResponse> received = new Received<>();
    ControlPlaneGrpc.newStub(api.operator())
        .recordDeployment(
            RecordDeploymentRequest.newBuilder().setGateway(gateway).setSentence(sentence).build(),
            received);
    return ErrorInfos.of(received.refusal()).getReason();
  }

  @Test
  void aDeploymentNeedsAGatewayOneShortLineAndCoordination() {
    assertThat(refusalOfDeployment("paper", "begun")).isEqualTo("UNKNOWN_GATEWAY");
    assertThat(refusalOfDeployment("live", " ")).isEqualTo("INVALID_FIELD");
    assertThat(refusalOfDeployment("live", "two\nlines")).isEqualTo("INVALID_FIELD");
    assertThat(refusalOfDeployment("live", "x".repeat(501))).isEqualTo("INVALID_FIELD");
    assertThat(refusalOfDeployment("live", "x".repeat(500))).isEqualTo("NO_QUORUM");
  }
}
