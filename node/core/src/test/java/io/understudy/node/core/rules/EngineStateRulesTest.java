package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.engine.EngineHolder;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineRecord.Condition;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.engine.EngineSettings.AfterCrash;
import io.understudy.node.core.engine.EngineStatus.Activity;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import io.understudy.node.testing.SampleEngine;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new leader whose engine may lack what it wrote: after a reboot, or without declared state. */
final class EngineStateRulesTest {
  private static final NodeId B = new NodeId("b");
  private static final Duration MOMENT = Duration.ofMillis(1_200);
  private static final Duration COPY_TIMEOUT = Duration.ofSeconds(10);
  private static final EngineRecord WITH_COPY =
      SampleEngine.copied(Condition.IDLE, Instant.EPOCH, "");
  private static final StateStamp COPY = WITH_COPY.state().orElseThrow().newest().orElseThrow();

  private final FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));

  private OneNode leadsAfter(EngineHolder holder, Optional<EngineSettings.State> state)
      throws DriverException {
    OneNode a =
        OneNode.begunWith(ensemble, new EngineSettings(Duration.ofSeconds(2), false, 1, state));
    a.reconciles();
    a.finds(records -> new GuardedWrite.EngineUpdate(holder, records.engine().version()));
    return a;
  }

  /** Its settings name no other node, as while the cluster grows. */
  private OneNode rebooted(Epoch epoch, AfterCrash policy, NodeId... inStep)
      throws DriverException {
    OneNode a =
        leadsAfter(
            EngineHolder.running(OneNode.A, epoch, true, ImmutableSet.copyOf(inStep)),
            Optional.of(new EngineSettings.State(COPY_TIMEOUT, policy, ImmutableSet.of())));
    a.foldersAre(afterReboot(Optional.empty()));
    a.waits(MOMENT);
    a.compares();
    return a;
  }

  private static StateStatus afterReboot(Optional<StateStamp> copy) {
    return new StateStatus(
        Optional.of(new StateStamp(COPY.epoch(), 1, Instant.EPOCH, false)),
        false,
        copy,
        new StateStatus.Copier(false, ImmutableSet.of(), Optional.empty(), true));
  }

  private void standbyReturns(OneNode a) throws DriverException {
    ensemble
        .driver()
        .start(OneNode.with(a.standbyRecord(B, true, Optional.empty()), WITH_COPY), a, MOMENT);
    a.waits(MOMENT);
  }

  private static void neitherStartsNorOffers(OneNode a) {
    assertThat(a.asks(Effect.StartEngine.class)).isFalse();
    assertThat(a.asks(Effect.TakeSnapshot.class)).isFalse();
  }

  @Test
  void aRebootedLeaderAlertsAndStillFetchesTheBetterCopyByItself() throws Exception {
    OneNode a = rebooted(COPY.epoch(), AfterCrash.IF_CURRENT, B);
    assertThat(a.record().engine().map(EngineRecord::condition)).contains(Condition.WAITING);
    a.waits(COPY_TIMEOUT.multipliedBy(2));
    assertThat(a.record().engine().map(EngineRecord::condition)).contains(Condition.NEEDS_OPERATOR);

    standbyReturns(a);
    assertThat(a.asked(Effect.FetchCopy.class).from()).isEqualTo(B);
    a.foldersAre(afterReboot(Optional.of(COPY)));
    a.ends(Effect.FetchCopy.class);
    assertThat(a.asked(Effect.PlaceState.class).copy()).isEqualTo(COPY);
    neitherStartsNorOffers(a);

    a.foldersAre(new StateStatus(Optional.of(COPY), false, Optional.of(COPY)));
    a.ends(Effect.PlaceState.class);
    assertThat(a.asked(Effect.StartEngine.class).clean()).isFalse();
  }

  @Test
  void aLeaderThatCannotFetchLeavesTheEngineToTheStandby() throws Exception {
    OneNode a = rebooted(COPY.epoch(), AfterCrash.IF_CURRENT, B);
    standbyReturns(a);
    a.fails(Effect.FetchCopy.class);
    a.waits(COPY_TIMEOUT.multipliedBy(2));
    assertThat(a.record().engine().orElseThrow().sentence()).contains("understudy failover");

    for (int second = 0; second < 250 && a.phase() == Phase.SERVING; second++) {
      a.waits(Duration.ofSeconds(1));
    }
    assertThat(a.record().reason().sentence()).contains("the engine keeps failing");
    neitherStartsNorOffers(a);
  }

  @Test
  void anOperatorCanStartItOnTheRebootedDisk() throws Exception {
    OneNode a = rebooted(COPY.epoch(), AfterCrash.IF_CURRENT, B);
    a.waits(COPY_TIMEOUT.multipliedBy(2));
    neitherStartsNorOffers(a);

    a.sees(
        new Observation.CommandReceived(
            1,
            new Command.StartEngine(
                new Command.Meta(OneNode.LIVE, "one", Epoch.NONE, "test", "olga", false))));
    assertThat(a.asked(Effect.StartEngine.class).clean()).isFalse();
  }

  @Test
  void anEngineThatAlwaysStartsWaitsForNoCopy() throws Exception {
    assertThat(rebooted(COPY.epoch(), AfterCrash.ALWAYS, B).asks(Effect.StartEngine.class))
        .isTrue();
  }

  @Test
  void aSingleNodeStartsOnItsOwnDisk() throws Exception {
    assertThat(rebooted(COPY.epoch(), AfterCrash.IF_CURRENT).asks(Effect.StartEngine.class))
        .isTrue();
  }

  @Test
  void itStartsOnItsOwnDiskIfTheStandbyNoLongerHasThatCopy() throws Exception {
    OneNode a = rebooted(new Epoch(COPY.epoch().number() + 1), AfterCrash.IF_CURRENT, B);
    standbyReturns(a);
    neitherStartsNorOffers(a);

    a.waits(COPY_TIMEOUT.multipliedBy(2));
    assertThat(a.asks(Effect.FetchCopy.class)).isFalse();
    assertThat(a.asks(Effect.StartEngine.class)).isTrue();
  }

  @Test
  void theFirstStateRestartsTheEngineBeforeItIsCopiedAndKeepsTheSession() throws Exception {
    OneNode a =
        leadsAfter(
            EngineHolder.running(OneNode.A, Epoch.NONE, false, ImmutableSet.of()),
            Optional.empty());
    a.compares();
    a.engineIs(Activity.RUNNING);
    a.ends(Effect.StartEngine.class);
    a.waits(MOMENT);
    Epoch epoch = a.record().epoch();

    a.sees(
        new Observation.StateAdded(
            OneNode.LIVE,
            new EngineSettings.State(COPY_TIMEOUT, AfterCrash.IF_CURRENT, ImmutableSet.of(B))));
    assertThat(a.asked(Effect.StopEngine.class).patientUnder()).contains(epoch);
    a.fails(Effect.StopEngine.class);
    a.waits(MOMENT.multipliedBy(3));
    neitherStartsNorOffers(a);

    a.engineIs(Activity.STOPPED);
    a.ends(Effect.StopEngine.class);
    a.waits(MOMENT);
    assertThat(a.asked(Effect.StartEngine.class).epoch()).isEqualTo(epoch);
    assertThat(a.asked(Effect.TakeSnapshot.class).last()).isFalse();

    a.engineIs(Activity.RUNNING);
    a.ends(Effect.StartEngine.class);
    a.waits(MOMENT);
    assertThat(a.asks(Effect.StopEngine.class)).isFalse();
    assertThat(a.asks(Effect.Logout.class)).isFalse();
    assertThat(a.phase()).isEqualTo(Phase.SERVING);
  }

  @ParameterizedTest
  @CsvSource({"b, true, false", "b, false, true", "a, true, true"})
  void aHandoverIsCleanOnlyIfNothingStayedBehind(String former, boolean undeclared, boolean clean)
      throws Exception {
    Optional<Instant> jobsRan = Optional.of(Instant.ofEpochSecond(1_000));
    OneNode a =
        leadsAfter(
            new EngineHolder(
                new NodeId(former),
                Epoch.NONE,
                false,
                true,
                Optional.empty(),
                ImmutableSet.of(),
                undeclared,
                jobsRan,
                Optional.empty(),
                Optional.empty(),
                Optional.empty()),
            Optional.empty());
    a.compares();

    assertThat(a.asked(Effect.StartEngine.class).clean()).isEqualTo(clean);
    assertThat(a.asked(Effect.StartEngine.class).jobsRanUntil()).isEqualTo(jobsRan);
  }
}
