package io.understudy.node.driver.twsapi;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** One connection's turns in the {@link RequestAllowance}. One thread. */
final class Turns {
  private final RequestAllowance allowance;

  /** The turn of the next request that passes, once it was taken. */
  private Optional<CompletableFuture<Void>> turn = Optional.empty();

  private boolean waits;
  private long askedAt;
  private long waitedNanos;

  Turns(RequestAllowance allowance) {
    this.allowance = allowance;
  }

  /** Empty if it is the next request's turn; otherwise when to ask again. */
  Optional<CompletableFuture<Void>> await() {
    long now = allowance.clock().nanos();
    waitedNanos += waits ? now - askedAt : 0;
    askedAt = now;
    turn = turn.or(() -> Optional.of(allowance.takeTurn()));
    waits = !turn.orElseThrow().isDone();
    return turn.filter(_ -> waits);
  }

  void use() {
    turn = Optional.empty();
  }

  /** The request waits for something else now, or will not pass. Its turn stays taken. */
  void stopWaiting() {
    waits = false;
  }

  /** How long the connection has waited for turns since it began. */
  Duration waited() {
    return Duration.ofNanos(waitedNanos);
  }
}
