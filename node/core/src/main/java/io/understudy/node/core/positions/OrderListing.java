package io.understudy.node.core.positions;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.model.Sentence;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * The orders that were open at a comparison. No decision depends on it.
 *
 * @param first at most {@link ReconciliationReport#SHOWN_MAX} of them
 * @param failure why they are not known; empty if they are
 * @param at present if the list is kept from an earlier comparison: when that was made
 */
@Immutable
public record OrderListing(
    int count, ImmutableList<WorkingOrder> first, String failure, Optional<Instant> at) {
  private static final Comparator<WorkingOrder> BY_NUMBER =
      Comparator.<WorkingOrder>comparingInt(order -> order.id().length())
          .thenComparing(WorkingOrder::id);

  public OrderListing {
    first =
        first.stream()
            .limit(ReconciliationReport.SHOWN_MAX)
            .collect(ImmutableList.toImmutableList());
    failure = Sentence.cut(failure);
  }

  /** Keeps those with the highest numbers. */
  public static OrderListing of(ImmutableList<WorkingOrder> all) {
    return new OrderListing(
        all.size(), ImmutableList.sortedCopyOf(BY_NUMBER.reversed(), all), "", Optional.empty());
  }

  /** A placeholder for a list that the gate did not wait for. */
  public static OrderListing later() {
    return failed("IBKR has not listed them yet");
  }

  public boolean comesLater() {
    return failure.equals(later().failure());
  }

  public static OrderListing failed(String reason) {
    return new OrderListing(0, ImmutableList.of(), reason, Optional.empty());
  }

  /** To be shown with a later comparison than that of this time. */
  public OrderListing keptFrom(Optional<Instant> compared) {
    return new OrderListing(count, first, failure, at.or(() -> compared));
  }
}
