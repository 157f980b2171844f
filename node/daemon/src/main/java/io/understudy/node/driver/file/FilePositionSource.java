package io.understudy.node.driver.file;

import io.understudy.node.config.PositionsConfig.Columns;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ExpectedRows;
import io.understudy.node.spi.PositionsReading;
import io.understudy.node.spi.WatchedSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Reads expected positions from a file at each call. Its first character distinguishes JSON, XML
 * and tables.
 *
 * <p>The engine should replace the file by renaming a new one. A file that is incomplete and has
 * just changed may still be being written: it is read again until it is complete or no longer
 * changes.
 */
public final class FilePositionSource implements WatchedSource {
  /** A program that is writing does not pause for this long. */
  private static final Duration REST = Duration.ofSeconds(1);

  private static final Duration REREAD_EVERY = Duration.ofMillis(100);

  /** Some engines write continuously, and without a final line end. */
  private static final int READS_MAX = 20;

  /** Waits between two reads. */
  interface Pause {
    void of(Duration length) throws InterruptedException;
  }

  private final Path file;
  private final Columns columns;
  private final InstantSource clock;
  private final Pause pause;

  /**
   * @param columns of a table
   */
  public FilePositionSource(Path file, Columns columns) {
    this(file, columns, InstantSource.system(), Thread::sleep);
  }

  FilePositionSource(Path file, Columns columns, InstantSource clock, Pause pause) {
    this.file = file;
    this.columns = columns;
    this.clock = clock;
    this.pause = pause;
  }

  @Override
  public PositionsReading read(ExpectedRows rows) throws DriverException {
    FileText text = text();
    PositionCollector holdings =
        new PositionCollector(file, rows, text.changedAt(), clock.instant());
    return switch (text.first()) {
      case '[', '{' -> new JsonPositions(file, text, holdings).read();
      case '<' -> new FlexXml(file, holdings).read(text);
      case '\0' ->
          throw DriverException.permanentError(
              file + ": empty (expected: a first line with the names of the columns, or JSON)");
      default -> new TablePositions(file, columns, holdings).read(text);
    };
  }

  @Override
  public Optional<String> stamp() {
    try {
      return Optional.of(FileText.stamp(file) + " " + Files.isReadable(file));
    } catch (IOException e) {
      return Optional.of(e.getClass().getName());
    }
  }

  private FileText text() throws DriverException {
    FileText text = FileText.read(file);
    for (int read = 1; read < READS_MAX && !text.ends() && changedJustNow(text); read++) {
      await();
      text = FileText.read(file);
    }
    return text;
  }

  private boolean changedJustNow(FileText text) {
    Instant now = clock.instant();
    return Duration.between(text.changedAt(), now).compareTo(REST) < 0;
  }

  private void await() throws DriverException {
    try {
      pause.of(REREAD_EVERY);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw DriverException.transientError(file + ": reading was interrupted", e);
    }
  }
}
