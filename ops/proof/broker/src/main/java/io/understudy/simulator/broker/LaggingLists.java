package io.understudy.simulator.broker;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * The recent states of something, for lists that show it late. Each answer lags by a random time,
 * but none is older than the one before it. Safe for threads.
 */
public final class LaggingLists<T> {
  /** A state is kept at most this often, since that copies it. */
  private static final Duration STEP = Duration.ofMillis(500);

  private final NavigableMap<Instant, T> states = new TreeMap<>();
  private final Map<String, Instant> shown = new HashMap<>();
  private Duration lagMax = Duration.ZERO;

  /** Call it before each change. Without a lag, nothing is kept. */
  public synchronized void remember(Instant now, Duration lagMax, Supplier<T> state) {
    this.lagMax = lagMax;
    states.headMap(now.minus(lagMax), true).clear();
    if (lagMax.isPositive() && states.tailMap(now.minus(STEP)).isEmpty()) {
      states.put(now, state.get());
    }
  }

  /** What the list of that name shows now; empty for the present state. */
  public synchronized Optional<T> shown(String list, Instant now) {
    Instant drawn = now.minusMillis(ThreadLocalRandom.current().nextLong(lagMax.toMillis() + 1));
    Instant earliest = shown.merge(list, drawn, (last, next) -> next.isAfter(last) ? next : last);
    Optional<Map.Entry<Instant, T>> state = Optional.ofNullable(states.ceilingEntry(earliest));
    shown.put(list, state.map(Map.Entry::getKey).orElse(now.plusNanos(1)));
    return state.map(Map.Entry::getValue);
  }
}
