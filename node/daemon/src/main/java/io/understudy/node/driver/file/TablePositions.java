package io.understudy.node.driver.file;

import com.google.common.collect.ImmutableList;
import io.understudy.node.config.NearColumns;
import io.understudy.node.config.PositionsConfig.Columns;
import io.understudy.node.config.PositionsConfig.SymbolColumns;
import io.understudy.node.driver.file.CsvTable.Row;
import io.understudy.node.driver.file.PositionCollector.Detail;
import io.understudy.node.spi.ContractColumns;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ExpectedRow;
import io.understudy.node.spi.ExpectedSymbol;
import io.understudy.node.spi.LastExecution;
import io.understudy.node.spi.PositionsReading;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads positions from a table whose first line names the columns; other columns are ignored. Does
 * not return open orders.
 */
final class TablePositions {
  /** IBKR's names, used unless others are configured. */
  private static final Columns FLEX =
      new Columns("ClientAccountID", "Conid", "AssetClass", "Quantity");

  private static final String FLEX_REMEDY = "select it in the Flex query";
  private static final String COLUMNS_REMEDY = "positions.columns says which one to use";
  private static final String CONID_REMEDY =
      "name it in positions.columns, or use a Flex query with ClientAccountID, Conid, AssetClass,"
          + " Quantity";

  /** Either 1234 or 1.234 if decimals may have a comma. */
  private static final Pattern AMBIGUOUS = Pattern.compile("-?[1-9][0-9]{0,2}([.,][0-9]{3})+");

  private final Path file;
  private final Columns columns;
  private final PositionCollector holdings;
  private @Nullable SymbolPlaces symbolPlaces;

  TablePositions(Path file, Columns columns, PositionCollector holdings) {
    this.file = file;
    this.columns = columns;
    this.holdings = holdings;
  }

  /** The indexes of the columns that name an instrument without a conid; all are optional. */
  private record SymbolPlaces(int symbol, int currency, int expiry, int strike, int right) {}

  /** The indexes of the columns; the instrument and the last three are optional. */
  private record Places(
      boolean flexNames,
      ContractColumns contract,
      int expiry,
      int account,
      int instrument,
      int instrumentClass,
      int quantity,
      int side,
      int level,
      int day) {}

  PositionsReading read(FileText text) throws DriverException {
    CsvTable table = new CsvTable(file, text);
    Row first =
        table
            .next()
            .orElseThrow(() ->
                DriverException.permanentError(
                    file
                        + ": only empty cells (expected: a first line with the names of the"
                        + " columns)"));
    TableHeader header = TableHeader.of(file, first);
    boolean flex = header.find(FLEX.account()) != TableHeader.NOWHERE;
    Places places = places(header, flex);
    int lastExecution = NearColumns.find(header.names(), LastExecution.COLUMN);
    NearColumns.remarks(header.names(), columns).forEach(holdings::remark);
    for (Optional<Row> next = table.next(); next.isPresent(); next = table.next()) {
      Row row = next.get();
      // Combined tables, like a Flex query of several accounts, repeat it.
      if (!row.fields().equals(first.fields())) {
        requireWidth(row, first.fields().size());
        String place = "line " + row.line();
        ExpectedRow expected = row(header, row, places, place, table.separator() != ',');
        holdings.lastExecution(row.field(lastExecution));
        if (flex) {
          holdings.report(place, expected, detail(row, places));
        } else {
          holdings.line(place, expected);
        }
      }
    }
    return holdings.reading(flex ? "Flex query as CSV" : "CSV", OptionalInt.empty());
  }

  private Places places(TableHeader header, boolean flex) throws DriverException {
    // An engine may copy IBKR's column of the account into a table with the usual names.
    boolean flexNames =
        flex
            && columns.withoutSide().equals(Columns.DEFAULT)
            && header.find(columns.instrumentClass()) == TableHeader.NOWHERE;
    Columns used = flexNames ? FLEX : columns;
    String remedy = used.equals(FLEX) ? FLEX_REMEDY : COLUMNS_REMEDY;
    for (String name : columns.symbols().named()) {
      var _ = header.require(name, COLUMNS_REMEDY);
    }
    boolean onlySymbols = !flexNames && onlySymbols(header);
    if (!flex
        && !onlySymbols
        && header.find(used.instrument()) == TableHeader.NOWHERE
        && !header.mentions("conid")) {
      // This applies to exports of TWS and to activity statements.
      throw header.refused("no column with conids or symbols", CONID_REMEDY);
    }
    if (onlySymbols && header.mentions("conid")) {
      holdings.remark(
          "read the symbols, not the conids (name their column in positions.columns.instrument)");
    }
    return new Places(
        flexNames,
        new ContractColumns(header.names()),
        header.first(columns.symbols().expiry()),
        header.require(used.account(), remedy),
        onlySymbols ? TableHeader.NOWHERE : header.require(used.instrument(), remedy),
        header.require(used.instrumentClass(), remedy),
        header.require(used.quantity(), remedy),
        sideColumn(header),
        flex ? header.find("LevelOfDetail") : TableHeader.NOWHERE,
        flex ? header.find("ReportDate") : TableHeader.NOWHERE);
  }

