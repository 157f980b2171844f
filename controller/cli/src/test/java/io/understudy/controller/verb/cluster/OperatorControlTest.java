package io.understudy.controller.verb.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.controller.Clusters;
import io.understudy.controller.FakeControlPlane;
import io.understudy.controller.Harness;
import io.understudy.v1.FailoverRequest;
import io.understudy.v1.RecordDeploymentRequest;
import io.understudy.v1.Result.Outcome;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OperatorControlTest {
  private static final String NODE = "127.0.0.1:7101";

  private Harness harness;
  private FakeControlPlane node;
  private OperatorControl control;

  @BeforeEach
  void start(@TempDir Path home) {
    harness = new Harness(home);
    node = harness.node(NODE, Clusters.serving());
    harness.writeContext(List.of(NODE));
    control = new OperatorControl(harness.root(), Clusters.serving().getName());
  }

  @AfterEach
  void stop() {
    harness.close();
  }

  @Test
  void aDeploymentIsRecordedAsOneLineThatANodeAccepts() {
    control.recordDeployment("live", "has failed:\r\n" + "x".repeat(600));

    RecordDeploymentRequest request = (RecordDeploymentRequest) node.requests.getFirst();
    assertThat(request.getGateway()).isEqualTo("live");
    assertThat(request.getSentence()).startsWith("has failed: x").hasSize(500);
    assertThat(harness.complained()).isEmpty();
  }

  @Test
  void anOlderDaemonCostsOnlyAWarning() {
    node.recordsDeployments = false;

    control.recordDeployment("live", "begun");

    assertThat(harness.complained().replaceAll("\\s+", " "))
        .contains("Warning: the history may lack this deployment", "older understudyd");
  }

  @Test
  void anotherClusterGetsNoLine() {
    new OperatorControl(harness.root(), "other").recordDeployment("live", "begun");

    assertThat(node.requests).isEmpty();
    assertThat(harness.complained()).contains("Warning");
  }

  @Test
  void itsSwitchoverOverrulesBothChecksAndForcesNothing() throws InterruptedException {
    node.end(Outcome.OUTCOME_DONE, "b serves");

    assertThat(control.switchOver("live", "b")).isTrue();

    FailoverRequest request = (FailoverRequest) node.requests.getFirst();
    assertThat(request.getOverruleList()).containsExactly("PROJECT_DIFFERS", "UNANSWERED_PLACE");
    assertThat(request.getForce()).isFalse();
  }
}
