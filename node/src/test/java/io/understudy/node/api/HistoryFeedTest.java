package io.understudy.node.api;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.testing.ClusterScript;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class HistoryFeedTest {
  private static boolean mayHaveGrown(UnaryOperator<ClusterScript> change) {
    ClusterScript cluster = new ClusterScript();
    NodeStatus before = cluster.status();
    return HistoryFeed.mayHaveGrown(before, change.apply(cluster).status());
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
