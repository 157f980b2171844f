package io.understudy.node.loop;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static io.understudy.node.testing.ClusterScript.LIVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.Takeover.Name;
import io.understudy.node.loop.Takeover.Outcome;
import io.understudy.node.testing.ClusterScript;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PhaseTimelineTest {
  private final ClusterScript cluster = new ClusterScript();

  private PhaseTimeline enter(
      NodeId node, Phase phase, long epoch, int afterMillis, int seenAfterMillis) {
    cluster.after(Duration.ofMillis(afterMillis)).cell(node, phase, epoch);
    return cluster.after(Duration.ofMillis(seenAfterMillis)).status().timeline(LIVE);
  }

  @Test
  void aPhaseLastsFromItsOwnStartToTheNextOnesHoweverLateItWasSeen() {
    Instant start = cluster.now();
    var _ = enter(A, Phase.CEDING, 1, 0, 0);
    var _ = enter(B, Phase.LOGGING_IN, 2, 100, 500);
    var _ = enter(B, Phase.RECONCILING, 2, 300, 50);
    assertThat(enter(B, Phase.SERVING, 2, 20, 0).spentSince(start))
        .containsEntry(Phase.CEDING, Duration.ofMillis(100))
        .containsEntry(Phase.LOGGING_IN, Duration.ofMillis(800))
        .containsEntry(Phase.RECONCILING, Duration.ofMillis(70))
        .hasSize(3);
  }

  @Test
  void aPhaseThatBeganBeforeTheStartCountsFromTheStart() {
    var _ = enter(A, Phase.RECONCILING, 1, 0, 0);
    var _ = enter(A, Phase.SERVING, 1, 10, 0);
    Instant start = cluster.after(Duration.ofHours(5)).now();
    assertThat(enter(A, Phase.CEDING, 1, 40, 0).spentSince(start))
        .containsEntry(Phase.SERVING, Duration.ofMillis(40))
        .hasSize(1);
  }

  @Test
  void theOwnClaimCountsWhileTheRecordOfTheFormerLeaderIsLate() {
    var _ = enter(B, Phase.CEDING, 6, 0, 0);
    var _ = enter(A, Phase.CLAIMING, 0, 10, 0);
    assertThat(enter(A, Phase.FENCING, 7, 30, 0).takeovers(cluster.now()).getFirst().spent())
        .containsEntry(Name.CLAIM, Duration.ofMillis(30));
  }

  @Test
  void aLostClaimIsNoPartOfTheNextOne() {
    var _ = enter(A, Phase.CLAIMING, 0, 0, 0);
    var _ = enter(A, Phase.CLAIMING, 0, 5_000, 0);
    var _ = enter(A, Phase.FENCING, 7, 30, 0);
    assertThat(enter(A, Phase.SERVING, 7, 10, 0).takeovers(cluster.now()))
        .singleElement()
        .satisfies(takeover ->
            assertThat(takeover.spent()).containsEntry(Name.CLAIM, Duration.ofMillis(30)));
  }

  /** The loop runs this code, so an exception would stop the node. */
  @Test
  void anyOrderOfPhasesAndAnyClockGiveWholeTakeovers() {
    Random random = new Random(1);
    List<Phase> phases = List.of(Phase.values());
    PhaseTimeline former = cluster.custody(B, 1).status().timeline(LIVE);
    int completed = 0;
    for (int i = 0; i < 1_000; i++) {
      PhaseTimeline next =
          enter(
              random.nextInt(4) == 0 ? B : A,
              phases.get(random.nextInt(phases.size())),
              i / 10 + random.nextInt(2),
              random.nextInt(-500, 1_000),
              random.nextInt(100));
      completed += next.completedBy(A, former).size();
      for (Takeover takeover : next.takeovers(cluster.now())) {
        Duration whole = takeover.spent().values().stream().reduce(Duration.ZERO, Duration::plus);
        if (takeover.outcome() != Outcome.UNDER_WAY) {
          assertThat(takeover.ended()).contains(takeover.began().plus(whole));
        }
        assertThat(takeover.steps().stream().anyMatch(step -> step.took().isNegative())).isFalse();
      }
      former = next;
    }
    assertThat(completed).isPositive();
  }
}
