package io.understudy.node.driver.twsapi;

import com.google.common.base.Stopwatch;
import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.spi.OrderHold;
import io.understudy.node.spi.OrderIntake;
import io.understudy.node.spi.OrderIntake.Undelivered;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What one client has sent and the gateway does not have yet. Each request that may trade is
 * entered when it arrives, even behind others that wait. So a basket shares one copy of the state,
 * and the end of the connection reports all that it cuts off. One thread.
 */
final class RequestBacklog {
  private static final CompletableFuture<Void> AT_ONCE = CompletableFuture.completedFuture(null);

  /**
   * @param request empty for bytes that cannot be read
   * @param arrivedAt by {@link System#nanoTime}
   * @param waitedBefore how long the connection had waited by then
   * @param refusal present if orders were refused at its arrival
   * @param ready completes when it may pass; never, if it came too late for a switchover
   */
  record Entry(
      Optional<Message> request,
      long arrivedAt,
      ImmutableMap<OrderIntake.Delay, Long> waitedBefore,
      Optional<Undelivered> refusal,
      CompletableFuture<Void> ready,
      Optional<OrderIntake.Taken> taken) {
    int bytes() {
      return request.map(message -> message.bytes().length).orElse(0);
    }

    boolean cancels() {
      return request.filter(OrderMessages::cancels).isPresent();
    }
  }

  private final OrderHold hold;
  private final RequestTurns turns;
  private final OrderIntake intake;
  private final Supplier<Optional<Undelivered>> refusal;
  private final Function<Optional<Message>, String> names;
  private final Frames arrivals;
  private final Deque<Entry> waiting = new ArrayDeque<>();
  private final List<Entry> leaving = new ArrayList<>();
  private final Deque<ByteBuffer> reads = new ArrayDeque<>();
  private final BacklogMemory.Share memory;

  /** The copy for the orders of the last read. */
  private Supplier<Optional<CompletableFuture<Void>>> copy = Optional::empty;

  private boolean unreadable;
  private boolean tooLate;
  private boolean orderLeaves;
  private long tradingBytes;
  private int cancellations;
  private int abandoned;

  /**
   * @param refusal why orders are refused at this instant, if they are
   * @param names of requests, for the log
   */
  RequestBacklog(
      int preamble,
      BacklogMemory.Share memory,
      OrderHold hold,
      RequestTurns turns,
      OrderIntake intake,
      Supplier<Optional<Undelivered>> refusal,
      Function<Optional<Message>, String> names) {
    this.memory = memory;
    this.hold = hold;
    this.turns = turns;
    this.intake = intake;
    this.refusal = refusal;
    this.names = names;
    arrivals = new Frames(preamble, new Arrivals());
  }

  /** Takes all of these bytes. */
  void add(ByteBuffer read) {
    if (read.hasRemaining()) {
      copy = Suppliers.memoize(hold::hold);
      var _ = arrivals.pass(read.duplicate());
      memory.take(read.remaining());
      reads.add(ByteBuffer.allocate(read.remaining()).put(read).flip());
    }
  }

  /** Takes bytes only so that {@link #end} reports their requests. */
  void addCutOff(ByteBuffer read) {
    copy = Optional::empty;
    var _ = arrivals.pass(read);
  }

  /** The oldest bytes that have not passed, for the caller to consume; empty when all have. */
  ByteBuffer unpassed() {
    while (!reads.isEmpty() && !reads.element().hasRemaining()) {
      memory.giveBack(reads.remove().capacity());
    }
    return reads.isEmpty() ? ByteBuffer.allocate(0) : reads.element();
  }

  /** Unreadable bytes get their copy only at their turn, so no more may arrive during that. */
  boolean hasRoom() {
    return !unreadable && memory.hasRoom();
  }

  /** The oldest request that may trade. */
  Entry next() {
    return waiting.element();
  }

  /** The size of the waiting requests that may trade. */
  long tradingBytes() {
    return tradingBytes;
  }

  boolean hasCancellation() {
    return cancellations > 0;
  }

  /**
   * @param awaitsAnswer whether {@link UnansweredOrders} accounts for the request from now on
   */
  void passNext(boolean awaitsAnswer) {
    Entry entry = removeNext();
    turns.reportDelays(entry.waitedBefore());
    orderLeaves |= entry.request().filter(OrderMessages::orders).isPresent();
    if (awaitsAnswer) {
      entry.taken().ifPresent(OrderIntake.Taken::close);
    } else {
      leaving.add(entry);
    }
  }