  private boolean onlySymbols(TableHeader header) throws DriverException {
    return columns.symbolsInInstrument()
        || (columns.conidsOptional()
            && header.find(columns.instrument()) == TableHeader.NOWHERE
            && header.find(columns.symbols().symbol()) != TableHeader.NOWHERE);
  }

  /** Found only when a row needs them: a table of conids may have such names twice. */
  private SymbolPlaces symbolPlaces(TableHeader header) throws DriverException {
    if (symbolPlaces == null) {
      SymbolColumns names = columns.symbols();
      symbolPlaces =
          new SymbolPlaces(
              header.find(names.symbol()),
              header.find(names.currency()),
              header.find(names.expiry()),
              header.find(names.strike()),
              header.find(names.right()));
    }
    return symbolPlaces;
  }

  private int sideColumn(TableHeader header) throws DriverException {
    if (columns.side().isPresent()) {
      return header.require(columns.side().get(), COLUMNS_REMEDY);
    }
    if (Collections.frequency(header.names(), Columns.USUAL_SIDE) > 1) {
      holdings.remark("ignored the columns named side, because there are several");
      return TableHeader.NOWHERE;
    }
    return header.find(Columns.USUAL_SIDE);
  }

  private void requireWidth(Row row, int width) throws DriverException {
    ImmutableList<String> fields = row.fields();
    if (fields.size() < width
        || !fields.subList(width, fields.size()).stream().allMatch(String::isEmpty)) {
      throw DriverException.permanentError(
          "%s, line %d: %d fields (expected: %d)"
              .formatted(file, row.line(), fields.size(), width));
    }
  }

  private ExpectedRow row(
      TableHeader header, Row row, Places places, String place, boolean decimalCommas)
      throws DriverException {
    String quantity = row.field(places.quantity());
    String conid = row.field(places.instrument());
    return new ExpectedRow(
        row.field(places.account()),
        conid,
        row.field(places.instrumentClass()),
        decimalCommas ? withPoint(quantity, place) : quantity,
        side(row.field(places.side())),
        // The symbol of an option or future in a Flex query is not its underlying's.
        ExpectedRow.lacksConid(conid) && !places.flexNames()
            ? withPoints(
                described(row, places, symbol(row, symbolPlaces(header))), place, decimalCommas)
            : described(row, places, ExpectedSymbol.ending(row.field(places.expiry()))));
  }

  private static ExpectedSymbol symbol(Row row, SymbolPlaces places) {
    return new ExpectedSymbol(
        row.field(places.symbol()),
        row.field(places.currency()),
        row.field(places.expiry()),
        row.field(places.strike()),
        row.field(places.right()),
        "");
  }

  private static ExpectedSymbol described(Row row, Places places, ExpectedSymbol said) {
    return places.contract().complete(said, row.field(places.instrumentClass()), row::field);
  }

  private ExpectedSymbol withPoints(ExpectedSymbol said, String place, boolean decimalCommas)
      throws DriverException {
    return decimalCommas
        ? new ExpectedSymbol(
            said.symbol(),
            said.currency(),
            said.expiry(),
            withPoint(said.strike(), place),
            said.right(),
            withPoint(said.multiplier(), place))
        : said;
  }

  private String side(String word) {
    if (columns.side().isPresent() || word.isBlank() || ExpectedRow.isLongOrShort(word)) {
      return word;
    }
    holdings.remark(
        "ignored the column side where it says neither Long nor Short (if it gives the sign, name it in positions.columns.side)");
    return "";
  }

  private static Detail detail(Row row, Places places) {
    return new Detail(row.field(places.level()), row.field(places.day()));
  }

  /** Tables with semicolons or tabs may have decimal commas. */
  private String withPoint(String number, String place) throws DriverException {
    if (AMBIGUOUS.matcher(number.strip()).matches()) {
      throw DriverException.permanentError(
          "%s, %s: '%s' has a separator that could mark decimals or thousands (expected: commas between the columns, and a point before decimals)"
              .formatted(file, place, ExpectedRow.shown(number)));
    }
    return number.replace(',', '.');
  }
}
