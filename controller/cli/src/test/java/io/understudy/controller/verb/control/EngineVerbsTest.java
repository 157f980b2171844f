package io.understudy.controller.verb.control;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import io.understudy.controller.Clusters;
import io.understudy.controller.FakeControlPlane;
import io.understudy.controller.Harness;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.Engine;
import io.understudy.v1.EngineFolders;
import io.understudy.v1.EngineSnapshot;
import io.understudy.v1.Gateway;
import io.understudy.v1.Result.Outcome;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EngineVerbsTest {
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

  /** The leader's engine is in that condition, and the standby has a copy of 12 s ago. */
  private FakeControlPlane leader(String condition, String sentence) {
    Cluster.Builder cluster = Clusters.serving().toBuilder();
    EngineSnapshot.Builder copy =
        EngineSnapshot.newBuilder()
            .setBegunAt(Timestamps.subtract(cluster.getAt(), Durations.fromSeconds(12)));
    for (Cell.Builder cell : cluster.getGatewaysBuilder(0).getCellsBuilderList()) {
      EngineFolders.Builder folders = EngineFolders.newBuilder().setObserved(true);
      cell.setEngine(
          cell.getGateOpen()
              ? Engine.newBuilder()
                  .setCondition(condition)
                  .setSentence(sentence)
                  .setHealth("healthy")
                  .setRestarts(1)
                  .setFolders(folders.setHolder(true))
              : Engine.newBuilder().setCondition("idle").setFolders(folders.setCopy(copy)));
    }
    return harness.node("127.0.0.1:7101", cluster.build());
  }

  @Test
  void statusShowsWhereTheEngineRunsAndTheAgeOfTheCopy() {
    var _ = leader("running", "it runs");
    assertThat(harness.run("status").out())
        .containsPattern("engine +a: running, healthy, 1 restart\n +b: stopped\n")
        .containsPattern("engine state +a: the original\n +b: a copy of .* \\(12.*s ago\\)\n");
    assertThat(harness.run("status", "-o", "json").out()).contains("\"condition\": \"running\"");
  }

  @Test
  void statusShowsTheVersionOfEachNode() {
    Cluster.Builder cluster = Clusters.serving().toBuilder();
    Gateway.Builder gateway = cluster.getGatewaysBuilder(0);
    gateway.getCellsBuilder(0).getProjectVersionBuilder().setName("9be07c1").setEdited(true);
    gateway.getCellsBuilder(1).getProjectVersionBuilder().setName("3f9c2ab+5d41");
    var _ = harness.node("127.0.0.1:7101", cluster.build());

    assertThat(harness.run("status").out())
        .containsPattern("version +a: 9be07c1, changed on this node\n +b: 3f9c2ab\\+5d41\n");
    assertThat(harness.run("status", "-o", "json").out())
        .contains("\"projectVersion\"", "\"name\": \"9be07c1\"", "\"edited\": true");
  }

  @Test
  void aFailoverToAnotherVersionWarnsAndGoesOn() {
    Cluster.Builder cluster = Clusters.serving().toBuilder();
    cluster
        .getGatewaysBuilder(0)
        .getVerdictBuilder()
        .addAdviceBuilder()
        .setCode("ProjectDiffers")
        .setSentence("b has another version");
    FakeControlPlane node =
        harness.node("127.0.0.1:7101", cluster.build()).end(Outcome.OUTCOME_DONE, "ok");

    Harness.Run run = harness.run("failover", "--yes", "--reason", "upkeep");

    assertThat(run.exitCode()).isZero();
    assertThat(run.err()).contains("Warning: b has another version");
    assertThat(node.mutations).hasSize(1);
  }

  @Test
  void aStartWithOldStateWarnsAndWantsAReasonAndTheGatewaysName() {
    FakeControlPlane node =
        leader("needs_operator", "an order is newer than the copy").end(Outcome.OUTCOME_DONE, "ok");
    harness.terminal.types("checked", "live");

    Harness.Run run = harness.run("engine", "start");

    assertThat(run.exitCode()).isZero();
    assertThat(run.err().replaceAll("\\s+", " "))
        .contains("a: needs an operator: an order is newer than the copy", "could repeat them");
    assertThat(node.requests).containsExactly("engine start");
    assertThat(node.mutations.getFirst().getReason()).isEqualTo("checked");
  }

  @Test
  void onlyForceAllowsEmptyState() {
    FakeControlPlane node = leader("needs_operator", "no copy").end(Outcome.OUTCOME_DONE, "ok");
    assertThat(harness.run("engine", "start", "--force", "-y", "-m", "new").exitCode()).isZero();
    assertThat(node.requests).containsExactly("engine start on nothing");
  }

  @Test
  void aScriptMustConfirmTheStart() {
    FakeControlPlane node = leader("failed", "it ended");
    Harness.Run run = harness.run("engine", "start", "-m", "fixed");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("add --yes").doesNotContain("repeat");
    assertThat(node.mutations).isEmpty();
  }
}
