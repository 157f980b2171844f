package io.understudy.node.driver.twsapi;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import io.understudy.node.spi.OrderIntake.Undelivered;
import java.time.Instant;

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

  static boolean allows(Message start) {
    return start.isHello() || HARMLESS.contains(start.kind());
  }

  /**
   * A new order ends as when IBKR rejects it. Its status comes first, because ib_insync would take
   * a later one for the order's return. An order that may be working gets a warning, because
   * libraries drop an order at any error that names it.
   *
   * @param isNew whether it places an order that the gateway certainly does not have
   */
  static ImmutableList<Message> refusal(
      Message request, Dialect dialect, int client, Undelivered reason, boolean isNew, Instant at) {
    long subject = OrderMessages.subject(request, dialect);
    if (isNew) {
      Notice rejection = new Notice(subject, Notice.ORDER_REJECTED, REJECTED + reason.refusal());
      return ImmutableList.of(
          OrderMessages.inactive(request, dialect, client),
          OrderMessages.notice(request, dialect, rejection, at));
    }
    int code =
        request.kind() == OrderMessages.PLACE_ORDER || request.kind() == OrderMessages.CANCEL_ORDER
            ? Notice.ORDER_WARNING
            : Notice.REQUEST_REFUSED;
    Notice notice = new Notice(subject, code, REFUSED + reason.refusal());
    return ImmutableList.of(OrderMessages.notice(request, dialect, notice, at));
  }
}
