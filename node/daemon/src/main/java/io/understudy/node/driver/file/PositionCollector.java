package io.understudy.node.driver.file;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ExpectedRow;
import io.understudy.node.spi.ExpectedRows;
import io.understudy.node.spi.LastExecution;
import io.understudy.node.spi.PositionsReading;
import io.understudy.node.spi.WatchedSource;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the positions of one file.
 *
 * <p>A trading engine may write a line for each of its strategies: lines of one holding are added.
 * So are the lots of a Flex query. But a query may list a holding together with its lots, or for
 * several days, and IBKR's portfolio may be joined from the same page twice: these must not be
 * added.
 */
final class PositionCollector {
  /** All rows are in memory at once, and the daemon has little. */
  static final int ROWS_MAX = 100_000;

  /**
   * Attributes of a line in IBKR's reports; empty if the report does not have them.
   *
   * @param level the level of detail: a summary, or one of its lots
   * @param day the report's date
   */
  record Detail(String level, String day) {}

  private record Holding(String account, String instrument) {
    Holding(Position position) {
      this(position.account(), position.instrument());
    }
  }

  private record InModel(String account, String instrument, String model) {}

  private final Path file;
  private final ExpectedRows positions;
  private final Instant now;
  private final Set<String> remarks = new LinkedHashSet<>();
  private final List<Position> lots = new ArrayList<>();
  private final Set<Holding> summaries = new HashSet<>();
  private final Set<Holding> unlevelled = new HashSet<>();
  private final Map<InModel, Integer> inPortfolio = new HashMap<>();
  private final Map<String, String> days = new HashMap<>();
  private final LastExecution lastExecution = new LastExecution();
  private int rows;
  private Instant writtenAt;

  PositionCollector(Path file, ExpectedRows positions, Instant changedAt, Instant now) {
    this.file = file;
    this.positions = positions;
    this.writtenAt = changedAt;
    this.now = now;
  }

  /** Takes the time that the file itself names. The books cannot be newer than their file. */
  void writtenAt(Instant said) {
    if (said.isBefore(writtenAt)) {
      writtenAt = said;
    }
  }

  void lastExecution(String said) {
    lastExecution.add(said);
  }

  /**
   * Adds a line of a trading engine.
   *
   * @param place the position in the file, like "line 2"
   */
  void line(String place, ExpectedRow row) throws DriverException {
    positions.add(position(place, row));
  }

  /**
   * Adds a position of IBKR's portfolio endpoint.
   *
   * @param model the model portfolio that holds it
   */
  void portfolio(String place, ExpectedRow row, String model) throws DriverException {
    Position position = position(place, row);
    InModel holding = new InModel(position.account(), position.instrument(), model.strip());
    Integer before = noted(inPortfolio, holding, rows);
    if (before != null) {
      throw refused(
          place,
          "%s of %s is already position %d (expected: each page of the portfolio once)"
              .formatted(holding.instrument(), holding.account(), before));
    }
    positions.add(position);
  }

  /** Adds a line of a Flex query. */
  void report(String place, ExpectedRow row, Detail detail) throws DriverException {
    Position position = position(place, row);
    requireOneDay(place, position.account(), detail.day().strip());
    Holding holding = new Holding(position);
    switch (detail.level().strip().toUpperCase(Locale.ROOT)) {
      case "SUMMARY" -> {
        summaries.add(holding);
        positions.add(position);
      }
      case "LOT" -> lots.add(position);
      case "" -> {
        if (positions.whole() && !unlevelled.add(holding)) {
          remark(
              "added the lines of one holding as its lots (if the query has Summary and Lot, select LevelOfDetail)");
        }
        positions.add(position);
      }
      default ->
          throw refused(
              place,
              "'%s' is not a level of detail of positions (expected: a Flex query with the section Open Positions only)"
                  .formatted(ExpectedRow.shown(detail.level())));
    }
  }

  private void requireOneDay(String place, String account, String day) throws DriverException {
    String first = noted(days, account, day.intern());
    if (first != null && !first.equals(day)) {
      throw refused(
          place,
          "positions of %s, and others of %s above (expected: a Flex query without a breakout by day)"
              .formatted(ExpectedRow.shown(day), ExpectedRow.shown(first)));
    }
  }

  /**
   * Returns the key's previous value. New keys are not stored once the reading has no room for more
   * rows.
   */
  private <K, V> @Nullable V noted(Map<K, V> seen, K key, V value) {
    return positions.whole() ? seen.putIfAbsent(key, value) : seen.get(key);
  }

  private Position position(String place, ExpectedRow row) throws DriverException {
    rows++;
    if (rows > ROWS_MAX) {
      throw DriverException.permanentError(
          file + ": more than " + ROWS_MAX + " positions (expected: one line per position)");
    }
    row.remark().ifPresent(this::remark);
    return row.position(file + ", " + place, ExpectedRow.Values.SHOWN);
  }

  private DriverException refused(String place, String sentence) {
    return DriverException.permanentError(file + ", " + place + ": " + sentence);
  }

  /** Adds a remark for the file's author that is not an error. */
  void remark(String sentence) {
    remarks.add(sentence);
  }

  /** All positions; lots are included only if their sum is missing. */
  PositionsReading reading(String format, OptionalInt openOrders) {
    int before = lots.size();
    lots.removeIf(lot -> summaries.contains(new Holding(lot)));
    if (lots.size() < before) {
      remark("ignored lots whose total is also listed: " + (before - lots.size()));
    }
    lots.forEach(positions::add);
    Optional<Instant> time = Optional.of(writtenAt).filter(at -> WatchedSource.plausible(at, now));
    if (time.isEmpty()) {
      remark("ignored the time of the file, " + writtenAt + " (check the clock that set it)");
    }
    positions.remark().ifPresent(this::remark);
    lastExecution.remark().ifPresent(this::remark);
    return new PositionsReading(
        format,
        positions.kept(),
        openOrders,
        time,
        lastExecution.id(),
        ImmutableList.copyOf(remarks));
  }
}
