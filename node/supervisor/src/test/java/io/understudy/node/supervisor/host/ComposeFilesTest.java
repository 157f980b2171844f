package io.understudy.node.supervisor.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The files and images of a project. Bash plays Compose, unless {@code -Dcompose.program} names a
 * real one, from 5.3 on. That needs no Docker.
 */
@Tag("system")
final class ComposeFilesTest {
  /** It prints a file as it is, with its variables expanded. */
  private static final String DOCKER =
      """
      #!/bin/bash
      echo "$*" >>../calls
      [[ ! -e ../silent || $* != *'-f - '* ]] || exit 1
      [ -z "$REAL" ] || exec "$REAL" "${@:2}"
      set -a
      [[ $* == *--env-file* ]] || . "./${COMPOSE_ENV_FILES:-.env}"
      while (($#)); do
        case $1 in
          --env-file) . "$2" ;;
          -f) file=$2 ;;
          --project-name) COMPOSE_PROJECT_NAME=$2 ;;
          --images) [ "$COMPOSE_COMPATIBILITY" = true ] && echo a_a || echo a-a; exit ;;
        esac
        shift
      done
      eval "cat <<END
      $(cat "$file")
      END"
      """;

  @TempDir private Path top;
  private Path folder;

  @BeforeEach
  void install() throws IOException {
    folder = top.resolve("trading");
    write(".env", "STAGE=live");
    Files.setPosixFilePermissions(
        Files.writeString(top.resolve("docker"), DOCKER),
        PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void eachKeyNamesExactlyTheFileThatItsVariablesGive() throws Exception {
    write(
        "compose.yaml",
        """
        {"name": "t", "include": ["${STAGE}/compose.yaml"],
         "secrets": {"key": {"file": "${STAGE}.key"}}, "configs": {"c": {"file": "c.conf"}},
         "services": {"trader": {"image": "trader", "command": ["main.py", "paper.env"],
           "secrets": ["key"], "configs": ["c"],
           "env_file": ["${ENV_FILE:-.env.${STAGE}}", "~/home.vars"],
           "label_file": "$COMPOSE_PROJECT_NAME.labels",
           "extends": {"file": "base/${STAGE}.yaml", "service": "base"},
           "security_opt": ["seccomp:${STAGE}.json", "seccomp=unconfined"]}}}
        """);
    write("base/live.yaml", "services: {base: {image: base, env_file: base.vars}}");
    write("live/compose.yaml", "services: {db: {image: db, env_file: '${DB}-${STAGE}.vars'}}");
    write("live/.env", "DB=${STAGE}db\nSTAGE=ignored");
    touch(".env.live", "../home.vars", "base/base.vars", "live/livedb-live.vars", "live.key");
    touch("t.labels", "live.json", "c.conf");
    touch(".env.paper", "paper.env", "main.py", "base.vars", "base/.env", "paper.labels");

    ComposeFiles files = files();

    files.requireComplete();
    assertThat(names(files.secrets()))
        .containsExactlyInAnyOrder(
            ".env",
            ".env.live",
            "../home.vars",
            "base/base.vars",
            "live/.env",
            "live/livedb-live.vars",
            "live.key");
    assertThat(files.read()).containsAll(files.secrets());
    assertThat(names(files.read()))
        .filteredOn(name -> !names(files.secrets()).contains(name))
        .containsExactlyInAnyOrder(
            "compose.yaml",
            "base/live.yaml",
            "live/compose.yaml",
            "t.labels",
            "live.json",
            "c.conf");
  }

  @Test
  void anIncludeMayNameItsOwnFolderAndVariables() throws Exception {
    write(
        "compose.yaml",
        """
        {"include": [{"path": "db/compose.yaml", "project_directory": "data", "env_file": "db.vars"}]}
        """);
    write("db/compose.yaml", "services: {db: {image: db, env_file: '${DB}.vars'}}");
    write("db.vars", "DB=first");
    touch("data/first.vars", "db/first.vars", "db/.env", "data/.env");

    assertThat(names(files().secrets()))
        .containsExactlyInAnyOrder(".env", "db.vars", "data/first.vars");
  }

  @Test
  void composeIsNotAskedAgainWithoutAVariableInSuchAKey() throws Exception {
    write(
        "compose.yaml",
        """
        {"services": {"a": {"build": ".", "command": "$STAGE", "env_file": "a.vars"}}}
        """);
    touch("a.vars");

    assertThat(names(files().secrets())).containsExactly(".env", "a.vars");
    assertThat(Files.readAllLines(top.resolve("calls"))).hasSize(1);
  }

  @Test
  void theListIsNotCompleteIfComposeDoesNotAnswer() throws Exception {
    write("compose.yaml", "{\"services\": {\"a\": {\"image\": \"a\", \"env_file\": \"$STAGE\"}}}");
    touch("live", "../silent");

    assertThatThrownBy(files()::requireComplete).hasMessageContaining("trading/compose.yaml");
  }

  @ParameterizedTest
  @CsvSource({".env, true, t_", ".env, false, t-", "other.env, true, t_"})
  void theImagesAreThoseOfServicesHooksAndVolumes(String envFile, boolean compatible, String built)
      throws Exception {
    write(envFile, "COMPOSE_COMPATIBILITY=" + compatible);
    write(
        "compose.yaml",
        """
        {"name": "t", "services": {
          "model": {"build": ".", "pre_start": [{"command": ["true"]}]},
          "trader": {"image": "trader:1",
            "pre_start": [{"image": "migrate:1", "command": ["a"]}, {"image": "trader:1", "command": ["b"]}],
            "volumes": [{"type": "image", "source": "weights:1", "target": "/a"},
              {"type": "image", "source": "model", "target": "/b"},
              {"type": "bind", "source": "/srv", "target": "/c"}]}}}
        """);

    Project project = compose().setting(Map.of("COMPOSE_ENV_FILES", envFile)).config().whole();

    assertThat(project.only(_ -> true).images())
        .isEqualTo(
            Map.of(
                "model",
                built + "model",
                "trader",
                "trader:1",
                "trader/migrate:1",
                "migrate:1",
                "trader/weights:1",
                "weights:1",
                "trader/" + built + "model",
                built + "model"));
  }

  private ComposeFiles files() throws HostException {
    return ComposeFiles.of(compose(), compose().config().whole());
  }

  private Compose compose() {
    List<Path> files = List.of(folder.resolve("compose.yaml"));
    return new Compose(
        new ProgramRunner(),
        Declaration.parse("live", "compose=" + files.getFirst()),
        ComposeProgram.PLUGIN,
        files,
        files,
        Optional.empty(),
        Map.of(
            "PATH",
            top + ":/usr/bin:/bin",
            "HOME",
            top.toString(),
            "DOCKER_HOST",
            "unix://" + top.resolve("none"),
            "REAL",
            System.getProperty("compose.program", "")));
  }

  private List<String> names(Set<Path> files) {
    return files.stream().map(file -> folder.relativize(file).toString()).toList();
  }

  private void touch(String... names) throws IOException {
    for (String name : names) {
      write(name, "");
    }
  }

  private void write(String name, String text) throws IOException {
    Path file = folder.resolve(name).normalize();
    Files.createDirectories(file.resolveSibling(""));
    Files.writeString(file, text);
  }
}
