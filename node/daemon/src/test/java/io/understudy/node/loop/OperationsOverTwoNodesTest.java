package io.understudy.node.loop;

import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.understudy.node.api.InProcessApi;
import io.understudy.node.api.Received;
import io.understudy.node.core.holdings.Cancellation;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.records.Phase;
import io.understudy.v1.CancelOrdersRequest;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc;
import io.understudy.v1.ControlPlaneGrpc.ControlPlaneStub;
import io.understudy.v1.FailoverRequest;
import io.understudy.v1.GetClusterRequest;
import io.understudy.v1.GetHoldingsRequest;
import io.understudy.v1.Holdings;
import io.understudy.v1.LoginRequest;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.Progress;
import io.understudy.v1.ReconcileRequest;
import io.understudy.v1.RecordDeploymentRequest;
import io.understudy.v1.RestartProgramRequest;
import io.understudy.v1.Result;
import io.understudy.v1.Result.Outcome;
import io.understudy.v1.SetAutomationRequest;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The goals of operations against what two real loops do. */
class OperationsOverTwoNodesTest extends LivePair {
  private InProcessApi apiOfA;
  private InProcessApi apiOfB;

  OperationsOverTwoNodesTest() {
    // No test here lets a session expire, and a busy machine must not cost a lease.
    super(SecondFactorKind.NONE, Duration.ofSeconds(12));
  }

  @BeforeEach
  void startApis() throws Exception {
    apiOfA = new InProcessApi(a.loop);
    apiOfB = new InProcessApi(b.loop);
  }

  @AfterEach
  void stopApis() throws Exception {
    apiOfA.close();
    apiOfB.close();
  }

  private static MutationRequest request() {
    return MutationRequest.newBuilder()
        .setGateway("live")
        .setRequestId(UUID.randomUUID().toString())
        .setReason("drill")
        .build();
  }

  private static ControlPlaneStub stub(InProcessApi api) {
    return ControlPlaneGrpc.newStub(api.operator());
  }

  private static Result failover(InProcessApi api) {
    Received<Progress> received = new Received<>();
    stub(api).failover(FailoverRequest.newBuilder().setMutation(request()).build(), received);
    return received.untilResult();
  }

  private static Result login(InProcessApi api) {
    Received<Progress> received = new Received<>();
    StreamObserver<LoginRequest> requests = stub(api).login(received);
    requests.onNext(LoginRequest.newBuilder().setStart(request()).build());
    return received.untilResult();
  }

  private static Result logout(InProcessApi api) {
    Received<Progress> received = new Received<>();
    stub(api).logout(request(), received);
    return received.untilResult();
  }

  private static Result reconcile(InProcessApi api) {
    Received<Progress> received = new Received<>();
    stub(api).reconcile(ReconcileRequest.newBuilder().setMutation(request()).build(), received);
    return received.untilResult();
  }

  @Test
  void aFailoverEndsWithThePhasesOfBothNodesAndAComparisonThatFailsSaysSo() {
    Result result = failover(apiOfA);
    assertThat(result.getOutcome()).as(result.getSentence()).isEqualTo(Outcome.OUTCOME_DONE);
    assertThat(result.getSentence()).startsWith("node b serves live under epoch");
    assertThat(result.getPhaseMillisMap()).containsKey("CEDING");
    assertThat(b.serves()).isTrue();
    assertThat(b.cell().recorded().switchover()).isNotEmpty();

    // The last known books count only while the broker agrees with them.
    b.cannotReadPositions();
    Result lastKnown = reconcile(apiOfB);
    assertThat(lastKnown.getOutcome()).isEqualTo(Outcome.OUTCOME_DEGRADED);
    assertThat(lastKnown.getSentence()).endsWith("only the last known books: p.csv: no such file");
    assertThat(b.cell().gateOpen()).isTrue();
    b.gateway.holds(ImmutableList.of(new Position("U1", "265598", "STK", new BigDecimal("100"))));
    Result compared = reconcile(apiOfB);
    assertThat(compared.getOutcome()).isEqualTo(Outcome.OUTCOME_FAILED);
    assertThat(compared.getSentence()).contains("p.csv: no such file");
    assertThat(b.serves()).isTrue();
  }

