package io.understudy.node.loop;

import com.google.common.collect.Range;
import com.google.common.util.concurrent.Uninterruptibles;
import io.understudy.node.core.interruptions.InterruptionRecord;
import io.understudy.node.core.interruptions.Routines;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.InterruptionStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the published status on a thread of its own, and keeps one gateway's record of
 * interruptions. Nothing here can delay or stop the loop.
 */
final class InterruptionRecorder implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(InterruptionRecorder.class);

  /** At most this much becomes unknown when all nodes die at once. */
  private static final Duration SAVE_EVERY = Duration.ofSeconds(10);

  private static final Duration LAST_SAVE_MAX = Duration.ofSeconds(1);
  private static final int STATUSES_WAITING_MAX = 1_024;

  private final GatewayId gateway;
  private final List<MaintenanceWindow> windows;
  private final InterruptionStore store;
  private final Sightings sightings;
  private final ThreadPoolExecutor lane;
  private Optional<InterruptionRecord> saved = Optional.empty();
  private long nextSave = System.nanoTime();
  private boolean led;

  InterruptionRecorder(CellSettings cell, Duration sessionTimeout, InterruptionStore store) {
    this.gateway = cell.gateway();
    this.windows = cell.maintenance();
    this.store = store;
    sightings = new Sightings(gateway, windows, sessionTimeout);
    lane =
        new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(STATUSES_WAITING_MAX),
            Thread.ofPlatform().name("interruptions-" + gateway).daemon().factory(),
            new ThreadPoolExecutor.DiscardPolicy());
  }

  /** On the loop's thread. */
  void handOver(NodeStatus status, Optional<Instant> troubleSince) {
    run(() -> follow(status, troubleSince));
  }

  private void run(Runnable task) {
    lane.execute(() -> {
      try {
        task.run();
      } catch (RuntimeException bug) {
        log.error("Stopped recording interruptions because of a bug gateway={}", gateway, bug);
        var _ = lane.shutdownNow();
      }
    });
  }

  private void follow(NodeStatus status, Optional<Instant> troubleSince) {
    sightings.add(status, troubleSince);
    boolean leads = status.self().cell(gateway).filter(cell -> cell.phase().entitled()).isPresent();
    // The successor would fill the last seconds in from what it has seen from afar.
    boolean gaveUp = led && !leads;
    led = leads;
    if (status.connected() && (gaveUp || System.nanoTime() - nextSave >= 0)) {
      save(sightings.due());
      nextSave = System.nanoTime() + SAVE_EVERY.toNanos();
    }
  }

  private void save(Instant due) {
    try {
      saved(store.update(record -> sightings.fill(record, due)), due);
    } catch (DriverException e) {
      log.info("Put off saving interruptions gateway={} reason=\"{}\"", gateway, e.getMessage());
    }
  }

  private synchronized void saved(InterruptionRecord record, Instant until) {
    saved = Optional.of(record);
    sightings.savedUntil(until);
  }

  /**
   * The record as last read, with all that this node has seen since. Without a quorum it cannot
   * tell what the others do, so that time is unknown. Any thread; never blocks.
   */
  synchronized InterruptionRecord record(NodeStatus status) throws DriverException {
    InterruptionRecord stored =
        saved.orElseThrow(() ->
            DriverException.transientError("this node has not read them from coordination yet"));
    InterruptionRecord known = status.connected() ? sightings.fill(stored, Instant.MAX) : stored;
    Instant now = status.at();
    boolean current = Range.closed(now.minus(Sightings.SILENCE_MAX), now).contains(known.to());
    return Routines.marked(
        current ? known : known.unseenUntil(now).between(Instant.MIN, now), this::expectedReturn);
  }

  /** After a failed login in the weekly window, the cluster waits out its overrun on purpose. */
  private Optional<Instant> expectedReturn(Instant at) {
    return MaintenanceWindow.weeklyEnd(windows, at)
        .map(end -> end.plus(MaintenanceWindow.OVERRUN))
        .or(() -> MaintenanceWindow.end(windows, at));
  }

  /** Before the end: saves all that this node has seen, unless coordination is slow. */
  void saveAll() {
    run(() -> save(Instant.MAX));
    lane.shutdown();
    var _ = Uninterruptibles.awaitTerminationUninterruptibly(lane, LAST_SAVE_MAX);
  }

  @Override
  public void close() {
    var _ = lane.shutdownNow();
  }
}
