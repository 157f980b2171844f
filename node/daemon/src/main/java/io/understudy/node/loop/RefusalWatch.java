package io.understudy.node.loop;

import com.google.common.primitives.Ints;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.records.RelayRecord.Refusals;
import io.understudy.node.spi.TradingRelay.Traffic;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Turns the counters of a relay into its refusals of the last five minutes, and of the present
 * halt. It has news once a second at most, so a flood of connections does not become a flood of
 * passes. The loop's thread.
 */
final class RefusalWatch {
  private static final Duration WINDOW = Duration.ofMinutes(5);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** The counters whenever they had changed, within the window; oldest first. */
  private final Deque<Sample> changes = new ArrayDeque<>();

  private Sample beforeWindow;
  private MonotonicTime nextCheck;
  private Refusals reported = Refusals.NONE;

  private long ordersBeforeHalt;
  private long haltOrders;
  private Optional<Instant> lastHaltOrder = Optional.empty();

  private record Sample(MonotonicTime at, long full, long silent) {}

  RefusalWatch(MonotonicTime start) {
    beforeWindow = new Sample(start, 0, 0);
    nextCheck = start;
  }

  /**
   * @param refused the orders of all halts so far
   */
  void countHaltOrders(boolean halted, long refused, Instant now) {
    if (!halted) {
      ordersBeforeHalt = refused;
      lastHaltOrder = Optional.empty();
    } else if (refused - ordersBeforeHalt > haltOrders) {
      lastHaltOrder = Optional.of(now);
    }
    haltOrders = refused - ordersBeforeHalt;
  }

  /** Empty unless the refusals differ from those that it returned last. */
  Optional<Refusals> news(Traffic traffic, MonotonicTime now) {
    if (now.isBefore(nextCheck)) {
      return Optional.empty();
    }
    nextCheck = now.plus(PAUSE);
    Sample last = changes.isEmpty() ? beforeWindow : changes.getLast();
    if (traffic.refusedAsFull() != last.full() || traffic.refusedAsSilent() != last.silent()) {
      changes.addLast(new Sample(now, traffic.refusedAsFull(), traffic.refusedAsSilent()));
    }
    while (!changes.isEmpty() && !now.isBefore(changes.getFirst().at().plus(WINDOW))) {
      beforeWindow = changes.removeFirst();
    }
    Refusals recent =
        new Refusals(
            Ints.saturatedCast(traffic.refusedAsFull() - beforeWindow.full()),
            Ints.saturatedCast(traffic.refusedAsSilent() - beforeWindow.silent()),
            Ints.saturatedCast(haltOrders),
            lastHaltOrder);
    if (recent.equals(reported)) {
      return Optional.empty();
    }
    reported = recent;
    return Optional.of(recent);
  }
}
