package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What install.sh checks for an engine, and does with its units when their files have changed. */
final class EnginesScriptTest {
  private static final Path SCRIPTS = Path.of("src/main/host/install");

  @TempDir private Path bundle;

  private String changes(boolean active) throws IOException {
    Tool.assumeInstalled("bash", "bash");
    Path units = Files.createDirectories(bundle.resolve("files/units"));
    Files.writeString(units.resolve("understudy-override-live.service"), "");
    Files.writeString(units.resolve("understudy-engine-live.socket"), "");
    Files.writeString(
        bundle.resolve("case.sh"),
        """
        set -eu
        BUNDLE=%1$s UNITS=/units START=true TARGETS=(/etc/understudy/engine-live.conf)
        . %2$s/engines.sh
        eval "$(sed -n '/^\\(start\\|run\\)_unit() {/,/^}/p' %2$s/install.sh)"
        active() { %3$s && [ "$1" != understudy-engine-live.service ]; }
        enable() { :; }
        newer_than() { :; }
        systemctl() { :; }
        change() { echo "$1"; }
        run_engine_sockets >%1$s/changes
        """
            .formatted(bundle, SCRIPTS.toAbsolutePath(), active));
    var _ = Tool.run("bash", bundle.resolve("case.sh").toString());
    return Files.readString(bundle.resolve("changes"));
  }

  @ParameterizedTest
  @CsvSource({
    "/opt/compose.yaml, podman,        '',                    NoDocker",
    "/opt/compose.yaml, podman docker, podman version 5.4.2,  NoDocker",
    "/opt/compose.yaml, docker,        docker version 5.4.2,  NoDocker",
    "/opt/compose.yaml, podman docker, Docker version 26.1.5, ''",
    "/opt/compose.yaml, docker,        '',                    ''",
    "/opt/compose.yaml, '',            '',                    ''",
    "'',                podman,        '',                    ''",
  })
  void aComposeProjectIsRefusedWherePodmanWouldRunIt(
      String compose, String programs, String version, String code) throws IOException {
    Tool.assumeInstalled("bash", "bash");
    Path files = Files.createDirectories(bundle.resolve("files/etc/understudy"));
    Files.writeString(files.resolve("engine-live.conf"), "compose=" + compose + "\n");
    String script =
        """
        set -eu
        BUNDLE=%s
        . %s/engines.sh
        mkdir $BUNDLE/bin; ln -s "$(command -v grep)" $BUNDLE/bin; PATH=$BUNDLE/bin
        for program in %s; do eval "$program() { echo '%s'; }"; done
        fail() { printf %%s "$2"; }
        check_docker
        """
            .formatted(bundle, SCRIPTS.toAbsolutePath(), programs, version);

    assertThat(Tool.run("bash", "-c", script)).isEqualTo(new Tool.Ended(0, code));
  }

  @Test
  void theOverrideUnitIsStartedButNeverRestarted() throws IOException {
    assertThat(changes(false)).contains("understudy-override-live.service is started");
    assertThat(changes(true)).contains("socket is restarted").doesNotContain("override");
  }
}
