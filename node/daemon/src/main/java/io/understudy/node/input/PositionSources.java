package io.understudy.node.input;

import io.understudy.node.config.PositionsConfig;
import io.understudy.node.config.PositionsConfig.Columns;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.UnusableInput;
import io.understudy.node.core.positions.BooksState;
import io.understudy.node.driver.file.FilePositionSource;
import io.understudy.node.driver.postgresql.PostgresqlPositionSource;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ExpectedRows;
import io.understudy.node.spi.PositionSource.Expected;
import io.understudy.node.spi.PositionsReading;
import io.understudy.node.spi.WatchedSource;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;

/** The files and databases in which trading engines say what they expect to hold. */
public final class PositionSources {
  private PositionSources() {}

  /** A source of the caller's own, which has not connected yet; empty where nothing is compared. */
  public static Optional<WatchedSource> of(PositionsConfig positions) {
    return positions.source() instanceof PositionsConfig.Postgresql database
        ? Optional.of(new PostgresqlPositionSource(database, positions.timeout()))
        : file(positions.source());
  }

  private static Optional<WatchedSource> file(PositionsConfig.Source source) {
    return switch (source) {
      case PositionsConfig.JsonFile file ->
          Optional.of(new FilePositionSource(file.path(), Columns.DEFAULT));
      case PositionsConfig.CsvFile file ->
          Optional.of(new FilePositionSource(file.path(), file.columns()));
      case PositionsConfig.Unchecked _, PositionsConfig.Postgresql _ -> Optional.empty();
    };
  }

  /** The columns of its file; empty where the positions come from elsewhere. */
  public static Optional<Columns> columns(PositionsConfig.Source source) {
    return switch (source) {
      case PositionsConfig.JsonFile _ -> Optional.of(Columns.DEFAULT);
      case PositionsConfig.CsvFile file -> Optional.of(file.columns());
      case PositionsConfig.Unchecked _, PositionsConfig.Postgresql _ -> Optional.empty();
    };
  }

  /**
   * The result of one try.
   *
   * @param books empty if it failed, or if the rows are too many to keep
   */
  record Tried(BooksState state, Optional<Expected> books, List<String> remarks) {
    static Tried failed(String sentence, boolean missing) {
      return new Tried(new BooksState.Unusable(sentence, missing), Optional.empty(), List.of());
    }
  }

  /** Reads the source once, with little memory. */
  static Tried tried(GatewayId gateway, WatchedSource source) {
    return tried(gateway, source, ExpectedRows.few());
  }

  private static Tried tried(GatewayId gateway, WatchedSource source, ExpectedRows rows) {
    try {
      PositionsReading reading = source.read(rows);
      Expected books = reading.expected();
      return new Tried(
          new BooksState.Read(rows.digest(books.openOrders()), books.writtenAt()),
          Optional.of(books).filter(_ -> rows.whole()),
          reading.remarks());
    } catch (DriverException e) {
      String key = source instanceof FilePositionSource ? "positions.path" : "positions";
      return Tried.failed(
          "gateways.%s.%s: %s".formatted(gateway, key, e.getMessage()),
          e.getCause() instanceof NoSuchFileException);
    }
  }

  /**
   * Reads the file of a gateway, if it has one, and reports why it cannot be used. A database is
   * not asked: a configuration is also checked before the tunnels are up.
   */
  static Optional<InputCheck.Finding> check(GatewayId gateway, PositionsConfig.Source source) {
    return file(source)
        .flatMap(file ->
            tried(gateway, file, ExpectedRows.all()).state() instanceof BooksState.Unusable failure
                ? Optional.of(
                    new InputCheck.Finding(
                        new UnusableInput(gateway, failure.sentence()), failure.missing()))
                : Optional.empty());
  }
}
