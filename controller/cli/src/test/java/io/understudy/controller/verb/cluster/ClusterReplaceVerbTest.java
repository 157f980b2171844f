package io.understudy.controller.verb.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.authority.Authority;
import io.understudy.controller.Harness;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is refused before any host is asked. The story first-day/lost has the rest. */
final class ClusterReplaceVerbTest {
  @TempDir private Path top;
  private Harness harness;
  private Path file;

  @BeforeEach
  void aClusterOfThree() {
    harness = new Harness(top);
    file = top.resolve("cluster.yaml");
    Harness.Run run =
        harness.runAsIs(
            "cluster",
            "init",
            "" + file,
            "--primary=alpha=198.51.100.1",
            "--standby=beta=198.51.100.2",
            "--witness=gamma=198.51.100.3",
            "--operator=anna");
    assertThat(run.exitCode()).as(run.err()).isZero();
  }

  @AfterEach
  void close() {
    harness.close();
  }

  @ParameterizedTest
  @CsvSource({
    "desk,  198.51.100.9,      Name a node or witness",
    "delta, 198.51.100.9,      'alpha, beta, gamma'",
    "beta,  anna@198.51.100.9, --ssh beta=USER@ADDRESS",
    "beta,  198.51.100.1,      is already used by hosts.alpha.endpoint",
    "beta,  10.77.0.9,         is inside the tunnel",
  })
  void aWrongHostOrAddressChangesNothing(String host, String address, String why) throws Exception {
    String before = Files.readString(file);

    Harness.Run run =
        harness.runAsIs("cluster", "replace", host, address, "--file=" + file, "--yes");

    assertThat(run.exitCode()).isOne();
    assertThat(run.err()).contains(why);
    assertThat(file).hasContent(before);
  }

  @Test
  void aRevocationInADraftLeavesTheFolderAsItWas() throws Exception {
    assertThat(
            harness
                .runAsIs("cluster", "render", "--file=" + file, "--out=" + top.resolve("bundles"))
                .exitCode())
        .isZero();
    String before = Files.readString(top.resolve("authority/state"));

    ClusterFolder draft = ClusterFolder.draft(top.resolve("draft"), file, top.resolve("authority"));
    try (Authority authority =
        Authority.open(
            draft.authority(), ClusterOptions.read(file).name(), InstantSource.system())) {
      authority.revokeHost("beta");
    }

    assertThat(draft.authority().resolve("state")).content().isNotEqualTo(before);
    assertThat(top.resolve("authority/state")).hasContent(before);
  }

  @Test
  void theOwnerOfALostNodeIsToldWhatItsDiskHolds() {
    assertThat(Aftermath.of("alpha", true, false, List.of("engine")))
        .contains(
            "cannot reach alpha: engine",
            "secret set",
            "own-gateway.md#change-the-password",
            "--authorities",
            "rotate wireguard",
            "failover --to alpha")
        .doesNotContain("majority");
    assertThat(Aftermath.of("gamma", false, true, List.of()))
        .contains("--authorities", "majority")
        .doesNotContain("password");
  }

  @Test
  void aMissingFolderAndAMisplacedVerbNameTheWayOut() {
    assertThat(harness.runAsIs("cluster", "apply", "--file=" + top.resolve("gone.yaml")).err())
        .contains("understudy cluster recover");
    assertThat(harness.runAsIs("doctor").err())
        .contains("Did you mean: understudy cluster doctor?");
  }
}
