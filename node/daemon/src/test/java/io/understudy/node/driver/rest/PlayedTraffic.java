package io.understudy.node.driver.rest;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Sends requests through a budget to an IBKR that only notes when they arrive. Virtual time. */
final class PlayedTraffic {
  static final long STEP_MILLIS = 20;

  private static final long NEVER = Long.MAX_VALUE;
  private static final long WAIT_MAX_MILLIS = 8000;

  /** A request and its times, in milliseconds. */
  static final class Call {
    final String path;
    final long asked;
    long left = NEVER;
    long arrived = NEVER;
    long answered = NEVER;
    RequestBudget.Result result = RequestBudget.Result.OTHER;
    private final Ticket ticket;

    private Call(String path, long asked, Ticket ticket) {
      this.path = path;
      this.asked = asked;
      this.ticket = ticket;
    }

    boolean hasLeft() {
      return left != NEVER;
    }

    long waited() {
      return left - asked;
    }
  }

  final RequestBudget budget = new RequestBudget();
  final List<Call> calls = new ArrayList<>();

  /** How long a request takes to IBKR, and its answer back. */
  LongSupplier wayThere = () -> STEP_MILLIS;

  LongSupplier wayBack = () -> STEP_MILLIS;

  /** The sender then stops waiting for the answer. The request still arrives. */
  long givenUpAfter = NEVER;

  private final List<Call> waiting = new ArrayList<>();
  private final List<Call> underWay = new ArrayList<>();
  private long millis;

  long millis() {
    return millis;
  }

  long nanos() {
    return Duration.ofMillis(millis).toNanos();
  }

  /** A request of a trading program, which is dropped if it would wait too long. */
  Call program(String method, String path) {
    Call call = ask(RequestKind.of(method, IbkrPage.of("/v1/api/" + path)), path);
    if (expectedWait(call).toMillis() >= WAIT_MAX_MILLIS) {
      withdraw(call);
    }
    return call;
  }

  Call ask(RequestKind kind, String path) {
    Call call =
        new Call(
            path,
            millis,
            budget.enter(kind, IbkrPage.of("/v1/api/" + path), Optional.empty(), nanos()));
    calls.add(call);
    waiting.add(call);
    return call;
  }

  Duration expectedWait(Call call) {
    return budget.expectedWait(call.ticket, nanos());
  }

  void withdraw(Call call) {
    waiting.remove(call);
    budget.withdraw(call.ticket);
  }

  void pass(long time) {
    for (long end = millis + time; millis < end; ) {
      step();
    }
  }

  /** For a time in which nothing is to happen. */
  void skip(long time) {
    millis += time;
  }

  /** Lets those leave that may, then moves on and delivers the answers. */
  void step() {
    for (int index = 0; index < waiting.size(); index++) {
      Call call = waiting.get(index);
      if (budget.isNext(call.ticket, nanos())) {
        budget.leave(call.ticket, nanos());
        call.left = millis;
        call.arrived = millis + wayThere.getAsLong();
        call.answered = call.arrived + wayBack.getAsLong();
        if (call.answered - millis > givenUpAfter) {
          call.answered = millis + givenUpAfter;
          call.result = RequestBudget.Result.NONE;
        }
        underWay.add(waiting.remove(index));
        index = -1;
      }
    }
    millis += STEP_MILLIS;
    for (Call call : List.copyOf(underWay)) {
      if (call.answered <= millis) {
        underWay.remove(call);
        budget.answered(call.ticket, call.result, nanos());
      }
    }
  }

  /** The most requests of this sort that IBKR received in any such period. */
  long mostArrivalsIn(long period, Predicate<Call> counts) {
    List<Long> times =
        calls.stream().filter(Call::hasLeft).filter(counts).map(call -> call.arrived).toList();
    return times.stream()
        .mapToLong(
            first -> times.stream().filter(at -> at >= first && at <= first + period).count())
        .max()
        .orElse(0);
  }
}
