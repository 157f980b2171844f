package io.understudy.node.loop;

import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.desk.CallQueue;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns a bug in a reading into that reading's ordinary failure. Stopping the node would not help:
 * its successor runs the same code on the same answers. Not for the core, the lease, a fence, a
 * login or the relay, where being wrong is worse than being stopped. Any thread.
 */
final class ReadingBugs {
  private static final Logger log = LoggerFactory.getLogger(ReadingBugs.class);

  /** So the warning of a lasting bug has no gap. */
  private static final Duration REPORT_AGAIN = Observation.BugSurvived.SHOWN_FOR.dividedBy(2);

  /** Without the message, which may differ with each answer. */
  private record Kind(String task, Class<?> exception) {}

  private final Mailbox mailbox;
  private final Supplier<MonotonicTime> clock;
  private final Map<Kind, MonotonicTime> reportedAt = new HashMap<>();
  private boolean ended;

  ReadingBugs(Mailbox mailbox, Supplier<MonotonicTime> clock) {
    this.mailbox = mailbox;
    this.clock = clock;
  }

  /**
   * Runs a reading. A long or nested answer can overflow the stack; other errors stop the node.
   *
   * @param task a constant that completes "could not"
   */
  <T> T read(String task, CallQueue.Call<T> reading) throws DriverException {
    try {
      return reading.run();
    } catch (RuntimeException | StackOverflowError bug) {
      report(task, bug);
      // The bug's own message may quote anything, and this sentence is published.
      throw DriverException.transientError(
          "Understudy has a bug, which this node's log shows", bug);
    }
  }

  /** As {@link #read}, without a result. */
  void run(String task, EffectRunner.Action reading) throws DriverException {
    var _ =
        read(
            task,
            () -> {
              reading.run();
              return true;
            });
  }

  /** Logs the trace and lets the status warn, unless that was done lately. */
  synchronized void report(String task, Throwable bug) {
    Kind kind = new Kind(task, bug.getClass());
    MonotonicTime now = clock.get();
    MonotonicTime last = reportedAt.get(kind);
    if (ended || (last != null && now.isBefore(last.plus(REPORT_AGAIN)))) {
      return;
    }
    reportedAt.put(kind, now);
    // ops/lib/reading-bugs.sh fails every lab on these words.
    log.error("Survived a bug in a reading task=\"{}\"", task, bug);
    mailbox.post(new Observation.BugSurvived(task));
  }

  /** The drivers are being closed under their readings, so an exception is no longer a bug. */
  synchronized void end() {
    ended = true;
  }
}
