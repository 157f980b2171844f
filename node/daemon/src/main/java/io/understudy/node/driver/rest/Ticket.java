package io.understudy.node.driver.rest;

import java.time.Duration;
import java.util.Optional;

/**
 * One request on its way through a {@link RequestBudget}: it waits, leaves, and is answered. Times
 * are nanoseconds since the budget began. Only the budget changes it.
 */
final class Ticket {
  /** The time of what has not happened yet. */
  static final long NOT_YET = Long.MAX_VALUE;

  final RequestKind kind;
  final IbkrPage page;
  final long since;

  /** Present if it may share a call with other requests. */
  final Optional<ListRequest> list;

  /** Reads take turns page by page: each round has one request for each page. */
  final long round;

  long leftAt = NOT_YET;
  long answeredAt = NOT_YET;

  /** When IBKR answered again, if this request was stuck until then. */
  long freedAt;

  /** Until when its page is paused, because IBKR answered it with 429. */
  long pausedUntil;

  /** Until when other requests would void a question that IBKR has asked, or may ask. */
  long questionUntil;

  /** The last request that has left while this one waited, and whose answer would serve it too. */
  Optional<Ticket> carrier = Optional.empty();

  /** That answer, once it has come. */
  Optional<Turn.Shared> shared = Optional.empty();

  Ticket(RequestKind kind, IbkrPage page, Optional<ListRequest> list, long since, long round) {
    this.list = list.filter(_ -> page.isList());
    this.kind = kind;
    this.page = page;
    this.since = since;
    this.round = round;
  }

  /** When IBKR had the request at the latest: before its answer, and within the given time. */
  long arrivedBy(Duration travelMax) {
    return Math.min(answeredAt, leftAt + travelMax.toNanos());
  }

  /** Whether another request is fetching its answer, or has done so. */
  boolean isCarried() {
    return shared.isPresent() || carrier.filter(one -> one.answeredAt == NOT_YET).isPresent();
  }

  boolean sharesPageWith(Ticket other) {
    return page.name().equals(other.page.name());
  }
}
