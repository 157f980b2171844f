package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.login.LoginBudget;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.peers.PeerAnswer;
import io.understudy.node.core.peers.PeerReport;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.StandbyObstacle;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The record of b says that it is ready. Only its answers tell whether that still holds. */
final class AnsweredHandoverTest {
  private static final NodeId B = new NodeId("b");
  private static final Optional<PeerAnswer> SILENT = Optional.empty();
  private static final Optional<PeerAnswer> READY = answer(ImmutableMap.of());
  private static final Optional<PeerAnswer> BROKEN =
      answer(ImmutableMap.of(OneNode.LIVE, StandbyObstacle.TRIAL_FAILED.because("no browser")));

  private OneNode node;

  AnsweredHandoverTest() throws DriverException {
    serves(cell -> cell);
  }

  private void serves(UnaryOperator<CellSettings> settings) throws DriverException {
    FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
    node = OneNode.begunWith(ensemble, settings);
    node.peersAnswerSlowly();
    node.serves();
    ensemble
        .driver()
        .start(node.standbyRecord(B, true, Optional.empty()), node, Duration.ofSeconds(1));
    hears(READY, 1);
  }

  private static Optional<PeerAnswer> answer(ImmutableMap<GatewayId, Reason> obstacles) {
    return Optional.of(
        new PeerAnswer(
            new PeerReport(Optional.empty(), "test", true, ImmutableList.of(), obstacles),
            Duration.ZERO,
            Duration.ZERO));
  }

  private void hears(Optional<PeerAnswer> answer, int times) {
    for (int i = 0; i < times; i++) {
      node.waits(Duration.ofMillis(1_100));
      node.probeEnds(answer);
    }
  }

  private void failover(boolean force) {
    node.waits(Duration.ofMillis(50));
    Command.Meta meta = new Command.Meta(OneNode.LIVE, "one", Epoch.NONE, "test", "olga", false);
    node.sees(
        new Observation.CommandReceived(1, new Command.Failover(meta, Optional.empty(), force)));
  }

  private void isRefused(String why) {
    assertThat(node.asked(Effect.AnswerCommand.class).answer())
        .asString()
        .contains("NOT_READY", why);
    assertThat(node.record().gateOpen()).isTrue();
  }

  @Test
  void aFailoverWaitsForAnAnswerAndAsksForItSoon() {
    failover(false);
    node.waits(Duration.ofMillis(100));
    assertThat(node.phase()).isEqualTo(Phase.SERVING);
    node.probeEnds(READY);
    assertThat(node.phase()).isEqualTo(Phase.CEDING);
  }

  /** A daemon has NONE for a tool that needs no operator, and PUSH for any other. */
  private TotpStep servesAfterLoginByTool(SecondFactorKind kind) throws DriverException {
    LoginBudget byTool = new LoginBudget(3, Duration.ofMinutes(1), Duration.ofSeconds(5), true, 3);
    serves(cell -> cell.withSecondFactor(kind).withLoginBudget(byTool));
    TotpStep used = TotpStep.at(node.records().ledger().value().lastSuccess().orElseThrow());
    assertThat(used.remaining(node.now().wall())).isGreaterThan(Duration.ofSeconds(20));
    return used;
  }

  @Test
  void itWaitsForTheEndOfTheTimeStepInWhichTheUsersToolLoggedIn() throws DriverException {
    TotpStep used = servesAfterLoginByTool(SecondFactorKind.NONE);

    failover(false);
    for (int i = 0; i < 40 && node.phase() == Phase.SERVING; i++) {
      hears(READY, 1);
    }

    assertThat(node.phase()).isEqualTo(Phase.CEDING);
    assertThat(TotpStep.at(node.now().wall())).isEqualTo(used.next());
  }

