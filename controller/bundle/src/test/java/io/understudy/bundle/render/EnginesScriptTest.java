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

  /** The installed declaration is a day old. The script gets both as $old and $new. */
  private String installing(String installed, String next, String script) throws IOException {
    Tool.assumeInstalled("bash", "bash");
    String head =
        """
        set -eu
        cd %1$s
        BUNDLE=%1$s old=%1$s/etc/engine-live.conf new=%1$s/files%1$s/etc/engine-live.conf
        TARGETS=(/etc/understudy/engine-live.conf) CHANGED=() CODE=Other
        . %2$s/engines.sh
        ENGINE_AGENT=%1$s/etc/engine-agent.sh
        eval "$(sed -n '/^\\(put\\|place\\)() {/,/^}/p' %2$s/install.sh)"
        change() { echo "${CODE%%%% *}"; "${@:2}"; }
        mkdir -p etc "${new%%/*}"; printf "%3$s" >$old; printf "%4$s" >$new; touch -d yesterday $old
        """
            .formatted(bundle, SCRIPTS.toAbsolutePath(), installed, next);
    Tool.Ended ended = Tool.run("bash", "-c", head + script);
    assertThat(ended.status()).as(ended.output()).isZero();
    return ended.output();
  }

  @ParameterizedTest
  @CsvSource({
    "state=(/a /b)\\nstays=\\ncode=\\nslice=s, Answers old",
    "state=(/a)\\nstays=/l\\ncode=/c\\nslice=s, Answers old",
    "state=()\\nstays=\\ncode=\\nslice=, Answers old",
    "state=(/a)\\nstays=\\ncode=\\nslice=s\\nunits=(u), File new",
  })
  void newAnswersAloneMakeNoRestartDue(String next, String result) throws IOException {
    assertThat(
            installing(
                "state=(/a)\\nstays=\\ncode=\\nslice=s",
                next,
                """
                place 0644 "$(id -un):$(id -gn)" $old; cmp $old $new
                if [ -z "$(find $old -mmin -60)" ]; then echo old; else echo new; fi
                """))
        .isEqualToIgnoringWhitespace(result);
  }

  @ParameterizedTest
  @CsvSource({
    "understudyd.yaml,    a: 1\\n,                    a: 1\\n  state-socket: s\\n, Answers",
    "understudyd.yaml,    a: 1\\n,                    a: 2\\n  state-socket: s\\n, File",
    "understudyd.yaml,    a: 1\\n  state-socket: s\\n, a: 1\\n,                    File",
    "understudyd.service, TimeoutStopSec=1s\\n,       TimeoutStopSec=2s\\n,       Answers",
    "understudyd.service, WatchdogSec=1s\\n,          WatchdogSec=2s\\n,          File",
  })
  void theDaemonTakesItsFirstStateWithoutARestart(
      String file, String installed, String next, String code) throws IOException {
    String script =
        """
        mv $old ${old%%/*}/%1$s; mv $new ${new%%/*}/%1$s
        place 0644 "$(id -un):$(id -gn)" ${old%%/*}/%1$s
        """
            .formatted(file);
    assertThat(installing(installed, next, script)).isEqualToIgnoringWhitespace(code);
  }

  @Test
  void onlyAnUpgradeInheritsPlacesAndOnlyOnce() throws IOException {
    assertThat(
            installing(
                "stays=",
                "stays=\\nplacing=$PWD/store/placing\\n",
                """
                inherit_places; rm $old; inherit_places; [ ! -e store ]
                echo 'state=()' >$old; inherit_places; cat store/inherited-places
                echo /a >store/inherited-places; inherit_places; cat store/inherited-places
                """))
        .isEqualToIgnoringWhitespace("Inherit * /a");
  }

  @Test
  void theFolderAboveNewStateIsMadeOnlyWhereTheProjectIs() throws IOException {
    assertThat(
            installing(
                "",
                "compose=$PWD/p/compose.yaml\\nstate=($PWD/p/data/db/two $PWD/volumes/v/_data)\\n",
                """
                setpriv() { "${@:6}"; }
                create_state_parents; [ ! -e p ]
                mkdir p; touch p/compose.yaml; create_state_parents; create_state_parents; [ ! -e volumes ]; find p -type d
                """))
        .isEqualToIgnoringWhitespace("Other p p/data p/data/db");
  }

  @Test
  void theOverrideUnitIsStartedButNeverRestarted() throws IOException {
    assertThat(changes(false)).contains("understudy-override-live.service is started");
    assertThat(changes(true)).contains("socket is restarted").doesNotContain("override");
  }
}
