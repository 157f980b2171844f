package io.understudy.node.supervisor.host;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.EngineEnvironment;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a start may rely on Compose's last answer. The played Compose counts its calls. */
@SystemTier
final class KnownProjectTest {
  private static final String DOCKER =
      """
      #!/bin/sh
      echo >>calls
      [ ! -e meanwhile ] || mv meanwhile .env
      echo '{"name": "t", "services": {"trader": {"image": "trader"}}}'
      """;

  private static final String PROJECT =
      """
      services:
        trader:
          image: trader
          env_file: [trader.env, {path: optional.env, required: false}]
      """;

  @TempDir private Path folder;

  @BeforeEach
  void install() throws IOException {
    Files.setPosixFilePermissions(
        write("docker", DOCKER), PosixFilePermissions.fromString("rwx------"));
    var _ = write("compose.yaml", PROJECT);
    var _ = write(".env", "RISK=1\n");
    var _ = write("trader.env", "SIZE=1\n");
  }

  @Test
  void aNewEpochNeedsNoNewAnswerButACheckGetsOne() throws Exception {
    Compose.Config first = compose(1).config();

    assertThat(compose(2).recalledConfig()).isSameAs(first);
    assertThat(calls()).isEqualTo(1);
    assertThat(compose(2).config()).isNotSameAs(first);
  }

  @ParameterizedTest
  @ValueSource(strings = {"compose.yaml", ".env", "trader.env", "optional.env"})
  void eachFileThatComposeReadsCounts(String name) throws Exception {
    var _ = compose(1).config();
    Files.writeString(folder.resolve(name), "\n", CREATE, APPEND);

    var _ = compose(1).recalledConfig();

    assertThat(calls()).isEqualTo(2);
  }

  @Test
  void soDoesEachOtherVariable() throws Exception {
    var _ = compose(1).config();

    var _ = compose(1).setting(Map.of("HOME", "/home/other")).recalledConfig();

    assertThat(calls()).isEqualTo(2);
  }

  @Test
  void anAnswerIsNotKeptIfAFileHasChangedMeanwhile() throws Exception {
    var _ = write("meanwhile", "RISK=2\n");
    var _ = compose(1).config();
    var _ = write(".env", "RISK=1\n");

    var _ = compose(1).recalledConfig();

    assertThat(calls()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "    command: run ${UNDERSTUDY_EPOCH}\n",
        "    environment: [UNDERSTUDY_HANDOVER]\n",
        "    extends: {file: base.yaml, service: base}\n",
        "    label_file: ${STAGE}.labels\n",
        "    label_file: ~/labels\n",
        "    label_file: .\n",
        "    label_file: ../labels\n",
        "\"include\": [other.yaml]\n"
      })
  void aProjectWithUncertainInputsIsResolvedEachTime(String line) throws Exception {
    var _ = write("compose.yaml", PROJECT + line);
    var _ = compose(1).config();

    var _ = compose(1).recalledConfig();

    assertThat(calls()).isEqualTo(2);
    assertThat(compose(1).ignoresEngineVariables()).isFalse();
  }

  private Compose compose(long epoch) {
    Path file = folder.resolve("compose.yaml");
    return new Compose(
            new ProgramRunner(),
            Declaration.parse("live", "compose=" + file),
            ComposeProgram.PLUGIN,
            List.of(file),
            List.of(file),
            Optional.empty(),
            new EngineEnvironment(epoch, true).variables("10.77.0.1", "4000"))
        .setting(Map.of("PATH", folder + ":" + System.getenv("PATH")));
  }

  private int calls() throws IOException {
    return Files.readAllLines(folder.resolve("calls")).size();
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }
}
