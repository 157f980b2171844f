package io.understudy.node.core.rules;

import static io.understudy.node.core.rules.OneNode.LIVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineRecord.Condition;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.EngineStatus.Activity;
import io.understudy.node.core.engine.StoppedServices;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.core.model.ComposeAct.Kind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeCoordination;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The owner's `down`, `up`, `stop` and `restart`, on a gateway's project and on an engine's own.
 */
final class ComposeRulesTest {
  private static final Duration MOMENT = Duration.ofMillis(2_500);
  private static final EngineSettings ENGINE =
      new EngineSettings(Duration.ofSeconds(2), false, 1, Optional.empty());

  private final FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(LIVE));
  private int calls;

  private static ComposeAct act(OneNode a, Kind kind) throws DriverException {
    return new ComposeAct(kind, a.records().claim().value().orElseThrow().epoch(), a.now().wall());
  }

  private static Directives directives(OneNode a) throws DriverException {
    return a.records().directives().value();
  }

  private void asks(OneNode a, Function<Command.Meta, Command> command) {
    calls++;
    Command.Meta meta =
        new Command.Meta(LIVE, "request-" + calls, Epoch.NONE, "test", "olga", false);
    a.sees(new Observation.CommandReceived(calls, command.apply(meta)));
    a.waits(MOMENT);
  }

  // ---- a gateway's project

  private static void gatewayIsGone(OneNode a, ComposeAct act) {
    a.gatewayIs(ProcessState.STOPPED, SessionState.LOGGED_OUT);
    a.gatewaysOwner(act);
    a.runsPrograms(MOMENT);
    if (a.asks(Effect.Logout.class)) {
      a.ends(Effect.Logout.class);
      a.runsPrograms(MOMENT);
    }
  }

  private OneNode serving() throws DriverException {
    OneNode a = OneNode.begunWithTool(ensemble, SecondFactorKind.NONE);
    a.serves();
    return a;
  }

  private OneNode takenDown() throws DriverException {
    OneNode a = serving();
    gatewayIsGone(a, act(a, Kind.DOWN));
    assertThat(directives(a).takenDown()).isTrue();
    assertThat(a.phase()).isEqualTo(Phase.STANDBY);
    assertThat(a.asks(Effect.Login.class)).isFalse();
    return a;
  }

  @Test
  void noLoginAndNoHandoverFollowsWhileTheOwnersCommandRuns() throws DriverException {
    OneNode a = serving();
    FakeCoordination b = ensemble.driver();
    b.start(a.standbyRecord(new NodeId("b"), true, Optional.empty()), a, Duration.ofSeconds(1));
    b.join(LIVE);
    gatewayIsGone(a, act(a, Kind.BUSY));
    a.runsPrograms(Duration.ofMinutes(3));
    assertThat(a.phase()).isEqualTo(Phase.LOGGING_IN);
    assertThat(a.asks(Effect.Login.class)).isFalse();

    a.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    a.runsPrograms(MOMENT);
    assertThat(a.asks(Effect.Login.class)).isTrue();
  }

  @Test
  void upEndsDownOnTheSameNodeButNoHalt() throws DriverException {
    OneNode a = takenDown();
    asks(a, Command.HaltTrading::new);
    a.gatewayIs(ProcessState.LISTENING, SessionState.NOT_ESTABLISHED);
    a.waits(MOMENT);
    assertThat(a.phase()).as("the gateway that up has started").isEqualTo(Phase.SELF_FENCING);

    gatewayIsGone(a, act(a, Kind.UP));
    a.runsPrograms(MOMENT);

    assertThat(a.asks(Effect.Login.class)).isTrue();
    assertThat(directives(a).tradingHalted()).isTrue();
  }

  @Test
  void upEndsNoLogoutOfAnOperator() throws DriverException {
    OneNode a = takenDown();
    asks(a, Command.Logout::new);
    gatewayIsGone(a, act(a, Kind.UP));

    assertThat(directives(a).loggedOut()).isTrue();
  }

  @Test
  void anEarlierUpEndsNothing() throws DriverException {
    OneNode a = takenDown();
    gatewayIsGone(a, new ComposeAct(Kind.UP, Epoch.NONE, a.now().wall().minusSeconds(60)));

    assertThat(directives(a).takenDown()).isTrue();
  }

  @Test
  void loginEndsDownAlthoughTheAgentStillReportsIt() throws DriverException {
    OneNode a = takenDown();
    asks(a, Command.Login::new);
    a.runsPrograms(MOMENT);

    assertThat(a.asks(Effect.Login.class)).isTrue();
  }

  @Test
  void whatHappenedUnderAnotherEpochIsNoDown() throws DriverException {
    OneNode a = serving();
    gatewayIsGone(a, new ComposeAct(Kind.DOWN, Epoch.NONE, a.now().wall()));

    assertThat(directives(a).loggedOut()).isFalse();
    assertThat(a.asks(Effect.Login.class)).isTrue();
  }

  @Test
  void downOnAStandbyIsNoDown() throws DriverException {
    FakeCoordination b = ensemble.driver();
    OneNode former = serving();
    ComposeAct down = act(former, Kind.DOWN);
    b.start(former.standbyRecord(new NodeId("b"), true, Optional.empty()), former, MOMENT);
    b.join(LIVE);
    former.dies();
    OneNode a = OneNode.begunWithTool(ensemble, SecondFactorKind.NONE);
    a.standsBy();
    gatewayIsGone(a, down);

    assertThat(directives(a).loggedOut()).isFalse();
  }

  // ---- a gateway that its owner stops or restarts

  private OneNode stoppedBesideAnEngine() throws DriverException {
    OneNode a = engineRuns();
    gatewayIsGone(a, act(a, Kind.STOPPED));
    a.runsPrograms(Duration.ofMinutes(5));
    assertThat(a.record().reason().code()).isEqualTo("StoppedByOwner");
    assertThat(a.asks(Effect.Login.class)).isFalse();
    assertThat(a.asks(Effect.StopEngine.class)).isFalse();
    return a;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStoppedGatewayWaitsForItsOwnerOrALogin(boolean owner) throws DriverException {
    OneNode a = stoppedBesideAnEngine();
    if (owner) {
      gatewayIsGone(a, act(a, Kind.RESTARTED));
    } else {
      asks(a, Command.Login::new);
    }
    a.runsPrograms(MOMENT);

    assertThat(a.asks(Effect.Login.class)).isTrue();
    assertThat(a.records().engine().value().orElseThrow().gatewayStoppedAt()).isEmpty();
  }

  @Test
  void aStoppedGatewayIsNotSwitchedOver() throws DriverException {
    OneNode a = stoppedBesideAnEngine();
    FakeCoordination b = ensemble.driver();
    b.start(a.standbyRecord(new NodeId("b"), true, Optional.empty()), a, Duration.ofSeconds(1));
    b.join(LIVE);
    a.waits(MOMENT);
    asks(a, meta -> new Command.Failover(meta, Optional.empty(), true));

    assertThat(directives(a).switchover()).isEmpty();
  }

  @Test
  void aStoppedGatewayStaysStoppedWhileItsAgentCannotTell() throws DriverException {
    OneNode a = stoppedBesideAnEngine();
    a.gatewayIs(ProcessState.UNKNOWN, SessionState.UNKNOWN);
    a.runsPrograms(Duration.ofMinutes(1));

    assertThat(a.asks(Effect.Login.class)).isFalse();
  }

  @Test
  void theNextLeaderMakesAStoppedGatewayALogoutOnce() throws DriverException {
    OneNode a = successorOf(stoppedBesideAnEngine());
    a.gatewayIs(ProcessState.STOPPED, SessionState.LOGGED_OUT);
    a.runsPrograms(Duration.ofSeconds(20));
    assertThat(directives(a).takenDown()).isTrue();
    assertThat(a.asks(Effect.Login.class)).isFalse();

    gatewayIsGone(a, act(a, Kind.UP));
    a.runsPrograms(MOMENT);
    assertThat(a.asks(Effect.Login.class)).isTrue();
  }

  @Test
  void withoutAnEngineAStopIsALogoutThatTheOwnersStartEnds() throws DriverException {
    OneNode a = serving();
    gatewayIsGone(a, act(a, Kind.STOPPED));
    assertThat(directives(a).takenDown()).isTrue();
    assertThat(a.asks(Effect.Login.class)).isFalse();

    gatewayIsGone(a, act(a, Kind.RESTARTED));
    a.runsPrograms(MOMENT);
    assertThat(a.asks(Effect.Login.class)).isTrue();
  }

  @Test
  void aRestartEndsNoOtherLogout() throws DriverException {
    OneNode a = takenDown();
    gatewayIsGone(a, act(a, Kind.RESTARTED));

    assertThat(directives(a).loggedOut()).isTrue();
  }

  private OneNode failedToLogIn(SecondFactorKind factor) throws DriverException {
    OneNode a = OneNode.begunWithTool(ensemble, factor);
    a.logsIn();
    failsAndWaits(a);
    return a;
  }

  private static void failsAndWaits(OneNode a) {
    a.loginEnds(LoginResult.Kind.NO_ANSWER);
    a.runsPrograms(Duration.ofSeconds(10));
    assertThat(a.asks(Effect.Login.class)).isFalse();
  }

  private static void restartLogsIn(OneNode a, boolean expected) throws DriverException {
    gatewayIsGone(a, act(a, Kind.RESTARTED));
    a.runsPrograms(MOMENT);
    assertThat(a.asks(Effect.Login.class)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"NONE", "PUSH"})
  void eachRestartIsOneLoginWithinTheBudget(SecondFactorKind factor) throws DriverException {
    OneNode a = failedToLogIn(factor);
    for (int start = 2; start <= 3; start++) {
      restartLogsIn(a, true);
      failsAndWaits(a);
    }
    restartLogsIn(a, false);
  }

  @Test
  void aRestartPassesNoPause() throws DriverException {
    OneNode a = failedToLogIn(SecondFactorKind.NONE);
    asks(a, meta -> new Command.SetAutomation(meta, true));

    restartLogsIn(a, false);
  }

  // ---- a service that its owner stops

  private OneNode engineRuns() throws DriverException {
    OneNode a = OneNode.begunWith(ensemble, ENGINE);
    a.serves();
    a.engineIs(Activity.RUNNING);
    a.ends(Effect.StartEngine.class);
    return a;
  }

  private OneNode successorOf(OneNode former) throws DriverException {
    former.dies();
    OneNode a = OneNode.begunWith(ensemble, ENGINE);
    a.clockIs(former.now().wall().plusSeconds(60));
    return a;
  }

  private static void reportsStopped(OneNode a, String... names) {
    StoppedServices stopped = new StoppedServices(a.now().wall(), ImmutableList.copyOf(names));
    a.agentReports(Optional.of(new StoppedServices.Report(a.record().epoch(), stopped)));
    a.waits(MOMENT);
  }

  private OneNode traderStopped() throws DriverException {
    OneNode a = engineRuns();
    reportsStopped(a, "trader");
    assertThat(engine(a).stopped()).containsExactly("trader");
    return a;
  }

  @Test
  void failingHealthRestartsNothingWhileAServiceIsStopped() throws DriverException {
    OneNode a = traderStopped();
    a.engineIs(Activity.RUNNING, EngineStatus.Health.UNHEALTHY);
    a.waits(Duration.ofMinutes(10));
    assertThat(a.asks(Effect.StopEngine.class)).isFalse();
    assertThat(engine(a).failedHere()).isFalse();

    reportsStopped(a);
    assertThat(a.records().engine().value().orElseThrow().stopped()).isEmpty();
    a.waits(Duration.ofMinutes(2));
    assertThat(a.asks(Effect.StopEngine.class)).isTrue();
  }

  @Test
  void theNextLeaderLeavesAStoppedServiceOut() throws DriverException {
    OneNode a = successorOf(traderStopped());
    a.agentReports(
        Optional.of(
            new StoppedServices.Report(
                Epoch.NONE, new StoppedServices(a.now().wall(), ImmutableList.of()))));
    a.serves();

    assertThat(a.asked(Effect.StartEngine.class).without().orElseThrow().names())
        .containsExactly("trader");
  }

  @Test
  void engineStartResumesOnceAndTouchesNothingElse() throws DriverException {
    OneNode a = traderStopped();
    asks(a, Command.StartEngine::new);
    a.ends(Effect.ResumeEngine.class);
    a.waits(MOMENT);
    assertThat(a.asks(Effect.ResumeEngine.class)).isFalse();
    assertThat(a.asks(Effect.StopEngine.class)).isFalse();
    assertThat(engine(a).stopped()).as("until the agent has started it").containsExactly("trader");
  }

  @Test
  void engineStartEndsTheStopOfAnEngineThatDoesNotRun() throws DriverException {
    OneNode a = traderStopped();
    a.engineIs(Activity.STOPPED);
    a.waits(MOMENT);
    a.ends(Effect.StopEngine.class);
    asks(a, Command.StartEngine::new);

    assertThat(a.asked(Effect.StartEngine.class).without()).isEmpty();
    assertThat(a.asks(Effect.ResumeEngine.class)).isFalse();
  }

  // ---- an engine's own project

  private static EngineRecord engine(OneNode a) {
    return a.record().engine().orElseThrow();
  }

  private OneNode engineTakenDown() throws DriverException {
    OneNode a = engineRuns();
    a.engineIs(Activity.FAILED);
    a.enginesOwner(Optional.of(act(a, Kind.DOWN)));
    a.waits(MOMENT);
    a.engineIs(Activity.STOPPED);
    a.ends(Effect.StopEngine.class);
    a.waits(Duration.ofSeconds(20));
    staysDown(a);
    return a;
  }

  private static void staysDown(OneNode a) {
    assertThat(a.asks(Effect.StartEngine.class)).isFalse();
    assertThat(engine(a).condition()).isEqualTo(Condition.NEEDS_OPERATOR);
    assertThat(engine(a).sentence()).endsWith("`understudy engine start`, starts it");
    assertThat(a.record().gateOpen()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theEngineStaysDownUnderTheNextLeaderUntilUpOrACommand(boolean up) throws DriverException {
    OneNode former = engineTakenDown();
    former.dies();
    OneNode a = OneNode.begunWith(ensemble, ENGINE);
    a.clockIs(former.now().wall().plusSeconds(60));
    a.serves();
    a.waits(MOMENT);
    staysDown(a);

    if (up) {
      a.enginesOwner(Optional.of(act(a, Kind.UP)));
    } else {
      asks(a, meta -> new Command.StartEngine(meta, false));
    }
    a.waits(MOMENT);

    assertThat(a.asks(Effect.StartEngine.class)).isTrue();
    assertThat(a.records().engine().value().orElseThrow().downAt()).isEmpty();
  }

  @Test
  void theContainersOfUpAreStoppedOnlyWhenItHasEnded() throws DriverException {
    OneNode a = engineTakenDown();
    a.engineIs(Activity.RUNNING);
    a.enginesOwner(Optional.of(act(a, Kind.BUSY)));
    a.waits(MOMENT);
    assertThat(a.asks(Effect.StopEngine.class)).isFalse();

    a.enginesOwner(Optional.of(act(a, Kind.UP)));
    a.waits(MOMENT);
    a.engineIs(Activity.STOPPED);
    a.ends(Effect.StopEngine.class);
    a.waits(MOMENT);

    assertThat(a.asks(Effect.StartEngine.class)).isTrue();
    assertThat(engine(a).restarts()).isZero();
  }
}
