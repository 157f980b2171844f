package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.CellState;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The gate in a halt that lets programs read, and before a switchover. */
final class GateRulesTest {
  private static final Directives HALTED = Directives.NONE.withTradingHalted(true);

  private final FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));

  private OneNode begun(Optional<EngineSettings> engine) throws DriverException {
    return OneNode.begunWith(ensemble, cell -> cell.withReadsInHalt(true).withEngine(engine));
  }

  private OneNode draining() throws DriverException {
    OneNode node = begun(Optional.empty());
    node.relayDrainsSlowly();
    node.serves();
    ensemble
        .driver()
        .start(
            node.standbyRecord(new NodeId("b"), true, Optional.empty()),
            node,
            Duration.ofSeconds(1));
    node.isOrdered(
        Directives.NONE.withSwitchover(
            Optional.of(
                new Directives.Switchover(
                    OneNode.A,
                    new NodeId("b"),
                    node.cell().epoch(),
                    false,
                    "r1",
                    node.now().wall()))));
    node.ends(Effect.AwaitBacklog.class);
    assertThat(node.asks(Effect.DrainRelay.class)).isTrue();
    assertThat(node.phase()).isEqualTo(Phase.SERVING);
    return node;
  }

  @Test
  void aHaltShutsTheRelayBeforeProgramsMayRead() throws DriverException {
    OneNode node = begun(Optional.empty());
    node.serves();
    node.relayIsSlow();
    node.isOrdered(HALTED);
    assertThat(node.record().gateOpen()).isTrue();
    node.ends(Effect.ShutRelay.class);
    assertThat(node.record().gateOpen()).isFalse();
    assertThat(node.record().relay().readsOnly()).isTrue();
    node.isOrdered(Directives.NONE);
    assertThat(node.asks(Effect.ShutRelay.class)).isFalse();
    assertThat(node.record().gateOpen()).isTrue();
  }

  @Test
  void anEngineStartsAndRestartsOnlyAtTheUnhalt() throws DriverException {
    OneNode node =
        begun(
            Optional.of(
                new EngineSettings(
                    Duration.ofSeconds(10), /* restartAfterReset= */ true, 1, Optional.empty())));
    node.reconciles();
    node.isOrdered(HALTED);
    node.compares();
    node.waits(Duration.ofSeconds(2));
    assertThat(node.record().relay().readsOnly()).isTrue();
    assertThat(node.asks(Effect.StartEngine.class)).isFalse();
    node.isOrdered(Directives.NONE);
    node.engineIs(EngineStatus.Activity.RUNNING);
    node.ends(Effect.StartEngine.class);
    node.isOrdered(HALTED);
    node.waits(Duration.ofSeconds(2));
    assertThat(node.asks(Effect.StopEngine.class)).isFalse();
    node.isOrdered(Directives.NONE);
    assertThat(node.asks(Effect.StopEngine.class)).isTrue();
  }

  @Test
  void programsReadDuringTheComparisonAndTheEngineWaitsForTheVerdict() throws DriverException {
    EngineSettings engine =
        new EngineSettings(
            Duration.ofSeconds(10), /* restartAfterReset= */ true, 1, Optional.empty());
    OneNode node =
        OneNode.begunWith(
            ensemble, cell -> cell.withReadsInComparison(true).withEngine(Optional.of(engine)));
    node.reconciles();
    node.relayIsSlow();
    node.waits(Duration.ofSeconds(2));

    assertThat(node.record().relay().readsOnly()).isTrue();
    assertThat(node.record().gateOpen()).isFalse();
    assertThat(node.asks(Effect.StartEngine.class)).isFalse();

    node.compares();
    assertThat(node.asks(Effect.ShutRelay.class)).isFalse();
    assertThat(node.record().gateOpen()).isTrue();
    assertThat(node.asks(Effect.StartEngine.class)).isTrue();
  }

  @Test
  void aSwitchoverGoesOnWhenNoOrderIsUnderWay() throws DriverException {
    OneNode node = draining();
    node.ends(Effect.DrainRelay.class);
    assertThat(node.phase()).isEqualTo(Phase.CEDING);
  }

  @Test
  void itWaitsTwoSecondsAtMost() throws DriverException {
    OneNode node = draining();
    node.waits(Duration.ofMillis(1_500));
    assertThat(node.phase()).isEqualTo(Phase.SERVING);
    node.waits(Duration.ofMillis(500));
    assertThat(node.phase()).isEqualTo(Phase.CEDING);
  }

  @Test
  void aHaltDoesNotWait() throws DriverException {
    OneNode node = draining();
    node.isOrdered(node.records().directives().value().withTradingHalted(true));
    assertThat(node.cell().gate()).isInstanceOf(CellState.Shut.class);
  }

  @Test
  void ordersPassAgainWhenTheSwitchoverIsCalledOff() throws DriverException {
    OneNode node = draining();
    node.isOrdered(Directives.NONE);
    node.ends(Effect.DrainRelay.class);
    assertThat(node.cell().gate()).isEqualTo(new CellState.Open(node.cell().epoch(), false));
  }
}
