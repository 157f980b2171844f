package io.understudy.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.positions.Tolerances;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a probe says of IBKR is kept for a while, so that IBKR is not asked each second. */
final class KeptReachTest {
  private static final EffectId ID = new EffectId(1);

  private final Clocks clocks = new Clocks(InstantSource.system());
  private final Mailbox mailbox = new Mailbox();

  @Test
  void anAnswerFromBeforeAFailedLoginIsNoSignOfAReturn() throws Exception {
    FakeGateway gateway = new FakeGateway(new NodeId("a"), new FakeBroker());
    CellDrivers cell =
        PlainDrivers.of(
            TestNode.LIVE,
            gateway,
            SecondFactorKind.NONE,
            Optional.empty(),
            Optional.empty(),
            Tolerances.EXACT,
            new FakeRelay(),
            Duration.ofSeconds(1),
            Duration.ofSeconds(1));
    EpochGuard guard = new EpochGuard(clocks::monotonic);
    try (CellLanes lanes = new CellLanes(cell, new DeafPeers(), guard, clocks, mailbox, _ -> {})) {
      gateway.finds(Reachability.UP);
      assertThat(probed(lanes)).isEqualTo(Reachability.UP);
      gateway.finds(Reachability.OUTAGE);
      assertThat(probed(lanes)).as("the kept answer").isEqualTo(Reachability.UP);

      lanes.login(new Effect.Login(ID, TestNode.LIVE, new LoginPermit("1-1", new Epoch(1))));
      assertThat(((Observation.LoginFinished) next()).result().reportsSuccess()).isFalse();

      assertThat(probed(lanes)).isEqualTo(Reachability.OUTAGE);
    }
  }

  private Reachability probed(CellLanes lanes) throws InterruptedException {
    lanes.probe(new Effect.ProbeGateway(ID, TestNode.LIVE, true));
    return ((Observation.GatewayProbed) next()).status().reach();
  }

  private Observation next() throws InterruptedException {
    MonotonicTime now = clocks.monotonic();
    return Iterables.getOnlyElement(mailbox.take(now, now.plus(Duration.ofSeconds(30))));
  }
}
