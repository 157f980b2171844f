package io.understudy.bundle.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.settings.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The expected values are those of the real compose; record-compose-answers.sh records them. */
final class ComposeAnswersTest {
  private static final Path ANSWERS =
      Path.of("src/test/resources/io/understudy/bundle/foreign/compose-answers.jsonl");

  @Test
  void aServiceReceivesWhatComposeGivesIt(@TempDir Path root) throws Exception {
    ObjectMapper json = new ObjectMapper();
    List<String> lines = Files.readAllLines(ANSWERS);
    List<String> wrong = new ArrayList<>();
    int certain = 0;
    for (int i = 1; i < lines.size(); i++) {
      JsonNode recorded = json.readTree(lines.get(i));
      Optional<Setup> setup = read(root.resolve("line" + (i + 1)), recorded.get("files"));
      if (!agrees(setup, recorded.get("answer"))) {
        wrong.add(lines.get(i));
      }
      certain += setup.filter(ComposeAnswersTest::isCertain).isPresent() ? 1 : 0;
    }

    assertThat(wrong).as(lines.getFirst()).isEmpty();
    assertThat(certain).as("cases without a doubt or a refusal").isGreaterThanOrEqualTo(110);
  }

  /** Empty if import refuses the files. */
  private static Optional<Setup> read(Path folder, JsonNode files) throws IOException {
    var _ = Files.createDirectory(folder);
    for (Map.Entry<String, JsonNode> file : files.properties()) {
      var _ = Files.writeString(folder.resolve(file.getKey()), file.getValue().asText());
    }
    Path compose = folder.resolve(files.has("compose.yml") ? "compose.yml" : "docker-compose.yml");
    try {
      return Optional.of(SettingsReader.of(List.of(compose), Map.of()).read());
    } catch (ConfigException _) {
      return Optional.empty();
    }
  }

  private static boolean isCertain(Setup setup) {
    return setup.settings().values().values().stream().allMatch(each -> each.value().isCertain());
  }

  private static boolean agrees(Optional<Setup> setup, JsonNode answer) {
    if (answer.isNull() || setup.isEmpty()) {
      return answer.isNull() && setup.filter(ComposeAnswersTest::isCertain).isEmpty();
    }
    Map<String, String> expected = texts(answer.get("environment"));
    Map<String, String> received = new TreeMap<>();
    for (Setting setting : setup.get().settings().values().values()) {
      if (setting.value().doubt() == Value.Doubt.NUMBER) {
        // Import takes no such value, which is right only if compose changes it.
        if (setting.text().equals(expected.remove(setting.name()))) {
          return false;
        }
      } else if (!setting.needsShell() || expected.containsKey(setting.name())) {
        received.put(setting.name(), setting.text());
      }
    }
    Map<String, String> ports = new TreeMap<>();
    setup
        .get()
        .container()
        .orElseThrow()
        .ports()
        .forEach((inside, host) -> ports.put(inside.toString(), host.text()));
    return received.equals(expected) && ports.equals(texts(answer.get("ports")));
  }

  private static Map<String, String> texts(JsonNode object) {
    Map<String, String> texts = new TreeMap<>();
    object.properties().forEach(entry -> texts.put(entry.getKey(), entry.getValue().asText()));
    return texts;
  }
}
