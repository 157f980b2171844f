package io.understudy.node.supervisor.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Json;
import io.understudy.node.supervisor.model.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OtherStartersTest {
  private static final String SYSTEM = "etc/systemd/system/";
  private static final String ANNAS = "home/anna/.config/systemd/user/";
  private static final String FILE = "compose=/home/anna/t/compose.yaml\n";
  private static final Declaration GATEWAY =
      Declaration.parse("live.gateway", FILE + "own_service=gw");
  private static final Declaration SHARING = Declaration.parse("live", FILE + "gateway_service=gw");
  private static final Declaration ENGINE = Declaration.parse("live", FILE);
  private static final Project PROJECT =
      new Project(
          new Json(JsonParser.parseString("{services: {gw: {container_name: ibkr}, bot: {}}}")),
          "t",
          true);

  private final List<String> listed = new ArrayList<>();
  private final List<String> active = new ArrayList<>();
  @TempDir private Path root;

  @BeforeEach
  void twoUsers() throws IOException {
    write("etc/passwd", "anna:x:1000:1000::/home/anna:/bin/sh\nben:x:1001:1001::/home/ben:/bin/sh");
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }

  /** Returns the link that {@code systemctl disable} removes. */
  private Path enable(String folder, String unit) throws IOException {
    Path wants = Files.createDirectories(root.resolve(folder + "timers.target.wants"));
    return Files.createSymbolicLink(wants.resolve(unit), root.resolve(folder + unit));
  }

  private Path timer(String folder, String command) throws IOException {
    write(folder + "job.service", "[Service]\nExecStart=" + command + "\n");
    write(folder + "job.timer", "[Timer]\nOnCalendar=Sat 23:30\n");
    return enable(folder, "job.timer");
  }

  private List<String> findings(Declaration declared) {
    Findings found = new Findings(declared, true, true);
    new OtherStarters(found, PROJECT.partOf(declared), listed::contains)
        .check(new HostJobs(root, active::contains).all());
    return found.lines();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /usr/bin/docker compose -f %h/t/compose.yaml up -d           | EngineUnguarded
          sh -c "cd $HOME/t && docker-compose restart -t 30 gw"        | EngineUnguarded
          sh -c "cd ~/t; docker compose up -d --pull always 2>&1"      | EngineUnguarded
          /usr/bin/docker compose -f %h/t/compose.yaml stop            | EngineTimer
          docker compose --project-directory /home/anna/t down -t 5    | EngineTimer
          docker restart ibkr                                          | EngineTimer
          """)
  void aUsersTimerForTheGatewayIsNamedUntilItIsDisabled(String command, String code)
      throws IOException {
    Path link = timer(ANNAS, command);

    for (Declaration declared : List.of(GATEWAY, SHARING)) {
      assertThat(findings(declared))
          .singleElement()
          .asString()
          .startsWith(code + "\t" + root.resolve(ANNAS + "job.service"))
          .contains("`systemctl --user disable --now job.timer` as anna", "`understudy logout ")
          .doesNotContain(".units");
    }
    Files.delete(link);
    assertThat(findings(GATEWAY)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "home/ben/.config/systemd/user/, docker compose -f %h/t/compose.yaml up -d",
    ANNAS + ", docker compose -f %h/t-paper/compose.yaml up -d",
    ANNAS + ", docker compose -f %h/t/compose.yaml stop bot",
    ANNAS + ", docker compose -f %h/t/compose.yaml exec db pg_ctl stop",
    ANNAS + ", docker restart ibkr-paper",
    ANNAS + ", %h/t/.venv/bin/python -m trading run"
  })
  void otherTimersAreLeftAlone(String folder, String command) throws IOException {
    var _ = timer(folder, command);

    assertThat(findings(SHARING)).isEmpty();
  }

  @Test
  void onlyATimerOfTheEngineIsOfferedAPlaceInTheClusterFile() throws IOException {
    var _ = timer(SYSTEM, "docker compose -f /home/anna/t/compose.yaml run --rm bot");

    for (Declaration declared : List.of(GATEWAY, SHARING, ENGINE)) {
      assertThat(findings(declared))
          .singleElement()
          .asString()
          .contains("\tadd job.timer to engine.units; or run `systemctl disable --now job.timer`");
    }
    listed.add("job.timer");
    assertThat(findings(GATEWAY)).isEmpty();
  }

  @Test
  void aUsersTimerOfTheEngineMustBecomeOneOfTheSystem() throws IOException {
    var _ = timer(ANNAS, "docker compose -f %h/t/compose.yaml up -d");

    assertThat(findings(ENGINE))
        .singleElement()
        .asString()
        .contains("make it a system unit with User=anna, and add job.timer to engine.units");
  }

  @Test
  void aTimerCountsWhileItRunsAndMayNameAnyService() throws IOException {
    write(SYSTEM + "weekly.timer", "[Timer]\nUnit=wake@live.service\n");
    write(SYSTEM + "wake@.service", "[Service]\nUser=anna\nExecStart=docker compose \\\n start\n");
    write(SYSTEM + "wake@.service.d/folder.conf", "[Service]\nWorkingDirectory=~/t\n");
    assertThat(findings(GATEWAY)).isEmpty();

    active.add("weekly.timer");

    assertThat(findings(GATEWAY)).singleElement().asString().contains("--now weekly.timer");
  }

  @Test
  void aUnitThatRunsTheProjectIsDisabledWithoutItsStop() throws IOException {
    write(
        SYSTEM + "t.service",
        "WorkingDirectory=/home/anna/t\nExecStart=docker compose up -d\nExecStop=docker compose down");
    var _ = enable(SYSTEM, "t.service");

    assertThat(findings(SHARING))
        .singleElement()
        .asString()
        .contains("`systemctl disable t.service`");
  }

  @Test
  void eachCronLineIsNamedOnceAndWithoutItsSecret() throws IOException {
    write(
        "var/spool/cron/crontabs/anna",
        """
        DIR=$HOME/t
        # 0 1 * * * cd $DIR && docker compose up -d
        0 2 * * 0 cd $DIR && TOKEN=hunter2 docker compose up -d >/dev/null
        0 3 * * 6 cd $DIR && docker compose stop gw
        0 4 * * * cd $DIR && docker compose run --rm bot hunter2
        0 5 * * * cd $DIR && [ -e /run/understudy-engine/live/wanted ] && docker compose run bot
        """);

    assertThat(findings(SHARING))
        .noneMatch(line -> line.contains("hunter2"))
        .map(line -> line.replaceFirst(" of \\S+", "").replaceFirst("(,| on) .*", ""))
        .containsExactly(
            "EngineUnguarded\tLine 3 starts the gateway",
            "EngineTimer\tLine 4 stops or starts the gateway",
            "EngineUnguarded\tLine 5 starts containers of the project",
            "EngineTimer\tLine 6 (docker compose run) stays");
  }
}
