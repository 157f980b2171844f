package io.understudy.node.core.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeCoordination;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who leads after a leader has lost its lease and kept its ZooKeeper session. */
class LostLeaseTest {
  private static final NodeId B = DrilledNode.B;

  private OneNode node;
  private FakeCoordination b;

  @BeforeEach
  void begin() throws DriverException {
    FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
    b = ensemble.driver();
    node = OneNode.begun(ensemble, SecondFactorKind.NONE);
    node.serves();
  }

  @Test
  void itGoesBehindAStandbyThatIsReady() throws DriverException {
    standsByAtB(true);
    losesItsLease();
    assertThat(node.records().election().candidates()).containsExactly(B, OneNode.A);
    assertThat(node.phase()).isEqualTo(Phase.STANDBY);
  }

  @Test
  void itCanTakeOverAgainAtOnce() throws DriverException {
    standsByAtB(true);
    losesItsLease();
    b.leave(OneNode.LIVE);
    node.waits(Duration.ofMillis(500));
    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
  }

  @Test
  void itLeadsAgainBeforeAStandbyThatIsNotReady() throws DriverException {
    standsByAtB(false);
    losesItsLease();
    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
  }

  @Test
  void itStaysElectedWhileAutomationIsPaused() throws DriverException {
    standsByAtB(true);
    node.isOrdered(node.records().directives().value().withPaused(true));
    losesItsLease();
    assertThat(node.records().election().candidates()).containsExactly(OneNode.A, B);
  }

  private void standsByAtB(boolean ready) throws DriverException {
    b.start(
        node.standbyRecord(B, ready, Optional.empty()),
        new DrilledNode.Deaf(),
        Duration.ofSeconds(1));
    b.join(OneNode.LIVE);
    node.waits(Duration.ofMillis(500));
  }

  private void losesItsLease() {
    node.coordination().disconnect();
    node.waits(Duration.ofSeconds(4));
    node.gatewayIs(ProcessState.STOPPED, SessionState.LOGGED_OUT);
    node.ends(Effect.FenceGateway.class);
    node.coordination().reconnect();
    node.waits(Duration.ofSeconds(2));
  }
}
