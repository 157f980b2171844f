package io.understudy.node.driver.twsapi;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.node.spi.OrderIntake;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * The orders and cancellations of one connection that have passed, and have no answer yet. A
 * switchover waits for them, and a reset reports them.
 *
 * <p>A halt cannot reach them, so only a second's new orders may be among them. That bound must not
 * slow a program whose requests the gateway takes without an answer. So it ignores changes,
 * untransmitted orders, and all orders while IBKR is away.
 *
 * <p>The relay's thread calls, and a timer's.
 */
final class UnansweredOrders {
  /** How long an answer is awaited after the gateway has answered the requests before it. */
  static final Duration PATIENCE = Duration.ofSeconds(10);

  /** A gateway has a backlog if its answers keep coming, and fall behind by this much. */
  private static final Duration LAG = Duration.ofSeconds(1);

  private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);
  private static final int REMEMBERED_MAX = 2_000;

  /** Warnings with the code of an error: the market is closed, and a preset was applied. */
  private static final ImmutableSet<Integer> REMARKS = ImmutableSet.of(399, 10349);

  enum Kind {
    NEW_ORDER,
    /** It may get no answer, or share one with other changes. */
    CHANGE,
    CANCELLATION
  }

  record Request(Kind kind, long id) {}

  private static final class Sent {
    final Request request;
    final long sentAt;
    long awaitedSince;
    boolean awaited = true;

    /** Whether a later order was answered, which shows that the gateway has taken this one. */
    boolean overtaken;

    Sent(Request request, long sentAt) {
      this.request = request;
      this.sentAt = sentAt;
      awaitedSince = sentAt;
    }

    boolean is(Kind kind, long id) {
      return request.kind() == kind && request.id() == id;
    }

    boolean countsForBound() {
      return request.kind() == Kind.NEW_ORDER && isOutstanding();
    }

    /** Whether an answer is due, and nothing shows that the gateway has taken the request. */
    boolean isOutstanding() {
      return request.kind() != Kind.CHANGE && awaited && !overtaken;
    }
  }

  private final int bound;
  private final OrderIntake intake;
  private final PaceClock clock;
  private final Queue<Sent> sent = EvictingQueue.create(REMEMBERED_MAX);
  private final Queue<OrderTerms> untransmitted = EvictingQueue.create(REMEMBERED_MAX);

  /** Holds a switchover up while any answer is awaited. */
  private Optional<OrderIntake.Taken> underWay = Optional.empty();

  /** One for each outstanding request, oldest first: they are the gateway's part of a backlog. */
  private final Queue<OrderIntake.Taken> outstanding = new ArrayDeque<>();

  private CompletableFuture<Void> nextChange = new CompletableFuture<>();
  private boolean checkScheduled;
  private boolean ibkrAway;

  /** The gateway takes a new order only with a higher id. */
  private long highestId;

  private long answeredAt;
  private long fastestAnswer = Long.MAX_VALUE;
  private boolean hasBacklog;

  UnansweredOrders(int bound, OrderIntake intake, PaceClock clock) {
    this.bound = bound;
    this.intake = intake;
    this.clock = clock;
  }

  /**
   * Empty if the order may pass; otherwise when to ask again.
   *
   * @param cancellationWaits whether one is behind this order, which it must not overtake. The
   *     order then waits only if it would wait in the gateway's backlog too
   */
  synchronized Optional<CompletableFuture<Void>> admit(
      OrderTerms order, boolean cancellationWaits) {
    boolean waits =
        order.transmits()
            && isNew(order)
            && (!cancellationWaits || (hasBacklog && answersKeepComing()))
            && sent.stream().filter(Sent::countsForBound).count() >= bound;
    return waits ? Optional.of(nextChange) : Optional.empty();
  }

  private boolean isNew(OrderTerms order) {
    return order.id() > highestId
        || untransmitted.stream().anyMatch(held -> held.id() == order.id());
  }

  /** Returns whether the order is now on this account. */
  synchronized boolean placed(OrderTerms order) {
    boolean isNew = isNew(order);
    known(order.id());
    untransmitted.removeIf(held -> held.id() == order.id());
    if (order.transmits()) {
      untransmitted.stream()
          .filter(order::releases)
          .forEach(held -> add(Kind.NEW_ORDER, held.id()));
      untransmitted.removeIf(order::releases);
      add(isNew ? Kind.NEW_ORDER : Kind.CHANGE, order.id());
    } else if (isNew) {
      untransmitted.add(order);
    }
    return order.transmits();
  }

  synchronized void cancelled(long id) {
    untransmitted.removeIf(held -> held.id() == id);
    add(Kind.CANCELLATION, id);
  }

  private void add(Kind kind, long id) {
    Sent one = new Sent(new Request(kind, id), clock.nanos());
    one.awaited = !ibkrAway;
    sent.add(one);
    if (one.awaited) {
      underWay = underWay.or(() -> Optional.of(intake.awaitAnswers()));
      scheduleCheck();
    }
    if (one.isOutstanding()) {
      // Even during a switchover, which has admitted the request already.
      intake.take(/* cancels= */ true).ifPresent(outstanding::add);
    }
  }

  private void releaseAnswered() {
    long left = sent.stream().filter(Sent::isOutstanding).count();
    while (outstanding.size() > left) {
      outstanding.remove().close();
    }
  }

  /** The gateway counts this id as used. */
  synchronized void known(long id) {
    highestId = Math.max(highestId, id);
  }

  synchronized boolean isEmpty() {
    return sent.isEmpty();
  }

  /** The gateway has shown the client's order, its status or its preview. */
  synchronized void shown(long id, OpenOrder.Status status) {
    // Not every loss of IBKR is known to end with a notice.
    if (answer(Kind.NEW_ORDER, id)) {
      ibkrAway = false;
    }
    answer(Kind.CHANGE, id);
    if (answersCancellation(status)) {
      answer(Kind.CANCELLATION, id);
    }
    changed();
  }

  private static boolean answersCancellation(OpenOrder.Status status) {
    return switch (status) {
      case PENDING_CANCEL, API_CANCELLED, CANCELLED, FILLED, INACTIVE -> true;
      case API_PENDING, PENDING_SUBMIT, PRE_SUBMITTED, SUBMITTED, UNKNOWN -> false;
    };
  }

  synchronized void notified(Notice notice) {
    long id = notice.request();
    if (notice.kind() == Notice.Kind.CONNECTION_LOST) {
      ibkrAway = true;
      sent.forEach(one -> one.awaited = false);
    } else if (notice.kind() == Notice.Kind.CONNECTION_RESTORED) {
      ibkrAway = false;
    } else if (notice.refuses(id) && !REMARKS.contains(notice.code())) {
      untransmitted.removeIf(held -> held.id() == id);
      // A read-only gateway does not say which request it refuses.
      sent.stream()
          .filter(one -> id == Notice.NO_REQUEST ? one.awaited : one.request.id() == id)
          .findFirst()
          .ifPresent(one -> answer(one.request.kind(), one.request.id()));
    }
    changed();
  }

  /** Removes all such requests, and returns whether there was one. */
  @CanIgnoreReturnValue
  private boolean answer(Kind kind, long id) {
    long now = clock.nanos();
    List<Sent> earlier = new ArrayList<>();
    boolean found = false;
    for (Sent one : sent) {
      if (found) {
        one.awaitedSince = now;
      } else if (!one.is(kind, id)) {
        earlier.add(one);
      } else {
        found = true;
        // Only a new order's answer is unambiguous: a fill looks like the answer to a change.
        if (one.countsForBound()) {
          earlier.forEach(before -> before.overtaken = true);
          recordAnswerTime(now - one.sentAt, now);
        }
      }
    }
    return sent.removeIf(one -> one.is(kind, id));
  }

  private void recordAnswerTime(long nanos, long now) {
    // After a pause in the answers, IBKR itself may have become slower.
    if (!answersKeepComing()) {
      forgetAnswerTimes();
    }
    fastestAnswer = Math.min(fastestAnswer, nanos);
    answeredAt = now;
    hasBacklog = nanos > LAG.toNanos() && (hasBacklog || nanos - fastestAnswer > LAG.toNanos());
  }

  private boolean answersKeepComing() {
    return clock.nanos() - answeredAt <= LAG.toNanos();
  }

  private void forgetAnswerTimes() {
    fastestAnswer = Long.MAX_VALUE;
    hasBacklog = false;
  }

  private void scheduleCheck() {
    if (!checkScheduled) {
      checkScheduled = true;
      var _ = clock.after(CHECK_INTERVAL.toNanos()).thenRun(this::check);
    }
  }

  /** An overdue order or cancellation holds nothing up any longer, but is still reported. */
  private synchronized void check() {
    checkScheduled = false;
    long now = clock.nanos();
    sent.removeIf(one -> one.awaited && one.request.kind() == Kind.CHANGE && isOverdue(one, now));
    sent.forEach(one -> one.awaited &= !isOverdue(one, now));
    changed();
  }

  private static boolean isOverdue(Sent one, long now) {
    return now - one.awaitedSince >= PATIENCE.toNanos();
  }

  private void changed() {
    releaseAnswered();
    if (sent.stream().anyMatch(one -> one.awaited)) {
      scheduleCheck();
    } else {
      underWay.ifPresent(OrderIntake.Taken::close);
      underWay = Optional.empty();
      forgetAnswerTimes();
    }
    CompletableFuture<Void> past = nextChange;
    nextChange = new CompletableFuture<>();
    past.complete(null);
  }

  /**
   * Returns the requests that have no answer, oldest first. The gateway may still be sending them,
   * so a switchover gives it the usual time.
   */
  synchronized ImmutableList<Request> end() {
    ImmutableList<Request> left =
        sent.stream().map(one -> one.request).collect(ImmutableList.toImmutableList());
    sent.clear();
    releaseAnswered();
    underWay.ifPresent(taken -> {
      var _ = clock.after(OrderIntake.ANSWER_TIME.toNanos()).thenRun(taken::close);
    });
    underWay = Optional.empty();
    return left;
  }
}
