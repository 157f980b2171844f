package io.understudy.controller.verb.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.controller.Harness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only host is left out, so no program is started. */
final class ClusterApplyVerbTest {
  @Test
  void namedPackagesReplaceThoseOfTheClusterIfTheyAreComplete(@TempDir Path top)
      throws IOException {
    Path old = Files.createDirectories(top.resolve("debs")).resolve("understudy_1_all.deb");
    Files.createFile(old);
    Path named = Files.createDirectories(top.resolve("new"));
    Files.createFile(named.resolve("understudy_2_all.deb"));
    Files.createFile(named.resolve("understudy-node_2_all.deb"));
    String file = top.resolve("cluster.yaml").toString();
    String[] apply = {"cluster", "apply", "--file=" + file, "--skip=alpha", "--debs=" + named};

    try (Harness harness = new Harness(top)) {
      assertThat(
              harness
                  .runAsIs("cluster", "init", file, "--single=alpha", "--operator=anna")
                  .exitCode())
          .isZero();
      assertThat(harness.runAsIs(apply).err()).contains("one .deb file each");
      assertThat(old).exists();

      Files.createFile(named.resolve("understudy-runtime_2_amd64.deb"));
      Harness.Run run = harness.runAsIs(apply);
      assertThat(run.exitCode()).as(run.err()).isZero();
    }
    assertThat(top.resolve("debs").toFile().list())
        .containsExactlyInAnyOrder(named.toFile().list());
  }

  @Test
  void aNamedDownloadIsKeptAndSoIsTheFormerOne(@TempDir Path top) throws IOException {
    String file = top.resolve("cluster.yaml").toString();
    Path programs = top.resolve("programs");

    try (Harness harness = new Harness(top)) {
      var _ =
          harness.runAsIs(
              "cluster", "init", file, "--single=alpha", "--operator=anna", "--driver=ib-gateway");
      Function<Path, Harness.Run> apply =
          download ->
              harness.runAsIs(
                  "cluster", "apply", "--file=" + file, "--skip=alpha", "--program=" + download);
      Path download = top.resolve("download");
      assertThat(apply.apply(Files.writeString(download, "<html>")).err()).contains("is neither");
      assertThat(apply.apply(Files.writeString(download, "#!old")).exitCode()).isZero();
      assertThat(apply.apply(Files.writeString(download, "#!new")).exitCode()).isZero();

      Path former;
      try (Stream<Path> kept = Files.list(programs.resolve("previous"))) {
        former = kept.findFirst().orElseThrow();
      }
      assertThat(former).hasContent("#!old");
      assertThat(apply.apply(former).exitCode()).isZero();
      assertThat(programs.resolve(former.getFileName())).hasContent("#!old");
      assertThat(former).hasContent("#!new");
    }
  }
}
