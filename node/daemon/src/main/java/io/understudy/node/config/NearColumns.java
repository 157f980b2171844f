package io.understudy.node.config;

import com.google.common.collect.ImmutableList;
import io.understudy.node.spi.ContractColumns;
import io.understudy.node.spi.ExpectedRow;
import io.understudy.node.spi.LastExecution;
import io.understudy.settings.Nearest;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the columns of the books whose names nearly match those of optional ones. */
public final class NearColumns {
  /** Not the short names, which many other words resemble. */
  private static final ImmutableList<String> OPTIONAL =
      ImmutableList.of(LastExecution.COLUMN, "currency", "expiry", "strike", "multiplier");

  private NearColumns() {}

  /** The index of the first column of that name, whatever its case and punctuation; else -1. */
  public static int find(List<String> names, String wanted) {
    return names.stream().map(NearColumns::plain).toList().indexOf(plain(wanted));
  }

  /**
   * A remark for each optional column that is missing while an unread one resembles it. That one
   * may mean something else, so it stays unread.
   *
   * @param further optional columns that only this source has
   */
  public static List<String> remarks(
      List<String> names, PositionsConfig.Columns columns, String... further) {
    List<Integer> read = new ContractColumns(names).indexes();
    List<String> unread =
        IntStream.range(0, names.size())
            .filter(i -> !read.contains(i))
            .mapToObj(names::get)
            .filter(name -> find(columns.symbols().named(), name) < 0)
            .map(ExpectedRow::shown)
            .toList();
    return Stream.concat(OPTIONAL.stream(), Stream.of(further))
        .filter(wanted -> find(names, wanted) < 0)
        .flatMap(wanted ->
            unread.stream()
                .filter(name -> resembles(plain(name), wanted))
                .limit(1)
                .map(name ->
                    "ignored the column '%s' (if it means %s, call it so)".formatted(name, wanted)))
        .toList();
  }

  private static boolean resembles(String name, String wanted) {
    return Nearest.to(name, List.of(plain(wanted))).isPresent()
        || (wanted.equals(LastExecution.COLUMN)
            && name.matches("(last|latest|ib)?exec(ution)?(id)?"));
  }

  private static String plain(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[ _./-]", "");
  }
}