  /** Drops the next request because its program has gone. */
  void abandonNext() {
    if (abandoned++ < OrderIntake.NAMED_MAX) {
      refuseNext(Undelivered.PROGRAM_GONE);
    } else {
      removeNext().taken().ifPresent(OrderIntake.Taken::close);
      intake.undeliveredUnnamed(Undelivered.PROGRAM_GONE, 1);
    }
  }

  void refuseNext(Undelivered reason) {
    report(removeNext(), reason, "");
  }

  private Entry removeNext() {
    memory.giveBack(next().bytes());
    tradingBytes -= next().bytes();
    cancellations -= next().cancels() ? 1 : 0;
    return waiting.remove();
  }

  /** Empty if bytes that cannot be read may pass now; otherwise when to ask again. */
  Optional<CompletableFuture<Void>> passUnreadable() {
    unreadable = true;
    if (waiting.isEmpty()) {
      copy = hold::hold;
      enter(Optional.empty());
    }
    if (!next().ready().isDone()) {
      return Optional.of(next().ready());
    }
    passNext(/* awaitsAnswer= */ false);
    return Optional.empty();
  }

  /** The gateway's socket has all that has passed. */
  void delivered() {
    if (orderLeaves) {
      orderLeaves = false;
      intake.passed();
    }
    leaving.forEach(entry -> entry.taken().ifPresent(OrderIntake.Taken::close));
    leaving.clear();
  }

  void end() {
    Undelivered reason = intake.cutOff();
    leaving.forEach(entry -> report(entry, reason, OrderIntake.MAY_HAVE_ARRIVED));
    // A halt waits for this, and naming all of a flood would take seconds on a busy host.
    for (int named = 0; named < OrderIntake.NAMED_MAX && !waiting.isEmpty(); named++) {
      refuseNext(reason);
    }
    if (!waiting.isEmpty()) {
      intake.undeliveredUnnamed(reason, waiting.size());
      waiting.forEach(entry -> entry.taken().ifPresent(OrderIntake.Taken::close));
    }
    leaving.clear();
    waiting.clear();
    reads.clear();
    memory.giveBackAll();
  }

  private void report(Entry entry, Undelivered reason, String doubt) {
    intake.undelivered(reason, names.apply(entry.request()) + doubt);
    entry.taken().ifPresent(OrderIntake.Taken::close);
  }

  private void enter(Optional<Message> request) {
    Entry entry = entry(request);
    memory.take(entry.bytes());
    tradingBytes += entry.bytes();
    cancellations += entry.cancels() ? 1 : 0;
    waiting.add(entry);
  }

  private Entry entry(Optional<Message> request) {
    long now = System.nanoTime();
    Optional<Undelivered> refused = refusal.get();
    if (refused.isPresent()) {
      return new Entry(request, now, turns.waitedNanos(), refused, AT_ONCE, Optional.empty());
    }
    // A cancellation stays behind a late order: it may be of the stop that this order replaces.
    Optional<OrderIntake.Taken> taken =
        tooLate
            ? Optional.empty()
            : intake.take(request.filter(OrderMessages::cancels).isPresent());
    tooLate = taken.isEmpty();
    if (tooLate) {
      intake.keptBack();
    }
    boolean needsCopy = request.map(OrderMessages::orders).orElse(true);
    return new Entry(
        request,
        now,
        turns.waitedNanos(),
        refused,
        tooLate ? new CompletableFuture<>() : needsCopy ? copied() : AT_ONCE,
        taken);
  }

  private CompletableFuture<Void> copied() {
    Stopwatch wait = Stopwatch.createStarted();
    Optional<CompletableFuture<Void>> copied = copy.get();
    copied.ifPresent(done -> {
      var _ = done.thenRun(() -> intake.waited(wait.elapsed()));
    });
    return copied.orElse(AT_ONCE);
  }

  private final class Arrivals implements Frames.Reader {
    @Override
    public boolean wants(Message start) {
      return !ReadOnlyApi.allows(start);
    }

    @Override
    public Frames.Verdict read(Message message) {
      if (wants(message)) {
        enter(Optional.of(message));
      }
      return new Frames.Drop();
    }

    @Override
    public void missed() {
      unreadable = true;
    }
  }
}
