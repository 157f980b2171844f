package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeCoordination;
import io.understudy.node.spi.FakeEnsemble;
import io.understudy.node.testing.SampleCell;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A gateway program that cannot start until an operator has fixed the cause. */
class FailedStartTest {
  private static final String CAUSE = "The gateway program is not in /opt/clientportal.gw";

  private final FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(OneNode.LIVE));
  private OneNode node;

  @BeforeEach
  void begin() throws DriverException {
    node = OneNode.begun(ensemble, SecondFactorKind.TOTP);
  }

  private void anotherNodeIsReady() throws DriverException {
    FakeCoordination b = ensemble.driver();
    NodeRecord record =
        new NodeRecord(
            new NodeId("b"),
            new InstanceId("life-b"),
            "b:1",
            "test",
            node.now().wall(),
            Optional.of(Duration.ofSeconds(4)),
            ImmutableList.of(
                SampleCell.plain(
                    OneNode.LIVE,
                    Phase.STANDBY,
                    Epoch.NONE,
                    node.now().wall(),
                    new Reason("Standby", "standby"),
                    true,
                    false,
                    ProcessState.LISTENING,
                    SessionState.LOGGED_OUT,
                    "logged out",
                    Optional.empty())));
    b.start(record, new DrilledNode.Deaf(), Duration.ofSeconds(1));
    b.join(OneNode.LIVE);
    node.waits(Duration.ofSeconds(1));
  }

  private void cannotStart() {
    node.standsBy();
    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
    node.failsForGood(Effect.StartGateway.class, CAUSE);
  }

  @Test
  void aLeaderSaysWhyAndTriesAgainTwiceAMinute() {
    cannotStart();
    node.forgets(Effect.StartGateway.class);
    node.waits(Duration.ofSeconds(29));

    assertThat(node.record().reason().code()).isEqualTo("GatewayDoesNotStart");
    assertThat(node.record().reason().sentence()).startsWith(CAUSE + "; next login by ");
    assertThat(node.asks(Effect.StartGateway.class)).isFalse();
    node.runsPrograms(Duration.ofSeconds(2));
    assertThat(node.asks(Effect.Login.class)).isTrue();
  }

  @Test
  void anotherNodeThatHasBecomeReadyTakesOverAfterTheNextTry() throws DriverException {
    cannotStart();
    node.waits(Duration.ofSeconds(30));
    anotherNodeIsReady();

    node.failsForGood(Effect.StartGateway.class, CAUSE);
    node.ends(Effect.FenceGateway.class);
    node.waits(Duration.ofSeconds(1));

    assertThat(node.records().election().candidates()).containsExactly(new NodeId("b"));
  }

  @Test
  void whatMayWorkLaterIsTriedAgain() {
    node.standsBy();
    node.fails(Effect.StartGateway.class);
    node.waits(Duration.ofSeconds(4));

    assertThat(node.phase()).isEqualTo(Phase.LOGGING_IN);
    assertThat(node.asks(Effect.StartGateway.class)).isTrue();
  }
}
