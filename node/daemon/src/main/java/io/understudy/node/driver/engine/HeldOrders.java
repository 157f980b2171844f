package io.understudy.node.driver.engine;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableSet;
import com.google.common.util.concurrent.Uninterruptibles;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.spi.OrderHold;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps orders back until the copier has flushed the state. Those that arrive during one flush
 * share the next. Only the core lets an order pass without one, so this only reports that it is
 * late.
 */
@SuppressWarnings("ReferenceEquality")
final class HeldOrders implements OrderHold, AutoCloseable {
  private static final Duration AGAIN = Duration.ofMillis(50);
  private static final Duration ANSWER_MAX = Duration.ofSeconds(5);

  private final AgentLine copier;
  private final Duration lateAfter;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("held-orders").factory());
  private ImmutableSet<NodeId> nodes = ImmutableSet.of();
  private @Nullable Consumer<Optional<String>> told;
  private @Nullable CompletableFuture<Void> flushing;
  private @Nullable CompletableFuture<Void> next;
  private volatile String obstacle = "";

  HeldOrders(AgentLine copier, Duration lateAfter) {
    this.copier = copier;
    this.lateAfter = lateAfter;
  }

  synchronized void holdFor(ImmutableSet<NodeId> awaited, Consumer<Optional<String>> listener) {
    nodes = awaited;
    told = awaited.isEmpty() ? null : listener;
    if (awaited.isEmpty()) {
      Optional.ofNullable(flushing).ifPresent(orders -> orders.complete(null));
      Optional.ofNullable(next).ifPresent(orders -> orders.complete(null));
    } else {
      var _ = hold().orElseThrow().thenRun(() -> flushed(listener));
    }
  }

  @Override
  public synchronized Optional<CompletableFuture<Void>> hold() {
    if (nodes.isEmpty()) {
      return Optional.empty();
    }
    if (next != null && !next.isDone()) {
      return Optional.of(next);
    }
    CompletableFuture<Void> orders = new CompletableFuture<>();
    next = orders;
    if (!thread.isShutdown()) {
      thread.execute(() -> flush(orders));
    }
    var _ =
        orders
            .copy()
            .orTimeout(lateAfter.toMillis(), TimeUnit.MILLISECONDS)
            .whenComplete((_, late) -> ended(late != null));
    return Optional.of(orders);
  }

  private void flush(CompletableFuture<Void> orders) {
    for (String request = begin(orders); !orders.isDone() && !thread.isShutdown(); ) {
      try {
        String answer = copier.ask(request, ANSWER_MAX);
        if (answer.equals("end")) {
          orders.complete(null);
          return;
        }
        obstacle = answer.replaceFirst("^" + AgentConnection.ERROR, "");
      } catch (IOException e) {
        obstacle = "the copier does not answer: " + e.getMessage();
      }
      Uninterruptibles.sleepUninterruptibly(AGAIN);
    }
  }

  private synchronized String begin(CompletableFuture<Void> orders) {
    next = next == orders ? null : next;
    flushing = orders;
    obstacle = "";
    return "flush " + Joiner.on(' ').join(nodes);
  }

  private synchronized void flushed(Consumer<Optional<String>> listener) {
    if (told == listener) {
      listener.accept(Optional.empty());
    }
  }

  private synchronized void ended(boolean late) {
    if (late && told != null) {
      told.accept(
          Optional.of(
              obstacle.isEmpty()
                  ? "node %s has not confirmed the state within %d ms"
                      .formatted(Joiner.on(" or ").join(nodes), lateAfter.toMillis())
                  : obstacle));
      told = null;
    }
  }

  /** Orders that wait go on waiting, until their connections end. */
  @Override
  public synchronized void close() {
    thread.shutdown();
    copier.close();
  }
}
