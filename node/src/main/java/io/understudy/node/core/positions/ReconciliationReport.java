package io.understudy.node.core.positions;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import java.util.Optional;

/**
 * The published part of a comparison. Its size is bounded however many positions differ, because it
 * is written with each renewal of the lease; {@link Comparison} has the rest.
 *
 * @param compared how many instruments were compared
 * @param differing how many discrepancies there are
 * @param discrepancies the first of them, at most {@link #SHOWN_MAX}, by account and instrument
 * @param openOrders open orders seen at the broker; 0 when they were not read
 * @param expectedOpenOrders how many the engine expects; −1 when it does not say
 * @param unchecked whether there was nothing to compare with; {@code compared} then counts what the
 *     broker holds
 * @param orders empty if the broker was not asked for them
 */
@Immutable
public record ReconciliationReport(
    int compared,
    int differing,
    ImmutableList<Discrepancy> discrepancies,
    int openOrders,
    int expectedOpenOrders,
    boolean unchecked,
    Optional<OrderListing> orders) {
  public static final int SHOWN_MAX = 20;

  public ReconciliationReport {
    if (differing < discrepancies.size()) {
      throw new IllegalArgumentException(
          "differing: " + differing + " (expected: >= " + discrepancies.size() + ")");
    }
    // A copy, since a part of a list keeps all of it.
    discrepancies =
        ImmutableList.copyOf(discrepancies.subList(0, Math.min(discrepancies.size(), SHOWN_MAX)));
  }

  /** With all discrepancies, of which it keeps the first. */
  public ReconciliationReport(
      int compared, ImmutableList<Discrepancy> all, int openOrders, int expectedOpenOrders) {
    this(compared, all.size(), all, openOrders, expectedOpenOrders, false, Optional.empty());
  }

  /** Where nothing is expected: the broker's positions are counted, and none of them differs. */
  public static ReconciliationReport unchecked(int held) {
    return new ReconciliationReport(held, 0, ImmutableList.of(), 0, -1, true, Optional.empty());
  }

  /** The same with the orders that were open. */
  public ReconciliationReport with(OrderListing listing) {
    return new ReconciliationReport(
        compared,
        differing,
        discrepancies,
        listing.count(),
        expectedOpenOrders,
        unchecked,
        Optional.of(listing));
  }

  public boolean clean() {
    return differing == 0;
  }

  /** Whether it names every discrepancy. */
  public boolean complete() {
    return differing == discrepancies.size();
  }
}
