package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.StandbyObstacle;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeCoordination;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A leader that cannot trade restarts its program or hands over, and when it does neither. */
class MakeWayRulesTest {
  private static final NodeId B = new NodeId("b");
  private static final Duration SECOND = Duration.ofSeconds(1);

  private FakeEnsemble ensemble;
  private OneNode node;

  @BeforeEach
  void begin() throws DriverException {
    begin(SecondFactorKind.NONE);
  }

  private void begin(SecondFactorKind factor) throws DriverException {
    ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
    node = OneNode.begun(ensemble, factor);
  }

  private FakeCoordination standby(boolean reachesIbkr) throws DriverException {
    FakeCoordination b = ensemble.driver();
    b.start(standbyRecord(reachesIbkr), new DrilledNode.Deaf(), SECOND);
    b.join(OneNode.LIVE);
    node.waits(SECOND);
    return b;
  }

  private NodeRecord standbyRecord(boolean reachesIbkr) {
    return node.standbyRecord(B, true, Optional.empty(), Optional.of(reachesIbkr));
  }

  private void losesIbkr(Reachability probe) {
    node.gatewayIs(ProcessState.LISTENING, SessionState.UNKNOWN);
    node.ibkrIs(probe);
  }

  /** For how many seconds it stays in its phase, if that is less than the limit. */
  private int staysFor(int limit, Runnable eachSecond) {
    Phase phase = node.phase();
    int seconds = 0;
    for (; seconds < limit && node.phase() == phase; seconds++) {
      eachSecond.run();
      node.waits(SECOND);
    }
    return seconds;
  }

  private int staysFor(int limit) {
    return staysFor(limit, () -> {});
  }

  private void comparisonsFail() {
    if (node.asks(Effect.ComparePositions.class)) {
      node.cannotCompare();
    }
  }

  private void readsFail(boolean silent) {
    if (node.asks(Effect.ReadAccount.class)) {
      node.ends(
          Effect.ReadAccount.class,
          id -> new Observation.AccountRead(id, OneNode.LIVE, Optional.empty(), "no", silent));
    }
  }

  private void assertHandsOver(String why) {
    assertThat(node.phase()).isEqualTo(Phase.CEDING);
    assertThat(node.cell().reason().sentence()).startsWith("handing over to node b").contains(why);
  }

  @Test
  void aToolsOwnRestartIsLeftToItsDriverAndThenCounted() throws DriverException {
    ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
    node = OneNode.begunWithTool(ensemble, SecondFactorKind.NONE);
    node.serves();
    var _ = standby(true);
    node.gatewayRestarts();
    assertThat(staysFor(300)).isEqualTo(300);

    node.gatewayIs(ProcessState.STOPPED, SessionState.LOGGED_OUT);
    var _ = staysFor(10);
    node.runsPrograms(Duration.ofSeconds(4));

    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
    assertThat(node.asks(Effect.Login.class)).isTrue();
  }

  // ---- cut off from IBKR

  @ParameterizedTest
  @EnumSource(names = {"UNREACHABLE", "OUTAGE"})
  void aLeaderThatAloneCannotReachIbkrHandsOverWithinAMinute(Reachability probe)
      throws DriverException {
    node.serves();
    var _ = standby(true);
    losesIbkr(probe);

    assertThat(staysFor(60)).isBetween(20, 30);
    assertHandsOver("this node cannot reach IBKR");
  }

  @Test
  void itDoesSoAlthoughItsProgramHangsWithoutIbkr() throws DriverException {
    node.serves();
    var _ = standby(true);
    node.gatewayIs(ProcessState.STARTING, SessionState.UNKNOWN);
    node.ibkrIs(Reachability.UNREACHABLE);

    int untilItsRestart = staysFor(60);
    var _ = staysFor(60 - untilItsRestart);

    assertHandsOver("this node cannot reach IBKR");
  }

  @Test
  void itDoesSoDuringIbkrsMaintenanceToo() throws DriverException {
    ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
    node = OneNode.begunInMaintenance(ensemble);
    node.serves();
    var _ = standby(true);
    losesIbkr(Reachability.UNREACHABLE);

    assertThat(staysFor(60)).isLessThan(30);
  }

