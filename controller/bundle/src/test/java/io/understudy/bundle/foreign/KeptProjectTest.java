package io.understudy.bundle.foreign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A project that runs, beside a played Docker whose answers have the form of Compose 2.26. Folders
 * are measured by the real programs.
 */
@SystemTier
final class KeptProjectTest {
  @TempDir private Path root;

  private Import kept(String runningMode, String... named) throws Exception {
    write(
        "bin/docker",
        """
        #!/bin/sh
        case "$*" in
          *json) echo "$COMPOSE_PROJECT_NAME $COMPOSE_ENV_FILES $*" >@/asked; cat @/resolved ;;
          inspect?1) cat @/inspected ;;
          inspect*) sed -f @/second @/inspected ;;
          ps* | *version) echo 2; echo 1 ;;
        esac
        """);
    Files.setPosixFilePermissions(
        root.resolve("bin/docker"), PosixFilePermissions.fromString("rwx------"));
    for (String file :
        List.of("p/compose.yaml", "p/paper.yaml", "p/other.yaml", "p/compose.override.yaml")) {
      write(file, "include: [what-only-compose-reads.yaml]");
    }
    write("p/bob.env", "");
    write(
        "inspected",
        """
        [{"Name": "/desk-gw-1", "State": {"Running": true}, "Mounts": [{"Source": "@/p/jts"}], "Config": {"Image": "gnzsnz/ib-gateway",
          "Env": ["TWS_USERID=bob", "TWS_PASSWORD=a$b", "TRADING_MODE=%s"], "Labels": {
            "com.docker.compose.project": "desk", "com.docker.compose.service": "gw", "com.docker.compose.project.working_dir": "@/p",
            "com.docker.compose.project.config_files": "@/p/compose.yaml,@/p/paper.yaml",
            "com.docker.compose.project.environment_file": "@/p/bob.env"}}}]
        """
            .formatted(runningMode));
    write(
        "resolved",
        """
        {"name": "desk", "volumes": {"db": {"name": "desk_db"}}, "services": {
          "gw": {"image": "gnzsnz/ib-gateway", "profiles": ["paper"], "volumes": [{"type": "bind", "source": "@/p/jts", "target": "/j"}],
            "environment": {"TWS_USERID": "bob", "TWS_PASSWORD": "a$$b", "TRADING_MODE": "paper", "READ_ONLY_API": null}},
          "live": {"image": "gnzsnz/ib-gateway", "profiles": ["live"]},
          "graphs": {"image": "grafana/grafana", "volumes": [{"type": "volume", "source": "graphs", "target": "/g"}]},
          "bot": {"image": "bot", "volumes": [{"type": "bind", "source": "@/p", "target": "/app"}, {"type": "volume", "source": "db", "target": "/db"},
            {"type": "bind", "source": "@/resolved", "target": "/one"}, {"type": "volume", "target": "/cache"}]}}}
        """);
    return Import.of(
        Stream.of(named).map(root.resolve("p")::resolve).toList(),
        new Import.Choices(Optional.empty(), Optional.empty(), true),
        Map.of("PATH", root + "/bin:/usr/bin:/bin"));
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).resolveSibling(""));
    Files.writeString(root.resolve(name), text.replace("@", root.toString()));
  }

  private String shortened(Object text) {
    return text.toString().replace(root + "/", "").replace("\"", "");
  }

  @Test
  void theContainersSayWhichFilesVariablesAndProfilesCount() throws Exception {
    assertThat(shortened(kept("paper", "compose.yaml").gateways()))
        .contains(
            "mode=PAPER",
            "TRADING_MODE=paper",
            "COMPOSE_ENV_FILES=p/bob.env, COMPOSE_FILE=p/compose.yaml:p/paper.yaml, COMPOSE_PROFILES=paper, COMPOSE_PROJECT_NAME=desk");
    assertThat(shortened(Files.readString(root.resolve("asked"))))
        .startsWith("desk p/bob.env compose -f p/compose.yaml -f p/paper.yaml --profile");
  }

  @Test
  void whatRunsOtherwiseThanTheFilesSayIsRefused() {
    assertThatThrownBy(() -> kept("live", "compose.yaml"))
        .hasMessageContaining("give: TRADING_MODE of desk-gw-1.");
    assertThatThrownBy(() -> kept("paper", "compose.yaml", "other.yaml"))
        .hasMessageContaining("desk-gw-1 runs from");
  }

  @Test
  void allThatCanBeCarriedMovesAndOnlyTextLogsAreOffered() throws Exception {
    write("p/bot-31.log", "a line\n".repeat(1_500_000));
    write("p/000003.log", "\0record".repeat(1_500_000));
    PlaceProposal state = kept("paper", "compose.yaml").state().orElseThrow();

    assertThat(shortened(state.keys(false)))
        .containsPattern("state: \\[(p, desk_db|desk_db, p)]")
        .contains("state-except: [p/bob.env, p/compose.yaml, p/jts, p/paper.yaml], local: [")
        .contains("desk_graphs", "resolved", "bot:/cache");
    assertThat(shortened(state.keys(true))).contains("p/paper.yaml, p/bot-??.log], local");
    assertThat(shortened(state.text()))
        .contains(
            "p (bot, 20 MiB) moves",
            "desk_graphs (graphs) stays",
            "only folders move",
            "Mount a named volume");
  }

  @Test
  void aNewerContainerWithFewerFilesDropsNoOverlay() throws Exception {
    write("second", "s|,[^,]*paper.yaml||");
    assertThat(kept("paper", "compose.yaml").files()).contains(root.resolve("p/paper.yaml"));
    write("second", "s|paper.yaml|other.yaml|");
    assertThatThrownBy(() -> kept("paper", "compose.yaml"))
        .hasMessageContaining("from different files");
  }

  @Test
  void aGatewayOrAGuestOfAnotherProjectIsRefused() throws Exception {
    write("second", "s|/p/|/elsewhere/|g");
    assertThatThrownBy(() -> kept("paper", "compose.yaml"))
        .hasMessageContainingAll("logs the same user in", "elsewhere/compose.yaml");
    write(
        "second",
        "s|/p/|/elsewhere/|g; s|=bob|=|; s|\"State|\"NetworkSettings\": {\"Networks\": {\"desk_default\": {}}}, &|");
    assertThatThrownBy(() -> kept("paper", "compose.yaml"))
        .hasMessageContaining("docker network disconnect desk_default");
  }
}
