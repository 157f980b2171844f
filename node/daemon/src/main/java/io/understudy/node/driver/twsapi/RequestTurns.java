package io.understudy.node.driver.twsapi;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.understudy.node.spi.OrderIntake;
import io.understudy.node.spi.OrderIntake.Delay;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * One connection's turns in the {@link RequestAllowance}, and what its requests have waited for.
 * One thread.
 */
final class RequestTurns {
  private static final Duration UNREPORTED_MAX = Duration.ofSeconds(2);
  private static final Duration REPORT_INTERVAL = Duration.ofMinutes(1);

  private final RequestAllowance allowance;
  private final OrderIntake intake;
  private final Map<Delay, Long> nextReportAt = new EnumMap<>(Delay.class);

  /** The turn of the next request that passes, once it was taken. */
  private Optional<CompletableFuture<Void>> turn = Optional.empty();

  private Optional<Delay> waitsFor = Optional.empty();
  private long askedAt;
  private ImmutableMap<Delay, Long> waitedNanos = ImmutableMap.of();

  RequestTurns(RequestAllowance allowance, OrderIntake intake) {
    this.allowance = allowance;
    this.intake = intake;
  }

  /** Empty if it is the next request's turn; otherwise when to ask again. */
  Optional<CompletableFuture<Void>> await() {
    turn = turn.or(() -> Optional.of(allowance.takeTurn()));
    Optional<CompletableFuture<Void>> pause = turn.filter(due -> !due.isDone());
    waitFor(pause.map(_ -> Delay.PACE));
    return pause;
  }

  void use() {
    turn = Optional.empty();
  }

  /** What the next request waits for from now on. A turn that was taken stays taken. */
  void waitFor(Optional<Delay> cause) {
    long now = allowance.clock().nanos();
    waitsFor.ifPresent(former -> {
      Map<Delay, Long> sums = new EnumMap<>(Delay.class);
      sums.putAll(waitedNanos);
      sums.merge(former, now - askedAt, Long::sum);
      waitedNanos = Maps.immutableEnumMap(sums);
    });
    waitsFor = cause;
    askedAt = now;
  }

  /** Since the connection began. */
  ImmutableMap<Delay, Long> waitedNanos() {
    return waitedNanos;
  }

  /**
   * Reports what has delayed an order or cancellation for long.
   *
   * @param atArrival {@link #waitedNanos} when it arrived
   */
  void reportDelays(ImmutableMap<Delay, Long> atArrival) {
    long now = allowance.clock().nanos();
    waitedNanos.forEach((cause, sum) -> {
      Long before = atArrival.get(cause);
      Duration delay = Duration.ofNanos(before == null ? sum : sum - before);
      if (delay.compareTo(UNREPORTED_MAX) > 0 && now - nextReportAt.getOrDefault(cause, now) >= 0) {
        nextReportAt.put(cause, now + REPORT_INTERVAL.toNanos());
        intake.delayed(cause, delay);
      }
    });
  }
}
