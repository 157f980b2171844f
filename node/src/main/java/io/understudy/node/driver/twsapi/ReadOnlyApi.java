package io.understudy.node.driver.twsapi;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import io.understudy.node.spi.OrderIntake.Undelivered;
import java.time.Instant;
import java.util.function.LongPredicate;

/** What a client may send while orders are refused, and the answer to everything else. */
final class ReadOnlyApi {
  /**
   * The requests of version 10.46 of the API, without those that place (3) or cancel (4, 58)
   * orders, exercise options (21), or change allocations (19) or settings (109).
   */
  private static final ImmutableRangeSet<Integer> HARMLESS =
      ImmutableRangeSet.<Integer>builder()
          .add(Range.closed(1, 2))
          .add(Range.closed(5, 18))
          .add(Range.singleton(20))
          .add(Range.closed(22, 25))
          .add(Range.closed(49, 57))
          .add(Range.singleton(59))
          .add(Range.closed(61, 108))
          .build();

  /** Libraries recognise the gateway's own words, which come first. */
  private static final String REFUSED =
      "Error validating request.-'understudy' : cause - The API interface is currently in"
          + " Read-Only mode. ";

  private static final String REJECTED = "Order rejected - reason:";

  private ReadOnlyApi() {}

  /** The hello has no kind: it names versions, as in {@code v100..187}. */
  static boolean allows(Message start) {
    return start.bytes()[0] == 'v' || HARMLESS.contains(start.kind());
  }

  /**
   * Libraries end an order at a rejection. Some take a refusal for a warning, which is right only
   * if the order goes on working.
   *
   * @param isNew whether the gateway certainly has no order with an id
   */
  static Message refusal(
      Message request, Dialect dialect, Undelivered reason, LongPredicate isNew, Instant at) {
    long subject = OrderMessages.subject(request, dialect);
    Notice notice =
        request.kind() == OrderMessages.PLACE_ORDER && isNew.test(subject)
            ? new Notice(subject, Notice.ORDER_REJECTED, REJECTED + reason.refusal())
            : new Notice(subject, Notice.REQUEST_REFUSED, REFUSED + reason.refusal());
    return OrderMessages.notice(request, dialect, notice, at);
  }
}
