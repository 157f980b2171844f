package io.understudy.node.driver.file;

import static io.understudy.node.driver.file.PositionFile.position;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.node.config.PositionsConfig.Columns;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ExpectedRows;
import io.understudy.node.spi.PositionsReading;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that are missing, unreadable, or still being written. */
final class FilePositionSourceTest {
  private static final String HEADER = "account,instrument,instrument_class,quantity\n";

  @TempDir private Path directory;
  private Path path;
  private PositionFile file;

  /** The clock of a test, in which an engine writes while the reader waits. */
  private Instant now = Instant.parse("2026-12-17T21:00:00Z");

  private final Queue<String> written = new ArrayDeque<>();
  private int pauses;

  @BeforeEach
  void name() {
    path = directory.resolve("positions");
    file = new PositionFile(path);
  }

  private void write(String text) throws Exception {
    Files.writeString(path, text);
    Files.setLastModifiedTime(path, FileTime.from(now));
  }

  private PositionsReading readWhileWritten() throws DriverException {
    return new FilePositionSource(path, Columns.DEFAULT, () -> now, this::pause)
        .read(ExpectedRows.all());
  }

  @Test
  void theBooksAreAsOldAsTheirFileUnlessThatIsFromTheFuture() throws Exception {
    write(HEADER);
    assertThat(readWhileWritten().expected().writtenAt()).contains(now);

    now = now.minus(Duration.ofHours(1));
    assertThat(readWhileWritten().writtenAt()).isEmpty();
    assertThat(readWhileWritten().remarks()).singleElement().asString().contains("check the clock");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"2026-12-17T20:00:00Z\"",
        "\"2026-12-17 15:00:00.000000-05:00\"",
        "\"2026-12-17T21:00:00+0100\"",
        "\"2026-12-17 20:00:00+00\"",
        "1797537600.25",
        "1797537600000"
      })
  void jsonMaySayAnEarlierTime(String time) throws Exception {
    write("{\"positions\": [], \"writtenAt\": " + time + "}");

    assertThat(readWhileWritten().writtenAt()).contains(Instant.parse("2026-12-17T20:00:00Z"));
  }

  @Test
  void butNoLaterOneAndNoneWithoutItsZone() throws Exception {
    write("{\"writtenAt\": \"2026-12-17T22:00:00Z\", \"positions\": []}");
    assertThat(readWhileWritten().writtenAt()).contains(now);

    assertThat(file.holds("{\"writtenAt\": \"2026-12-17T20:00:00\", \"positions\": []}").refusal())
        .startsWith(", writtenAt: '2026-12-17T20:00:00' is not a time with its zone");
  }

  private void pause(Duration length) {
    pauses++;
    now = now.plus(length);
    if (!written.isEmpty()) {
      try {
        write(written.remove());
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", HEADER + "U1,1,STK,12", "[{\"account\": \"U1\", \"instr", "<FlexQ"})
  void aFileThatIsBeingWrittenIsReadAgain(String half) throws Exception {
    write(half);
    written.add(half);
    written.add(HEADER + "U1,1,STK,1200\n");

    assertThat(readWhileWritten().positions()).containsExactly(position("U1", "1", "STK", "1200"));
    assertThat(pauses).isEqualTo(2);
  }

  @Test
  void aFileWithoutALastLineEndIsReadWhenItIsLeftAlone() throws Exception {
    write(HEADER + "U1,1,STK,12");

    assertThat(readWhileWritten().positions()).containsExactly(position("U1", "1", "STK", "12"));
    assertThat(pauses).isEqualTo(10);

    now = now.plusSeconds(60);
    assertThat(readWhileWritten().positions()).hasSize(1);
    assertThat(pauses).as("an old file is read at once").isEqualTo(10);
  }

  @Test
  void anEngineThatWritesWithoutAPauseIsReadAllTheSame() throws Exception {
    write(HEADER + "U1,1,STK,1");
    for (int quantity = 2; quantity < 100; quantity++) {
      written.add(HEADER + "U1,1,STK," + quantity);
    }

    assertThat(readWhileWritten().positions()).hasSize(1);
    assertThat(pauses).isLessThan(30);
  }

  @Test
  void aMissingFileMayComeLater() {
    assertThatThrownBy(file::read)
        .isInstanceOfSatisfying(
            DriverException.class,
            e -> assertThat(e.kind()).isEqualTo(DriverException.Kind.TRANSIENT))
        .hasMessageContaining("no such file (the trading engine writes it");
  }

  @Test
  void whatIsNoFileIsNotRead() throws Exception {
    Files.createDirectory(path);

    assertThat(file.refusal()).contains("not a regular file");
  }

  @Test
  void aHugeFileIsNotRead() throws Exception {
    try (RandomAccessFile huge = new RandomAccessFile(path.toFile(), "rw")) {
      huge.setLength(FileText.BYTES_MAX + 1);
    }

    assertThat(file.refusal()).contains("larger than 8 MiB");
  }

  @Test
  void anEmptyFileSaysNothing() throws Exception {
    assertThat(file.holds(" \n").refusal()).startsWith(": empty (expected: ");
    assertThat(file.holds(",,,\n\"\",\n").refusal()).startsWith(": only empty cells");
  }

  @Test
  void theEncodingIsNamedWhereItIsWrong() throws Exception {
    assertThat(file.holds(HEADER, StandardCharsets.UTF_16LE).refusal())
        .contains("like UTF-16 without a byte order mark (save it as UTF-8)");
  }

  @Test
  void aCodePageDoesNoHarmInAColumnThatNobodyReads() throws Exception {
    String text = "account,instrument,instrument_class,quantity,name\nU1,1,STK,1,Münchener Rück\n";

    assertThat(file.holds(text, StandardCharsets.ISO_8859_1).read().positions()).hasSize(1);
    assertThat(file.holds(text.replace("STK", "ÄKT"), StandardCharsets.ISO_8859_1).refusal())
        .startsWith(", line 2: ");
  }
}
