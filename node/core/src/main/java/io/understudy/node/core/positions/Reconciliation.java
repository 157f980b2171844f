package io.understudy.node.core.positions;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.hash.Hashing;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.InstrumentName;
import io.understudy.node.core.holdings.Position;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The comparison of what the trading engine expects with what the broker holds. Exact decimal
 * arithmetic; accounts never offset each other; lines of the same holding add up; a holding that
 * only one side names is zero on the other.
 */
public final class Reconciliation {
  static final String OPEN_ORDERS = "open-orders";

  /**
   * Half of the eighth decimal. An engine that adds 0.1 and 0.2 in floating point expects
   * 0.30000000000000004, which must not keep the gate shut.
   */
  private static final BigDecimal ROUNDING_ERROR = new BigDecimal("5e-9");

  private static final int ID_DIGITS = 6;
  private static final int ID_NAME_MAX = 40;

  /** Where the name was cut, the digits alone must tell the instruments apart. */
  private static final int ID_DIGITS_OF_CUT = 16;

  private static final CharMatcher ID_LETTERS =
      CharMatcher.inRange('a', 'z')
          .or(CharMatcher.inRange('A', 'Z'))
          .or(CharMatcher.inRange('0', '9'))
          .or(CharMatcher.anyOf(".-"));

  private Reconciliation() {}

