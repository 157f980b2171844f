package io.understudy.node.loop;

import com.google.common.collect.Comparators;
import io.understudy.node.core.leadership.LeaseTimings;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.Supervisor;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Reports the node's state to the service manager after each pass, on the loop's own thread, so
 * that a stuck loop or a frozen process sends nothing.
 *
 * <p>A sign of life is given only while the lease outlasts the watchdog's time, or is not needed
 * because no cell is entitled to anything and every gateway is known to be logged out, or because
 * the node is alone; and never while a gateway could not be stopped. A node that should have fenced
 * itself and has not is therefore killed from outside, gateway included.
 */
final class ServiceReports implements Consumer<NodeStatus> {
  /** The watchdog's time counts from the last sign, so a rarer one shortens the pause it allows. */
  private static final Duration ALIVE_EVERY_MAX = Duration.ofSeconds(1);

  private static final Duration STATUS_EVERY = Duration.ofMillis(500);

  /**
   * Readiness is reported more than once: the manager's queue may be full, and a unit whose report
   * was lost is killed when its start takes too long.
   */
  private static final int READY_TIMES = 3;

  private static final Duration READY_EVERY = Duration.ofSeconds(1);

  /** A busy machine may need longer to start than the unit allows, but not for longer than this. */
  private static final Duration START_MAX = Duration.ofMinutes(5);

  private static final Duration STARTING_EVERY = Duration.ofSeconds(5);
  private static final Duration STARTING_TIMEOUT = Duration.ofSeconds(30);
  private static final int SENTENCE_LENGTH_MAX = 160;
  private static final int STATUS_LENGTH_MAX = 1_000;

  private final Supervisor manager;
  private final Supplier<MonotonicTime> clock;
  private final Optional<Duration> aliveEvery;

  /** What the lease must have left for a sign of life. */
  private final Duration leaseNeeded;

  private int readyTold;
  private Optional<MonotonicTime> firstPassAt = Optional.empty();
  private Optional<MonotonicTime> startingAt = Optional.empty();
  private Optional<MonotonicTime> readyAt = Optional.empty();
  private Optional<MonotonicTime> aliveAt = Optional.empty();
  private Optional<MonotonicTime> statusAt = Optional.empty();
  private String told = "";

  ServiceReports(Supervisor manager, Supplier<MonotonicTime> clock, LeaseTimings lease) {
    this.manager = manager;
    this.clock = clock;
    this.aliveEvery =
        manager
            .watchdogTimeout()
            .map(timeout -> Comparators.min(timeout.dividedBy(3), ALIVE_EVERY_MAX));
    // A unit that was written by hand may allow more time than a healthy lease has left.
    this.leaseNeeded =
        Comparators.min(manager.watchdogTimeout().orElse(Duration.ZERO), lease.leftMin());
  }

  @Override
  public void accept(NodeStatus status) {
    MonotonicTime now = clock.get();
    firstPassAt = firstPassAt.or(() -> Optional.of(now));
    if (readyTold < READY_TIMES && passed(readyAt, READY_EVERY, now) && useful(status)) {
      readyTold++;
      readyAt = Optional.of(now);
      manager.ready();
    }
    if (readyTold == 0
        && passed(startingAt, STARTING_EVERY, now)
        && !passed(firstPassAt, START_MAX, now)
        && status.self().cells().stream().noneMatch(ServiceReports::cannotStopItsGateway)) {
      startingAt = Optional.of(now);
      manager.starting(STARTING_TIMEOUT);
    }
    if (aliveDue(status, now) && trusted(status)) {
      aliveAt = Optional.of(now);
      manager.alive();
    }
    String sentence = sentence(status);
    if (!sentence.equals(told) && passed(statusAt, STATUS_EVERY, now)) {
      statusAt = Optional.of(now);
      told = sentence;
      manager.status(sentence);
    }
  }

  /** The time until the next sign of life is due: zero if it is, empty without a watchdog. */
  Optional<Duration> aliveIn() {
    return aliveEvery.map(every ->
        aliveAt
            .map(at -> at.plus(every).since(clock.get()))
            .filter(Duration::isPositive)
            .orElse(Duration.ZERO));
  }

  /**
   * The last sign before the lease gets too short is not left to the interval. Otherwise the
   * watchdog would kill a daemon that fences itself in time.
   */
  private boolean aliveDue(NodeStatus status, MonotonicTime now) {
    return aliveEvery
        .filter(every ->
            passed(aliveAt, every, now)
                || (leaseOutlasts(status, leaseNeeded)
                    && !leaseOutlasts(status, leaseNeeded.plus(every))))
        .isPresent();
  }

  private static boolean leaseOutlasts(NodeStatus status, Duration time) {
    return status.self().leaseRemaining().filter(left -> left.compareTo(time) > 0).isPresent();
  }

  /** The gateways of the previous run are fenced, and this node is registered. */
  private static boolean useful(NodeStatus status) {
    return status.connected()
        && status.cluster().filter(c -> c.nodes().containsKey(status.self().node())).isPresent()
        && status.self().cells().stream().noneMatch(cell -> cell.phase() == Phase.SELF_FENCING);
  }

  private boolean trusted(NodeStatus status) {
    if (status.self().cells().stream().anyMatch(ServiceReports::cannotStopItsGateway)) {
      return false;
    }
    return leaseOutlasts(status, leaseNeeded)
        || status.self().cells().stream()
            .noneMatch(cell -> needsLease(cell) && !status.alone(cell));
  }

  private static boolean cannotStopItsGateway(CellRecord cell) {
    return cell.reason().is(ReasonCode.FENCE_FAILED);
  }

  private static boolean needsLease(CellRecord cell) {
    return cell.phase().entitled() || cell.phase() == Phase.SELF_FENCING;
  }

  private static String sentence(NodeStatus status) {
    String cells =
        status.self().cells().stream()
            .map(cell ->
                cell.gateway() + " " + cell.phase() + ": " + brief(cell.reason().sentence()))
            .collect(Collectors.joining("; "));
    String all = status.connected() ? cells : "Coordination does not answer; ".concat(cells);
    return all.length() <= STATUS_LENGTH_MAX ? all : all.substring(0, STATUS_LENGTH_MAX) + "…";
  }

  private static String brief(String sentence) {
    return sentence.length() <= SENTENCE_LENGTH_MAX
        ? sentence
        : sentence.substring(0, SENTENCE_LENGTH_MAX) + "…";
  }

  private static boolean passed(Optional<MonotonicTime> since, Duration time, MonotonicTime now) {
    return since.filter(at -> now.since(at).compareTo(time) < 0).isEmpty();
  }
}
