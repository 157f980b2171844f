package io.understudy.node.driver.file;

import com.google.common.collect.ImmutableList;
import io.understudy.node.config.PositionsConfig.Columns;
import io.understudy.node.driver.file.CsvTable.Row;
import io.understudy.node.driver.file.Holdings.Detail;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ExpectedRow;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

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
  private final Holdings holdings;

  TablePositions(Path file, Columns columns) {
    this.file = file;
    this.columns = columns;
    this.holdings = new Holdings(file);
  }

  /** The indexes of the columns; the last three are optional. */
  private record Places(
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
                        + ": empty cells alone (expected: a first line with the names of the"
                        + " columns)"));
    TableHeader header = TableHeader.of(file, first);
    boolean flex = header.find(FLEX.account()) != TableHeader.NOWHERE;
    Places places = places(header, flex);
    for (Optional<Row> next = table.next(); next.isPresent(); next = table.next()) {
      Row row = next.get();
      // Combined tables, like a Flex query of several accounts, repeat it.
      if (!row.fields().equals(first.fields())) {
        requireWidth(row, first.fields().size());
        String place = "line " + row.line();
        ExpectedRow expected = row(row, places, place, table.separator() != ',');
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
    if (!flex
        && header.find(used.instrument()) == TableHeader.NOWHERE
        && !header.mentions("conid")) {
      // This applies to exports of TWS and to activity statements.
      throw header.refused("no column with conids", CONID_REMEDY);
    }
    return new Places(
        header.require(used.account(), remedy),
        header.require(used.instrument(), remedy),
        header.require(used.instrumentClass(), remedy),
        header.require(used.quantity(), remedy),
        sideColumn(header),
        flex ? header.find("LevelOfDetail") : TableHeader.NOWHERE,
        flex ? header.find("ReportDate") : TableHeader.NOWHERE);
  }

  private int sideColumn(TableHeader header) throws DriverException {
    if (columns.side().isPresent()) {
      return header.require(columns.side().get(), COLUMNS_REMEDY);
    }
    if (Collections.frequency(header.names(), Columns.USUAL_SIDE) > 1) {
      holdings.remark("ignored the columns side, because there are several");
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

  private ExpectedRow row(Row row, Places places, String place, boolean decimalCommas)
      throws DriverException {
    String quantity = row.field(places.quantity());
    return new ExpectedRow(
        row.field(places.account()),
        row.field(places.instrument()),
        row.field(places.instrumentClass()),
        decimalCommas ? withPoint(quantity, place) : quantity,
        side(row.field(places.side())));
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
  private String withPoint(String quantity, String place) throws DriverException {
    if (AMBIGUOUS.matcher(quantity.strip()).matches()) {
      throw DriverException.permanentError(
          "%s, %s: '%s' may have decimals or thousands (expected: commas between the columns, and a point before decimals)"
              .formatted(file, place, ExpectedRow.shown(quantity)));
    }
    return quantity.replace(',', '.');
  }
}
