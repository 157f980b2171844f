package io.understudy.node.core.positions;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.holdings.Execution;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The fills of a holding that the books or IBKR's position may contain: all before some second, and
 * any of that second. IBKR's times are whole seconds, and its ids do not ascend within one.
 *
 * @param places one bit for each fill of the holding's list
 */
record Cut(BigInteger places, BigDecimal sum) {
  /** Beyond so many cuts, the further fills of a second only follow as they are listed. */
  private static final int CUTS_MAX = 8_192;

  /** Each second still gets enough for six fills in any order. */
  private static final int PER_SECOND_MIN = 64;

  static Cut first(int count, List<Execution> fills) {
    return new Cut(
        BigInteger.ONE.shiftLeft(count).subtract(BigInteger.ONE),
        fills.stream()
            .limit(count)
            .map(Execution::quantity)
            .reduce(BigDecimal.ZERO, BigDecimal::add));
  }

  /**
   * Those that contain the first {@code min} fills, and none after the first {@code max}: one for
   * each sum that a second can reach, and all that follow the list's order.
   */
  static ImmutableList<Cut> within(int min, int max, List<Execution> fills) {
    List<Cut> cuts = new ArrayList<>(List.of(first(min, fills)));
    Set<BigDecimal> sums = new TreeSet<>();
    int ofSecond = 0;
    for (int place = min; place < max; place++) {
      Execution fill = fills.get(place);
      int end = cuts.size();
      if (place == min || !fill.time().equals(fills.get(place - 1).time())) {
        ofSecond = end - 1;
        sums.clear();
        sums.add(cuts.getLast().sum);
      }
      boolean anyOrder = end < CUTS_MAX || end - ofSecond < PER_SECOND_MIN;
      for (int i = anyOrder ? ofSecond : end - 1; i < end; i++) {
        BigDecimal sum = cuts.get(i).sum.add(fill.quantity());
        if (sums.add(sum) || i == end - 1) {
          cuts.add(new Cut(cuts.get(i).places.setBit(place), sum));
        }
      }
    }
    return ImmutableList.copyOf(cuts);
  }

  /** So that a search need not try each pair of cuts. */
  static NavigableMap<BigDecimal, List<Cut>> bySum(List<Cut> cuts) {
    return cuts.stream().collect(groupingBy(Cut::sum, TreeMap::new, toList()));
  }

  int size() {
    return places.bitCount();
  }

  /** Whether one contains the other, as it does in any one order of the fills. */
  boolean inLineWith(Cut other) {
    return places.or(other.places).equals(places.max(other.places));
  }

  /** The fills that only one of the two contains. */
  ImmutableList<Execution> between(Cut other, List<Execution> fills) {
    return IntStream.range(0, fills.size())
        .filter(places.xor(other.places)::testBit)
        .mapToObj(fills::get)
        .collect(toImmutableList());
  }
}
