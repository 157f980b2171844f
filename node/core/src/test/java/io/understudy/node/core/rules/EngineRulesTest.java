package io.understudy.node.core.rules;

import static io.understudy.node.core.rules.OneNode.LIVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.engine.EngineHolder;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineRecord.Condition;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.engine.EngineSettings.AfterCrash;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.EngineStatus.Activity;
import io.understudy.node.core.engine.EngineStatus.Health;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.ComparisonSettings;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeCoordination;
import io.understudy.node.spi.FakeEnsemble;
import io.understudy.node.testing.SampleCell;
import io.understudy.node.testing.SampleEngine;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EngineRulesTest {
  private static final NodeId B = new NodeId("b");
  private static final Duration MOMENT = Duration.ofMillis(1_200);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

  private static final EngineStatus BROKEN =
      new EngineStatus(Activity.FAILED, Health.UNCHECKED, "");
  private static final EngineStatus UNHEALTHY =
      new EngineStatus(Activity.RUNNING, Health.UNHEALTHY, "no answer");

  private final FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(LIVE));
  private int calls;

  private OneNode node(boolean restartAfterReset, Optional<EngineSettings.State> state)
      throws DriverException {
    return OneNode.begunWith(
        ensemble, new EngineSettings(STOP_TIMEOUT, restartAfterReset, 1, state));
  }

  private OneNode withState(NodeId... peers) throws DriverException {
    return withState(AfterCrash.IF_CURRENT, peers);
  }

  private OneNode withState(AfterCrash policy, NodeId... peers) throws DriverException {
    return node(
        false,
        Optional.of(
            new EngineSettings.State(Duration.ofMinutes(1), policy, ImmutableSet.copyOf(peers))));
  }

  private OneNode running(boolean restartAfterReset) throws DriverException {
    OneNode a = node(restartAfterReset, Optional.empty());
    a.serves();
    starts(a);
    return a;
  }

  private static void starts(OneNode a) {
    a.engineIs(Activity.RUNNING);
    a.ends(Effect.StartEngine.class);
    assertThat(engine(a).condition()).isEqualTo(Condition.RUNNING);
  }

  private static void stops(OneNode a) {
    a.engineIs(Activity.STOPPED);
    a.ends(Effect.StopEngine.class);
  }

  private static EngineRecord engine(OneNode a) {
    return a.record().engine().orElseThrow();
  }

  private CommandAnswer asks(OneNode a, Function<Command.Meta, Command> command) {
    calls++;
    a.sees(
        new Observation.CommandReceived(
            calls,
            command.apply(
                new Command.Meta(LIVE, "request-" + calls, Epoch.NONE, "test", "olga", false))));
    return a.asked(Effect.AnswerCommand.class).answer();
  }

  private FakeCoordination standby(OneNode a) throws DriverException {
    return other(
        a,
        OneNode.with(
            a.standbyRecord(B, true, Optional.empty()), SampleEngine.in(Condition.IDLE, "")));
  }

  private FakeCoordination other(OneNode a, NodeRecord record) throws DriverException {
    FakeCoordination b = ensemble.driver();
    b.start(record, a, Duration.ofSeconds(1));
    a.waits(MOMENT);
    return b;
  }

  @Test
  void itStartsWhileOrdersAreRefusedAndIsNotRestartedWhenTheyPass() throws DriverException {
    EngineSettings restarting = new EngineSettings(STOP_TIMEOUT, true, 1, Optional.empty());
    OneNode a =
        OneNode.begunWith(ComparisonSettings.OnDifference.REFUSE_ORDERS, Optional.of(restarting));
    a.reconciles();
    a.compares(
        new Discrepancy(
            "d", "U1", "265598", "STK", BigDecimal.ZERO, BigDecimal.TEN, BigDecimal.ZERO));
    starts(a);
    assertThat(a.record().refusesOrders()).isTrue();

    for (int i = 0; i < 7; i++) {
      a.waits(Duration.ofSeconds(1));
    }
    a.compares();

    assertThat(a.record().refusesOrders()).isFalse();
    assertThat(engine(a).condition()).isEqualTo(Condition.RUNNING);
    assertThat(a.asks(Effect.StopEngine.class)).isFalse();
  }

  @Test
  void itStartsAsSoonAsTheGateIsOpenAndTheRecordNamesThisNode() throws Exception {
    OneNode a = node(false, Optional.empty());
    a.reconciles();
    assertThat(a.asks(Effect.StartEngine.class)).isFalse();

    a.compares();

    assertThat(a.asked(Effect.StartEngine.class).epoch()).isEqualTo(new Epoch(1));
    assertThat(a.records().engine().value().map(EngineHolder::node)).contains(OneNode.A);
  }

  @Test
  void theGateWaitsForTheEndOfAnOldInstance() throws Exception {
    OneNode a = node(false, Optional.empty());
    a.engineIs(Activity.RUNNING);
    a.waits(MOMENT);
    a.serves();
    assertThat(a.record().gateOpen()).isFalse();

    stops(a);

    assertThat(a.record().gateOpen()).isTrue();
  }

  @Test
  void aHaltLeavesItRunning() throws Exception {
    OneNode a = running(false);

    a.isOrdered(Directives.NONE.withTradingHalted(true));
    a.isOrdered(Directives.NONE);

    assertThat(a.asks(Effect.StopEngine.class)).isFalse();
  }

  @Test
  void afterAResetItIsRestartedWhenTheGateIsOpenAgain() throws Exception {
    OneNode a = running(true);
    a.isOrdered(Directives.NONE.withTradingHalted(true));
    assertThat(a.asks(Effect.StopEngine.class)).isFalse();

    a.isOrdered(Directives.NONE);
    stops(a);
    starts(a);
    a.isOrdered(Directives.NONE.withTradingHalted(true));
    a.isOrdered(Directives.NONE);
    a.waits(Duration.ofSeconds(2));

    assertThat(a.asks(Effect.StopEngine.class)).isTrue();
    assertThat(engine(a).restarts()).isEqualTo(2);
  }

  @Test
  void aBrokenEngineIsRestartedAfterAPauseThatAnOperatorCanEnd() throws Exception {
    OneNode a = running(false);
    var _ = standby(a);
    a.engineIs(Activity.FAILED);
    a.waits(MOMENT);
    stops(a);
    a.waits(Duration.ofSeconds(5));
    assertThat(a.asked(Effect.StartEngine.class).clean()).isFalse();

    a.fails(Effect.StartEngine.class);
    a.waits(Duration.ofSeconds(2));
    stops(a);
    a.waits(Duration.ofSeconds(5));

    assertThat(a.asks(Effect.StartEngine.class)).isFalse();
    assertThat(engine(a).condition()).isEqualTo(Condition.FAILED);
    assertThat(a.record().gateOpen()).isTrue();
    assertThat(a.records().ledger().value().attempts()).hasSize(1);

    assertThat(asks(a, Command.StartEngine::new)).isInstanceOf(CommandAnswer.Accepted.class);
    starts(a);
    assertThat(asks(a, Command.StartEngine::new)).isInstanceOf(CommandAnswer.Rejected.class);
  }

  /** Plays an agent whose engine is so after each start, until the time or the leadership ends. */
  private static List<Integer> startsWithin(int seconds, OneNode a, EngineStatus started) {
    List<Integer> starts = new ArrayList<>();
    a.engineIs(started);
    for (int second = 0; second < seconds && a.phase() == Phase.SERVING; second++) {
      if (a.asks(Effect.StopEngine.class)) {
        stops(a);
      }
      if (a.asks(Effect.StartEngine.class)) {
        starts.add(second);
        a.engineIs(started);
        a.ends(Effect.StartEngine.class);
      }
      a.waits(Duration.ofSeconds(1));
    }
    return starts;
  }

  private static EngineStatus failingService(Activity activity) {
    return new EngineStatus(
        activity,
        Health.UNCHECKED,
        "side has ended",
        Optional.of("side has ended"),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void withoutAnotherNodeItIsNeverLeftStoppedForMoreThanAMinute() throws Exception {
    List<Integer> starts = startsWithin(560, running(false), BROKEN);

    assertThat(starts).hasSizeGreaterThan(13);
    assertThat(starts.getLast() - starts.get(starts.size() - 2)).isBetween(55, 62);
  }

  @Test
  void anUnhealthyEngineIsRestartedAfterTwoMinutesAndMovedAfterFour() throws Exception {
    OneNode a = running(false);
    var _ = standby(a);

    assertThat(startsWithin(235, a, UNHEALTHY))
        .singleElement()
        .matches(at -> at >= 120 && at < 130);
    assertThat(a.phase()).isEqualTo(Phase.SERVING);
    a.waits(Duration.ofSeconds(8));

    assertThat(a.phase()).isEqualTo(Phase.CEDING);
    assertThat(a.record().reason().sentence()).contains("node b", "keeps failing");
    assertThat(engine(a).failedHere()).isTrue();
  }

  @Test
  void aCrashAfterFourMinutesOfTroubleMovesItAtOnce() throws Exception {
    OneNode a = running(false);
    var _ = standby(a);
    EngineStatus well = new EngineStatus(Activity.RUNNING, Health.UNCHECKED, "");
    for (int crash = 0; crash < 3; crash++) {
      a.engineIs(BROKEN);
      a.waits(MOMENT);
      assertThat(startsWithin(90, a, well)).hasSize(1);
    }
    assertThat(a.phase()).isEqualTo(Phase.SERVING);

    a.engineIs(BROKEN);
    a.waits(MOMENT);

    assertThat(a.phase()).isEqualTo(Phase.CEDING);
  }

  @Test
  void aHealthUrlThatMissesAnAnswerNowAndThenCostsNothing() throws Exception {
    OneNode a = running(false);
    var _ = standby(a);

    for (int minute = 0; minute < 5; minute++) {
      assertThat(startsWithin(5, a, UNHEALTHY)).isEmpty();
      assertThat(startsWithin(57, a, new EngineStatus(Activity.RUNNING, Health.HEALTHY, "")))
          .isEmpty();
    }

    assertThat(a.phase()).isEqualTo(Phase.SERVING);
  }

  @Test
  void itIsNotMovedBackToWhereItHasFailed() throws Exception {
    OneNode a = running(false);
    var _ =
        other(
            a, OneNode.with(a.standbyRecord(B, true, Optional.empty()), SampleEngine.failedHere()));

    assertThat(startsWithin(260, a, failingService(Activity.STARTING))).isEmpty();

    assertThat(a.phase()).isEqualTo(Phase.SERVING);
    assertThat(engine(a).condition()).isEqualTo(Condition.FAILED);
    assertThat(engine(a).failedHere()).isTrue();
  }

  @Test
  void itIsNotMovedWhileLoginsAreLocked() throws Exception {
    OneNode a = running(false);
    var _ = standby(a);
    a.finds(records ->
        new GuardedWrite.LedgerUpdate(
            records.ledger().value().locked(Instant.MAX, "refused"), records.ledger().version()));

    var _ = startsWithin(260, a, BROKEN);

    assertThat(a.phase()).isEqualTo(Phase.SERVING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a side service fails", "Docker does not answer", "a halt"})
  void anEngineThatMayBeWellIsLeftAlone(String when) throws Exception {
    OneNode a = running(false);
    var _ = standby(a);
    a.isOrdered(Directives.NONE.withTradingHalted(when.equals("a halt")));
    EngineStatus status =
        switch (when) {
          case "a halt" -> UNHEALTHY;
          case "a side service fails" -> failingService(Activity.RUNNING);
          default -> EngineStatus.UNSEEN;
        };

    assertThat(startsWithin(260, a, status)).isEmpty();

    assertThat(a.phase()).isEqualTo(Phase.SERVING);
  }

  @Test
  void aNewLeaderWhoseDockerDoesNotAnswerHandsOver() throws Exception {
    OneNode a = node(false, Optional.empty());
    a.engineIs(new EngineStatus(Activity.UNKNOWN, Health.UNKNOWN, "Docker does not answer"));
    a.waits(MOMENT);
    a.serves();
    var _ = standby(a);

    a.waits(Duration.ofSeconds(121));

    assertThat(a.phase()).isEqualTo(Phase.CEDING);
    assertThat(a.record().reason().sentence()).contains("node b", "Docker does not answer");
  }

  @Test
  void selfFencingDoesNotWaitForIt() throws Exception {
    OneNode a = running(false);

    a.sees(new Observation.RelinquishRequested(99, B, LIVE, new Epoch(2)));
    a.ends(Effect.FenceGateway.class);

    assertThat(a.asks(Effect.StopEngine.class)).isTrue();
    assertThat(a.asked(Effect.AnswerRelinquish.class).refusal()).isEmpty();
  }

  @Test
  void aSwitchoverStopsItWhileTheGateIsOpenAndRecordsTheCleanEnd() throws Exception {
    OneNode a = running(false);
    var _ = standby(a);

    var _ = asks(a, meta -> new Command.Failover(meta, Optional.of(B), false));
    assertThat(a.record().gateOpen()).isTrue();
    stops(a);
    a.gatewayIs(GatewayStatus.ProcessState.STOPPED, GatewayStatus.SessionState.LOGGED_OUT);
    a.ends(Effect.Logout.class);

    assertThat(a.phase()).isEqualTo(Phase.STANDBY);
    assertThat(a.records().engine().value().orElseThrow().endedCleanly()).isTrue();
  }

  @Test
  void anOverdueStopAbortsTheSwitchoverAndTheEngineGoesOnHere() throws Exception {
    OneNode a = running(false);
    var _ = standby(a);

    var _ = asks(a, meta -> new Command.Failover(meta, Optional.of(B), false));
    assertThat(a.asked(Effect.StopEngine.class).patientUnder()).contains(new Epoch(1));
    a.waits(EngineSettings.JOB_WAIT.plus(STOP_TIMEOUT).plusSeconds(6));

    assertThat(a.records().directives().value().switchover()).isEmpty();
    assertThat(engine(a).aborted().orElseThrow().sentence()).contains("not seen to end");
    stops(a);
    starts(a);
  }

  @Test
  void aFailedStopDoesNotAbortAForcedSwitchover() throws Exception {
    OneNode a = running(false);
    var _ = standby(a);

    var _ = asks(a, meta -> new Command.Failover(meta, Optional.of(B), true));
    a.fails(Effect.StopEngine.class);

    assertThat(a.phase()).isEqualTo(Phase.CEDING);
  }

  @Test
  void aStopOfTheDaemonEndsTheEngineBeforeTheLogout() throws Exception {
    OneNode a = running(false);

    a.sees(new Observation.StopRequested());
    assertThat(a.record().gateOpen()).isTrue();
    stops(a);

    assertThat(a.asks(Effect.Logout.class)).isTrue();
  }

  @Test
  void theFirstStartWaitsForANodeThatMayHaveTheState() throws Exception {
    OneNode a = withState(B);

    a.serves();

    assertThat(engine(a).condition()).isEqualTo(Condition.NEEDS_OPERATOR);
    assertThat(engine(a).sentence()).contains("node b may have its state");
    assertThat(a.record().gateOpen()).isTrue();
  }

  @Test
  void anOperatorMustForceAStartOnEmptyFoldersAndIsNotAdvisedToStartIt() throws Exception {
    OneNode a = withState(B);
    a.serves();
    assertThat(engine(a).sentence()).doesNotContain("engine start");

    assertThat(asks(a, Command.StartEngine::new).toString())
        .contains("ENGINE_STATE_EMPTY", "node b");
    assertThat(a.asks(Effect.StartEngine.class)).isFalse();

    var _ = asks(a, meta -> new Command.StartEngine(meta, true));
    assertThat(a.asked(Effect.StartEngine.class).clean()).isFalse();
  }

  @Test
  void theHolderMayHaveTheStateAlthoughTheSettingsDoNotNameIt() throws Exception {
    refusesEmptyFoldersBecauseOfB(
        withState(), EngineHolder.running(B, Epoch.NONE, true, ImmutableSet.of()));
  }

  @Test
  void aStandbyInStepMayHaveTheStateAlthoughTheSettingsDoNotNameIt() throws Exception {
    refusesEmptyFoldersBecauseOfB(
        withState(), EngineHolder.running(OneNode.A, Epoch.NONE, true, ImmutableSet.of(B)));
  }

  @Test
  void aLeaderWithANewDiskDoesNotOverwriteTheCopyOfAStandbyThatNeverLed() throws Exception {
    refusesEmptyFoldersBecauseOfB(
        besideCopyOnB(), EngineHolder.running(OneNode.A, Epoch.NONE, true, ImmutableSet.of(B)));
  }

  @Test
  void aCopyAlsoCountsAfterCoordinationHasLostItsData() throws Exception {
    OneNode a = besideCopyOnB();

    a.serves();

    assertThat(a.asks(Effect.StartEngine.class)).isFalse();
    assertThat(engine(a).sentence()).contains("its state is on node b");
  }

  private OneNode besideCopyOnB() throws Exception {
    OneNode a = withState(B);
    StateStamp copy = new StateStamp(Epoch.NONE, 7, a.now().wall(), false);
    EngineRecord.State state =
        new EngineRecord.State(
            Optional.of(new StateStatus(Optional.empty(), true, Optional.of(copy))),
            false,
            Optional.empty(),
            "",
            Optional.empty(),
            ImmutableSet.of(),
            Optional.empty());
    EngineRecord idle =
        new EngineRecord(
            Condition.IDLE,
            "",
            EngineStatus.UNSEEN,
            Optional.empty(),
            0,
            Optional.of(state),
            Optional.empty(),
            false);
    NodeRecord b = a.standbyRecord(B, false, Optional.empty());
    ensemble.driver().start(OneNode.with(b, b.cells().getFirst().withEngine(idle)), a, MOMENT);
    return a;
  }

  private void refusesEmptyFoldersBecauseOfB(OneNode a, EngineHolder holder) throws Exception {
    a.reconciles();
    a.finds(records -> new GuardedWrite.EngineUpdate(holder, records.engine().version()));
    a.foldersAre(new StateStatus(Optional.empty(), true, Optional.empty()));
    a.compares();

    assertThat(engine(a).sentence()).doesNotContain("engine start");
    assertThat(asks(a, Command.StartEngine::new).toString())
        .contains("ENGINE_STATE_EMPTY", "node b");
    assertThat(a.asks(Effect.StartEngine.class)).isFalse();
  }

  /** Leads after node b, with a copy that is a minute old. */
  private OneNode afterCrashOfB(AfterCrash policy, NodeId... inStep) throws DriverException {
    OneNode a = withState(policy, B);
    StateStamp copy = new StateStamp(Epoch.NONE, 7, a.now().wall().minusSeconds(60), false);
    a.reconciles();
    a.finds(records ->
        new GuardedWrite.EngineUpdate(
            EngineHolder.running(B, Epoch.NONE, true, ImmutableSet.copyOf(inStep)),
            records.engine().version()));
    a.foldersAre(new StateStatus(Optional.empty(), true, Optional.of(copy)));
    a.waits(MOMENT);
    a.foldersAre(new StateStatus(Optional.of(copy), false, Optional.of(copy)));
    a.ends(Effect.PlaceState.class);
    a.compares();
    return a;
  }

  @Test
  void afterACrashItStartsByItselfOnAStandbyThatWasInStep() throws Exception {
    OneNode a = afterCrashOfB(AfterCrash.IF_CURRENT, OneNode.A);

    assertThat(a.asked(Effect.StartEngine.class).clean()).isFalse();
    assertThat(inStep(a)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"was not in step", "is never"})
  void afterACrashItWaitsForAnOperator(String why) throws Exception {
    OneNode a =
        why.equals("is never")
            ? afterCrashOfB(AfterCrash.NEVER, OneNode.A)
            : afterCrashOfB(AfterCrash.IF_CURRENT);

    assertThat(a.asks(Effect.StartEngine.class)).isFalse();
    assertThat(engine(a).sentence()).contains(why, "understudy engine start");
    assertThat(a.records().engine().value().map(EngineHolder::node)).contains(B);

    var _ = asks(a, Command.StartEngine::new);

    assertThat(a.asked(Effect.StartEngine.class).clean()).isFalse();
  }

  private static ImmutableSet<NodeId> inStep(OneNode a) throws DriverException {
    return a.records().engine().value().orElseThrow().inStep();
  }

  private static void copierIs(
      OneNode a, StateStamp live, Optional<String> emptied, NodeId... linked) {
    a.foldersAre(
        new StateStatus(
            Optional.of(live),
            emptied.isPresent(),
            Optional.empty(),
            new StateStatus.Copier(true, ImmutableSet.copyOf(linked), emptied, false)));
    a.waits(MOMENT);
  }

  private OneNode followedByB(AfterCrash policy) throws DriverException {
    OneNode a = withState(policy, B);
    a.serves();
    var _ = asks(a, meta -> new Command.StartEngine(meta, true));
    starts(a);
    StateStamp first = new StateStamp(new Epoch(1), 1, a.now().wall(), false);
    a.ends(Effect.TakeSnapshot.class, id -> new Observation.SnapshotTaken(id, first));
    copierIs(a, first, Optional.empty(), B);
    return a;
  }

  @Test
  void aStandbyIsNamedOnlyWhileOrdersWaitForIt() throws Exception {
    OneNode a = followedByB(AfterCrash.IF_CURRENT);
    Effect.HoldOrders hold = a.asked(Effect.HoldOrders.class);
    assertThat(hold.nodes()).containsExactly(B);
    a.forgets(Effect.HoldOrders.class);
    assertThat(inStep(a)).isEmpty();
    a.sees(new Observation.EffectFinished(hold.id(), true, ""));
    assertThat(inStep(a)).containsExactly(B);

    a.coordination().disconnect();
    a.sees(new Observation.EffectFinished(hold.id(), false, "node b is late"));
    assertThat(a.asks(Effect.HoldOrders.class)).isFalse();
    a.coordination().reconnect();
    a.waits(MOMENT);

    assertThat(inStep(a)).isEmpty();
    assertThat(a.asked(Effect.HoldOrders.class).nodes()).isEmpty();
    assertThat(engine(a).state().orElseThrow().lag()).contains("node b is late");
    a.waits(Duration.ofSeconds(2));
    assertThat(a.asked(Effect.HoldOrders.class).nodes()).containsExactly(B);
  }

  @Test
  void aStandbyThatHasNotCopiedForMinutesIsNotInStepAlthoughNoOrderCame() throws Exception {
    OneNode a = followedByB(AfterCrash.IF_CURRENT);
    a.ends(Effect.HoldOrders.class);
    copierIs(a, new StateStamp(new Epoch(1), 1, a.now().wall(), false), Optional.empty());
    a.waits(Duration.ofSeconds(100));
    assertThat(inStep(a)).containsExactly(B);

    a.waits(Duration.ofSeconds(25));
    assertThat(inStep(a)).isEmpty();
    assertThat(engine(a).state().orElseThrow().lag())
        .contains("node b has not copied the state for 2 minutes");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStandbyIsReadyIfOnlyTheRunningEnginePreventsItsCopy(boolean suspended) throws Exception {
    OneNode a = withState(B);
    Optional<StateStamp> offer = Optional.of(new StateStamp(Epoch.NONE, 7, a.now().wall(), false));
    standsBehindB(a, SampleEngine.offering(offer));
    a.foldersAre(
        new StateStatus(
            Optional.empty(),
            true,
            Optional.empty(),
            new StateStatus.Copier(
                false,
                ImmutableSet.of(),
                Optional.empty(),
                false,
                0,
                0,
                Optional.empty(),
                suspended)));
    a.fails(Effect.PullState.class);
    a.waits(MOMENT);

    assertThat(a.record().ready()).isEqualTo(suspended);
    assertThat(engine(a).state().orElseThrow().failure()).contains("could not copy");
  }

  @Test
  void noOrderWaitsIfItAlwaysStarts() throws Exception {
    OneNode a = withState(AfterCrash.ALWAYS);
    a.serves();
    starts(a);
    StateStamp first = new StateStamp(new Epoch(1), 1, a.now().wall(), false);
    a.ends(Effect.TakeSnapshot.class, id -> new Observation.SnapshotTaken(id, first));

    copierIs(a, first, Optional.empty(), B);

    assertThat(a.asks(Effect.HoldOrders.class)).isFalse();
  }

  @Test
  void itDoesNotStartOnFoldersThatHaveLostTheirFiles() throws Exception {
    OneNode a = withState(B);
    StateStamp live = new StateStamp(Epoch.NONE, 7, Instant.EPOCH, true);
    a.reconciles();
    a.finds(records ->
        new GuardedWrite.EngineUpdate(
            EngineHolder.running(OneNode.A, Epoch.NONE, true, ImmutableSet.of()),
            records.engine().version()));
    copierIs(a, live, Optional.of("/state"));
    a.compares();

    assertThat(engine(a).sentence()).contains("/state had files and is empty");
    assertThat(asks(a, Command.StartEngine::new).toString()).contains("ENGINE_STATE_EMPTY");
    var _ = asks(a, meta -> new Command.StartEngine(meta, true));
    assertThat(a.asks(Effect.AcceptEmptyState.class)).isTrue();
    assertThat(a.asks(Effect.StartEngine.class)).isFalse();
  }

  @Test
  void theHolderStartsOnItsOwnFoldersWithoutACheck() throws Exception {
    OneNode a = withState(B);
    a.reconciles();
    a.foldersAre(
        new StateStatus(
            Optional.of(new StateStamp(Epoch.NONE, 7, Instant.EPOCH, false)),
            false,
            Optional.empty()));
    a.finds(records ->
        new GuardedWrite.EngineUpdate(
            EngineHolder.running(OneNode.A, Epoch.NONE, true, ImmutableSet.of()),
            records.engine().version()));
    a.waits(MOMENT);

    a.compares();

    assertThat(a.asked(Effect.StartEngine.class).clean()).isFalse();
  }

  @Test
  void aSwitchoverToANodeWithoutTheEngineIsAbortedBeforeItIsStopped() throws Exception {
    OneNode a = running(false);
    var _ = other(a, a.standbyRecord(B, true, Optional.empty()));

    var _ = asks(a, meta -> new Command.Failover(meta, Optional.of(B), false));
    a.waits(MOMENT);

    assertThat(a.asks(Effect.StopEngine.class)).isFalse();
    assertThat(a.records().directives().value().switchover()).isEmpty();
    assertThat(engine(a).aborted().orElseThrow().sentence()).contains("node b does not declare");
  }

  @Test
  void aStandbyWithTheLastSnapshotOfAFailedEngineIsReadyHoweverOldItIs() throws Exception {
    OneNode a = withState(B);
    StateStamp last = new StateStamp(Epoch.NONE, 7, a.now().wall().minusSeconds(600), true);
    StateStatus has = new StateStatus(Optional.of(last), false, Optional.empty());
    EngineRecord failed =
        new EngineRecord(
            Condition.FAILED,
            "",
            EngineStatus.UNSEEN,
            Optional.empty(),
            5,
            Optional.of(
                new EngineRecord.State(
                    Optional.of(has),
                    true,
                    Optional.of(last),
                    "",
                    Optional.empty(),
                    ImmutableSet.of(),
                    Optional.empty())),
            Optional.empty(),
            false);
    standsBehindB(a, failed);
    assertThat(a.record().reason().sentence()).contains("no copy");

    a.foldersAre(new StateStatus(Optional.empty(), true, Optional.of(last)));
    a.waits(MOMENT);

    assertThat(a.record().ready()).as(a.record().reason().sentence()).isTrue();
  }

  @Test
  void aStandbyWithTheFirstDeclaredStateIsReadyWhileTheLeaderHasNoneToOffer() throws Exception {
    OneNode a = withState(B);

    standsBehindB(a, SampleEngine.running(Health.UNCHECKED));

    assertThat(a.record().ready()).as(a.record().reason().sentence()).isTrue();
  }

  @Test
  void aStandbyWithoutAnImageIsNotReadyUntilItHasIt() throws Exception {
    OneNode a = withState(B);
    standsBehindB(a, SampleEngine.running(Health.UNCHECKED));

    a.engineIs(
        new EngineStatus(
            Activity.STOPPED,
            Health.UNCHECKED,
            "",
            Optional.empty(),
            Optional.of("db=0a1b2c3d trader=missing"),
            Optional.empty(),
            Optional.empty()));
    a.waits(MOMENT);
    assertThat(a.record().ready()).isFalse();
    assertThat(a.record().reason().sentence()).endsWith("Docker lacks the image of trader");

    a.engineIs(Activity.STOPPED);
    a.waits(MOMENT);
    assertThat(a.record().ready()).isTrue();
  }

  private void standsBehindB(OneNode a, EngineRecord there) throws Exception {
    FakeCoordination b = ensemble.driver();
    NodeRecord.CellRecord serving =
        SampleCell.plain(
            LIVE,
            Phase.SERVING,
            Epoch.NONE,
            a.now().wall(),
            new Reason("Serving", "serving"),
            false,
            true,
            GatewayStatus.ProcessState.LISTENING,
            GatewayStatus.SessionState.ESTABLISHED,
            "",
            Optional.empty());
    b.start(
        OneNode.with(a.standbyRecord(B, false, Optional.empty()), serving.withEngine(there)),
        a,
        MOMENT);
    b.join(LIVE);
    a.coordination().leave(LIVE);
    GuardedWrite.Update holder =
        new GuardedWrite.EngineUpdate(
            EngineHolder.running(B, Epoch.NONE, true, ImmutableSet.of()),
            a.records().engine().version());
    var _ =
        b.write(
            new GuardedWrite(
                LIVE,
                b.read().gateways().values().asList().getFirst().election().own().orElseThrow(),
                ImmutableList.of(),
                ImmutableList.of(holder),
                Optional.empty()));
    a.gatewayIs(GatewayStatus.ProcessState.LISTENING, GatewayStatus.SessionState.LOGGED_OUT);
    a.standsBy();
  }

  @Test
  void aNodeThatCannotReadTheRecordTakesNoSnapshot() throws Exception {
    OneNode a = withState();
    a.serves();
    starts(a);
    StateStamp first = new StateStamp(new Epoch(1), 1, a.now().wall(), false);
    a.ends(Effect.TakeSnapshot.class, id -> new Observation.SnapshotTaken(id, first));

    a.coordination().disconnect();
    a.waits(Duration.ofSeconds(15));
    stops(a);
    assertThat(a.asks(Effect.TakeSnapshot.class)).isFalse();

    a.coordination().reconnect();
    a.waits(MOMENT);
    assertThat(a.asked(Effect.TakeSnapshot.class).last()).isTrue();
  }

  /** Leads after node b, whose epoch this node has had too, before coordination lost its data. */
  private StateStamp placedAfterDataLoss(boolean planned) throws DriverException {
    OneNode a = withState(B);
    StateStamp old = new StateStamp(Epoch.NONE, 9_000, a.now().wall().minusSeconds(86_400), true);
    StateStamp copy = new StateStamp(Epoch.NONE, 7, a.now().wall(), planned);
    EngineHolder holder = EngineHolder.running(B, Epoch.NONE, true, ImmutableSet.of());
    a.reconciles();
    a.finds(records ->
        new GuardedWrite.EngineUpdate(
            planned ? holder.ended(true, Optional.of(copy)) : holder, records.engine().version()));
    a.foldersAre(new StateStatus(Optional.of(old), false, Optional.of(copy)));
    a.waits(MOMENT);
    return a.asked(Effect.PlaceState.class).copy();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void foldersFromBeforeEpochsBeganAgainAreNotTheNewest(boolean planned) throws Exception {
    assertThat(placedAfterDataLoss(planned).sequence()).isEqualTo(7);
  }

  @Test
  void anOperatorCannotOverruleACheckThatIsStillToCome() throws Exception {
    OneNode a = withState(B);
    StateStamp copy = new StateStamp(Epoch.NONE, 7, a.now().wall(), false);
    a.serves();
    a.foldersAre(new StateStatus(Optional.empty(), true, Optional.of(copy)));
    a.waits(MOMENT);
    a.fails(Effect.PlaceState.class);
    assertThat(engine(a).condition()).isEqualTo(Condition.FAILED);

    assertThat(asks(a, Command.StartEngine::new)).isInstanceOf(CommandAnswer.Rejected.class);
  }
}
