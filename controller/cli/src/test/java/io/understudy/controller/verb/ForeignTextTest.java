package io.understudy.controller.verb;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.rpc.Code;
import io.understudy.controller.Clusters;
import io.understudy.controller.FakeControlPlane;
import io.understudy.controller.Harness;
import io.understudy.v1.Cluster;
import io.understudy.v1.Discrepancy;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.Phase;
import io.understudy.v1.Reconciliation;
import io.understudy.v1.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** What people type, and what files, IBKR and nodes say, is text and never acts. */
@Timeout(60)
final class ForeignTextTest {
  private static final String ADDRESS = "127.0.0.1:7101";

  /** Clears a screen, begins a line of its own, and so on. */
  private static final String WILD = "a\u001b[2J\r\nb\u009b0m\t\u202ec";

  private static final String TAMED = "a\\u001b[2J\\r\\nb\\u009b0m\\t\\u202ec";

  private Harness harness;
  private Path folder;

  @BeforeEach
  void start(@TempDir Path home) {
    folder = home;
    harness = new Harness(home);
  }

  @AfterEach
  void stop() {
    harness.close();
  }

  @Test
  void aReasonThatBeginsWithAnAtSignIsNoFile() throws IOException {
    Path file = Files.writeString(folder.resolve("ticket"), "secret --dry-run");
    assertThat(reasonOf("@" + file)).isEqualTo("@" + file);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-o was wrong", "-", "--", "=x", "--yes=no"})
  void aReasonMayBeginAsAnOptionDoes(String reason) {
    assertThat(reasonOf(reason)).isEqualTo(reason);
  }

  @Test
  void anOptionIsAReasonOnlyWhereItIsSaidToBe() {
    FakeControlPlane node = harness.node(ADDRESS, Clusters.serving());
    node.end(Result.Outcome.OUTCOME_DONE, "paused");
    assertThat(harness.run("pause", "--reason", "--yes").err()).contains("Expected parameter");
    assertThat(harness.run("pause", "--yes", "--reason=--yes").exitCode()).isZero();
    assertThat(node.mutations).extracting(MutationRequest::getReason).containsExactly("--yes");
  }

  private String reasonOf(String reason) {
    FakeControlPlane node = harness.node(ADDRESS, Clusters.serving());
    node.end(Result.Outcome.OUTCOME_DONE, "paused");
    Harness.Run run = harness.run("pause", "--yes", "--reason", reason);
    assertThat(run.exitCode()).as(run.err()).isZero();
    return node.mutations.stream().map(MutationRequest::getReason).findFirst().orElseThrow();
  }

  @Test
  void nothingThatANodeTellsActsOnTheScreen() {
    FakeControlPlane node = harness.node(ADDRESS, wild());
    node.history.add(Clusters.entry(10, "live", WILD, WILD, WILD));
    node.tell(Clusters.progress(Phase.PHASE_CEDING, WILD));
    node.end(Result.Outcome.OUTCOME_DONE, WILD);
    for (String command : List.of("status", "history", "events", "pause --yes -m x")) {
      Harness.Run run = harness.run(command.split(" ", -1));
      assertThat(run.out() + run.err())
          .as(command)
          .contains(TAMED)
          .doesNotContain("\u001b", "\r", "\u009b", "\t", "\u202e", "\nb");
    }
  }

  @Test
  void aSymbolStandsBesideItsInstrumentAsText() {
    var _ = harness.node(ADDRESS, wild());
    assertThat(harness.run("status").out().replaceAll("\\s+", " "))
        .contains("d1: " + TAMED + " (" + TAMED + ") is");
  }

  @Test
  void aRefusalStaysOnItsLine() {
    FakeControlPlane node = harness.node(ADDRESS, Clusters.serving());
    node.refuse(FakeControlPlane.error(Code.FAILED_PRECONDITION, "PAUSED", WILD, Map.of()));
    Harness.Run run = harness.run("pause", "--yes", "-m", "x");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains(TAMED).doesNotContain("\u001b");
    assertThat(run.err().lines()).hasSize(1);
  }

  @Test
  void whatIsWrongInAClusterFileIsShownAndDoesNotAct() throws IOException {
    Path file =
        Files.writeString(folder.resolve("cluster.yaml"), "\"a\\e[2J\\nunderstudy: b\": 1\n");
    Harness.Run run = harness.runAsIs("cluster", "check", file.toString());
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("a\\u001b[2J").doesNotContain("\u001b", "\nunderstudy: b");
  }

  @Test
  void everyCharacterHasAFormInYaml() {
    String text = "\u009b \uffff ü 🙂";
    FakeControlPlane node = harness.node(ADDRESS, Clusters.serving());
    node.history.add(Clusters.entry(10, "live", "Command", "ann", text));
    Harness.Run run = harness.run("history", "-o", "yaml");
    assertThat(run.exitCode()).as(run.err()).isZero();
    Map<String, Object> read = new Yaml().load(run.out());
    assertThat(read)
        .extractingByKey("entries", as(InstanceOfAssertFactories.list(Map.class)))
        .extracting(entry -> entry.get("sentence"))
        .containsExactly(text);
  }

  private static Cluster wild() {
    Cluster.Builder cluster = Clusters.serving().toBuilder();
    cluster
        .getGatewaysBuilder(0)
        .getCellsBuilder(0)
        .setWhy(Clusters.why("Serving", WILD))
        .setReconciliation(
            Reconciliation.newBuilder()
                .setDiffering(1)
                .addDiscrepancies(
                    Discrepancy.newBuilder().setId("d1").setInstrument(WILD).setSymbol(WILD)));
    return cluster.build();
  }
}
