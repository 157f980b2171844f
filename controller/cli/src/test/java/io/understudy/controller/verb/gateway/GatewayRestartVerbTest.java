package io.understudy.controller.verb.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.controller.Clusters;
import io.understudy.controller.FakeControlPlane;
import io.understudy.controller.Harness;
import io.understudy.v1.RestartProgramRequest;
import io.understudy.v1.RestartProgramResponse;
import io.understudy.v1.Result;
import io.understudy.v1.Result.Outcome;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The operator learns what a restart needs before anything is changed. */
@Timeout(60)
final class GatewayRestartVerbTest {
  private static final RestartProgramRequest QUESTION =
      RestartProgramRequest.newBuilder().setGateway("live").setDryRun(true).build();

  private static RestartProgramResponse answer(RestartProgramRequest request) {
    return RestartProgramResponse.newBuilder()
        .setWholeLogin(true)
        .setResult(
            Result.newBuilder()
                .setOutcome(
                    request.getDryRun() ? Outcome.OUTCOME_DRY_RUN : Outcome.OUTCOME_DEGRADED)
                .setSentence(request.getDryRun() ? "A whole login follows." : "does not serve"))
        .build();
  }

  @Test
  void theForecastComesFirstAndOnlyAConfirmedRestartIsSent(@TempDir Path folder) {
    try (Harness harness = new Harness(folder)) {
      FakeControlPlane node = harness.node("127.0.0.1:7101", Clusters.serving());
      node.restart = GatewayRestartVerbTest::answer;

      Harness.Run unconfirmed = harness.run("gateway", "restart", "live", "-m", "memory");
      assertThat(unconfirmed.exitCode()).isEqualTo(1);
      assertThat(unconfirmed.err()).contains("A whole login follows.", "--yes");
      assertThat(harness.run("gateway", "restart", "live", "--dry-run").out())
          .contains("A whole login follows.");
      assertThat(node.requests).containsOnly(QUESTION);

      Harness.Run run = harness.run("gateway", "restart", "live", "-m", "memory", "--yes");
      assertThat(run.exitCode()).isEqualTo(3);
      assertThat(run.out()).contains("does not serve");
      assertThat(node.requests)
          .endsWith(
              QUESTION.toBuilder()
                  .setDryRun(false)
                  .setReason("memory")
                  .setAcceptWholeLogin(true)
                  .build());
    }
  }
}
