package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeCoordination;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node whose address IBKR shuts out for a while, or does not trust yet. */
class AddressRulesTest {
  private static final NodeId B = new NodeId("b");
  private static final Duration PENALTY = Duration.ofMinutes(10);

  private FakeEnsemble ensemble;
  private FakeCoordination b;
  private OneNode node;

  @BeforeEach
  void begin() throws DriverException {
    ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
    b = ensemble.driver();
    node = OneNode.begun(ensemble, SecondFactorKind.TOTP);
  }

  private void standsByAtB(boolean ready, Optional<Instant> shutOutUntil) throws DriverException {
    b.start(
        node.standbyRecord(B, ready, shutOutUntil), new DrilledNode.Deaf(), Duration.ofSeconds(1));
    b.join(OneNode.LIVE);
    node.waits(Duration.ofMillis(500));
  }

  private static LoginLedger loggedInAt(NodeId node, Instant at) {
    return LoginLedger.EMPTY
        .withAttempt(new LoginAttempt("early", node, new Epoch(1), at, LoginAttempt.Verdict.OPEN))
        .withVerdict("early", LoginAttempt.Verdict.SUCCEEDED, at);
  }

  private void bWrites(LoginLedger ledger) throws DriverException {
    bWrites(records -> new GuardedWrite.LedgerUpdate(ledger, records.ledger().version()));
  }

  private void bWrites(Function<GatewayRecords, GuardedWrite.Update> update)
      throws DriverException {
    GatewayRecords records = b.read().gateways().values().iterator().next();
    GuardedWrite write =
        new GuardedWrite(
            OneNode.LIVE,
            records.election().own().orElseThrow(),
            ImmutableList.of(),
            ImmutableList.of(update.apply(records)),
            Optional.empty());
    assertThat(b.write(write)).isEqualTo(GuardedWrite.Result.COMMITTED);
    node.waits(Duration.ofSeconds(2));
  }

  // ---- shut out

  @Test
  void aLeaderThatIsShutOutHandsOverToAReadyStandby() throws DriverException {
    node.serves();
    standsByAtB(true, Optional.empty());
    node.isShutOut(PENALTY);
    node.waits(Duration.ofSeconds(2));

    assertThat(node.phase()).isEqualTo(Phase.CEDING);
    assertThat(node.record().reason().code()).isEqualTo("ShutOut");
  }

  @Test
  void withoutAReadyStandbyItSaysUntilWhenAndGoesOnByItself() throws DriverException {
    node.serves();
    standsByAtB(false, Optional.empty());
    Instant until = node.now().wall().plus(PENALTY);
    node.isShutOut(PENALTY);
    node.waits(Duration.ofMinutes(9));

    assertThat(node.phase()).isEqualTo(Phase.SERVING);
    assertThat(node.record().reason().sentence()).contains(until.toString());
    assertThat(node.record().access().shutOutUntil()).contains(until);
    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.waits(Duration.ofSeconds(2));
    assertThat(node.record().reason().code()).isEqualTo("Serving");
    assertThat(node.record().access().shutOutUntil()).isEmpty();
  }

  @Test
  void aShutOutThatIsOverSoonerThanAHandOverIsWaitedFor() throws DriverException {
    node.serves();
    standsByAtB(true, Optional.empty());
    node.isShutOut(Duration.ofSeconds(50));
    node.waits(Duration.ofSeconds(20));

    assertThat(node.phase()).isEqualTo(Phase.SERVING);
  }

  @Test
  void positionsAreNotComparedMeanwhileNorDoesTheWaitForASessionRunOut() {
    node.reconciles();
    node.cannotCompare();
    node.isShutOut(PENALTY);
    node.waits(Duration.ofMinutes(5));
    assertThat(node.asks(Effect.ComparePositions.class)).isFalse();

    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.waits(Duration.ofSeconds(2));
    assertThat(node.asks(Effect.ComparePositions.class)).isTrue();
  }

