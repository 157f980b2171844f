package io.understudy.node.driver.endpoint;

import com.google.common.base.Stopwatch;
import io.understudy.node.spi.OrderHold;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** What may place, change or confirm an order waits until the standbys have the engine's state. */
record AfterCopy(OrderHold orders, Consumer<Duration> waits, RequestStage next)
    implements RequestStage {
  private static final int GLANCE_MILLIS = 20;

  @Override
  public Response send(Request request, Caller caller) {
    boolean trades = request.method().equals("POST") && !ReadsOnly.isHarmless(request);
    Stopwatch wait = Stopwatch.createStarted();
    Optional<CompletableFuture<Void>> copied = trades ? orders.hold() : Optional.empty();
    while (copied.isPresent() && !isDone(copied.orElseThrow())) {
      if (!caller.isWanted() || Thread.currentThread().isInterrupted()) {
        return Response.notServing();
      }
    }
    copied.ifPresent(_ -> waits.accept(wait.elapsed()));
    return next.send(request, caller);
  }

  private static boolean isDone(CompletableFuture<Void> copied) {
    try {
      copied.get(GLANCE_MILLIS, TimeUnit.MILLISECONDS);
      return true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException _) {
      return false;
    }
  }
}
