package io.understudy.controller;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

/** The commands and keys that import, preview, apply and the doctor advise do exist. */
final class PrintedAdviceTest {
  private static final List<String> SOURCES =
      List.of(
          "../bundle/src/main/java/io/understudy/bundle/foreign",
          "../bundle/src/main/java/io/understudy/bundle/doctor/check",
          "../../node/supervisor/src/main/java/io/understudy/node/supervisor/check",
          "src/main/java/io/understudy/controller/apply",
          "src/main/java/io/understudy/controller/verb/cluster");

  private static final Pattern CONTINUATION = Pattern.compile("\"\\s*\\+\\s*\"");
  private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"");
  private static final Pattern COMMAND = Pattern.compile("`(?:sudo )?understudy ([^`]+)`");
  private static final Pattern KEY =
      Pattern.compile(
          "(?<![\\w./-])(engine|external|ib-gateway|timings|ports|tunnel)\\.(?!(?:sh|conf)\\b)[a-z][a-z-]+");

  private static Set<String> found(Pattern pattern, int group) throws IOException {
    List<Path> files = new ArrayList<>();
    for (String folder : SOURCES) {
      try (Stream<Path> listed = Files.list(Path.of(folder))) {
        listed.forEach(files::add);
      }
    }
    Set<String> found = new TreeSet<>();
    for (Path file : files) {
      LITERAL
          .matcher(CONTINUATION.matcher(Files.readString(file)).replaceAll(""))
          .results()
          .flatMap(literal -> pattern.matcher(literal.group(1)).results())
          .forEach((MatchResult match) -> found.add(match.group(group)));
    }
    return found;
  }

  @Test
  void theCommandLineTakesEachCommand() throws IOException {
    Set<String> commands = found(COMMAND, 1);

    assertThat(commands).anyMatch(command -> command.startsWith("logout --gateway"));
    SoftAssertions.assertSoftly(all -> {
      for (String command : commands) {
        List<String> words = RunbookCommandsTest.words(command.replaceAll("%(\\d\\$)?s", "live"));
        all.assertThatCode(() -> RunbookCommandsTest.parse(words))
            .as("understudy %s", command)
            .doesNotThrowAnyException();
      }
    });
  }

  @Test
  void theClusterFileHasEachKey() throws IOException {
    JsonNode schema =
        new ObjectMapper()
            .readTree(
                Resources.toString(
                    Resources.getResource("io/understudy/bundle/cluster/cluster.schema.json"),
                    UTF_8));

    assertThat(found(KEY, 0))
        .contains("engine.units", "timings.login-timeout")
        .filteredOn(key -> !has(schema, key.split("\\.", 2)))
        .isEmpty();
  }

  private static boolean has(JsonNode schema, String[] key) {
    return schema.findValues(key[0]).stream()
        .anyMatch(section -> section.path("properties").has(key[1]));
  }
}