  @Test
  void aFailoverToANodeWithOtherPositionsIsDegradedAndNamesTheDifference() {
    b.expects(ImmutableList.of(new Position("U1", "265598", "STK", new BigDecimal("100"))));
    Result result = failover(apiOfA);
    assertThat(result.getOutcome()).as(result.getSentence()).isEqualTo(Outcome.OUTCOME_DEGRADED);
    assertThat(result.getReconciliation().getDiscrepanciesList()).hasSize(1);
    b.expects(ImmutableList.of());
    Result again = reconcile(apiOfB);
    assertThat(again.getOutcome()).as(again.getSentence()).isEqualTo(Outcome.OUTCOME_DONE);
    assertThat(b.serves()).isTrue();
  }

  @Test
  void aLogoutAndALoginEachEndWhenTheyAreTrue() {
    Result out = logout(apiOfA);
    assertThat(out.getOutcome()).as(out.getSentence()).isEqualTo(Outcome.OUTCOME_DONE);
    assertThat(broker.holder()).isEmpty();
    Result in = login(apiOfA);
    assertThat(in.getOutcome()).as(in.getSentence()).isEqualTo(Outcome.OUTCOME_DONE);
    assertThat(broker.holder()).isPresent();
  }

  @Test
  void aReconciliationWhileServingEndsWithItsReport() {
    Result clean = reconcile(apiOfA);
    assertThat(clean.getOutcome()).as(clean.getSentence()).isEqualTo(Outcome.OUTCOME_DONE);
    assertThat(clean.hasReconciliation()).isTrue();
    a.expects(ImmutableList.of(new Position("U1", "265598", "STK", new BigDecimal("100"))));
    Result differs = reconcile(apiOfA);
    assertThat(differs.getOutcome()).as(differs.getSentence()).isEqualTo(Outcome.OUTCOME_DEGRADED);
    assertThat(a.relay.isOpen()).isFalse();
  }

  @Test
  void haltPauseAndUnlockEndWhenTheDirectiveIsSeen() {
    Received<Progress> halted = new Received<>();
    stub(apiOfA).haltTrading(request(), halted);
    assertThat(halted.untilResult().getOutcome()).isEqualTo(Outcome.OUTCOME_DONE);
    assertThat(a.relay.isOpen()).isFalse();
    Received<Progress> resumed = new Received<>();
    stub(apiOfA).resumeTrading(request(), resumed);
    assertThat(resumed.untilResult().getSentence()).contains("the gate is open");
    Received<Progress> paused = new Received<>();
    stub(apiOfA)
        .setAutomation(
            SetAutomationRequest.newBuilder().setMutation(request()).setPaused(true).build(),
            paused);
    assertThat(paused.untilResult().getOutcome()).isEqualTo(Outcome.OUTCOME_DONE);
    Received<Progress> unlocked = new Received<>();
    stub(apiOfA).unlockLogins(request(), unlocked);
    assertThat(unlocked.untilResult().getOutcome()).isEqualTo(Outcome.OUTCOME_DONE);
  }

  @Test
  void aHaltAtTheStandbyEndsWhenTheGateOfTheLeaderIsShut() {
    Received<Progress> halted = new Received<>();
    stub(apiOfB).haltTrading(request(), halted);
    assertThat(halted.untilResult().getOutcome()).isEqualTo(Outcome.OUTCOME_DONE);
    assertThat(a.relay.isOpen()).isFalse();
  }

