package io.understudy.node.driver.file;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ExpectedRow;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The first line of a table, which names its columns. Case matters only if two names differ in
 * nothing else.
 */
record TableHeader(Path file, long line, ImmutableList<String> names) {
  static final int NOWHERE = -1;

  /** Longer texts in a message are shortened, so that the remedy at its end remains. */
  private static final int SHOWN_MAX = 100;

  static TableHeader of(Path file, CsvTable.Row row) {
    return new TableHeader(
        file,
        row.line(),
        row.fields().stream()
            .map(CharMatcher.whitespace()::trimFrom)
            .collect(ImmutableList.toImmutableList()));
  }

  /** The index of the column, or {@link #NOWHERE}. */
  int find(String name) throws DriverException {
    int exact = names.indexOf(name);
    if (exact >= 0 && names.lastIndexOf(name) == exact) {
      return exact;
    }
    int[] alike =
        IntStream.range(0, names.size())
            .filter(index -> names.get(index).equalsIgnoreCase(name))
            .toArray();
    return switch (alike.length) {
      case 0 -> NOWHERE;
      case 1 -> alike[0];
      default -> throw refused("two columns '" + name + "'", "one of them");
    };
  }

  /** The index of the first column that has this name, or {@link #NOWHERE}. */
  int first(String wanted) {
    return Iterables.indexOf(names, wanted::equalsIgnoreCase);
  }

  /**
   * The index of the column.
   *
   * @param remedy for the message if it is missing
   */
  int require(String name, String remedy) throws DriverException {
    int index = find(name);
    if (index == NOWHERE) {
      throw refused("no column '" + name + "'", remedy);
    }
    return index;
  }

  /** Whether a name contains the word, which is in lower case. */
  boolean mentions(String word) {
    return names.stream().anyMatch(name -> name.toLowerCase(Locale.ROOT).contains(word));
  }

  DriverException refused(String verdict, String remedy) {
    return DriverException.permanentError(
        "%s, line %d: %s (found: %s; %s)"
            .formatted(
                file,
                line,
                verdict,
                ExpectedRow.shown(String.join(", ", names), SHOWN_MAX),
                remedy));
  }
}
