package io.understudy.node.driver.file;

import com.google.common.collect.ImmutableList;
import io.understudy.node.spi.DriverException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * The rows of a text table: fields separated by commas, semicolons or tabs, and quoted where
 * necessary. Skips lines that hold only separators, which spreadsheets leave behind.
 */
final class CsvTable {
  private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");

  private final Path file;
  private final char separator;
  private final EntryReader rows;
  private final CSVParser parser;
  private final Iterator<CSVRecord> records;

  /**
   * One row.
   *
   * @param line where it begins
   */
  record Row(long line, ImmutableList<String> fields) {
    /** Empty if there is no such column. */
    String field(int index) {
      return index < 0 ? "" : fields.get(index);
    }
  }

  CsvTable(Path file, FileText text) {
    this.file = file;
    this.separator = separator(text);
    this.rows = new EntryReader(text.open());
    CSVFormat format =
        CSVFormat.DEFAULT
            .builder()
            .setDelimiter(separator)
            .setIgnoreSurroundingSpaces(true)
            .setIgnoreEmptyLines(false)
            .get();
    try {
      parser = CSVParser.parse(rows, format);
    } catch (IOException e) {
      throw new UncheckedIOException("reading from memory", e);
    }
    records = parser.iterator();
  }

  /** The most frequent separator in the first line. */
  private static char separator(FileText text) {
    String names = QUOTED.matcher(firstLine(text)).replaceAll("");
    return ImmutableList.of(',', ';', '\t').stream()
        .max(Comparator.comparingLong(mark -> names.chars().filter(c -> c == mark).count()))
        .orElseThrow();
  }

  private static String firstLine(FileText text) {
    try (BufferedReader lines = new BufferedReader(new EntryReader(text.open()))) {
      return lines.lines().filter(line -> !line.isBlank()).findFirst().orElse("");
    } catch (IOException | UncheckedIOException _) {
      // Too long, which the reading of its row reports.
      return "";
    }
  }

  char separator() {
    return separator;
  }

  /** The next row that is not empty. */
  Optional<Row> next() throws DriverException {
    while (true) {
      long line = parser.getCurrentLineNumber() + 1;
      rows.beginEntry();
      try {
        if (!records.hasNext()) {
          return Optional.empty();
        }
        ImmutableList<String> fields = ImmutableList.copyOf(records.next());
        if (!fields.stream().allMatch(String::isBlank)) {
          return Optional.of(new Row(line, fields));
        }
      } catch (UncheckedIOException _) {
        if (rows.tooLong()) {
          throw DriverException.permanentError(
              "%s, line %d: a quoted field does not end, or the row is %s"
                  .formatted(file, line, EntryReader.TOO_LONG));
        }
        throw DriverException.permanentError(
            "%s, line %d: a quoted field does not end, or text follows it (expected: quotes at both ends, and \"\" for one within)"
                .formatted(file, line));
      }
    }
  }
}