  /** What is compared: the holdings of one account in one instrument. */
  private record Key(String account, String instrument) implements Comparable<Key> {
    private static final Comparator<Key> ORDER =
        Comparator.comparing(Key::account).thenComparing(Key::instrument);

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }
  }

  /** Both sides of a holding. The instrument class is the broker's where both name one. */
  private record Sides(
      String instrumentClass, BigDecimal expected, BigDecimal actual, Instrument description) {
    static final Sides NONE = new Sides("", BigDecimal.ZERO, BigDecimal.ZERO, Instrument.UNKNOWN);

    Sides plusExpected(Position position) {
      return new Sides(
          instrumentClass.isEmpty() ? position.instrumentClass() : instrumentClass,
          sum(expected, position.quantity()),
          actual,
          description);
    }

    Sides plusActual(Position position) {
      return new Sides(
          position.instrumentClass().isEmpty() ? instrumentClass : position.instrumentClass(),
          expected,
          sum(actual, position.quantity()),
          position.description());
    }

    /** Most holdings have one line, whose number is then not copied. */
    private static BigDecimal sum(BigDecimal before, BigDecimal line) {
      return before.signum() == 0 ? line : before.add(line);
    }

    /** A Flex query counts bonds by their face value, and the TWS API in thousands of it. */
    boolean inFaceValue() {
      return (instrumentClass.equals("BOND") || instrumentClass.equals("BILL"))
          && expected.compareTo(actual.movePointRight(3)) == 0;
    }

    boolean nothing() {
      return expected.signum() == 0 && actual.signum() == 0;
    }
  }

  /**
   * Compares both sides.
   *
   * @param expectedOpenOrders empty where the engine does not say, or where open orders are not to
   *     be compared
   * @param accepted ids of discrepancies that an operator accepts: these are left out
   */
  public static Comparison compare(
      ImmutableList<Position> expected,
      OptionalInt expectedOpenOrders,
      ImmutableList<Position> actual,
      int openOrders,
      Tolerances tolerances,
      ImmutableCollection<String> accepted) {
    TreeMap<Key, Sides> holdings = new TreeMap<>();
    expected.forEach(position ->
        holdings.put(
            key(position),
            holdings.getOrDefault(key(position), Sides.NONE).plusExpected(position)));
    actual.forEach(position ->
        holdings.put(
            key(position), holdings.getOrDefault(key(position), Sides.NONE).plusActual(position)));
    holdings.values().removeIf(Sides::nothing);

    ImmutableSet<String> acceptedIds = ImmutableSet.copyOf(accepted);
    ImmutableList.Builder<Discrepancy> discrepancies = ImmutableList.builder();
    ImmutableList.Builder<Discrepancy> passing = ImmutableList.builder();
    Consumer<Discrepancy> sort =
        found -> (acceptedIds.contains(found.id()) ? passing : discrepancies).add(found);
    int compared = holdings.size();
    // Each holding makes room for its discrepancy.
    while (!holdings.isEmpty()) {
      Map.Entry<Key, Sides> holding = holdings.pollFirstEntry();
      discrepancy(holding.getKey(), holding.getValue(), tolerances).ifPresent(sort);
    }
    openOrdersDiscrepancy(expectedOpenOrders, openOrders).ifPresent(sort);
    ImmutableList<Discrepancy> all = discrepancies.build();
    return new Comparison(
        new ReconciliationReport(compared, all, openOrders, expectedOpenOrders.orElse(-1)),
        all,
        passing.build());
  }

  /** Whether a holding with this difference counts as expected. */
  static boolean agrees(BigDecimal difference, BigDecimal tolerance) {
    return difference.abs().subtract(tolerance).compareTo(ROUNDING_ERROR) < 0;
  }

  /** The values for the quantities that {@link #agrees agree} with this one. */
  static <T> Collection<T> agreeing(
      NavigableMap<BigDecimal, T> byQuantity, BigDecimal quantity, BigDecimal tolerance) {
    BigDecimal margin = tolerance.add(ROUNDING_ERROR);
    return byQuantity
        .subMap(quantity.subtract(margin), false, quantity.add(margin), false)
        .values();
  }

  private static Key key(Position position) {
    return new Key(position.account(), position.instrument());
  }

  private static Optional<Discrepancy> discrepancy(Key key, Sides sides, Tolerances tolerances) {
    BigDecimal tolerance = tolerances.of(sides.instrumentClass());
    if (agrees(sides.actual().subtract(sides.expected()), tolerance) || sides.inFaceValue()) {
      return Optional.empty();
    }
    BigDecimal expected = plain(sides.expected());
    BigDecimal actual = plain(sides.actual());
    return Optional.of(
        new Discrepancy(
            id(key.instrument(), key.account(), expected, actual),
            key.account(),
            key.instrument(),
            sides.instrumentClass(),
            expected,
            actual,
            tolerance,
            Optional.of(InstrumentName.brief(sides.description()))));
  }

  private static Optional<Discrepancy> openOrdersDiscrepancy(
      OptionalInt expectedOpenOrders, int openOrders) {
    if (expectedOpenOrders.isEmpty() || expectedOpenOrders.getAsInt() == openOrders) {
      return Optional.empty();
    }
    BigDecimal expected = BigDecimal.valueOf(expectedOpenOrders.getAsInt());
    BigDecimal actual = BigDecimal.valueOf(openOrders);
    return Optional.of(
        new Discrepancy(
            id(OPEN_ORDERS, "", expected, actual),
            "",
            OPEN_ORDERS,
            "",
            expected,
            actual,
            BigDecimal.ZERO));
  }

  /**
   * The name that an operator types: the instrument, and digits that change with account and
   * quantities, so that what was accepted once is not accepted when it grows. The account is only
   * part of the digest, because ids are logged and kept in the history.
   */
  private static String id(
      String instrument, String account, BigDecimal expected, BigDecimal actual) {
    String digest =
        Hashing.sha256()
            .hashString(
                String.join(
                    "|", account, instrument, expected.toPlainString(), actual.toPlainString()),
                StandardCharsets.UTF_8)
            .toString();
    String name = ID_LETTERS.negate().replaceFrom(instrument, '_');
    return name.length() <= ID_NAME_MAX
        ? name + "-" + digest.substring(0, ID_DIGITS)
        : name.substring(0, ID_NAME_MAX) + "-" + digest.substring(0, ID_DIGITS_OF_CUT);
  }

  /** Without trailing zeros and without an exponent. */
  private static BigDecimal plain(BigDecimal value) {
    BigDecimal stripped = value.stripTrailingZeros();
    return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
  }
}