  @Test
  void duringMaintenanceALeaderThatFindsIbkrAwayStaysWhateverTheStandbyFinds()
      throws DriverException {
    ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
    node = OneNode.begunInMaintenance(ensemble);
    node.serves();
    var _ = standby(true);
    losesIbkr(Reachability.OUTAGE);

    assertThat(staysFor(300)).isEqualTo(300);
  }

  @Test
  void anOutageThatBothNodesSeeMovesNothingAlthoughTheStandbySeesItsEndFirst()
      throws DriverException {
    node.serves();
    FakeCoordination b = standby(false);
    losesIbkr(Reachability.UNREACHABLE);
    assertThat(staysFor(300)).isEqualTo(300);
    assertThat(node.cell().reason().sentence()).contains("this node cannot reach IBKR");

    var _ = b.renew(standbyRecord(true));
    assertThat(staysFor(12)).isEqualTo(12);
    node.ibkrIs(Reachability.UP);
    assertThat(staysFor(100)).isEqualTo(100);
  }

  @Test
  void aNodeThatIsCutOffSaysSoAndStaysBehindAStandbyThatIsNot() throws DriverException {
    node.serves();
    var _ = standby(true);
    losesIbkr(Reachability.UNREACHABLE);
    var _ = staysFor(60);
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    assertThat(node.asks(Effect.Logout.class)).as("a logout would wait for IBKR").isFalse();
    node.ends(Effect.FenceGateway.class);
    node.waits(Duration.ofMinutes(4));

    assertThat(StandbyObstacle.of(node.record())).contains(StandbyObstacle.IBKR_UNREACHABLE);
    assertThat(node.record().access().reachesIbkr()).contains(false);
    assertThat(node.records().election().candidates()).containsExactly(B);

    node.ibkrIs(Reachability.UP);
    node.waits(Duration.ofSeconds(3));
    assertThat(node.record().ready()).isTrue();
    assertThat(node.records().election().candidates()).containsExactly(B, OneNode.A);
  }

  /** Otherwise a leader that is cut off in the next minutes would assume an outage, and stay. */
  @Test
  void aStandbyWithoutItsProgramPublishesNoOldProbe() throws DriverException {
    ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
    node = OneNode.begunWith(ensemble, cell -> cell.withWarm(false));
    node.serves();
    var _ = standby(true);
    losesIbkr(Reachability.UNREACHABLE);
    var _ = staysFor(60);
    assertThat(node.record().access().reachesIbkr()).contains(false);

    node.gatewayIs(ProcessState.STOPPED, SessionState.LOGGED_OUT);
    node.ends(Effect.FenceGateway.class);
    node.waits(Duration.ofSeconds(10));

    assertThat(node.phase()).isEqualTo(Phase.STANDBY);
    assertThat(node.record().access().reachesIbkr()).isEmpty();
  }

  @Test
  void aNodeThatIsElectedAlthoughItIsCutOffHandsOverWhenAnotherOneComes() throws DriverException {
    node.ibkrIs(Reachability.UNREACHABLE);
    node.logsIn();
    node.loginEnds(LoginResult.Kind.PAGE_NOT_LOADED);
    node.waits(Duration.ofSeconds(10));
    var _ = standby(true);

    assertThat(staysFor(60)).isLessThan(30);
    assertHandsOver("this node cannot reach IBKR");
  }

  // ---- two minutes without trading

  @Test
  void aLeaderWhoseListsFailHandsOverAfterTwoMinutes() throws DriverException {
    node.reconciles();
    var _ = standby(true);

    assertThat(staysFor(200, this::comparisonsFail)).isBetween(110, 121);
    assertHandsOver("could not trade for 2 minutes: no positions");
  }

  @Test
  void anOperatorsLoginThatFindsASessionDoesNotKeepItThere() throws DriverException {
    node.reconciles();
    var _ = standby(true);
    Command.Meta meta =
        new Command.Meta(
            OneNode.LIVE,
            "r",
            Epoch.NONE,
            "test",
            "anna",
            false,
            Optional.empty(),
            Optional.empty());
    node.sees(new Observation.CommandReceived(1, new Command.Login(meta)));
    node.waits(SECOND);
    assertThat(node.cell().loginOrdered()).isTrue();

    var _ = staysFor(200, this::comparisonsFail);
    assertHandsOver("could not trade for 2 minutes");
  }