  @Test
  void theStandbyNamesTheLeaderAndShowsTheSamePicture() {
    Received<Progress> received = new Received<>();
    stub(apiOfB).resumeTrading(request(), received);
    assertThat(received.refusal().getStatus().getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
    Cluster cluster =
        ControlPlaneGrpc.newBlockingStub(apiOfB.operator())
            .getCluster(GetClusterRequest.getDefaultInstance());
    assertThat(cluster.getGateways(0).getLeader()).isEqualTo("a");
    assertThat(cluster.getGateways(0).getCells(1).hasMayLeadIn()).isTrue();
  }

  @Test
  void onlyALeaderThatWouldLogInAgainRestartsItsProgram() throws Exception {
    RestartProgramRequest restart =
        RestartProgramRequest.newBuilder().setGateway("live").setReason("memory").build();
    var leader = ControlPlaneGrpc.newBlockingV2Stub(apiOfA.operator());
    var standby = ControlPlaneGrpc.newBlockingV2Stub(apiOfB.operator());
    assertThatThrownBy(() -> leader.restartProgram(restart)).hasMessageContaining("ib-gateway");
    a.gateway.restarts(/* keepsSession= */ false);
    b.gateway.restarts(/* keepsSession= */ true);
    Instant served = a.cell().phaseSince();

    assertThatThrownBy(() -> standby.restartProgram(restart)).hasMessageContaining("not serve");
    assertThatThrownBy(() -> leader.restartProgram(restart)).hasMessageContaining("whole login");
    assertThat(
            leader
                .restartProgram(restart.toBuilder().setDryRun(true).build())
                .getResult()
                .getSentence())
        .contains("a whole login follows");
    assertThat(a.cell().phaseSince()).isEqualTo(served);

    RestartProgramRequest accepted = restart.toBuilder().setAcceptWholeLogin(true).build();
    assertThat(leader.restartProgram(accepted).getResult().getOutcome())
        .isEqualTo(Outcome.OUTCOME_DONE);
    // The answer comes from the guard, which the loop publishes before its status.
    await().untilAsserted(() -> assertThat(a.cell().phaseSince()).isAfter(served));
    await()
        .untilAsserted(() ->
            assertThat(a.loop.history(new GatewayId("live"), 20))
                .extracting(HistoryEntry::sentence)
                .contains(
                    "restart the program: memory",
                    "result of the restart: restarted, and serves again"));

    Received<Progress> pause = new Received<>();
    stub(apiOfA)
        .setAutomation(
            SetAutomationRequest.newBuilder().setMutation(request()).setPaused(true).build(),
            pause);
    var _ = pause.untilResult();
    assertThatThrownBy(() -> leader.restartProgram(accepted)).hasMessageContaining("is paused");
  }

  @Test
  void onlyAHaltedLeaderCancelsOrdersAlsoWhileItWaitsForAnOperator() throws Exception {
    GetHoldingsRequest request = GetHoldingsRequest.newBuilder().setGateway("live").build();
    CancelOrdersRequest cancel =
        CancelOrdersRequest.newBuilder().setGateway("live").setReason("runaway").build();
    var leader = ControlPlaneGrpc.newBlockingV2Stub(apiOfA.operator());
    var standby = ControlPlaneGrpc.newBlockingV2Stub(apiOfB.operator());
    a.gateway.lists(
        Optional.of(
            ImmutableList.of(
                new WorkingOrder("7", "U1", "1", "BUY", "1", "", "", Instrument.UNKNOWN))));
    a.expects(ImmutableList.of(new Position("U1", "265598", "STK", BigDecimal.TEN)));
    Result differs = reconcile(apiOfA);
    assertThat(differs.getOutcome()).as(differs.getSentence()).isEqualTo(Outcome.OUTCOME_DEGRADED);
    await().until(() -> a.cell().phase() == Phase.NEEDS_OPERATOR && !a.cell().gateOpen());

    assertThatThrownBy(() -> leader.cancelOrders(cancel)).hasMessageContaining("is not halted");
    Holdings before = leader.getHoldings(request);
    assertThat(before.getOrdersExtent().getCount()).isEqualTo(1);
    assertThat(leader.getHoldings(request)).as("the same reading").isEqualTo(before);

    Received<Progress> halt = new Received<>();
    stub(apiOfA).haltTrading(request(), halt);
    var _ = halt.untilResult();
    assertThatThrownBy(() -> standby.cancelOrders(cancel)).hasMessageContaining("does not lead");
    assertThat(leader.cancelOrders(cancel).getSentence()).isEqualTo("1 cancelled");

    GatewayId live = new GatewayId("live");
    assertThat(leader.getHoldings(request).getOrdersList()).isEmpty();
    assertThat(a.loop.cancellations(live, Cancellation.Outcome.CANCELLED)).isEqualTo(1);
    await()
        .untilAsserted(() ->
            assertThat(a.loop.history(live, 10))
                .extracting(HistoryEntry::sentence)
                .contains("cancel orders: runaway", "result of cancelling orders: 1 cancelled"));
  }

  @Test
  void aDeploymentThatAStandbyRecordsIsInTheHistoryWithItsOperator() throws Exception {
    var _ =
        ControlPlaneGrpc.newBlockingStub(apiOfB.operator())
            .recordDeployment(
                RecordDeploymentRequest.newBuilder()
                    .setGateway("live")
                    .setSentence("3f9c2ab trades")
                    .build());

    assertThat(a.loop.history(new GatewayId("live"), 10))
        .filteredOn(line -> line.kind().equals("Deployment"))
        .map(line -> line.actor() + " on " + line.node() + ": " + line.sentence())
        .containsExactly("olga on b: 3f9c2ab trades");
  }
}
