package io.understudy.node.core.rules;

import static io.understudy.node.core.rules.OneNode.A;
import static io.understudy.node.core.rules.OneNode.LIVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.peers.GatewaySight;
import io.understudy.node.core.peers.PeerAnswer;
import io.understudy.node.core.peers.PeerReport;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.rules.watch.PeerRules;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeCoordination;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The only node of a cluster without coordination, and the nodes that join it. */
class AloneRulesTest {
  private static final NodeId B = DrilledNode.B;
  private static final Duration LONG = OneNode.SESSION_TIMEOUT.multipliedBy(2);
  private static final Duration MOMENT = Duration.ofSeconds(3);

  private final FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(LIVE));
  private final FakeCoordination b = ensemble.driver();

  @Test
  void itServesWithoutCoordinationAndGoesOnInANewSession() throws DriverException {
    OneNode node = servesAlone();
    var _ = node.transcript();

    losesItsSession(node);
    assertThat(node.record().gateOpen()).isTrue();
    assertThat(node.record().reason().sentence()).contains("serving alone");

    node.coordination().reconnect();
    node.waits(MOMENT);

    assertThat(node.records().election().ownFirst()).isTrue();
    assertThat(node.record().gateOpen()).isTrue();
    assertThat(node.transcript()).noneMatch(line -> line.matches(".*(ShutRelay|Fence|Login).*"));
  }

  @Test
  void aNodeThatMerelySeesNoOtherFencesItself() throws DriverException {
    OneNode node = OneNode.begun(ensemble, SecondFactorKind.NONE);
    node.serves();

    losesItsSession(node);

    assertThat(node.phase()).isEqualTo(Phase.SELF_FENCING);
  }

  @Test
  void aLoginWaitsForTheLedger() throws DriverException {
    OneNode node = servesAlone();
    node.forgets(Effect.StartGateway.class);
    losesItsSession(node);

    node.gatewayIs(ProcessState.STOPPED, SessionState.LOGGED_OUT);
    node.waits(LONG);
    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
    assertThat(node.asks(Effect.StartGateway.class)).isFalse();

    node.coordination().reconnect();
    node.waits(MOMENT);
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.ends(Effect.StartGateway.class);
    node.waits(LONG);

    assertThat(node.asked(Effect.Login.class).permit().epoch()).isEqualTo(new Epoch(1));
    assertThat(node.records().ledger().value().attempts()).hasSize(2);
  }

  @Test
  void aDroppedSessionIsReopenedAndComparedMeanwhile() throws DriverException {
    OneNode node = servesAlone();
    losesItsSession(node);

    node.gatewayIs(ProcessState.LISTENING, SessionState.NOT_ESTABLISHED);
    node.waits(MOMENT);
    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.ends(Effect.ReopenSession.class);
    node.waits(MOMENT);
    assertThat(node.record().gateOpen()).isFalse();
    node.compares();

    assertThat(node.record().gateOpen()).isTrue();
  }

  @Test
  void aHaltAndALogoutWorkMeanwhile() throws DriverException {
    OneNode node = servesAlone();
    losesItsSession(node);

    node.sees(new Observation.CommandReceived(1, new Command.HaltTrading(meta("halt"))));
    assertThat(node.record().gateOpen()).isFalse();
    assertThat(node.phase()).isEqualTo(Phase.SERVING);

    node.sees(new Observation.CommandReceived(2, new Command.Logout(meta("logout"))));
    node.gatewayIs(ProcessState.STOPPED, SessionState.LOGGED_OUT);
    node.ends(Effect.Logout.class);
    node.waits(MOMENT);
    node.ends(Effect.FenceGateway.class);
    node.coordination().reconnect();
    node.waits(MOMENT);

    assertThat(node.phase()).isEqualTo(Phase.STANDBY);
    assertThat(custody(node).alone()).as("the right that it no longer uses").isFalse();
  }

  @Test
  void itStopsWhenItsCustodyIsNoLongerOnRecord() throws DriverException {
    OneNode node = servesAlone();
    losesItsSession(node);
    joinsAsB(node);
    writesAsB(
        records -> new GuardedWrite.CustodyUpdate(Optional.empty(), records.custody().version()));

    node.coordination().reconnect();
    node.pass();

    assertThat(node.phase()).isEqualTo(Phase.SELF_FENCING);
    assertThat(node.record().reason().code()).isEqualTo("CustodyLost");
    assertThat(node.record().gateOpen()).isFalse();
  }

  @Test
  void itWithdrawsTheRightForASecondNodeAndDoesNotUseItAgain() throws DriverException {
    OneNode node = servesAlone();

    joinsAsB(node);
    node.waits(MOMENT);
    assertThat(custody(node).alone()).isFalse();
    assertThat(node.record().gateOpen()).isTrue();

    b.close();
    node.waits(MOMENT);
    losesItsSession(node);

    assertThat(node.phase()).isEqualTo(Phase.SELF_FENCING);
  }

  @Test
  void aSecondNodeThatStaysAwayForDaysDoesNotBringTheRightBack() throws DriverException {
    OneNode node = servesAlone();
    joinsAsB(node);
    node.waits(MOMENT);
    b.close();
    node.waits(MOMENT);

    node.sleeps(Duration.ofDays(2));
    node.gatewayIs(ProcessState.STOPPED, SessionState.LOGGED_OUT);
    node.standsBy();

    assertThat(custody(node).epoch()).isEqualTo(new Epoch(2));
    assertThat(custody(node).alone()).isFalse();
  }

  @Test
  void itKeepsTheRightUntilItIsElectedAgain() throws DriverException {
    OneNode node = servesAlone();
    losesItsSession(node);
    joinsAsB(node);

    node.coordination().reconnect();
    node.waits(MOMENT);
    assertThat(custody(node).alone()).isTrue();

    b.leave(LIVE);
    node.waits(MOMENT);

    assertThat(custody(node).alone()).isFalse();
    assertThat(node.record().gateOpen()).isTrue();
  }

  @Test
  void anotherNodeStandsBehindTheHolderAndMakesWayWhenThatStandsAgain() throws DriverException {
    OneNode node = joinsBWhichIsAlone();
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.runsPrograms(LONG);
    assertThat(node.records().election().candidates()).containsExactly(B, A);
    assertThat(node.record().ready()).isTrue();

    b.leave(LIVE);
    node.waits(MOMENT);

    assertThat(node.records().election().candidates()).containsExactly(A);
    assertThat(node.records().claim().value().map(Claim::node)).contains(B);
    assertThat(node.record().ready()).isFalse();

    b.join(LIVE);
    node.waits(MOMENT);

    assertThat(node.records().election().candidates()).containsExactly(B, A);
    assertThat(node.records().claim().value().map(Claim::node)).contains(B);
  }

  @Test
  void anotherNodeClaimsFromAnAbsentHolderOnlyWhenAnOperatorForcesIt() throws DriverException {
    OneNode node = joinsBWhichIsAlone();
    b.close();
    node.waits(LONG);
    node.sees(new Observation.CommandReceived(1, new Command.Login(meta("login"))));
    node.sees(
        new Observation.CommandReceived(
            2, new Command.Failover(meta("plain"), Optional.of(A), false)));
    node.waits(MOMENT);
    assertThat(node.records().claim().value().map(Claim::node)).contains(B);
    assertThat(node.record().reason().sentence()).contains("understudy failover --to a --force");

    node.sees(
        new Observation.CommandReceived(
            3, new Command.Failover(meta("forced"), Optional.of(A), true)));
    node.waits(MOMENT);

    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
    assertThat(custody(node).node()).isEqualTo(A);
  }

  @Test
  void aLeaderWithManualTakeoverKeepsItsRightBesideAnotherNode() throws DriverException {
    OneNode node = servesWithManualTakeover();
    var _ = node.transcript();

    losesItsSession(node);

    assertThat(node.record().gateOpen()).isTrue();
    assertThat(node.transcript()).noneMatch(line -> line.matches(".*(ShutRelay|Fence|Login).*"));
  }

  @Test
  void afterADeadLineItPassesOrdersOnlyWhenItIsElectedAgain() throws DriverException {
    OneNode node = servesWithManualTakeover();
    var _ = node.transcript();
    node.gatewayIs(ProcessState.LISTENING, SessionState.UNKNOWN);
    losesItsSession(node);
    node.waits(Duration.ofSeconds(30));

    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.waits(LONG);
    assertThat(node.record().gateOpen()).isFalse();
    assertThat(node.record().reason().known()).isEqualTo(ReasonCode.CUSTODY_IN_DOUBT);

    node.coordination().reconnect();
    node.waits(MOMENT);
    assertThat(node.record().gateOpen()).isFalse();

    b.leave(LIVE);
    node.waits(MOMENT);
    assertThat(node.record().gateOpen()).isTrue();
    assertThat(node.transcript()).noneMatch(line -> line.matches(".*(Fence|Login).*"));
  }

  @ParameterizedTest
  @CsvSource({"false, false, true", "true, false, false", "false, true, false"})
  void aSingleNodeDoubtsAfterADeadLineOnlyWithManualTakeoverOrANewConfiguration(
      boolean manual, boolean growthConfigured, boolean opens) throws DriverException {
    OneNode node = OneNode.begunAlone(ensemble, cell -> cell.withManualTakeover(manual));
    node.serves();
    if (growthConfigured) {
      node.sees(new Observation.GrowthConfigured());
    }
    node.gatewayIs(ProcessState.LISTENING, SessionState.UNKNOWN);
    losesItsSession(node);
    node.waits(Duration.ofSeconds(30));

    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.waits(MOMENT);
    assertThat(node.record().gateOpen()).isEqualTo(opens);

    node.coordination().reconnect();
    node.waits(MOMENT);
    assertThat(node.record().gateOpen()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"0, SERVING", "1, SERVING", "2, SELF_FENCING"})
  void withoutCoordinationItStopsOnlyForAPeerThatActsUnderALaterEpoch(long epoch, Phase expected)
      throws DriverException {
    OneNode node = servesWithManualTakeover();
    losesItsSession(node);

    hears(node, peerActsUnder(epoch));

    assertThat(node.phase()).isEqualTo(expected);
  }

  @Test
  void withALeaseItIgnoresAnEpochFromBeforeALossOfTheRecords() throws DriverException {
    OneNode node = servesWithManualTakeover();

    hears(node, peerActsUnder(12));

    assertThat(node.record().gateOpen()).isTrue();
  }

  private static void hears(OneNode node, Optional<PeerAnswer> answer) {
    node.peersAnswerSlowly();
    node.waits(PeerRules.INTERVAL);
    node.probeEnds(answer);
  }

  private static Optional<PeerAnswer> peerActsUnder(long epoch) {
    GatewaySight sight = new GatewaySight(LIVE, Optional.of(B), new Epoch(12), new Epoch(epoch));
    PeerReport report =
        new PeerReport(Optional.empty(), "0.4.0", true, ImmutableList.of(sight), ImmutableMap.of());
    return Optional.of(new PeerAnswer(report, Duration.ZERO, Duration.ZERO));
  }

  @Test
  void aProbeThatFailsWithoutAQuorumDoesNotShutItsGate() throws DriverException {
    OneNode node = servesWithManualTakeover();
    losesItsSession(node);

    node.gatewayIs(ProcessState.LISTENING, SessionState.UNKNOWN);
    node.waits(Duration.ofSeconds(10));
    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.waits(Duration.ofSeconds(30));

    assertThat(node.record().gateOpen()).isTrue();
  }

  @Test
  void theTimeOfADeadLineDoesNotCountTowardsAHandover() throws DriverException {
    OneNode node = servesWithManualTakeover();
    node.gatewayIs(ProcessState.LISTENING, SessionState.UNKNOWN);
    node.ibkrIs(Reachability.UNREACHABLE);
    losesItsSession(node);
    node.waits(LONG);

    b.leave(LIVE);
    node.coordination().reconnect();
    node.waits(MOMENT);
    b.join(LIVE);
    node.waits(MOMENT);
    assertThat(node.phase())
        .as("before its probe has seen the line again")
        .isEqualTo(Phase.SERVING);

    for (int i = 0; i < 10 && node.phase() == Phase.SERVING; i++) {
      node.waits(MOMENT);
    }
    assertThat(node.phase()).as("while IBKR stays out of its reach").isEqualTo(Phase.CEDING);
  }

  @Test
  void withoutAQuorumItDoesNotHandOverToTheStandbyOfAnOldRecord() throws DriverException {
    OneNode node = servesWithManualTakeover();
    losesItsSession(node);

    node.isShutOut(Duration.ofMinutes(15));
    node.waits(LONG);

    assertThat(node.phase()).isEqualTo(Phase.SERVING);
  }

  @Test
  void itsOwnForcedTakeoverDoesNotKeepItsGateShutAfterADeadLine() throws DriverException {
    OneNode node = servesWithManualTakeover();
    Directives.Switchover forced =
        new Directives.Switchover(A, A, node.cell().epoch(), true, "forced", node.now().wall());
    node.isOrdered(Directives.NONE.withSwitchover(Optional.of(forced)));
    node.gatewayIs(ProcessState.LISTENING, SessionState.UNKNOWN);
    node.coordination().disconnect();
    node.waits(Duration.ofSeconds(40));
    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.waits(MOMENT);
    assertThat(node.record().reason().known()).isEqualTo(ReasonCode.CUSTODY_IN_DOUBT);

    node.coordination().reconnect();
    node.waits(MOMENT);

    assertThat(node.record().gateOpen()).isTrue();
  }

  private OneNode servesWithManualTakeover() throws DriverException {
    OneNode node = OneNode.begunWith(ensemble, cell -> cell.withManualTakeover(true));
    node.serves();
    joinsAsB(node);
    node.waits(MOMENT);
    assertThat(custody(node).alone()).isTrue();
    return node;
  }

  private OneNode servesAlone() throws DriverException {
    OneNode node = OneNode.begunAlone(ensemble);
    node.serves();
    assertThat(custody(node).alone()).isTrue();
    return node;
  }

  private void losesItsSession(OneNode node) {
    node.coordination().disconnect();
    ensemble.expire(node.coordination().session().orElseThrow());
    node.waits(LONG);
  }

  private void joinsAsB(OneNode node) throws DriverException {
    b.start(node.standbyRecord(B, true, Optional.empty()), new DrilledNode.Deaf(), MOMENT);
    b.join(LIVE);
  }

  private OneNode joinsBWhichIsAlone() throws DriverException {
    OneNode node = OneNode.begun(ensemble, SecondFactorKind.NONE);
    joinsAsB(node);
    InstanceId life = new InstanceId("life-b");
    Claim claim = new Claim(new Epoch(1), B, life, node.now().wall());
    Custody custody = new Custody(B, life, claim.epoch(), claim.at(), true);
    writesAsB(records -> new GuardedWrite.ClaimUpdate(claim, records.claim().version()));
    writesAsB(records ->
        new GuardedWrite.CustodyUpdate(Optional.of(custody), records.custody().version()));
    node.standsBy();
    return node;
  }

  private void writesAsB(Function<GatewayRecords, GuardedWrite.Update> update)
      throws DriverException {
    GatewayRecords records = Objects.requireNonNull(b.read().gateways().get(LIVE));
    GuardedWrite write =
        new GuardedWrite(
            LIVE,
            records.election().own(),
            ImmutableList.of(),
            ImmutableList.of(update.apply(records)),
            Optional.empty());
    assertThat(b.write(write)).isEqualTo(GuardedWrite.Result.COMMITTED);
  }

  private static Custody custody(OneNode node) throws DriverException {
    return node.records().custody().value().orElseThrow();
  }

  private static Command.Meta meta(String request) {
    return new Command.Meta(LIVE, request, Epoch.NONE, "why", "olga", false);
  }
}