  @Test
  void withoutAStandbyItRestartsItsProgramEachTimeLater() throws DriverException {
    node.reconciles();
    assertThat(staysFor(200, this::comparisonsFail)).isBetween(110, 121);
    assertThat(node.coordination().history(OneNode.LIVE, 10))
        .extracting(HistoryEntry::kind)
        .contains("CannotTrade");

    node.ends(Effect.FenceGateway.class);
    node.waits(Duration.ofMillis(50));
    node.ends(Effect.StartGateway.class);
    node.waits(SECOND);
    node.loginEnds(LoginResult.Kind.SUBMITTED);
    node.waits(SECOND);
    assertThat(node.asked(Effect.ComparePositions.class).strict()).isTrue();
    assertThat(staysFor(400, this::comparisonsFail)).isBetween(230, 241);
  }

  @Test
  void listsThatFallSilentWhileItServesCountToo() throws DriverException {
    node.serves();
    var _ = standby(true);

    assertThat(staysFor(200, () -> readsFail(true))).isBetween(110, 125);
    assertHandsOver("answers no request for positions");
  }

  @Test
  void listsThatIbkrRefusesWhileOrdersPassMoveNothing() throws DriverException {
    node.serves();
    var _ = standby(true);

    assertThat(staysFor(250, () -> readsFail(false))).isEqualTo(250);
  }

  @Test
  void aSessionThatStaysUnknownWhileIbkrAnswersIsGivenUp() throws DriverException {
    node.serves();
    var _ = standby(true);
    losesIbkr(Reachability.UP);

    assertThat(staysFor(200)).isBetween(120, 125);
    assertHandsOver("could not trade");
  }

  @Test
  void aTakenPortIsWorthAHandoverButNoRestart() throws DriverException {
    node.relayOpensSlowly();
    node.serves();
    Runnable taken =
        () -> {
          if (node.asks(Effect.OpenRelay.class)) {
            node.fails(Effect.OpenRelay.class);
          }
        };
    assertThat(staysFor(200, taken)).isEqualTo(200);

    var _ = standby(true);
    assertHandsOver("its trading gate does not open");
  }

  // ---- the exceptions

  @Test
  void aComparisonThatTakesLongIsNeverCutShort() throws DriverException {
    node.reconciles();
    var _ = standby(true);
    assertThat(staysFor(300)).isEqualTo(300);

    node.relayOpensSlowly();
    node.compares();
    assertThat(node.phase()).isEqualTo(Phase.SERVING);
    assertThat(staysFor(10)).isEqualTo(10);
  }

  @Test
  void aSessionThatCameLateIsNotGivenUpAtItsFirstFailedComparison() throws DriverException {
    node.logsIn();
    var _ = standby(true);
    assertThat(staysFor(130)).isEqualTo(130);
    node.gatewayIs(ProcessState.LISTENING, SessionState.ESTABLISHED);
    node.loginEnds(LoginResult.Kind.SUBMITTED);
    node.waits(SECOND);
    assertThat(node.phase()).isEqualTo(Phase.RECONCILING);

    assertThat(staysFor(200, this::comparisonsFail)).isBetween(25, 31);
    assertHandsOver("could not trade");
  }

  @Test
  void aHaltIsNoTrouble() throws DriverException {
    node.serves();
    var _ = standby(true);
    node.isOrdered(node.records().directives().value().withTradingHalted(true));

    assertThat(staysFor(200)).isEqualTo(200);
  }

  @Test
  void aPauseKeepsTheLeaderWhereItIs() throws DriverException {
    node.serves();
    var _ = standby(true);
    node.isOrdered(node.records().directives().value().withPaused(true));
    losesIbkr(Reachability.UNREACHABLE);

    assertThat(staysFor(200)).isEqualTo(200);
  }

  @ParameterizedTest
  @EnumSource(names = {"UNREACHABLE", "UP"})
  void aSessionIsKeptWhereTheNextLoginNeedsAPerson(Reachability probe) throws DriverException {
    begin(SecondFactorKind.PUSH);
    node.serves();
    var _ = standby(true);
    losesIbkr(probe);

    assertThat(staysFor(200)).isEqualTo(200);
  }
}
