package io.understudy.node.supervisor.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.model.Declaration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ComposeInputsTest {
  @Test
  void aFileThatAVariableNamesCountsOnceTheDigestsListIt(@TempDir Path folder) throws IOException {
    Path compose =
        Files.writeString(
            folder.resolve("compose.yaml"),
            "include: [{path: '${STAGE}.yaml', env_file: '${STAGE}.env'}]");
    Path included = Files.createFile(folder.resolve("live.yaml"));
    Path variables = Files.createFile(folder.resolve("live.env"));
    Path code = Files.createFile(folder.resolve("main.py"));
    Files.write(
        folder.resolve("project.inputs"), List.of("" + included, "" + variables, "" + code));
    Declaration declared =
        Declaration.parse("live", "run=%s\ncompose=%s".formatted(folder, compose));

    assertThat(ComposeInputs.ofOwner(declared, List.of()))
        .containsExactly(compose, included, variables);
  }
}
