package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.CellState;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.engine.EngineStatus.Activity;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.CutOffOrders;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import io.understudy.node.testing.SampleEngine;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A switchover lets a backlog pass while the leader serves, and records what it cuts off. */
final class BacklogTest {
  private static final NodeId B = new NodeId("b");

  private final FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));

  private OneNode serving(UnaryOperator<CellSettings> change) throws DriverException {
    OneNode node = OneNode.begunWith(ensemble, change);
    node.relayDrainsSlowly();
    node.serves();
    ensemble
        .driver()
        .start(
            OneNode.with(
                node.standbyRecord(B, true, Optional.empty()),
                SampleEngine.in(EngineRecord.Condition.IDLE, "")),
            node,
            Duration.ofSeconds(1));
    return node;
  }

  private static void switchOver(OneNode node, String request, boolean force)
      throws DriverException {
    node.isOrdered(
        Directives.NONE.withSwitchover(
            Optional.of(
                new Directives.Switchover(
                    OneNode.A, B, node.cell().epoch(), force, request, node.now().wall()))));
  }

  private OneNode waiting() throws DriverException {
    OneNode node = serving(cell -> cell);
    switchOver(node, "r1", false);
    assertThat(node.asks(Effect.AwaitBacklog.class)).isTrue();
    assertThat(takesOrders(node)).isTrue();
    return node;
  }

  private OneNode waitingWithEngine() throws DriverException {
    EngineSettings engine = new EngineSettings(Duration.ofSeconds(10), false, 1, Optional.empty());
    OneNode node = serving(cell -> cell.withEngine(Optional.of(engine)));
    node.engineIs(Activity.RUNNING);
    node.ends(Effect.StartEngine.class);
    switchOver(node, "r1", false);
    return node;
  }

  private static boolean takesOrders(OneNode node) {
    return node.cell().gate().equals(new CellState.Open(node.cell().epoch(), false));
  }

  @Test
  void theLeaderServesUntilTheBacklogHasPassedAndSaysSo() throws DriverException {
    OneNode node = waiting();
    assertThat(node.record().reason().sentence()).doesNotContain("waiting orders");
    node.waits(Duration.ofSeconds(20));
    assertThat(takesOrders(node)).isTrue();
    assertThat(node.record().reason().sentence())
        .endsWith("to node b when the waiting orders have passed, within a minute");
    node.ends(Effect.AwaitBacklog.class);
    node.ends(Effect.DrainRelay.class);
    assertThat(node.phase()).isEqualTo(Phase.CEDING);
    assertThat(node.record().relay().cutOff()).isEmpty();
  }

  @Test
  void aProgramThatNeverStopsDelaysItByAMinute() throws DriverException {
    OneNode node = waiting();
    node.waits(Duration.ofSeconds(59));
    assertThat(takesOrders(node)).isTrue();
    node.waits(Duration.ofSeconds(1));
    assertThat(node.asks(Effect.DrainRelay.class)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"170, false, true", "181, false, false", "121, true, false"})
  void theDirectiveHasItsTwoMinutesBesideThatOfTheBacklog(int age, boolean force, boolean valid)
      throws DriverException {
    OneNode node = serving(cell -> cell);
    Instant at = node.now().wall().minusSeconds(age);
    node.isOrdered(
        Directives.NONE.withSwitchover(
            Optional.of(
                new Directives.Switchover(OneNode.A, B, node.cell().epoch(), force, "r1", at))));
    assertThat(node.asks(Effect.AwaitBacklog.class) || node.asks(Effect.DrainRelay.class))
        .isEqualTo(valid);
  }

  @Test
  void aHaltDoesNotWait() throws DriverException {
    OneNode node = waiting();
    node.isOrdered(node.records().directives().value().withTradingHalted(true));
    assertThat(node.cell().gate()).isInstanceOf(CellState.Shut.class);
    assertThat(node.phase()).isEqualTo(Phase.CEDING);
  }

  @Test
  void aLostLeaseDoesNotWait() throws DriverException {
    OneNode node = waiting();
    node.sees(new Observation.SessionExpired());
    assertThat(node.cell().gate()).isInstanceOf(CellState.Shut.class);
  }

  @Test
  void aStopOfTheDaemonEndsTheWait() throws DriverException {
    OneNode node = waiting();
    node.sees(new Observation.StopRequested());
    assertThat(node.asks(Effect.DrainRelay.class)).isTrue();
  }

  @Test
  void aGatewayThatNoLongerAnswersEndsTheWait() throws DriverException {
    OneNode node = waiting();
    node.gatewayIs(ProcessState.LISTENING, SessionState.UNKNOWN);
    node.waits(OneNode.PROBE_INTERVAL.plusMillis(100));
    assertThat(node.asks(Effect.DrainRelay.class)).isTrue();
  }

  @Test
  void aForcedSwitchoverOnlyDrains() throws DriverException {
    OneNode node = serving(cell -> cell);
    switchOver(node, "r1", true);
    assertThat(node.asks(Effect.AwaitBacklog.class)).isFalse();
    assertThat(node.asks(Effect.DrainRelay.class)).isTrue();
  }

  @Test
  void aSwitchoverThatIsCalledOffResetsNobodyAndTheNextHasItsOwnMinute() throws DriverException {
    OneNode node = waiting();
    node.waits(Duration.ofSeconds(50));
    node.isOrdered(Directives.NONE);
    node.ends(Effect.AwaitBacklog.class);
    assertThat(takesOrders(node)).isTrue();
    switchOver(node, "r2", false);
    node.waits(Duration.ofSeconds(50));
    assertThat(takesOrders(node)).isTrue();
  }

  @Test
  void afterAWaitForTheNextCodeItAsksAgain() throws DriverException {
    OneNode node = serving(cell -> cell.withSecondFactor(SecondFactorKind.TOTP));
    Instant step = TotpStep.at(node.now().wall()).next().begin();
    node.waitsUntil(step.plusSeconds(1));
    switchOver(node, "r1", false);
    node.waitsUntil(step.plusSeconds(29));
    node.ends(Effect.AwaitBacklog.class);
    node.waitsUntil(step.plusSeconds(31));
    assertThat(takesOrders(node)).isTrue();
    node.ends(Effect.AwaitBacklog.class);
    assertThat(node.asks(Effect.DrainRelay.class)).isTrue();
  }

  @Test
  void anEngineStopsAfterItsBacklogAndItsLastOrdersPassInTheSameMinute() throws DriverException {
    OneNode node = waitingWithEngine();
    node.waits(Duration.ofSeconds(40));
    assertThat(node.asks(Effect.StopEngine.class)).isFalse();
    node.ends(Effect.AwaitBacklog.class);
    node.engineIs(Activity.STOPPED);
    node.ends(Effect.StopEngine.class);
    node.waits(Duration.ofSeconds(19));
    assertThat(takesOrders(node)).isTrue();
    assertThat(node.asks(Effect.StartEngine.class)).isFalse();
    node.waits(Duration.ofMillis(1_500));
    assertThat(node.asks(Effect.DrainRelay.class)).isTrue();
  }

  @Test
  void whatItCutsOffIsInTheHistoryAndInTheRecordOfTheFormerLeader() throws DriverException {
    OneNode node = waiting();
    node.relayIsSlow();
    node.ends(Effect.AwaitBacklog.class);
    node.ends(Effect.DrainRelay.class);
    node.ends(Effect.ShutRelay.class, id -> new Observation.OrdersCutOff(id, 134));
    node.gatewayIs(ProcessState.STOPPED, SessionState.LOGGED_OUT);
    node.ends(Effect.Logout.class);
    assertThat(node.phase()).isEqualTo(Phase.STANDBY);
    assertThat(node.record().relay().cutOff()).contains(new CutOffOrders("r1", 134));
    assertThat(node.coordination().history(OneNode.LIVE, 10))
        .filteredOn(entry -> entry.kind().equals("OrdersCutOff"))
        .singleElement()
        .satisfies(
            entry -> assertThat(entry.sentence()).startsWith("node a cut off 134 orders or"));
  }
}
