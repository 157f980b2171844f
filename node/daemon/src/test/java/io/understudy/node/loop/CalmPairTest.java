package io.understudy.node.loop;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.status.ClusterView;
import io.understudy.node.testing.PlantedBug;
import io.understudy.testing.IndependentTest;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.Semaphore;

/** Two real loops with the installed session timeout, while nothing happens. */
final class CalmPairTest extends LivePair {
  private static final Duration T = Duration.ofSeconds(6);

  CalmPairTest() {
    super(SecondFactorKind.NONE, T);
  }

  @IndependentTest
  void aNodeLearnsWhereTheOtherOneServesItsPage() throws Exception {
    awaitCalm();
    assertThat(a.loop.status().cluster().orElseThrow().nodes().values())
        .extracting(node -> node.pageAddress().orElse("none"))
        .containsExactly("a:2", "b:2");
  }

  @IndependentTest
  void aBugInAListenerStopsNothingAndTheOtherNodeWarnsOfIt() throws Exception {
    awaitCalm();
    try (var _ =
        b.loop.subscribe(_ -> {
          throw new PlantedBug();
        })) {
      await("a warns")
          .atMost(PATIENCE)
          .untilAsserted(() ->
              assertThat(ClusterView.of(a.loop.status(), ImmutableMap.of()).getAdviceList())
                  .filteredOn(advice -> advice.getCode().equals("ReadingBug"))
                  .extracting(advice -> advice.getAbout() + ": " + advice.getSentence())
                  .singleElement()
                  .asString()
                  .contains("node b: it could not show its status", "support-bundle"));
      assertThat(b.end()).isEmpty();
    }
  }

  @IndependentTest
  void aThirdOfAnIdleMinuteHasAtMostFiveDecisionsAndAllItsProbes() throws Exception {
    awaitCalm();
    await("the first reading of the account is recorded")
        .atMost(PATIENCE)
        .until(() -> !a.loop.status().accounts().isEmpty());
    awaitCalm();
    long leader = a.loop.status().passes();
    long standby = b.loop.status().passes();
    int probes = a.gateway.probes();
    Instant end = Instant.now().plusSeconds(20);

    await("the time has passed")
        .atMost(PATIENCE)
        .until(() -> {
          assertThat(a.serves() && b.standsBy()).as("a serves, and b is ready").isTrue();
          assertThat(b.loop.status().lastContact().get(a.id)).isLessThan(T);
          return Instant.now().isAfter(end);
        });

    assertThat(a.loop.status().passes() - leader).as("the leader's").isBetween(1L, 5L);
    assertThat(b.loop.status().passes() - standby).as("the standby's").isBetween(1L, 5L);
    assertThat(a.gateway.probes() - probes).as("probes, 200 ms apart").isGreaterThan(60);
  }

  @IndependentTest
  void aStuckLoopRenewsNothing() throws Exception {
    awaitCalm();
    Semaphore stuck = new Semaphore(0);
    NodeControl.Subscription hold = a.loop.subscribe(_ -> stuck.acquireUninterruptibly());
    try {
      await("the lease has run out")
          .atMost(PATIENCE)
          .until(() -> !a.guard.permits(TestNode.LIVE, a.cell().epoch()));
      assertThat(a.cell().phase()).as("without a pass").isEqualTo(Phase.SERVING);
    } finally {
      hold.close();
      stuck.release();
    }
    await("a has fenced itself").until(() -> a.cell().phase() != Phase.SERVING);
  }

  @IndependentTest
  void aNodeWhoseProbesAloneArriveWritesItsRecordAgain() {
    awaitCalm();
    a.answersNoProbe();
    await("b misses a")
        .until(() -> !Objects.requireNonNull(b.loop.status().peers().get(a.id)).reachable());
    assertThat(b.loop.status().lastContact().get(a.id)).as("from the last answer").isLessThan(T);
    await("a writes its record").until(() -> !unwritten(b, a));
  }

  /** Until neither record has been written for two seconds. */
  private void awaitCalm() {
    await("both nodes are calm").atMost(PATIENCE).until(() -> unwritten(b, a) && unwritten(a, b));
  }

  private static boolean unwritten(TestNode reader, TestNode writer) {
    NodeStatus status = reader.loop.status();
    NodeRecord record =
        Objects.requireNonNull(status.cluster().orElseThrow().nodes().get(writer.id));
    return record.at().isBefore(status.at().minusSeconds(2));
  }
}
