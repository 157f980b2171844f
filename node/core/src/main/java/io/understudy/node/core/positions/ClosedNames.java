package io.understudy.node.core.positions;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static com.google.common.collect.ImmutableMap.toImmutableMap;
import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.holdings.InstrumentName;
import io.understudy.node.core.holdings.Position;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The contracts of rows that name a symbol, and whose position a fill has closed. An allowance goes
 * by the conid, which {@link Symbols} finds only while IBKR lists that fill.
 *
 * @param conids by account and name in the books
 */
@Immutable
public record ClosedNames(ImmutableMap<String, String> conids) {
  public static final ClosedNames NONE = new ClosedNames(ImmutableMap.of());

  private static final int REMEMBERED_MAX = 1_000;

  /**
   * The names that these allowances need.
   *
   * @param written the rows as the books have them
   * @param rows the same ones, by conid where that was found
   */
  public static ClosedNames of(
      ImmutableList<Position> written,
      ImmutableList<Position> rows,
      ImmutableList<Allowance> allowances) {
    return needed(
        IntStream.range(0, written.size())
            .filter(i -> !written.get(i).instrument().equals(rows.get(i).instrument()))
            .mapToObj(i -> Map.entry(key(written.get(i)), rows.get(i).instrument())),
        allowances);
  }

  /** A name ends with its allowance. */
  ClosedNames keptFor(ImmutableList<Allowance> allowances) {
    return needed(conids.entrySet().stream(), allowances);
  }

  ClosedNames and(ClosedNames newer) {
    return bounded(Stream.concat(newer.conids.entrySet().stream(), conids.entrySet().stream()));
  }

  /** Gives a conid to the rows for which IBKR's lists had none. */
  public ImmutableList<Position> resolve(ImmutableList<Position> rows) {
    return conids.isEmpty() ? rows : rows.stream().map(this::resolve).collect(toImmutableList());
  }

  /** The row keeps what its name says, such as its expiry. */
  private Position resolve(Position row) {
    String conid = conids.get(key(row));
    return conid == null
        ? row
        : new Position(
            row.account(),
            conid,
            row.instrumentClass(),
            row.quantity(),
            InstrumentName.read(row.instrument()).orElse(row.description()));
  }

  private static String key(Position row) {
    return row.account() + " " + row.instrument();
  }

  private static ClosedNames needed(
      Stream<Map.Entry<String, String>> names, ImmutableList<Allowance> allowances) {
    ImmutableSet<String> closed =
        allowances.stream()
            .filter(one -> one.allows() && one.expected().add(one.difference()).signum() == 0)
            .map(Allowance::instrument)
            .collect(toImmutableSet());
    return bounded(names.filter(name -> closed.contains(name.getValue())));
  }

  private static ClosedNames bounded(Stream<Map.Entry<String, String>> names) {
    return new ClosedNames(
        names
            .distinct()
            .limit(REMEMBERED_MAX)
            .collect(toImmutableMap(Map.Entry::getKey, Map.Entry::getValue, (first, _) -> first)));
  }
}
