package io.understudy.node.supervisor.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.model.Json;
import io.understudy.node.supervisor.model.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EnvReadersTest {
  @TempDir private Path folder;

  private List<String> readersWith(String service) {
    String json =
        "{'services': {'bot': %s, 'db': {}}, 'secrets': {'all': {'file': '@/.env'}}}"
            .formatted(service)
            .replace('\'', '"')
            .replace("@", folder.toString());
    return new EnvReaders(folder).in(new Project(Json.parse(json).orElseThrow(), "engine", true));
  }

  @Test
  void aMountOfTheFileOrOfAFolderAboveItCounts() {
    String mount = "{'volumes': [{'type': 'bind', 'source': '%s', 'target': '/a'}]}";

    assertThat(readersWith(mount.formatted("@/.env"))).containsExactly("bot mounts .env");
    assertThat(readersWith(mount.formatted("@"))).containsExactly("bot mounts .env");
    assertThat(readersWith("{'secrets': [{'source': 'all'}]}")).containsExactly("bot mounts .env");
    assertThat(readersWith(mount.formatted("@/src"))).isEmpty();
  }

  @Test
  void aBuildCountsOnlyIfItCopiesTheFile() throws IOException {
    String build = "{'build': {'context': '@'}}";

    Files.writeString(folder.resolve("Dockerfile"), "FROM a\nCOPY src /app\n");
    assertThat(readersWith(build)).isEmpty();

    Files.writeString(folder.resolve("Dockerfile"), "FROM a\nCOPY . /app\n");
    assertThat(readersWith(build)).containsExactly("the build of bot takes .env");
    assertThat(readersWith("{'build': {'context': '@/src'}}")).isEmpty();

    Files.writeString(folder.resolve(".dockerignore"), ".env\n");
    assertThat(readersWith(build)).isEmpty();
  }
}
