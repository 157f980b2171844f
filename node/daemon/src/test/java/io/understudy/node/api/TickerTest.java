package io.understudy.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TickerTest {
  private final ManualLane lane = new ManualLane();
  private Runnable task = () -> {};
  private final Ticker ticker = new Ticker(lane, () -> task.run());

  /** Runs a task only when the test says so. */
  private static final class ManualLane extends ScheduledThreadPoolExecutor {
    private record Planned(Runnable task, Duration delay, ScheduledFuture<?> future) {}

    private final List<Planned> planned = new ArrayList<>();

    ManualLane() {
      super(1);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
      ScheduledFuture<?> future = super.schedule(() -> {}, 1, TimeUnit.DAYS);
      planned.add(new Planned(task, Duration.of(delay, unit.toChronoUnit()), future));
      return future;
    }

    /** Runs the only planned task, and returns its delay. */
    Duration next() {
      planned.removeIf(each -> each.future().isCancelled());
      assertThat(planned).hasSize(1);
      Planned next = planned.removeFirst();
      next.task().run();
      return next.delay();
    }
  }

  @AfterEach
  void close() {
    lane.close();
  }

  private void startAndSlowDown() {
    ticker.start(Duration.ZERO);
    assertThat(lane.next()).isZero();
    for (int i = 1; i < Ticker.QUICK_TICKS; i++) {
      assertThat(lane.next()).isEqualTo(Ticker.QUICK);
    }
    assertThat(lane.next()).isEqualTo(Ticker.SLOW);
  }

  @Test
  void aHurryReplacesTheSlowTickWithQuickOnesForAWhile() {
    startAndSlowDown();
    ticker.hurry();
    ticker.hurry();
    for (int i = 0; i < Ticker.QUICK_TICKS; i++) {
      assertThat(lane.next()).isEqualTo(Ticker.QUICK);
    }
    assertThat(lane.next()).isEqualTo(Ticker.SLOW);
  }

  @Test
  void aTickMayHurryTheNextOne() {
    startAndSlowDown();
    task = ticker::hurry;
    assertThat(lane.next()).isEqualTo(Ticker.SLOW);
    assertThat(lane.next()).isEqualTo(Ticker.QUICK);
  }

  @Test
  void aShutdownDoesNotWaitForTheNextTick() {
    startAndSlowDown();
    lane.shutdown();
    assertThat(lane.getQueue()).isEmpty();
  }
}
