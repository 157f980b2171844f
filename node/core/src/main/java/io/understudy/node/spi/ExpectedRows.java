package io.understudy.node.spi;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.Hashing;
import io.understudy.node.core.holdings.InstrumentName;
import io.understudy.node.core.holdings.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Takes the positions of one reading of a source. */
public final class ExpectedRows {
  private static final int FEW = 2_000;

  private final int keptMax;
  private final List<Position> kept = new ArrayList<>();
  private int count;
  private int partial;
  private long digest;

  private ExpectedRows(int keptMax) {
    this.keptMax = keptMax;
  }

  /** Keeps all rows, for a comparison. */
  public static ExpectedRows all() {
    return new ExpectedRows(Integer.MAX_VALUE);
  }

  /**
   * Keeps few rows, for a periodic check, which must fit the heap beside the differences of a
   * comparison.
   */
  public static ExpectedRows few() {
    return new ExpectedRows(FEW);
  }

  public void add(Position position) {
    count++;
    partial +=
        position.quantity().signum() != 0 && InstrumentName.isPartial(position.instrument())
            ? 1
            : 0;
    // A sum, because a query may return its rows in any order.
    digest +=
        Hashing.farmHashFingerprint64()
            .hashUnencodedChars(
                String.join(
                    "\n",
                    position.account(),
                    position.instrument(),
                    position.instrumentClass(),
                    // Not toString, whose result the number would keep in memory.
                    position.quantity().unscaledValue() + "e" + position.quantity().scale()))
            .asLong();
    if (count <= keptMax) {
      kept.add(position);
    }
  }

  public ImmutableList<Position> kept() {
    return ImmutableList.copyOf(kept);
  }

  /** For the author of the source, about all rows. */
  public Optional<String> remark() {
    return partial == 0
        ? Optional.empty()
        : Optional.of(
            "futures or options that agree with any contract of their symbol: %d (add expiry, strike and right, or write the conid)"
                .formatted(partial));
  }

  /** Whether it has kept all rows. */
  public boolean whole() {
    return count <= keptMax;
  }

  /** The digest of these rows and a number of open orders, which is the same on every host. */
  public long digest(OptionalInt openOrders) {
    return digest + openOrders.orElse(-1);
  }

  /** The same for books that were read whole. */
  public static long digest(PositionSource.Expected books) {
    ExpectedRows rows = new ExpectedRows(0);
    books.positions().forEach(rows::add);
    return rows.digest(books.openOrders());
  }
}
