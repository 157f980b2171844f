package io.understudy.node.api;

import com.google.common.collect.ImmutableSortedMap;
import io.understudy.node.core.failover.Phase;
import io.understudy.node.status.GatewayView.LocatedCell;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * Measures how long the leading cell stays in each phase. A phase counts from the time in the
 * cell's record, so that a late record does not lengthen it. Since the clocks of nodes may differ,
 * no phase begins before the previous one or in the future. Not thread-safe.
 */
final class PhaseTimes {
  private final Map<Phase, Duration> spent = new EnumMap<>(Phase.class);
  private Optional<LocatedCell> current = Optional.empty();
  private Instant currentSince;

  PhaseTimes(Instant start) {
    currentSince = start;
  }

  void observe(LocatedCell located, Instant now) {
    Phase phase = located.cell().phase();
    boolean same =
        current
            .filter(former -> former.node().equals(located.node()))
            .filter(former -> former.cell().phase() == phase)
            .isPresent();
    if (same) {
      return;
    }
    Instant entered = clamp(located.cell().phaseSince(), now);
    current.ifPresent(former ->
        spent.merge(
            former.cell().phase(), Duration.between(currentSince, entered), Duration::plus));
    current = Optional.of(located);
    currentSince = entered;
  }

  private Instant clamp(Instant entered, Instant now) {
    Instant notInFuture = entered.isAfter(now) ? now : entered;
    return notInFuture.isBefore(currentSince) ? currentSince : notInFuture;
  }

  /** Milliseconds for each finished phase. */
  ImmutableSortedMap<String, Long> millis() {
    ImmutableSortedMap.Builder<String, Long> millis = ImmutableSortedMap.naturalOrder();
    spent.forEach((phase, duration) -> millis.put(phase.name(), duration.toMillis()));
    return millis.buildOrThrow();
  }
}