  @Test
  void itDoesNotWaitLateInAStepThatTheUsersToolHasNotUsed() throws DriverException {
    TotpStep fresh = servesAfterLoginByTool(SecondFactorKind.NONE).next();
    while (fresh.remaining(node.now().wall()).compareTo(TotpStep.REMAINING_MIN) > 0) {
      hears(READY, 1);
    }

    failover(false);
    hears(READY, 2);

    assertThat(node.phase()).isEqualTo(Phase.CEDING);
    assertThat(TotpStep.at(node.now().wall())).isEqualTo(fresh);
  }

  @Test
  void itDoesNotWaitForACodeIfTheOwnerConfirmsEachLogin() throws DriverException {
    TotpStep used = servesAfterLoginByTool(SecondFactorKind.PUSH);

    failover(false);
    hears(READY, 2);

    assertThat(node.phase()).isEqualTo(Phase.CEDING);
    assertThat(TotpStep.at(node.now().wall())).isEqualTo(used);
  }

  @Test
  void itIsRefusedIfNoneComes() {
    failover(false);
    hears(SILENT, 3);
    isRefused("does not answer");
  }

  @Test
  void itIsRefusedWithTheSuccessorsOwnWords() {
    failover(false);
    hears(BROKEN, 1);
    isRefused("no browser");
  }

  @Test
  void forceNeedsNoAnswer() {
    hears(SILENT, 3);
    failover(true);
    assertThat(node.phase()).isEqualTo(Phase.CEDING);
  }

  @Test
  void aDaemonThatStopsNeedsNone() {
    hears(SILENT, 3);
    node.sees(new Observation.StopRequested());
    assertThat(node.phase()).isEqualTo(Phase.CEDING);
  }

  @Test
  void aRecordedSwitchoverWaitsAfterOneLostProbeAndEndsAfterThree() throws DriverException {
    hears(SILENT, 1);
    node.isOrdered(
        Directives.NONE.withSwitchover(
            Optional.of(
                new Directives.Switchover(
                    OneNode.A, B, node.cell().epoch(), false, "one", node.now().wall()))));
    assertThat(node.records().directives().value().switchover()).isPresent();

    hears(SILENT, 2);

    assertThat(node.records().directives().value().switchover()).isEmpty();
    assertThat(node.record().gateOpen()).isTrue();
  }

  @Test
  void aWaitingSwitchoverIsWokenWhenTheCodesStepBecomesTooShort() throws DriverException {
    serves(cell -> cell.withSecondFactor(SecondFactorKind.TOTP));
    hears(SILENT, 1);
    node.clockIs(TotpStep.at(node.now().wall()).next().begin().plusMillis(17_990));

    node.isOrdered(
        Directives.NONE.withSwitchover(
            Optional.of(
                new Directives.Switchover(
                    OneNode.A, B, node.cell().epoch(), false, "one", node.now().wall()))));

    assertThat(node.record().reason().sentence()).endsWith("serving");
    assertThat(node.rests()).isLessThanOrEqualTo(Duration.ofMillis(11));
  }

  @ParameterizedTest
  @CsvSource({"0, CEDING", "3, LOGGING_IN", "16, CEDING"})
  void aLeaderWithoutASessionTrustsOnlyARecordThatOutlastsTheSilence(int lost, Phase phase) {
    hears(SILENT, lost);
    node.gatewayIs(ProcessState.STOPPED, SessionState.LOGGED_OUT);
    node.waits(Duration.ofSeconds(5));
    node.failsForGood(Effect.StartGateway.class, "no such program");
    assertThat(node.phase()).isEqualTo(phase);
  }

  @Test
  void aStandbyWhoseTrialHasFailedStillTriesWhenNoNodeLeads() throws DriverException {
    OneNode last =
        OneNode.begunWith(new FakeEnsemble(ImmutableList.of(OneNode.LIVE)), cell -> cell);
    last.trialFails();
    last.standsBy();
    last.ends(Effect.StartGateway.class);
    assertThat(last.asks(Effect.Login.class)).isTrue();
  }
}
