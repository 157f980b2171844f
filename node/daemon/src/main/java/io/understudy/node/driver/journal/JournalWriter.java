package io.understudy.node.driver.journal;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The journal's own thread, which encodes and writes entries, so that the loop does not wait for a
 * disk. It writes in batches, which compress better than single lines. If writing fails, it logs
 * that once, discards entries, and tries again later.
 */
final class JournalWriter implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(JournalWriter.class);

  private final BlockingQueue<Entry> entries;
  private final JournalFiles files;
  private final Duration retryAfter;
  private final Duration batchTime;
  private final Semaphore hurry = new Semaphore(0);
  private final JournalCodec codec = new JournalCodec();
  private long lost;
  private boolean told;
  private boolean gap;
  private long failedAt;

  /** An entry from the loop. Has only immutable values, so nothing is copied. */
  sealed interface Entry {
    record Life(JournalLine.Begin line) implements Entry {}

    /**
     * One pass, possibly one that failed.
     *
     * @param before the state from which a replay can start here
     * @param gap passes before this one were dropped
     */
    record Step(JournalLine line, JournalLine.Resume before, boolean gap) implements Entry {}

    /** The last entry. */
    record End() implements Entry {}
  }

  JournalWriter(BlockingQueue<Entry> entries, JournalFiles files, FileJournal.Limits limits) {
    this.entries = entries;
    this.files = files;
    this.retryAfter = limits.retryAfter();
    this.batchTime = limits.batchTime();
  }

  /** Has the waiting entries written now. Any thread. */
  void hurry() {
    hurry.release();
  }

  @Override
  public void run() {
    try {
      Entry entry;
      do {
        if (entries.isEmpty()) {
          boolean _ = hurry.tryAcquire(batchTime.toNanos(), TimeUnit.NANOSECONDS);
          hurry.drainPermits();
        }
        entry = entries.take();
        keep(entry);
      } while (!(entry instanceof Entry.End));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      log.warn("Stopped the journal after an internal error; the node continues without it", e);
    } finally {
      files.close();
    }
  }

  private void keep(Entry entry) {
    if (told && System.nanoTime() - failedAt < retryAfter.toNanos()) {
      lost++;
      return;
    }
    try {
      write(entry);
      if (entries.isEmpty()) {
        files.flush();
        recovered();
      }
    } catch (IOException e) {
      failed(e);
    }
  }

  private void write(Entry entry) throws IOException {
    if (!files.isOpen()) {
      files.open();
    }
    boolean fresh = files.full();
    if (fresh) {
      files.roll();
    }
    switch (entry) {
      case Entry.Life life -> files.line(codec.encode(life.line()));
      case Entry.Step step -> {
        if (fresh || gap || step.gap()) {
          files.line(codec.encode(step.before()));
        }
        files.line(codec.encode(brief(step)));
      }
      case Entry.End _ -> {}
    }
    gap = false;
  }

  private static JournalLine brief(Entry.Step step) {
    return step.line() instanceof JournalLine.Pass pass
        ? UnchangedRecords.leaveOut(pass, step.before().seen())
        : step.line();
  }

  private void failed(IOException e) {
    files.close();
    gap = true;
    lost++;
    failedAt = System.nanoTime();
    if (!told) {
      told = true;
      log.warn(
          "Journal not written, passes are lost file={} cause=\"{}\"",
          files.current(),
          e.getMessage());
    }
  }

  private void recovered() {
    if (told) {
      log.info("Resumed writing the journal file={} lost={}", files.current(), lost);
      told = false;
      lost = 0;
    }
  }
}
