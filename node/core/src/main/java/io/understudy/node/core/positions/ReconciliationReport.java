package io.understudy.node.core.positions;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.model.NodeId;
import java.time.Instant;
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
 * @param basis empty from a version that does not report it
 */
@Immutable
@RecordBuilder
public record ReconciliationReport(
    int compared,
    int differing,
    ImmutableList<Discrepancy> discrepancies,
    int openOrders,
    int expectedOpenOrders,
    boolean unchecked,
    Optional<OrderListing> orders,
    Explanation explanation,
    Optional<Basis> basis)
    implements ReconciliationReportBuilder.With {
  public static final int SHOWN_MAX = 20;

  /**
   * When the comparison was made, and with which books.
   *
   * @param booksAt when they were written; empty if there are none
   * @param carriedFrom the node whose source they come from; empty for this node's own source
   * @param booksFailure why that source could not be read, so that the last known books stood in
   */
  @Immutable
  public record Basis(
      Instant at,
      Optional<Instant> booksAt,
      Optional<NodeId> carriedFrom,
      Optional<String> booksFailure) {}

  public ReconciliationReport {
    if (differing < discrepancies.size()) {
      throw new IllegalArgumentException(
          "differing: " + differing + " (expected: >= " + discrepancies.size() + ")");
    }
    // A copy, since a part of a list keeps all of it.
    discrepancies =
        ImmutableList.copyOf(discrepancies.subList(0, Math.min(discrepancies.size(), SHOWN_MAX)));
  }

  /** Without an explanation and a basis. */
  public ReconciliationReport(
      int compared,
      int differing,
      ImmutableList<Discrepancy> discrepancies,
      int openOrders,
      int expectedOpenOrders,
      boolean unchecked,
      Optional<OrderListing> orders) {
    this(
        compared,
        differing,
        discrepancies,
        openOrders,
        expectedOpenOrders,
        unchecked,
        orders,
        Explanation.NONE,
        Optional.empty());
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
    return with().openOrders(listing.count()).orders(Optional.of(listing)).build();
  }

  /** For a final result, which a list that comes later can no longer complete. */
  public ReconciliationReport withoutPendingOrders() {
    return withOrders(orders.filter(listing -> !listing.comesLater()));
  }

  /** The same with the orders of the earlier one, unless it has its own. */
  public ReconciliationReport keepingOrdersOf(ReconciliationReport earlier) {
    return earlier
        .orders
        .filter(_ -> orders.isEmpty())
        .map(listing -> with(listing.keptFrom(earlier.basis.map(Basis::at))))
        .orElse(this);
  }

  public ReconciliationReport with(Basis value) {
    return withBasis(Optional.of(value));
  }

  /** The same with only these discrepancies. */
  public ReconciliationReport assessed(ImmutableList<Discrepancy> remaining, Explanation why) {
    return with().differing(remaining.size()).discrepancies(remaining).explanation(why).build();
  }

  public boolean clean() {
    return differing == 0;
  }

  /** Whether it names every discrepancy. */
  public boolean complete() {
    return differing == discrepancies.size();
  }
}
