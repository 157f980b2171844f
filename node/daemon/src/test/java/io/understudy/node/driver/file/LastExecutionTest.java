package io.understudy.node.driver.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.spi.PositionsReading;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that name the last execution of their books. */
final class LastExecutionTest {
  @TempDir private Path directory;

  private PositionsReading read(String text) throws Exception {
    return new PositionFile(directory.resolve("positions")).holds(text).read();
  }

  @ParameterizedTest
  @CsvSource({
    "a.1.01, a.1.01, a.1.01, 0",
    "'', a.1.01, a.1.01, 0",
    "'', '', '', 0",
    "a.1.01, a.2.01, '', 1",
    "2026-12-18 10:00, 2026-12-18 10:00, '', 1"
  })
  void theRowsOfATableMustAgree(String first, String second, String id, int notes)
      throws Exception {
    PositionsReading reading =
        read(
            "account,instrument,instrument_class,quantity,Last_Execution\nU1,1,STK,1,%s\nU1,2,STK,1,%s\n"
                .formatted(first, second));

    assertThat(reading.expected().lastExecution().orElse("")).isEqualTo(id);
    assertThat(reading.remarks()).hasSize(notes);
  }

  @ParameterizedTest
  @CsvSource({"'\"a.1.01\"', a.1.01, 0", "null, '', 0", "[1], '', 1"})
  void jsonNamesItBesideThePositions(String value, String id, int notes) throws Exception {
    PositionsReading reading = read("{\"positions\": [], \"lastExecution\": " + value + "}");

    assertThat(reading.expected().lastExecution().orElse("")).isEqualTo(id);
    assertThat(reading.remarks()).hasSize(notes);
  }
}
