package io.understudy.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.node.spi.LeaseGuard;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How long a gateway may take to end its session and to stop. */
class FenceTimeTest {
  private static final Duration LOGOUT = Duration.ofSeconds(10);
  private static final Duration FENCE = Duration.ofMillis(1_400);

  private record Lease(Duration left) implements LeaseGuard {
    @Override
    public boolean permits(GatewayId gateway, Epoch epoch) {
      return true;
    }

    @Override
    public Duration left(GatewayId gateway) {
      return left;
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 1400", "1300, 1400", "4000, 4000", "40000, 10000"})
  void isWhatTheLeaseLeaves(long left, long given) throws Exception {
    Clocks clocks = new Clocks(InstantSource.system());
    Mailbox mailbox = new Mailbox();
    FakeGateway gateway = new FakeGateway(new NodeId("a"), new FakeBroker());
    CellDrivers cell =
        PlainDrivers.of(
            new GatewayId("live"),
            gateway,
            SecondFactorKind.NONE,
            Optional.empty(),
            Optional.empty(),
            Tolerances.EXACT,
            new FakeRelay(),
            LOGOUT,
            FENCE);
    try (CellLanes lanes =
        new CellLanes(
            cell, new DeafPeers(), new Lease(Duration.ofMillis(left)), clocks, mailbox, _ -> {})) {
      lanes.fence(new EffectId(1));
      MonotonicTime now = clocks.monotonic();
      assertThat(mailbox.take(now, now.plus(LOGOUT))).hasSize(1);
    }
    assertThat(gateway.fenceTimeout()).isEqualTo(Duration.ofMillis(given));
  }
}
