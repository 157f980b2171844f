package io.understudy.node.metrics;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.loop.NodeStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Counts events by comparing successive statuses. The loop's thread only passes on a status; a
 * virtual thread compares. If that thread is behind, it skips the oldest statuses, and events that
 * only they show are not counted.
 */
final class StatusCounters implements AutoCloseable {
  private static final int STATUSES_WAITING_MAX = 64;
  private static final Duration BATCH_TIME = Duration.ofSeconds(5);

  private final EpochHistogram passes;
  private final ImmutableList<GatewayCounters> gateways;
  private final BlockingQueue<NodeStatus> waiting = new ArrayBlockingQueue<>(STATUSES_WAITING_MAX);
  private final BlockingQueue<RuntimeException> unreportedBug = new ArrayBlockingQueue<>(1);
  private final NodeControl.Subscription subscription;
  private final Semaphore due = new Semaphore(0);
  private final Thread thread;
  private NodeStatus handedOver;

  StatusCounters(NodeControl control, Meters meters, ImmutableList<GatewayId> ids) {
    passes = meters.histogram(MeterName.LOOP_PASS, 0.001, 0.005, 0.01, 0.05, 0.1, 0.25, 1);
    passes.show();
    NodeStatus first = control.status();
    handedOver = first;
    TakeoverMeters takeovers = new TakeoverMeters(meters);
    gateways =
        ids.stream()
            .map(gateway -> new GatewayCounters(gateway, meters, takeovers, first))
            .collect(ImmutableList.toImmutableList());
    meters.gauges(
        MeterName.LAST_RECONNECT,
        points -> gateways.forEach(gateway -> gateway.addLastReconnect(points)));
    this.thread = Thread.ofVirtual().name("metrics").start(() -> count(first));
    this.subscription = control.subscribe(this::handOver);
  }

  /** On the loop's thread. Passes that change nothing are counted in batches. */
  private void handOver(NodeStatus status) {
    while (!waiting.offer(status)) {
      waiting.poll();
    }
    boolean changed =
        !status.self().cells().equals(handedOver.self().cells())
            || !records(status).equals(records(handedOver));
    handedOver = status;
    if (changed || waiting.size() >= STATUSES_WAITING_MAX / 2) {
      due.release();
    }
    // The loop survives a listener's bug, and warns of it.
    RuntimeException bug = unreportedBug.poll();
    if (bug != null) {
      throw bug;
    }
  }

  private static Optional<ImmutableMap<GatewayId, GatewayRecords>> records(NodeStatus status) {
    return status.cluster().map(CoordinationSnapshot::gateways);
  }

  private void count(NodeStatus first) {
    NodeStatus former = first;
    try {
      while (true) {
        boolean _ = due.tryAcquire(BATCH_TIME.toNanos(), TimeUnit.NANOSECONDS);
        due.drainPermits();
        for (NodeStatus next = waiting.poll(); next != null; next = waiting.poll()) {
          if (next.passes() != former.passes()) {
            passes.observe(next.lastPass());
          }
          for (GatewayCounters gateway : gateways) {
            try {
              gateway.count(former, next);
            } catch (RuntimeException bug) {
              boolean _ = unreportedBug.offer(bug);
            }
          }
          former = next;
        }
      }
    } catch (InterruptedException e) {
      // Closed.
    }
  }

  @Override
  public void close() {
    subscription.close();
    thread.interrupt();
  }
}
