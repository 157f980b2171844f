package io.understudy.controller.output;

import io.understudy.controller.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Rows below a header. For programs each row is one line, and no column but the last one is empty.
 * On a screen that is too narrow, the columns that do not fit stand below the others, indented.
 */
public final class Table<T> {
  private static final String GAP = "  ";
  private static final String INDENT = "    ";
  private static final String EMPTY = "-";

  /** With less room than this the last column, which has sentences, stands below. */
  private static final int LAST_COLUMN_MIN = 40;

  private final List<T> entries;
  private final List<String> headers = new ArrayList<>();
  private final List<Function<T, Cell>> columns = new ArrayList<>();

  /** A table with a row for each entry. */
  public Table(List<T> entries) {
    this.entries = entries;
  }

  /** One field; numbers stand at the right. */
  record Cell(String text, Style style, boolean number) {
    Cell {
      text = Words.visible(text);
    }

    static Cell of(String text) {
      return new Cell(text, Style.PLAIN, false);
    }

    static Cell of(String text, Style style) {
      return new Cell(text, style, false);
    }

    private Cell filled() {
      return text.isEmpty() ? new Cell(EMPTY, Style.PLAIN, number) : this;
    }
  }

  public Table<T> text(String header, Function<T, String> text) {
    return text(header, text, _ -> Style.PLAIN);
  }

  public Table<T> text(String header, Function<T, String> text, Function<T, Style> style) {
    return column(header, entry -> Cell.of(text.apply(entry), style.apply(entry)));
  }

  /** Adds a column that is aligned to the right. */
  public Table<T> number(String header, Function<T, ?> number) {
    return column(
        header, entry -> new Cell(String.valueOf(number.apply(entry)), Style.PLAIN, true));
  }

  Table<T> column(String header, Function<T, Cell> cell) {
    headers.add(header);
    columns.add(cell);
    return this;
  }

  private List<Cell> row(T entry) {
    List<Cell> cells = new ArrayList<>();
    columns.forEach(column -> cells.add(column.apply(entry)));
    cells.subList(0, cells.size() - 1).replaceAll(Cell::filled);
    return cells;
  }

  void printUnlessEmpty(Canvas canvas) {
    if (!entries.isEmpty()) {
      print(canvas);
    }
  }

  public void print(Canvas canvas) {
    List<List<Cell>> rows = entries.stream().map(this::row).toList();
    int[] widths = widths(rows);
    List<Integer> begins = begins(widths, canvas.columns().orElse(Integer.MAX_VALUE));
    print(canvas, widths, begins, headerCells(rows));
    rows.forEach(row -> print(canvas, widths, begins, row));
  }

  private List<Cell> headerCells(List<List<Cell>> rows) {
    List<Cell> cells = new ArrayList<>();
    for (int column = 0; column < headers.size(); column++) {
      int index = column;
      boolean number = !rows.isEmpty() && rows.stream().allMatch(row -> row.get(index).number());
      cells.add(new Cell(headers.get(column), Style.DIM, number));
    }
    return cells;
  }

  private int[] widths(List<List<Cell>> rows) {
    int[] widths = new int[headers.size()];
    for (int column = 0; column < widths.length; column++) {
      widths[column] = Words.width(headers.get(column));
      for (List<Cell> row : rows) {
        widths[column] = Math.max(widths[column], Words.width(row.get(column).text()));
      }
    }
    return widths;
  }

  /** The first column of each line that a row takes, and behind them the number of columns. */
  private static List<Integer> begins(int[] widths, int screen) {
    List<Integer> begins = new ArrayList<>();
    begins.add(0);
    int used = widths[0];
    for (int column = 1; column < widths.length; column++) {
      boolean last = column == widths.length - 1;
      int wanted = last ? Math.min(widths[column], LAST_COLUMN_MIN) : widths[column];
      used += GAP.length() + wanted;
      if (used > screen) {
        begins.add(column);
        used = INDENT.length() + wanted;
      }
    }
    begins.add(widths.length);
    return begins;
  }

  private static void print(Canvas canvas, int[] widths, List<Integer> begins, List<Cell> row) {
    for (int line = 1; line < begins.size(); line++) {
      int end = begins.get(line) - 1;
      StringBuilder label = new StringBuilder(line == 1 ? "" : INDENT);
      for (int column = begins.get(line - 1); column < end; column++) {
        Cell cell = row.get(column);
        String padding = padding(cell, widths[column]);
        String text = canvas.paint(cell.style(), cell.text());
        label.append(cell.number() ? padding + text : text + padding).append(GAP);
      }
      Cell cell = row.get(end);
      label.append(cell.number() ? padding(cell, widths[end]) : "");
      canvas.println(label.toString(), canvas.paint(cell.style(), cell.text()));
    }
  }

  private static String padding(Cell cell, int width) {
    return " ".repeat(width - Words.width(cell.text()));
  }
}
