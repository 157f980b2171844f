package io.understudy.controller.verb.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.controller.Clusters;
import io.understudy.controller.FakeControlPlane;
import io.understudy.controller.Harness;
import io.understudy.v1.GetPictureRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A picture of a gateway's program, over the network. */
@Timeout(60)
final class GatewayPictureVerbTest {
  private static final byte[] PNG = {(byte) 0x89, 'P', 'N', 'G'};

  private Harness harness;
  private FakeControlPlane node;
  private Path file;

  @BeforeEach
  void start(@TempDir Path folder) {
    harness = new Harness(folder);
    node = harness.node("127.0.0.1:7101", Clusters.serving());
    file = folder.resolve("live.png");
  }

  @AfterEach
  void stop() {
    harness.close();
  }

  @Test
  void thePictureIsSaved() {
    node.picture = PNG;
    Harness.Run run = harness.run("gateway", "picture", "live", file.toString());
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out()).contains("Saved " + file);
    assertThat(file).hasBinaryContent(PNG);
    assertThat(node.requests)
        .containsExactly(GetPictureRequest.newBuilder().setGateway("live").build());
  }

  @Test
  void mistakesAreNamedAndNothingIsWritten() {
    node.picture = PNG;
    assertThat(harness.run("gateway", "picture", "lave", file.toString()).err())
        .contains("has no gateway lave (did you mean 'live'?)");
    assertThat(harness.run("gateway", "picture", "live", file.toString(), "--node", "z").err())
        .contains("no node z");
    assertThat(harness.run("gateway", "picture", "live", "/nonexistent/live.png").exitCode())
        .isEqualTo(1);
    assertThat(harness.run("gateway").err()).contains("`gateway` needs a verb");
    assertThat(file).doesNotExist();
  }
}
