package io.understudy.node.metrics;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static io.understudy.node.testing.ClusterScript.LIVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.MoreCollectors;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.loop.PhaseTimeline;
import io.understudy.node.loop.Takeover;
import io.understudy.node.loop.Takeover.Name;
import io.understudy.node.testing.ClusterScript;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TakeoversTest {
  private final ClusterScript cluster = new ClusterScript();
  private NodeStatus former = cluster.status();

  private Optional<Takeover> enter(Phase phase, long epoch, Duration after) {
    PhaseTimeline before = former.timeline(LIVE);
    former = cluster.after(after).cell(A, phase, epoch).status();
    return former.timeline(LIVE).completedBy(A, before).stream()
        .collect(MoreCollectors.toOptional());
  }

  private void expectNothingFrom(Phase phase, long epoch, int afterSeconds) {
    assertThat(enter(phase, epoch, Duration.ofSeconds(afterSeconds))).isEmpty();
  }

  @Test
  void eachPhaseOfATakeoverIsMeasuredAndItsWholeFromTheClaimOn() {
    expectNothingFrom(Phase.CLAIMING, 0, 100);
    expectNothingFrom(Phase.FENCING, 7, 1);
    expectNothingFrom(Phase.LOGGING_IN, 7, 2);
    expectNothingFrom(Phase.VERIFYING, 7, 4);
    expectNothingFrom(Phase.RECONCILING, 7, 8);
    Takeover takeover = enter(Phase.SERVING, 7, Duration.ofSeconds(16)).orElseThrow();
    assertThat(takeover.epoch()).isEqualTo(new Epoch(7));
    assertThat(takeover.cause()).isNotEqualTo(Takeover.Cause.LOST);
    assertThat(takeover.ended()).contains(takeover.began().plusSeconds(31));
    assertThat(takeover.spent())
        .containsEntry(Name.FENCE, Duration.ofSeconds(2))
        .containsEntry(Name.CLAIM, Duration.ofSeconds(1))
        .containsEntry(Name.LOGIN, Duration.ofSeconds(4))
        .containsEntry(Name.VERIFY, Duration.ofSeconds(8))
        .containsEntry(Name.RECONCILE, Duration.ofSeconds(16))
        .hasSize(5);
  }

  @Test
  void aLostLeaderMakesItUncleanAndItsSilenceUntilTheClaimIsTheDetection() {
    cluster.custody(B, 6);
    expectNothingFrom(Phase.CLAIMING, 0, 1);
    expectNothingFrom(Phase.FENCING, 7, 1);
    cluster.custody(A, 7);
    expectNothingFrom(Phase.LOGGING_IN, 7, 1);
    Takeover takeover = enter(Phase.SERVING, 7, Duration.ofSeconds(1)).orElseThrow();
    assertThat(takeover.cause()).isEqualTo(Takeover.Cause.LOST);
    assertThat(takeover.spent()).containsEntry(Name.DETECT, Duration.ofMillis(400));
  }

  @Test
  void aPhaseThatIsGoneThroughAgainCountsWithAllItsTime() {
    expectNothingFrom(Phase.CLAIMING, 0, 1);
    expectNothingFrom(Phase.LOGGING_IN, 7, 1);
    expectNothingFrom(Phase.VERIFYING, 7, 5);
    expectNothingFrom(Phase.LOGGING_IN, 7, 1);
    expectNothingFrom(Phase.VERIFYING, 7, 7);
    Takeover takeover = enter(Phase.SERVING, 7, Duration.ofSeconds(1)).orElseThrow();
    assertThat(takeover.spent()).containsEntry(Name.LOGIN, Duration.ofSeconds(12));
  }

  @Test
  void whatDoesNotComeToServingIsNoTakeoverNorIsALoginInTheMidstOfServing() {
    expectNothingFrom(Phase.CLAIMING, 0, 1);
    expectNothingFrom(Phase.FENCING, 7, 1);
    expectNothingFrom(Phase.STANDBY, 0, 1);
    expectNothingFrom(Phase.LOGGING_IN, 7, 1);
    expectNothingFrom(Phase.SERVING, 7, 1);
  }

  @Test
  void aTakeoverIsCountedOnceWhateverFollows() {
    expectNothingFrom(Phase.CLAIMING, 0, 1);
    expectNothingFrom(Phase.FENCING, 7, 1);
    assertThat(enter(Phase.SERVING, 7, Duration.ofSeconds(1))).isPresent();
    for (int i = 0; i < 200; i++) {
      expectNothingFrom(Phase.VERIFYING, 7, 1);
      expectNothingFrom(Phase.SERVING, 7, 1);
    }
    assertThat(former.timeline(LIVE).stays()).hasSize(256);
  }

  private LeaderChange change(long epoch) {
    return LeaderChange.of(cluster.status(), LIVE, new Epoch(epoch));
  }

  @Test
  void theReasonOfAChangeOfLeaderIsReadFromTheRecordsAtTheClaim() {
    assertThat(change(1)).isEqualTo(LeaderChange.FIRST);
    assertThat(change(7)).isEqualTo(LeaderChange.CEDED);
    cluster.custody(B, 6);
    assertThat(change(7)).isEqualTo(LeaderChange.LOST);
    cluster.noCustody().switchover(B, A, 6, "r1");
    assertThat(change(7)).isEqualTo(LeaderChange.SWITCHOVER);
    cluster.noCustody().switchover(A, B, 6, "r2");
    assertThat(change(7)).isEqualTo(LeaderChange.CEDED);
  }
}
