package io.understudy.bundle.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.Mode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's sample project, prepared as its page says. */
final class SampleProjectTest {
  private static final Path SAMPLE = Path.of("../../docs/sample");

  @TempDir private Path root;

  @Test
  void itIsKeptOnPaperAndItsTraderFindsTheRelay() throws Exception {
    Import kept =
        new Folder(root)
            .file("compose.yaml", Files.readString(SAMPLE.resolve("compose.yaml")))
            .file(".env", Files.readString(SAMPLE.resolve("env.example")).replace("''", "'anna'"))
            .kept("compose.yaml");

    GatewayDraft gateway = kept.gateways().getFirst();
    assertThat(gateway.driver()).isEqualTo(Driver.EXTERNAL);
    assertThat(gateway.mode()).isEqualTo(Mode.PAPER);
    assertThat(gateway.programKeys()).containsEntry("tool", "ibc");
    assertThat(gateway.engine()).isPresent();
    assertThat(String.join("\n", kept.changes()))
        .contains("(trader)", "ib-gateway:4004 leads to the relay");
    assertThat(kept.state().orElseThrow().text()).isEmpty();
    // Only the note that no container of it runs here.
    assertThat(kept.checks()).containsOnlyKeys("containers");
  }
}
