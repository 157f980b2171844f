package io.understudy.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.cell.NodeState;
import io.understudy.node.core.drill.DrillSettings;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.leadership.LeaseTimings;
import io.understudy.node.core.login.LoginBudget;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Now;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.ports.NodeSettings;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.testing.SampleCell;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A relay sleeps until the lease's end, so the guard must report each earlier end. */
class EpochGuardTest {
  private static final GatewayId LIVE = new GatewayId("live");
  private static final Now NOW = new Now(Instant.EPOCH, new MonotonicTime(0));
  private static final NodeSettings SETTINGS =
      new NodeSettings(
          new NodeId("a"),
          new InstanceId("life-1"),
          "a:1",
          Optional.empty(),
          "test",
          LeaseTimings.of(Duration.ofSeconds(6)),
          ImmutableList.of(
              new CellSettings(
                  LIVE,
                  SecondFactorKind.TOTP,
                  CellSettings.CompetingPolicy.RETAKE,
                  true,
                  Duration.ofSeconds(2),
                  Duration.ofMillis(200),
                  new LoginBudget(3, Duration.ofSeconds(1), Duration.ofSeconds(5)),
                  3,
                  ImmutableList.of(),
                  DrillSettings.DEFAULT)),
          /* alone= */ false,
          Optional.empty());

  private final EpochGuard guard = new EpochGuard(NOW::monotonic);
  private int withdrawals;

  @BeforeEach
  void serve() {
    guard.onWithdrawal(() -> withdrawals++);
    guard.publish(endIn(5), decision(Phase.SERVING, 7));
  }

  @Test
  void aRenewalIsNoWithdrawal() {
    guard.publish(endIn(5), decision(Phase.SERVING, 7));
    guard.publish(endIn(6), decision(Phase.SERVING, 7));
    assertThat(withdrawals).isZero();
  }

  @Test
  void aLeaseThatIsShortenedOrGoneIsReported() {
    guard.publish(endIn(4), decision(Phase.SERVING, 7));
    assertThat(withdrawals).isEqualTo(1);
    guard.publish(Optional.empty(), decision(Phase.SERVING, 7));
    assertThat(withdrawals).isEqualTo(2);
  }

  @Test
  void anEpochThatIsLeftIsReported() {
    guard.publish(endIn(5), decision(Phase.SERVING, 8));
    assertThat(withdrawals).isEqualTo(1);
    guard.publish(endIn(5), decision(Phase.SELF_FENCING, 8));
    assertThat(withdrawals).isEqualTo(2);
  }

  @Test
  void aNodeLeadsWhileItHoldsAnEpochAndItsLeaseRuns() {
    for (Phase phase : new Phase[] {Phase.SERVING, Phase.NEEDS_OPERATOR, Phase.CEDING}) {
      guard.publish(endIn(5), decision(phase, 7));
      assertThat(guard.leads(LIVE)).as("%s", phase).isTrue();
      guard.publish(endIn(0), decision(phase, 7));
      assertThat(guard.leads(LIVE)).as("%s after the lease", phase).isFalse();
    }
    guard.publish(endIn(5), decision(Phase.SELF_FENCING, 7));
    assertThat(guard.leads(LIVE)).isFalse();
  }

  private static Optional<MonotonicTime> endIn(int seconds) {
    return Optional.of(NOW.monotonic().plus(Duration.ofSeconds(seconds)));
  }

  private static Decision decision(Phase phase, long epoch) {
    NodeRecord.CellRecord cell =
        SampleCell.plain(
            LIVE,
            phase,
            new Epoch(epoch),
            NOW.wall(),
            new Reason("Serving", "serving"),
            false,
            phase == Phase.SERVING,
            GatewayStatus.ProcessState.LISTENING,
            GatewayStatus.SessionState.ESTABLISHED,
            "authenticated",
            Optional.empty());
    return new Decision(
        NodeState.initial(SETTINGS, NOW),
        ImmutableList.of(),
        ImmutableList.of(),
        ImmutableSet.of(),
        false,
        NOW.monotonic(),
        Optional.empty(),
        new NodeRecord(
            new NodeId("a"),
            new InstanceId("life-1"),
            "a:1",
            "test",
            NOW.wall(),
            Optional.empty(),
            ImmutableList.of(cell)),
        ImmutableMap.of(),
        ImmutableMap.of());
  }
}
