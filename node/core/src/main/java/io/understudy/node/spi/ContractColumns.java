package io.understudy.node.spi;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.InstrumentClasses;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The columns that describe a future or option under the names of the TWS API, the Web API, Flex
 * queries and their libraries. Case and punctuation do not matter.
 */
public final class ContractColumns {
  private enum Part {
    EXPIRY(
        "(contract)?(lasttrad(e|ing)(date|day)(orcontractmonth)?|(expiry|expiration|maturity)(date)?)|expdate"),
    MONTH("contractmonth"),
    STRIKE("(contract)?strike(price)?"),
    RIGHT("(contract|option)?right|put(or)?call|call(or)?put|option(type|kind)"),
    MULTIPLIER("(contract)?multiplier");

    private final Pattern names;

    Part(String names) {
      this.names = Pattern.compile(names, Pattern.CASE_INSENSITIVE);
    }

    boolean isCalled(String name) {
      return names.matcher(PUNCTUATION.matcher(name).replaceAll("")).matches();
    }
  }

  private static final Pattern PUNCTUATION = Pattern.compile("[ _./-]");

  private final ImmutableListMultimap<Part, Integer> places;

  public ContractColumns(List<String> names) {
    ImmutableListMultimap.Builder<Part, Integer> found = ImmutableListMultimap.builder();
    for (Part part : Part.values()) {
      IntStream.range(0, names.size())
          .filter(i -> part.isCalled(names.get(i)))
          .forEach(i -> found.put(part, i));
    }
    places = found.build();
  }

  /** The indexes of all such columns. */
  public ImmutableList<Integer> indexes() {
    return places.values().asList();
  }

  /**
   * Fills in what a row leaves open. Beside a stock, such a column may mean something else.
   *
   * @param cell the row's text by the index of its column
   */
  public ExpectedSymbol complete(
      ExpectedSymbol said, String instrumentClass, IntFunction<String> cell) {
    String kind = InstrumentClasses.spelled(ExpectedRow.trimmed(instrumentClass));
    if (!kind.isEmpty() && !Instrument.isDerivative(kind)) {
      return said;
    }
    return new ExpectedSymbol(
        said.symbol(),
        said.currency(),
        or(or(said.expiry(), Part.EXPIRY, cell), Part.MONTH, cell),
        or(said.strike(), Part.STRIKE, cell),
        or(said.right(), Part.RIGHT, cell),
        or(said.multiplier(), Part.MULTIPLIER, cell));
  }

  private String or(String said, Part part, IntFunction<String> cell) {
    return Stream.concat(Stream.of(said), places.get(part).stream().map(cell::apply))
        .filter(text -> !text.isBlank())
        .findFirst()
        .orElse("");
  }
}
