package io.understudy.controller.verb.control;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.rpc.Code;
import io.understudy.controller.Clusters;
import io.understudy.controller.FakeControlPlane;
import io.understudy.controller.Harness;
import io.understudy.v1.Cluster;
import io.understudy.v1.Compliance;
import io.understudy.v1.Confirmations;
import io.understudy.v1.Progress;
import io.understudy.v1.Prohibition;
import io.understudy.v1.Result;
import io.understudy.v1.Result.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A halt, logout or pause while the nodes have no quorum, and may not reach each other. */
final class ProhibitionDeliveryTest {
  private static final String A = "127.0.0.1:7101";
  private static final String B = "127.0.0.1:7102";
  private static final Progress HELD =
      Progress.newBuilder().setGateway("live").setProvisional(true).build();

  private Harness harness;

  @BeforeEach
  void start(@TempDir Path home) {
    harness = new Harness(home);
    harness.variables.put("NO_COLOR", "1");
  }

  @AfterEach
  void stop() {
    harness.close();
  }

  private static Cluster.Builder seenBy(String node) {
    return Clusters.serving().toBuilder().setAnsweredBy(node).setStale(true);
  }

  /** A node that obeys, and does not reach the other one. */
  private FakeControlPlane alone(String address, String node, String other) {
    Result result =
        Result.newBuilder()
            .setOutcome(Outcome.OUTCOME_DEGRADED)
            .setSentence("node " + other + " could not be reached")
            .setConfirmations(
                Confirmations.newBuilder()
                    .addConfirmed(node)
                    .addUnconfirmed(other)
                    .setAllNodesKnown(true))
            .build();
    return harness
        .node(address, seenBy(node).build())
        .tell(HELD, HELD.toBuilder().setResult(result).build());
  }

  @Test
  void itGoesToANodeThatTheContextDoesNotNameAndTheAnswersAreAddedUp() {
    FakeControlPlane a = alone(A, "a", "b");
    FakeControlPlane b = alone(B, "b", "a");
    harness.writeContext(List.of(A));

    Harness.Run run = harness.runAsIs("halt", "-y", "-m", "r");

    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("The halt of live is in force on every node (a, b)");
    assertThat(b.mutations).hasSize(1).isEqualTo(a.mutations);
    assertThat(a.mutations.getFirst().getExpectedEpoch()).isZero();
    assertThat(a.mutations.getFirst().getProvisionalProgress()).isTrue();
  }

  @Test
  void aNodeThatIsDownIsNamedAlsoWithoutWaiting() {
    var _ = alone(A, "a", "b");
    var _ = alone(B, "b", "a");
    harness.kill(B);

    Harness.Run run = harness.run("pause", "-m", "r", "--no-wait");

    assertThat(run.exitCode()).isEqualTo(3);
    assertThat(run.out()).contains("node b could not be reached");
  }

  @Test
  void aLeaderThatRefusesDoesNotKeepItFromTheOtherNode() {
    harness
        .node(A, seenBy("a").build())
        .refuse(FakeControlPlane.error(Code.UNAVAILABLE, "NO_QUORUM", "No quorum", Map.of()));
    FakeControlPlane b = alone(B, "b", "a");

    Harness.Run run = harness.run("logout", "-y", "-m", "r", "--timeout", "300ms");

    assertThat(run.exitCode()).isEqualTo(3);
    assertThat(run.out()).contains("node a could not be reached");
    assertThat(b.mutations).isNotEmpty();
  }

  @Test
  void aHaltThatWillNotEndByItselfIsReported() {
    FakeControlPlane a =
        harness
            .node(A, Clusters.serving())
            .tell(
                Progress.newBuilder()
                    .setResult(Result.newBuilder().setOutcome(Outcome.OUTCOME_DONE))
                    .build());

    Harness.Run run = harness.run("halt", "-y", "-m", "r", "--for", "2d1h30m");

    assertThat(a.mutations.getFirst().getLasts().getSeconds()).isEqualTo(178_200);
    assertThat(run.err()).contains("does NOT end by itself");
  }

  @Test
  void aHaltThatIsNoLongerInEffectFailsCancelsNothingAndSaysNothingOfItsTime() {
    FakeControlPlane a = harness.node(A, Clusters.serving());
    a.end(Outcome.OUTCOME_FAILED, "Trading on live is NOT halted");

    Harness.Run run =
        harness.run("halt", "-y", "-m", "r", "--for", "1h", "--request-id", "x", "--cancel-orders");

    assertThat(run.exitCode()).isEqualTo(3);
    assertThat(run.out()).contains("is NOT halted");
    assertThat(run.err()).contains("No order was cancelled").doesNotContain("by itself");
  }

  @Test
  void aWrongEndIsRefusedBeforeAnythingIsSent() {
    FakeControlPlane a = alone(A, "a", "b");

    assertThat(harness.run("pause", "-m", "r", "--until", "2001-01-01T09:00-05:00").err())
        .contains("past");
    assertThat(harness.run("pause", "-m", "r", "--until", "2999-01-01T09:00").err())
        .contains("ahead");
    assertThat(harness.run("pause", "-m", "r", "--until", "noon").err()).contains("not a time");
    assertThat(a.mutations).isEmpty();
  }

  private static Cluster holding() {
    Cluster.Builder cluster = seenBy("a");
    cluster
        .getGatewaysBuilder(0)
        .getCellsBuilder(0)
        .setCompliance(
            Compliance.newBuilder()
                .addKnown("h1")
                .setSaveFailure("the disk is full")
                .addHeld(
                    Prohibition.newBuilder()
                        .setKind(Prohibition.Kind.KIND_HALT)
                        .setRequestId("h1")
                        .setOperator("olga")
                        .setReason("duplicates")
                        .setAt(cluster.getAt())));
    return cluster.build();
  }

  @Test
  void anUnhaltSaysWhichHaltsItHasSeen() {
    FakeControlPlane a = harness.node(A, holding()).end(Outcome.OUTCOME_DONE, "done");

    assertThat(harness.run("unhalt", "-m", "r").exitCode()).isZero();

    assertThat(a.mutations.getFirst().getSeen().getRequestIdsList()).containsExactly("h1");
  }

  @Test
  void theStatusShowsWhatOnlyANodeHolds() {
    var _ = harness.node(A, holding());

    assertThat(harness.run("status").out())
        .containsPattern(
            "unrecorded +halt by olga at .* \\(duplicates\\): held by a, not yet in ZooKeeper; it"
                + " would not survive a restart: the disk is full");
  }
}