  @Test
  void aLoginThatWasAcceptedIsVerifiedAfterTheShutOut() {
    node.logsIn();
    node.isShutOut(PENALTY);
    node.loginEnds(LoginResult.Kind.SUBMITTED);
    node.waits(Duration.ofMinutes(9));
    assertThat(node.phase()).isEqualTo(Phase.VERIFYING);

    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.waits(Duration.ofSeconds(2));
    assertThat(node.phase()).isEqualTo(Phase.RECONCILING);
  }

  @Test
  void twoNodesBehindOneAddressDoNotHandTheGatewayToAndFro() throws DriverException {
    node.standsBy();
    standsByAtB(false, Optional.of(node.now().wall().plusSeconds(90)));
    node.isShutOut(PENALTY);
    node.waits(Duration.ofSeconds(2));
    node.ends(Effect.StartGateway.class);
    node.waits(Duration.ofSeconds(5));
    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);

    assertThat(b.renew(node.standbyRecord(B, true, Optional.empty())))
        .isEqualTo(b.session().orElseThrow());
    node.waits(Duration.ofMinutes(5));
    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
    assertThat(node.record().reason().code()).isEqualTo("ShutOut");
    assertThat(node.asks(Effect.Login.class)).isFalse();
  }

  @Test
  void aStandbyThatIsShutOutIsNotReady() throws DriverException {
    standsByAtB(true, Optional.empty());
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.standsBy();
    assertThat(node.record().ready()).isTrue();

    node.isShutOut(PENALTY);
    node.waits(Duration.ofSeconds(2));
    assertThat(node.record().ready()).isFalse();
    assertThat(node.record().reason().code()).isEqualTo("ShutOut");
  }

  @Test
  void aLoginPageThatTheAddressIsRefusedIsLeftToAnotherNode() throws DriverException {
    node.logsIn();
    standsByAtB(true, Optional.empty());
    node.loginEnds(LoginResult.Kind.ADDRESS_REFUSED);
    node.waits(Duration.ofSeconds(1));

    assertThat(node.phase()).isEqualTo(Phase.CEDING);
  }

  @Test
  void withoutAnotherNodeItIsAskedForAgainAfterAMinute() {
    node.logsIn();
    node.forgets(Effect.StartGateway.class);
    node.loginEnds(LoginResult.Kind.ADDRESS_REFUSED);
    node.waits(Duration.ofSeconds(59));
    assertThat(node.asks(Effect.StartGateway.class)).isFalse();

    node.waits(OneNode.PROBE_INTERVAL.multipliedBy(2));
    node.ends(Effect.StartGateway.class);
    assertThat(node.asks(Effect.Login.class)).isTrue();
  }

  // ---- an address that is not confirmed

  private void isRefusedAfterItsSuccess() {
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.loginEnds(LoginResult.Kind.SUBMITTED);
    node.waits(Duration.ofSeconds(20));
  }

  @Test
  void aLoginThatIsRefusedAfterItsSuccessNeedsAPersonAndSaysWhatToDo() throws DriverException {
    node.logsIn();
    isRefusedAfterItsSuccess();

    assertThat(node.phase()).isEqualTo(Phase.NEEDS_OPERATOR);
    assertThat(node.record().reason().code()).isEqualTo("ADDRESS_NOT_CONFIRMED");
    assertThat(node.record().reason().sentence()).contains("website", "understudy login");
    assertThat(node.records().ledger().value().unconfirmedSince(OneNode.A)).isPresent();
    node.ends(Effect.FenceGateway.class);
    node.waits(Duration.ofMinutes(30));
    assertThat(node.phase()).isEqualTo(Phase.NEEDS_OPERATOR);

    Command.Meta meta =
        new Command.Meta(OneNode.LIVE, "request-1", Epoch.NONE, "confirmed", "olga", false);
    node.sees(new Observation.CommandReceived(1, new Command.Login(meta)));
    node.waits(Duration.ofSeconds(1));
    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
    assertThat(node.records().ledger().value().unconfirmedSince(OneNode.A)).isEmpty();
  }

  @Test
  void theGatewayMovesBackToANodeThatHasLoggedInBefore() throws DriverException {
    node.logsIn();
    Instant before = node.now().wall().minus(Duration.ofDays(1));
    LoginLedger open = node.records().ledger().value();
    node.remembers(
        open.withAttempt(
                new LoginAttempt("early", B, new Epoch(1), before, LoginAttempt.Verdict.OPEN))
            .withVerdict("early", LoginAttempt.Verdict.SUCCEEDED, before));
    standsByAtB(true, Optional.empty());
    isRefusedAfterItsSuccess();

    assertThat(node.phase()).isEqualTo(Phase.CEDING);
  }

  @Test
  void aNodeFromWhichNobodyEverLoggedInIsNoWayOut() throws DriverException {
    node.logsIn();
    standsByAtB(true, Optional.empty());
    isRefusedAfterItsSuccess();

    assertThat(node.phase()).isEqualTo(Phase.NEEDS_OPERATOR);
  }

  @Test
  void itLeadsOnlyWhereNobodyElseStandsAndThenTriesOnce() throws DriverException {
    node.standsBy();
    node.remembers(loggedInAt(B, node.now().wall()).withUnconfirmed(OneNode.A, node.now().wall()));
    node.ends(Effect.StartGateway.class);
    assertThat(node.asks(Effect.Login.class)).isTrue();
    isRefusedAfterItsSuccess();
    assertThat(node.phase()).isEqualTo(Phase.NEEDS_OPERATOR);
    node.ends(Effect.FenceGateway.class);

    standsByAtB(true, Optional.empty());
    node.waits(Duration.ofSeconds(2));
    assertThat(node.phase()).isEqualTo(Phase.STANDBY);
    node.waits(Duration.ofMinutes(5));
    assertThat(node.records().election().candidates()).containsExactly(B);
    assertThat(node.record().ready()).isFalse();
    assertThat(node.record().reason().code()).isEqualTo("ADDRESS_NOT_CONFIRMED");

    b.leave(OneNode.LIVE);
    node.waits(Duration.ofSeconds(2));
    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
  }

  @Test
  void oneThatRestartsWithTheRightToServeAloneStandsToWithdrawIt() throws DriverException {
    node.dies();
    node = OneNode.begunWith(ensemble, cell -> cell.withManualTakeover(true));
    node.serves();
    Instant now = node.now().wall();
    standsByAtB(true, Optional.empty());
    node.dies();
    bWrites(loggedInAt(B, now).withUnconfirmed(OneNode.A, now));

    node = OneNode.begunWith(ensemble, cell -> cell.withManualTakeover(true));
    node.standsBy();
    node.waits(Duration.ofSeconds(2));

    assertThat(node.records().custody().value().map(Custody::alone)).contains(false);
    assertThat(node.records().election().candidates()).containsExactly(B);
  }

  @Test
  void oneWhoseAddressWasConfirmedMayTakeOverAtOnce() throws DriverException {
    node.standsBy();
    LoginLedger refused =
        loggedInAt(B, node.now().wall()).withUnconfirmed(OneNode.A, node.now().wall());
    node.remembers(refused);
    standsByAtB(true, Optional.empty());
    node.ends(Effect.StartGateway.class);
    node.ends(Effect.FenceGateway.class);
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.waits(Duration.ofSeconds(2));
    assertThat(node.phase()).isEqualTo(Phase.STANDBY);
    assertThat(node.record().reason().code()).isEqualTo("ADDRESS_NOT_CONFIRMED");

    bWrites(refused.withAddressesConfirmed());
    assertThat(node.record().ready()).isTrue();
  }

  @Test
  void whoIsSentThereByForceTriesALoginBeforeItHandsBack() throws DriverException {
    node.standsBy();
    node.remembers(loggedInAt(B, node.now().wall()).withUnconfirmed(OneNode.A, node.now().wall()));
    standsByAtB(true, Optional.empty());
    Directives.Switchover forced =
        new Directives.Switchover(B, OneNode.A, Epoch.NONE, true, "request-1", node.now().wall());
    bWrites(records ->
        new GuardedWrite.DirectivesUpdate(
            records.directives().value().withSwitchover(Optional.of(forced)),
            records.directives().version()));
    node.ends(Effect.StartGateway.class);
    assertThat(node.asks(Effect.Login.class)).isTrue();

    isRefusedAfterItsSuccess();
    assertThat(node.phase()).isEqualTo(Phase.CEDING);
  }

  // ---- a standby that is not ready

  @Test
  void aStandbyWhoseProgramIsNotUpSaysSo() throws DriverException {
    standsByAtB(true, Optional.empty());
    node.gatewayIs(ProcessState.STARTING, SessionState.UNKNOWN);
    node.standsBy();

    assertThat(node.record().ready()).isFalse();
    assertThat(node.record().reason().code()).isEqualTo("GatewayStarting");
  }

  @Test
  void aStandbyWhoseProgramStoppedAnsweringStartsItAnew() throws DriverException {
    standsByAtB(true, Optional.empty());
    node.standsBy();
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.ends(Effect.StartGateway.class);
    node.waits(Duration.ofSeconds(10));
    assertThat(node.record().ready()).isTrue();

    node.gatewayIs(ProcessState.STARTING, SessionState.LOGGED_OUT);
    node.waits(Duration.ofSeconds(29));
    assertThat(node.asks(Effect.StartGateway.class)).isFalse();
    node.waits(OneNode.PROBE_INTERVAL.multipliedBy(3));
    assertThat(node.asks(Effect.StartGateway.class)).isTrue();
  }

  @Test
  void aNodeThatHasJustHandedOverSaysThatItStillLeadsWhereNobodyElseDoes() throws DriverException {
    node.serves();
    standsByAtB(true, Optional.empty());
    node.isShutOut(PENALTY);
    node.waits(Duration.ofSeconds(2));
    node.ends(Effect.Logout.class);
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.waits(Duration.ofSeconds(5));
    assertThat(node.phase()).isEqualTo(Phase.STANDBY);
    assertThat(node.record().reason().sentence())
        .isEqualTo(
            "standby; handed over less than 120 s ago, so it leads only if no other node can");

    b.leave(OneNode.LIVE);
    node.waits(Duration.ofSeconds(2));
    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
  }

  // ---- an untried standby

  @Test
  void aLoginFromTheFormerMachineSaysNothingAboutThisOne() throws DriverException {
    standsByAtB(true, Optional.empty());
    node.standsBy();
    Instant moved = node.now().wall();
    node.movedAt(moved);

    bWrites(loggedInAt(OneNode.A, moved.minusSeconds(60)));
    assertThat(node.record().access().untried()).isTrue();
    assertThat(node.record().access().lastLogin()).isEmpty();

    bWrites(loggedInAt(OneNode.A, moved));
    assertThat(node.record().access().untried()).isFalse();
  }

  @Test
  void aStandbyIsUntriedUntilALoginFromItSucceedsAndAgainAfterAHundredDays()
      throws DriverException {
    standsByAtB(true, Optional.empty());
    node.standsBy();
    assertThat(node.record().access().untried()).isTrue();

    Instant at = node.now().wall();
    bWrites(loggedInAt(OneNode.A, at));
    assertThat(node.record().access())
        .isEqualTo(
            new NodeRecord.Access(Optional.empty(), Optional.of(at), false, Optional.empty()));

    node.clockIs(at.plus(Duration.ofDays(100)));
    assertThat(node.record().access().untried()).isTrue();
  }
}
