package io.understudy.node.api;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.FakeNodeControl;
import io.understudy.node.testing.SampleEngine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class HistoryFeedTest {
  private static boolean mayHaveGrown(UnaryOperator<ClusterScript> change) {
    ClusterScript cluster = new ClusterScript();
    NodeStatus before = cluster.status();
    return HistoryFeed.mayHaveGrown(before, change.apply(cluster).status());
  }

  @Test
  void theHistoryIsReadWhenOrdersPassAgainWithinOnePhase() throws InterruptedException {
    ClusterScript cluster = new ClusterScript();
    BlockingQueue<Runnable> lane = new LinkedBlockingQueue<>();
    FakeNodeControl control = new FakeNodeControl(cluster.status());
    HistoryFeed feed = new HistoryFeed(control, lane::add, (_, _) -> {});

    for (String kind : List.of("OrdersRefused", "Serving")) {
      control.history(
          ImmutableList.of(new HistoryEntry(Instant.EPOCH, A, new Epoch(7), kind, "", "why")));
      feed.observe(cluster.reason(A, kind, "why").status());
      // Both reads of a change hand over their lines, and then their end.
      for (int task = 0; task < 4; task++) {
        feed.tick();
        requireNonNull(lane.poll(1, TimeUnit.MINUTES), "the history was not read").run();
      }
      assertThat(feed.transitions().values()).map(line -> line.getKind()).containsExactly(kind);
    }
  }

  private static void read(HistoryFeed feed, BlockingQueue<Runnable> lane, int times)
      throws InterruptedException {
    for (int task = 0; task < 2 * times; task++) {
      feed.tick();
      requireNonNull(lane.poll(1, TimeUnit.MINUTES), "the history was not read").run();
    }
  }

  @Test
  void theOutcomeOfADeploymentIsReadAlthoughNothingElseChanges() throws InterruptedException {
    ClusterScript cluster = new ClusterScript();
    BlockingQueue<Runnable> lane = new LinkedBlockingQueue<>();
    FakeNodeControl control = new FakeNodeControl(cluster.status());
    List<String> told = new ArrayList<>();
    HistoryFeed feed =
        new HistoryFeed(
            control, lane::add, (_, lines) -> lines.forEach(line -> told.add(line.sentence())));
    cluster.engine(A, SampleEngine.runningWith(SampleEngine.reporting("version=o serial=1")));
    feed.observe(cluster.status());
    read(feed, lane, 2);

    HistoryEntry begun = new HistoryEntry(cluster.now(), A, Epoch.NONE, "Deployment", "", "begun");
    control.history(ImmutableList.of(begun));
    cluster.engine(A, SampleEngine.runningWith(SampleEngine.reporting("version=n serial=2")));
    feed.observe(cluster.status());
    read(feed, lane, 2);
    control.history(
        ImmutableList.of(
            new HistoryEntry(cluster.now(), A, Epoch.NONE, "Deployment", "", "trades"), begun));
    feed.observe(cluster.after(Duration.ofMinutes(5)).status());
    read(feed, lane, 1);

    assertThat(told).containsExactly("begun", "trades");
    assertThat(feed.transitions()).isEmpty();
    feed.observe(cluster.after(Duration.ofMinutes(6)).status());
    feed.tick();
    assertThat(lane.poll(100, TimeUnit.MILLISECONDS)).as("a read after the deployment").isNull();
  }

  @Test
  void timeAloneAddsNoLine() {
    assertThat(mayHaveGrown(cluster -> cluster.after(Duration.ofSeconds(1)))).isFalse();
  }

  @Test
  void aChangeOfAPhaseARecordOrTheConnectionMayAddALine() {
    assertThat(mayHaveGrown(cluster -> cluster.cell(A, Phase.CEDING, 7))).isTrue();
    assertThat(mayHaveGrown(cluster -> cluster.cell(B, Phase.CLAIMING, 8))).isTrue();
    assertThat(mayHaveGrown(cluster -> cluster.claimed(8))).isTrue();
    assertThat(mayHaveGrown(cluster -> cluster.connected(false))).isTrue();
  }
}
