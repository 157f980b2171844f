package io.understudy.lab.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.lab.process.Installation;
import io.understudy.testing.SystemTier;
import java.net.URI;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SystemTier
final class InstalledClusterTest {
  @Test
  void manyGatewaysOfOneDriverEachGetTheirOwnRelay(@TempDir Path directory) {
    LabSettings settings = LabSettings.loopback(50);

    YamlTree config =
        InstalledCluster.render(
                Installation.find(),
                directory.resolve("installed"),
                settings,
                URI.create("https://127.0.0.1:1"),
                directory.resolve("positions.json"))
            .daemonConfig("a");

    assertThat(
            IntStream.range(0, settings.gateways())
                .mapToObj(i -> config.get(LabCluster.section(i) + ".relay.listen").orElseThrow()))
        .doesNotHaveDuplicates();
  }
}
