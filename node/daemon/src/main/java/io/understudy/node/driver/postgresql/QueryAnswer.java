package io.understudy.node.driver.postgresql;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.config.NearColumns;
import io.understudy.node.config.PositionsConfig.Columns;
import io.understudy.node.config.PositionsConfig.SymbolColumns;
import io.understudy.node.core.model.Sentence;
import io.understudy.node.spi.ContractColumns;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ExpectedRow;
import io.understudy.node.spi.ExpectedRows;
import io.understudy.node.spi.ExpectedSymbol;
import io.understudy.node.spi.LastExecution;
import io.understudy.node.spi.PositionsReading;
import io.understudy.node.spi.WatchedSource;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Turns the rows of the query into positions. Columns count from 1, and 0 is a missing one. */
final class QueryAnswer {
  static final int ROWS_MAX = 100_000;

  /** The driver would otherwise hold the whole answer in memory. */
  static final int ROWS_AT_ONCE = 5_000;

  private static final int NAMES_SHOWN_MAX = 100;
  private static final String WRITTEN_AT = "written_at";

  private final ResultSet answer;
  private final Columns columns;
  private final SqlErrors errors;
  private final List<String> names = new ArrayList<>();
  private final ImmutableSet.Builder<String> remarks = ImmutableSet.builder();

  QueryAnswer(ResultSet answer, Columns columns, SqlErrors errors) throws SQLException {
    this.answer = answer;
    this.columns = columns;
    this.errors = errors;
    ResultSetMetaData found = answer.getMetaData();
    for (int i = 1; i <= found.getColumnCount(); i++) {
      names.add(found.getColumnLabel(i));
    }
  }

  private record Places(
      ContractColumns contract,
      int account,
      int instrument,
      int instrumentClass,
      int quantity,
      int side,
      int symbol,
      int currency,
      int expiry,
      int strike,
      int right) {}

  /**
   * Reads all rows.
   *
   * @param deadline by {@link System#nanoTime}; the server's limit holds for each part of the
   *     answer
   */
  PositionsReading read(ExpectedRows rows, long deadline) throws SQLException, DriverException {
    Places places = places();
    int time = timeColumn();
    int executionColumn = NearColumns.find(names, LastExecution.COLUMN) + 1;
    remarks.addAll(NearColumns.remarks(names, columns, WRITTEN_AT));
    LastExecution lastExecution = new LastExecution();
    Optional<Instant> newest = Optional.empty();
    for (int number = 1; answer.next(); number++) {
      if (number > ROWS_MAX) {
        throw errors.permanent("the query returns more than " + ROWS_MAX + " rows (narrow it)");
      }
      if (number % ROWS_AT_ONCE == 0 && System.nanoTime() - deadline > 0) {
        throw errors.tooSlow();
      }
      ExpectedRow row = row(places);
      row.remark().ifPresent(remarks::add);
      rows.add(row.position(errors.at(number), ExpectedRow.Values.HIDDEN));
      lastExecution.add(text(executionColumn));
      OffsetDateTime at = time == 0 ? null : answer.getObject(time, OffsetDateTime.class);
      if (at != null && newest.map(at.toInstant()::isAfter).orElse(true)) {
        newest = Optional.of(at.toInstant());
      }
    }
    Optional<Instant> writtenAt = newest.filter(at -> WatchedSource.plausible(at, Instant.now()));
    if (!writtenAt.equals(newest)) {
      remarks.add(
          "ignored the column "
              + WRITTEN_AT
              + ", whose time cannot be right (check the clock that set it)");
    }
    rows.remark().ifPresent(remarks::add);
    lastExecution.remark().ifPresent(remarks::add);
    return new PositionsReading(
        "PostgreSQL",
        rows.kept(),
        OptionalInt.empty(),
        writtenAt,
        lastExecution.id(),
        remarks.build().asList());
  }

  private Places places() throws DriverException {
    SymbolColumns symbols = columns.symbols();
    for (String name : symbols.named()) {
      var _ = require(name);
    }
    boolean onlySymbols =
        columns.symbolsInInstrument()
            || (columns.conidsOptional()
                && find(columns.instrument()) == 0
                && find(symbols.symbol()) != 0);
    return new Places(
        new ContractColumns(names),
        require(columns.account()),
        onlySymbols ? 0 : require(columns.instrument()),
        require(columns.instrumentClass()),
        require(columns.quantity()),
        columns.side().isPresent() ? require(columns.side().get()) : find(Columns.USUAL_SIDE),
        find(symbols.symbol()),
        find(symbols.currency()),
        find(symbols.expiry()),
        find(symbols.strike()),
        find(symbols.right()));
  }

  /** A time without its zone could be wrong by hours, and so explain the wrong fills. */
  private int timeColumn() throws SQLException {
    int column = NearColumns.find(names, WRITTEN_AT) + 1;
    if (column == 0 || answer.getMetaData().getColumnTypeName(column).equals("timestamptz")) {
      return column;
    }
    remarks.add("ignored the column " + WRITTEN_AT + " (expected: the type timestamptz)");
    return 0;
  }

  private ExpectedRow row(Places places) throws SQLException {
    String conid = text(places.instrument());
    String side = text(places.side());
    return new ExpectedRow(
        text(places.account()),
        conid,
        text(places.instrumentClass()),
        text(places.quantity()),
        columns.side().isPresent() || ExpectedRow.isLongOrShort(side) ? side : "",
        ExpectedRow.lacksConid(conid)
            ? described(
                places,
                new ExpectedSymbol(
                    text(places.symbol()),
                    text(places.currency()),
                    text(places.expiry()),
                    text(places.strike()),
                    text(places.right()),
                    ""))
            : described(places, ExpectedSymbol.ending(text(places.expiry()))));
  }

  private ExpectedSymbol described(Places places, ExpectedSymbol said) throws SQLException {
    String[] cells = new String[names.size()];
    for (int index : places.contract().indexes()) {
      cells[index] = text(index + 1);
    }
    return places.contract().complete(said, text(places.instrumentClass()), index -> cells[index]);
  }

  private int require(String name) throws DriverException {
    int column = find(name);
    if (column == 0) {
      throw errors.permanent(
          "the query returns no column '%s' (found: %s; positions.columns says which one to use)"
              .formatted(name, Sentence.cut(String.join(", ", names), NAMES_SHOWN_MAX)));
    }
    return column;
  }

  /** PostgreSQL converts unquoted names to lower case. */
  private int find(String name) {
    int exact = names.indexOf(name);
    for (int i = 0; exact < 0 && i < names.size(); i++) {
      if (names.get(i).equalsIgnoreCase(name)) {
        return i + 1;
      }
    }
    return exact + 1;
  }

  private String text(int column) throws SQLException {
    return column == 0 ? "" : Strings.nullToEmpty(answer.getString(column));
  }
}
