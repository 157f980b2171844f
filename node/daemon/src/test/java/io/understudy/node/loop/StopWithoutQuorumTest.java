package io.understudy.node.loop;

import static io.understudy.node.loop.TestNode.LIVE;
import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.drill.DrillSettings;
import io.understudy.node.core.leadership.LeaseTimings;
import io.understudy.node.core.login.LoginBudget;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.ports.NodeSettings;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.node.spi.FakeCoordination;
import io.understudy.node.spi.FakeEnsemble;
import io.understudy.node.spi.FakeProhibitionStore;
import io.understudy.node.spi.Tunnels;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A leader is stopped right after the quorum was lost, so its lease outlasts the stop's limit. */
final class StopWithoutQuorumTest {
  private static final NodeId NODE = new NodeId("a");
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final FakeGateway gateway = new FakeGateway(NODE, new FakeBroker());
  private final FakeRelay relay = new FakeRelay();

  @Test
  void aStopIsCleanIfOnlyCustodyCouldNotBeCleared() throws Exception {
    assertThat(stopsAfter(() -> {})).isEqualTo(ControlLoop.End.STOPPED);
  }

  @Test
  void aStopIsByForceIfTheGatewayMayStillRun() throws Exception {
    assertThat(stopsAfter(gateway::cannotBeStopped)).isEqualTo(ControlLoop.End.STOPPED_BY_FORCE);
  }

  private ControlLoop.End stopsAfter(Runnable fault) throws Exception {
    FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(LIVE));
    ensemble.useBefore();
    FakeCoordination coordination = ensemble.driver();
    ControlLoop loop = loop(coordination);
    FutureTask<ControlLoop.End> end = new FutureTask<>(loop::run);
    Thread thread = Thread.ofPlatform().name("control-loop").start(end);
    try {
      coordination.start(loop.self(), loop.listener(), SECOND);
      await("it serves").until(relay::isOpen);
      ensemble.loseQuorum();
      fault.run();
      loop.stop();
      return end.get(10, TimeUnit.SECONDS);
    } finally {
      thread.interrupt();
      thread.join();
      loop.close();
    }
  }

  private ControlLoop loop(FakeCoordination coordination) {
    CellSettings cell =
        new CellSettings(
            LIVE,
            SecondFactorKind.NONE,
            CellSettings.CompetingPolicy.RETAKE,
            true,
            Duration.ofSeconds(10),
            Duration.ofMillis(200),
            LoginBudget.DEFAULT,
            3,
            ImmutableList.of(),
            DrillSettings.DEFAULT);
    return new ControlLoop(
        "test",
        new NodeSettings(
            NODE,
            new InstanceId("first"),
            "a:1",
            Optional.empty(),
            "test",
            LeaseTimings.of(Duration.ofSeconds(30)),
            ImmutableList.of(cell),
            /* alone= */ false,
            Optional.empty()),
        coordination,
        new ControlLoop.Watching(
            ImmutableSet.of(),
            new DeafPeers(),
            Tunnels.NONE,
            ImmutableList::of,
            () -> new Installation(ImmutableMap.of(), ImmutableMap.of())),
        _ ->
            ImmutableList.of(
                PlainDrivers.of(
                    LIVE,
                    gateway,
                    SecondFactorKind.NONE,
                    Optional.empty(),
                    Optional.empty(),
                    Tolerances.EXACT,
                    relay,
                    SECOND,
                    SECOND)),
        new FakeProhibitionStore(),
        new SilentJournal(),
        () -> SECOND);
  }
}
