package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code install.sh} refuses a bundle whose daemon would not start for lack of a program. */
@SystemTier
final class ProgramsScriptTest {
  private static final Path SCRIPTS = Path.of("src/main/resources/io/understudy/bundle");
  private static final String HOST_JSON = "/etc/understudy/host.json";

  @TempDir private Path folder;

  @BeforeEach
  void copyTheScripts() throws IOException {
    Tool.assumeInstalled("bash", "bash");
    for (String name : new String[] {"host.sh", "programs.sh"}) {
      Files.copy(SCRIPTS.resolve(name), folder.resolve(name));
    }
    Files.createDirectories(folder.resolve("files/etc/understudy"));
    Files.createDirectories(folder.resolve("gateway/jars"));
  }

  private Tool.Ended check(String program, String java) throws IOException {
    ClusterFile cluster =
        Clusters.withGateway(
            "%s, ib-gateway: {program: %s, java: %s}"
                .formatted(Clusters.IB_GATEWAY, folder.resolve(program), java));
    Files.writeString(
        folder.resolve("files" + HOST_JSON),
        Rendered.file(Rendered.bundle(cluster, Materials.STEADY, Clusters.ALPHA), HOST_JSON));
    return Tool.run(
        "bash",
        "-c",
        "set -Eeuo pipefail; START=true; . %1$s/host.sh; . %1$s/programs.sh; check_programs"
            .formatted(folder));
  }

  @Test
  void programsThatAreThereOrComeWithAPackagePass() throws IOException {
    assertThat(check("gateway", "/bin/sh")).isEqualTo(new Tool.Ended(0, ""));
    assertThat(check("gateway", "/opt/understudy/later/java")).isEqualTo(new Tool.Ended(0, ""));
  }

  @Test
  void aMissingJavaIsRefused() throws IOException {
    Path java = folder.resolve("java");

    assertThat(check("gateway", java.toString()))
        .isEqualTo(
            new Tool.Ended(
                1,
                "bash: the program %s is missing: install it there, or correct its path in cluster.yaml and render again; then run install.sh again\n"
                    .formatted(java)));
  }

  @Test
  void aMissingGatewayProgramIsRefused() throws IOException {
    assertThat(check("other", "/bin/sh").output())
        .startsWith("bash: IBKR's gateway program is missing in " + folder.resolve("other"));
  }
}
