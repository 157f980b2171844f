package io.understudy.node.core.positions;

import com.google.errorprone.annotations.Immutable;
import java.util.Optional;

/**
 * The reading of a holding that has stopped orders. A later fill moves both sides alike, so it
 * cannot end the difference, even if the sums then agree or look like a lag.
 *
 * @param unconfirmed IBKR's list of fills has failed at this reading, and ever since
 * @param overdue the holding had passed on {@link Trust}, and the engine has not booked its fills
 */
@Immutable
public record Stop(Discrepancy found, Moments moments, boolean unconfirmed, boolean overdue) {
  static Stop overdue(Discrepancy found, Moments moments) {
    return new Stop(found, moments, /* unconfirmed= */ false, /* overdue= */ true);
  }

  /** Whether no explanation may end it, because the same line of the books still differs. */
  boolean isStillOverdue(Optional<Discrepancy> now) {
    return overdue
        && now.filter(one -> one.expected().compareTo(found.expected()) == 0).isPresent();
  }

  String whyOverdue() {
    return "%s passed the gate with a difference, and still differs in books that were written over two minutes later"
        .formatted(found.named());
  }
}
