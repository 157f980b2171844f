package io.understudy.node.driver.relay;

import com.google.common.util.concurrent.AtomicLongMap;
import io.netty.channel.SingleThreadEventLoop;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.spi.OrderIntake;
import io.understudy.node.spi.OrderIntake.Undelivered;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The account of a relay's orders: which are under way, and which were not delivered. Any thread.
 */
final class RelayOrders implements OrderIntake {
  /**
   * An answer has several messages, and some requests get none. So a drain ends only this long
   * after the last order.
   */
  private static final Duration SETTLING = Duration.ofMillis(250);

  /** A busy program may never pause. */
  private static final Duration PAUSE_WAIT_MAX = Duration.ofSeconds(2);

  private final SingleThreadEventLoop loop;
  private final ClientLog log;
  private final BooleanSupplier serving;
  private final AtomicLongMap<Undelivered> counts = AtomicLongMap.create();
  private volatile Consumer<Duration> waits = _ -> {};
  private volatile Optional<Instant> lastPassed = Optional.empty();

  /** It outlasts the opening, so that an order which was admitted just before is still refused. */
  private volatile boolean readsOnly;

  // Guarded by this.
  private final Backlog backlog = new Backlog(System::nanoTime);
  private int underWay;
  private long settledAt = System.nanoTime();
  private Optional<CompletableFuture<Void>> drain = Optional.empty();
  private CompletableFuture<Void> pause = CompletableFuture.completedFuture(null);
  private long lastOrderBy;
  private int cutOffByDrain;
  private boolean drainIsOver;

  RelayOrders(SingleThreadEventLoop loop, ClientLog log, BooleanSupplier serving) {
    this.loop = loop;
    this.log = log;
    this.serving = serving;
  }

  @Override
  public boolean readsOnly() {
    return readsOnly;
  }

  void readsOnly(boolean value) {
    readsOnly = value;
  }

  @Override
  public synchronized Optional<Taken> take(boolean cancels) {
    if (drain.isPresent() && !cancels) {
      return Optional.empty();
    }
    // As it ends a connection, the relay reads what is left in the socket.
    cutOffByDrain += drainIsOver ? 1 : 0;
    long number = backlog.add();
    underWay++;
    return Optional.of(() -> finished(number));
  }

  @Override
  public synchronized Taken awaitAnswers() {
    underWay++;
    return this::finished;
  }

  @Override
  public synchronized void keptBack() {
    cutOffByDrain++;
  }

  private synchronized void finished(long number) {
    backlog.remove(number);
    finished();
  }

  private synchronized void finished() {
    underWay--;
    settledAt = System.nanoTime() + SETTLING.toNanos();
    checkSettled();
  }

  /** A drain that begins in a pause ends at once, so no order comes too late for it. */
  synchronized CompletableFuture<Void> awaitBacklog() {
    pause.complete(null);
    pause = new CompletableFuture<>();
    checkSettled();
    return pause
        .completeOnTimeout(null, PAUSE_WAIT_MAX.toNanos(), TimeUnit.NANOSECONDS)
        .thenCompose(_ -> awaitFit());
  }

  private synchronized CompletableFuture<Void> awaitFit() {
    return backlog.awaitFit();
  }

  synchronized CompletableFuture<Void> drain() {
    if (drain.isEmpty()) {
      cutOffByDrain = 0;
      drain = Optional.of(new CompletableFuture<>());
      lastOrderBy = System.nanoTime() + Effect.DrainRelay.WAIT_MAX.minus(ANSWER_TIME).toNanos();
    }
    checkSettled();
    return drain.orElseThrow();
  }

  @Override
  public synchronized boolean isAboutToShut() {
    return drain.isPresent() && System.nanoTime() - lastOrderBy > 0;
  }

  private synchronized void checkSettled() {
    if ((drain.isEmpty() && pause.isDone()) || underWay > 0) {
      return;
    }
    long left = settledAt - System.nanoTime();
    if (left > 0) {
      CompletableFuture.delayedExecutor(left, TimeUnit.NANOSECONDS, Runnable::run)
          .execute(this::checkSettled);
    } else {
      pause.complete(null);
      drain.ifPresent(ended -> ended.complete(null));
    }
  }

  /** The gate is about to shut. The endpoint reports its orders only later, so they count now. */
  synchronized void shutting() {
    pause.complete(null);
    backlog.endWait();
    if (drain.isPresent() && !drainIsOver) {
      drainIsOver = true;
      cutOffByDrain += backlog.size();
    }
  }

  synchronized int cutOffByDrain() {
    return cutOffByDrain;
  }

  /** All connections have ended. */
  synchronized void endDrain() {
    drainIsOver = false;
    drain.ifPresent(ended -> ended.complete(null));
    drain = Optional.empty();
  }

  @Override
  public synchronized Undelivered cutOff() {
    if (serving.getAsBoolean()) {
      return Undelivered.CONNECTION_LOST;
    }
    return drain.isPresent() ? Undelivered.SWITCHOVER : Undelivered.GATE_SHUT;
  }

  @Override
  public void undelivered(Undelivered reason, String request) {
    counts.incrementAndGet(reason);
    onLoop(() -> log.undelivered(reason, request));
  }

  @Override
  public void undeliveredUnnamed(Undelivered reason, int requests) {
    counts.addAndGet(reason, requests);
    onLoop(() -> log.undeliveredUnnamed(reason, requests));
  }

  /** Writing the log must not delay the resets of other connections, so it comes after them. */
  private void onLoop(Runnable task) {
    if (!loop.isShuttingDown()) {
      Selections.afterNext(loop, task);
    } else if (loop.inEventLoop()) {
      task.run();
    }
  }

  long count(Undelivered reason) {
    return counts.get(reason);
  }

  @Override
  public void passed() {
    lastPassed = Optional.of(Instant.now());
  }

  @Override
  public Optional<Instant> lastPassed() {
    return lastPassed;
  }

  @Override
  public void waited(Duration time) {
    waits.accept(time);
  }

  @Override
  public void delayed(Delay cause, Duration time) {
    log.delayed(cause, time);
  }

  void onWait(Consumer<Duration> listener) {
    waits = listener;
  }
}
