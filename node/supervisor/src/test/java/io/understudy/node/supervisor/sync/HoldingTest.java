package io.understudy.node.supervisor.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HoldingTest {
  private static final String WHOLE =
      """
      {"version": {"id": "1-a", "serial": 1, "name": "a", "commit": "", "ancestors": [], "contents":
        {"files": {}, "spares": {}, "processor": "x86_64", "images": {}, "tracked": []}}}
      """;

  @Test
  void aDamagedRecordIsNotTakenForAMissingOne(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("holding.json");
    assertThat(Holding.read(file)).isEmpty();
    assertThat(Holding.read(Files.writeString(file, WHOLE))).isPresent();

    for (String text :
        List.of(
            "",
            "\0\0\0",
            "{}",
            WHOLE.substring(0, 50),
            WHOLE.replace("contents", "other"),
            WHOLE.replace("files", "other"))) {
      Files.writeString(file, text);
      assertThatThrownBy(() -> Holding.read(file), "%s", text)
          .hasMessageStartingWith(file + " is damaged");
    }
  }
}
