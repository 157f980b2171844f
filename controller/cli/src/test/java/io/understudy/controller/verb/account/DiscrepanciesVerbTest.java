package io.understudy.controller.verb.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.controller.Clusters;
import io.understudy.controller.FakeControlPlane;
import io.understudy.controller.Harness;
import io.understudy.v1.Cluster;
import io.understudy.v1.Discrepancy;
import io.understudy.v1.ReconcileRequest;
import io.understudy.v1.Reconciliation;
import io.understudy.v1.Result.Outcome;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Five positions differ, and the status names the first. */
@Timeout(60)
final class DiscrepanciesVerbTest {
  private Harness harness;
  private FakeControlPlane node;

  @BeforeEach
  void start(@TempDir Path folder) {
    harness = new Harness(folder);
    Cluster.Builder cluster = Clusters.serving().toBuilder();
    cluster
        .getGatewaysBuilder(0)
        .getCellsBuilder(0)
        .setReconciliation(
            Reconciliation.newBuilder()
                .setCompared(9)
                .setDiffering(5)
                .addDiscrepancies(discrepancy(1)));
    node = harness.node("127.0.0.1:7101", cluster.build());
  }

  @AfterEach
  void stop() {
    harness.close();
  }

  private static Discrepancy discrepancy(int number) {
    return Discrepancy.newBuilder()
        .setId("d" + number)
        .setAccount("U1")
        .setInstrument("26559" + number)
        .setInstrumentClass("STK")
        .setExpected("100")
        .setActual("90")
        .setTolerance("0")
        .build();
  }

  private void nodeLists(int count) {
    for (int i = 1; i <= count; i++) {
      node.discrepancies.add(discrepancy(i));
    }
  }

  @Test
  void theStatusSaysHowManyThereAreAndHowToSeeThem() {
    assertThat(harness.run("status").out())
        .contains(
            "5 of 9 differ on node a; accept with `understudy reconcile --accept ID`",
            "d1: 265591 in U1 is 90, expected 100 (tolerance 0)",
            "and 4 more; `understudy discrepancies` lists all");
  }

  @Test
  void allAreListedPageByPage() {
    nodeLists(5);
    Harness.Run run = harness.run("discrepancies");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("d1", "d2", "d3", "d4", "d5");
    assertThat(harness.run("discrepancies", "--limit", "3", "-o", "json").out())
        .contains("\"id\": \"d3\"")
        .doesNotContain("d4");
  }

  @Test
  void anEmptyListSaysWhyItIsEmpty() {
    node.listsNone = true;
    assertThat(harness.run("discrepancies").err())
        .contains("No position of live is known to differ");
    Cluster.Builder cluster = Clusters.serving().toBuilder();
    cluster.getGatewaysBuilder(0).getCellsBuilder(0).getReconciliationBuilder().setUnchecked(true);
    node.become(cluster.build());
    assertThat(harness.run("discrepancies").err()).contains("positions of live are not checked");
  }

  @Test
  void oneThatTheStatusDoesNotNameCanBeAccepted() {
    nodeLists(5);
    node.end(Outcome.OUTCOME_DONE, "the gate opened");
    harness.terminal.types("y");
    Harness.Run run = harness.run("reconcile", "--accept", "d4", "-m", "split of the stock");
    assertThat(run.exitCode()).isZero();
    assertThat(run.err()).contains("d4: 265594 in U1 is 90, expected 100");
    assertThat(((ReconcileRequest) node.requests.getFirst()).getAcceptList()).containsExactly("d4");
  }

  @Test
  void oneThatDoesNotExistIsRefused() {
    nodeLists(5);
    Harness.Run run = harness.run("reconcile", "--accept", "d7", "-y", "-m", "r");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("live has no discrepancy d7");
    assertThat(node.mutations).isEmpty();
  }
}
