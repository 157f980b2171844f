package io.understudy.node.supervisor.rules;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.rules.Scope.Build;
import io.understudy.node.supervisor.rules.Scope.Place;
import io.understudy.node.supervisor.rules.Scope.Role;
import io.understudy.node.supervisor.rules.Scope.Use;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ScopeTest {
  private static final List<Place> PLACES =
      List.of(
          new Place(Use.COMPOSE, "./.env"),
          new Place(Use.COMPOSE, "./state/db.env"),
          new Place(Use.COMPOSE, "./backups/job.env"),
          new Place(Use.COMPOSE, "./node.env"),
          new Place(Use.READ, "./models"),
          new Place(Use.WRITE, "./app"),
          new Place(Use.CODE, "./app"),
          new Place(Use.WRITE, "./backups"),
          new Place(Use.CODE, "./backups/run.sh"),
          new Place(Use.WRITE, "./ticks"),
          new Place(Use.READ, "./ticks"),
          new Place(Use.GATEWAY, "./jts"),
          new Place(Use.STATE, "./state"),
          new Place(Use.STATE, "./app/db"),
          new Place(Use.CODE, "./state/plugins"),
          new Place(Use.BESIDE_STATE, "./state/ibc"));
  private static final List<String> LOCAL =
      List.of(
          "/opt/t/app/fills-*.json", "/opt/t/backups", "/opt/t/node.env", "/opt/t/models/cache");
  private static final List<String> TRACKED =
      List.of(
          "./.github/ci.yml",
          "./backups/.gitkeep",
          "./ticks/symbols.csv",
          "./jts/jts.ini",
          "./logs/README",
          "./state/main.py");

  private static Scope building(String... sources) {
    Build build = new Build(".", List.of("models", ".env", "venv", "!venv/keep"), List.of(sources));
    return new Scope(new Scope.Definition("/opt/t", false, PLACES, List.of(build), LOCAL, TRACKED));
  }

  /** A walk must reach what is used. */
  private static void expect(Scope scope, String name, Role role) {
    String file = new String(name.getBytes(UTF_8), ISO_8859_1);
    assertThat(scope.roleOf(file)).isEqualTo(role);
    if (role == Role.USED) {
      assertThat(Scope.upwards(file).skip(1)).allMatch(scope::mayHaveUsedFiles);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "./.env, USED",
    "./node.env, NONE",
    "./Makefile, USED",
    "./src/table.csv, USED",
    "./src/log/format.py, USED",
    "./models/weights.bin, USED",
    "./models/cache/a.py, NONE",
    "./app/main.py, USED",
    "./app/risk.json, USED",
    "./app/dump.sql.gz, USED",
    "./app/fills-monday.json, NONE",
    "./app/fills-piątek.json, NONE",
    "./backups/main.py, NONE",
    "./backups/piątek.sql, NONE",
    "./backups/.gitkeep, NONE",
    "./backups/run.sh, USED",
    "./backups/job.env, USED",
    "./venv/bin/python, NONE",
    "./venv/keep/a, USED",
    "./state/main.py, NONE",
    "./state/plugins/a.py, USED",
    "./app/db/table, NONE",
    "./state/db.env, USED",
    "./state/ibc/config.ini, USED",
    "./ticks/today.yaml, NONE",
    "./ticks/symbols.csv, USED",
    "./jts/jts.ini, NONE",
    "./.git/HEAD, NONE",
    "./models/autorestart, NONE",
    "./models/run.log.1, NONE",
    "./logs/today.txt, NONE",
    "./logs/Åland/today.txt, NONE",
    "./logs/README, USED"
  })
  void theNearestAnswerDecidesAndNoNameDoes(String file, Role role) {
    expect(building("**"), file, role);
  }

  @ParameterizedTest
  @CsvSource({
    "./src/deep/main.c, USED",
    "./requirements-dev.txt, USED",
    "./.github/ci.yml, USED",
    "./Makefile, SPARE",
    "./any.bin, SPARE"
  })
  void aBuildUsesOnlyWhatItsDockerfileTakes(String file, Role role) {
    expect(building("src", "requirements*.txt"), file, role);
  }

  @Test
  void aNodeWithoutGitSeesWhatRuns() {
    Scope running = building("src").withoutGit();

    assertThat(running.roleOf("./.github/ci.yml")).isNotEqualTo(Role.USED);
    assertThat(running.roleOf("./app/main.py")).isEqualTo(Role.USED);
  }

  @Test
  void itKnowsWhatNoSyncCopiesAlthoughItMayBeCode() {
    assertThat(
            List.of("./state/main.py", "./state/plugins/a", "./state/other.py", "./state/db.env"))
        .filteredOn(building()::isTrackedInState)
        .containsExactly("./state/main.py");
    assertThat(building().unanswered()).containsExactly("./ticks");
  }

  @ParameterizedTest
  @CsvSource({
    "./.env, USED",
    "./models/weights.bin, USED",
    "./tracked.py, USED",
    "./main.py, NONE",
    "./.ssh/authorized_keys, NONE",
    "./tax.pdf, NONE"
  })
  void aHomeFolderIsNeverTakenWhole(String file, Role role) {
    List<Place> mounted =
        List.of(PLACES.getFirst(), new Place(Use.READ, "./models"), new Place(Use.READ, "."));
    List<String> tracked = List.of("./tracked.py", "./.ssh/authorized_keys");

    expect(
        new Scope(new Scope.Definition("/home/a", true, mounted, List.of(), List.of(), tracked)),
        file,
        role);
  }
}
