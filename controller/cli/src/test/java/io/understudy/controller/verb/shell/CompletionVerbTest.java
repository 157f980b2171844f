package io.understudy.controller.verb.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.controller.Clusters;
import io.understudy.controller.Harness;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the shells offer. */
@Timeout(60)
final class CompletionVerbTest {
  private Harness harness;
  private Path folder;

  @BeforeEach
  void start(@TempDir Path home) {
    folder = home;
    harness = new Harness(home);
    harness.node("127.0.0.1:7101", Clusters.twoGateways());
  }

  @AfterEach
  void stop() {
    harness.close();
  }

  @Test
  void namesAreThoseOfTheClusterAndOfTheFileOfContexts() {
    assertThat(harness.run("completion", "gateways").out()).isEqualTo("live\npaper\n");
    assertThat(harness.run("completion", "nodes").out()).isEqualTo("a\nb\n");
    assertThat(harness.run("completion", "contexts").out()).isEqualTo("demo\n");
  }

  @ParameterizedTest
  @CsvSource({
    "understudy fail,                  failover",
    "understudy cluster ren,           render",
    "understudy status --gateway pa,   paper",
    "understudy status --gateway = pa, paper",
    "understudy status -o ya,          yaml",
    "understudy gateway picture pa,    paper",
  })
  @SystemTier
  void bashCompletesVerbsOptionsAndNames(String typed, String offered) throws Exception {
    Path program = folder.resolve("understudy");
    Files.writeString(
        program, "#!/bin/sh\n[ \"$*\" = 'completion gateways' ] && echo 'live\npaper'");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    Files.writeString(folder.resolve("script"), harness.run("completion", "bash").out());
    String shell =
        """
        compopt() { :; }
        . ./script
        COMP_WORDS=(%s) COMP_CWORD=$((${#COMP_WORDS[@]} - 1)) COMP_LINE='%1$s' COMP_POINT=${#COMP_LINE}
        _understudy_names understudy "${COMP_WORDS[-1]}" "${COMP_WORDS[-2]}"
        echo "${COMPREPLY[*]}"
        """
            .formatted(typed);
    assertThat(printed("bash", "-c", shell).strip()).isEqualTo(offered);
  }

  @Test
  void fishIsToldVerbsOptionsAndWhereNamesComeFrom() {
    assertThat(harness.run("completion", "fish").out().lines())
        .contains(
            "complete -c understudy -s g -l gateway -x -a '(understudy completion gateways"
                + " 2>/dev/null)' -d 'Gateway (default: the only one).'")
        .anyMatch(line ->
            line.startsWith(
                "complete -c understudy -n '__fish_seen_subcommand_from failover' -l to -x -a"
                    + " '(understudy completion nodes"))
        .anyMatch(line -> line.contains(" -a render -d 'Write a bundle for each host"));
  }

  private String printed(String... command) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(List.of(command)).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().merge("PATH", "", (path, _) -> folder + ":" + path);
    Process process = builder.start();
    String text = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(text).isZero();
    return text;
  }
}
