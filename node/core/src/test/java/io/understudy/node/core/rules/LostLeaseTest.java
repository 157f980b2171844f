package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeCoordination;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.util.Objects;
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

  @Test
  void aSuccessorThatCannotReachTheFormerHolderGivesTheLeadBack() throws DriverException {
    succeedsB(true);
    node.waits(OneNode.SESSION_TIMEOUT.minusSeconds(1));
    assertThat(node.phase()).isEqualTo(Phase.FENCING);

    node.waits(Duration.ofSeconds(2));
    assertThat(node.records().election().candidates()).containsExactly(B, OneNode.A);
    assertThat(node.records().custody().value().map(Custody::node)).contains(B);
  }

  @Test
  void aSuccessorWaitsForAFormerHolderThatIsNotReady() throws DriverException {
    succeedsB(false);
    node.waits(OneNode.SESSION_TIMEOUT.multipliedBy(2));
    assertThat(node.phase()).isEqualTo(Phase.FENCING);
  }

  /** Node b has had custody, goes to the end of the election, and answers no call. */
  private void succeedsB(boolean ready) throws DriverException {
    standsByAtB(true);
    losesItsLease();
    GatewayRecords records = Objects.requireNonNull(b.read().gateways().get(OneNode.LIVE));
    Custody custody = new Custody(B, new InstanceId("life-b"), new Epoch(1), node.now().wall());
    GuardedWrite write =
        new GuardedWrite(
            OneNode.LIVE,
            records.election().own().orElseThrow(),
            ImmutableList.of(),
            ImmutableList.of(
                new GuardedWrite.CustodyUpdate(Optional.of(custody), records.custody().version())),
            Optional.empty());
    assertThat(b.write(write)).isEqualTo(GuardedWrite.Result.COMMITTED);
    var _ = b.renew(node.standbyRecord(B, ready, Optional.empty()));
    b.leave(OneNode.LIVE);
    b.join(OneNode.LIVE);
    node.waits(Duration.ofMillis(100));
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
