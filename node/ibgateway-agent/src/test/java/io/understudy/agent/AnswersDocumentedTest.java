package io.understudy.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual lists every button that the node presses in a window of the agent's table. */
class AnswersDocumentedTest {
  private static final Path MANUAL = Path.of("../../docs/reference/ib-gateway-windows.md");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| (`[^|]+) \\|([^|]+)\\|$");
  private static final Pattern WINDOW = Pattern.compile("`([a-z-]+)`");
  private static final Pattern CAPTION = Pattern.compile("\"([^\"]+)\"");

  @Test
  void theManualAndTheAgentHaveTheSameAnswers() throws Exception {
    Map<String, List<String>> documented = new TreeMap<>();
    for (Matcher row = ROW.matcher(Files.readString(MANUAL)); row.find(); ) {
      List<String> captions =
          CAPTION.matcher(row.group(2)).results().map(it -> it.group(1)).toList();
      WINDOW.matcher(row.group(1)).results().forEach(it -> documented.put(it.group(1), captions));
    }
    Map<String, List<String>> coded = new TreeMap<>();
    for (WindowKind kind : WindowKind.values()) {
      List<String> captions =
          kind.answers().stream().flatMap(answer -> Arrays.stream(answer.captions)).toList();
      if (!captions.isEmpty()) {
        coded.put(kind.word(), captions);
      }
    }
    assertThat(documented).as(MANUAL.toString()).containsExactlyInAnyOrderEntriesOf(coded);
  }
}
