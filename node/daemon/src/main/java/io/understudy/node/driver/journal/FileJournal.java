package io.understudy.node.driver.journal;

import com.google.common.collect.ImmutableList;
import io.understudy.node.config.PrivateDirectory;
import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.cell.Observations;
import io.understudy.node.core.model.Now;
import io.understudy.node.core.ports.NodeSettings;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Journal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The journal in a private directory: a line of JSON for each pass, in files of limited size. The
 * newest files are kept: those of at least a day in normal use, and of several days on a quiet
 * node. A crash of the process loses up to two seconds of lines (a change of phase is written at
 * once), and a crash of the machine everything that the system had not yet written.
 *
 * <p>The loop's thread never waits for a disk: passes go through a bounded queue to the journal's
 * own thread. If the queue is full, they are dropped, which is logged once; the next line repeats
 * the state before it, so that a replay can continue there.
 *
 * <p>A pass without observations, effects or changes is not written, since replaying it would
 * change nothing.
 */
public final class FileJournal implements Journal {
  private static final Logger log = LoggerFactory.getLogger(FileJournal.class);

  private final BlockingQueue<JournalWriter.Entry> entries;
  private final Duration closeTimeout;
  private final JournalWriter writer;
  private final Thread thread;
  private Optional<JournalLine.Resume> known = Optional.empty();
  private boolean gap;
  private long dropped;

  /**
   * The bounds of a journal.
   *
   * @param fileBytesMax the size, before compression, at which the next file begins; a support
   *     archive has whole files
   * @param bytesMax for all files on the disk
   * @param queue how many passes may wait to be written
   * @param batchTime how long passes without a change of phase wait to be written
   * @param retryAfter how long after a failed write the next one is tried
   * @param closeTimeout how long closing waits for the disk
   */
  record Limits(
      long fileBytesMax,
      long bytesMax,
      int queue,
      Duration batchTime,
      Duration retryAfter,
      Duration closeTimeout) {
    static final Limits DEFAULT =
        new Limits(
            8L << 20,
            192L << 20,
            2_048,
            Duration.ofSeconds(2),
            Duration.ofSeconds(10),
            Duration.ofSeconds(2));
  }

  /**
   * Appends to the journal in {@code directory}, which is created if it is missing.
   *
   * @throws DriverException permanent: the directory cannot be used; the sentence says why
   */
  public FileJournal(Path directory) throws DriverException {
    this(directory, Limits.DEFAULT, JournalFiles::openPrivately);
  }

  FileJournal(Path directory, Limits limits, JournalFiles.Opener opener) throws DriverException {
    entries = new ArrayBlockingQueue<>(limits.queue());
    closeTimeout = limits.closeTimeout();
    JournalFiles files =
        new JournalFiles(
            PrivateDirectory.prepare(directory), limits.fileBytesMax(), limits.bytesMax(), opener);
    writer = new JournalWriter(entries, files, limits);
    thread = Thread.ofPlatform().name("journal").daemon().start(writer);
  }

  @Override
  public void begin(NodeSettings settings, Now now) {
    JournalLine.Begin begin = new JournalLine.Begin(now, settings);
    known = Optional.of(begin.start());
    offer(new JournalWriter.Entry.Life(begin));
    writer.hurry();
  }

  @Override
  public void pass(Now now, ImmutableList<Observation> observations, Decision decision) {
    JournalLine.Resume before = beforePass();
    Observations seen = before.seeing(observations, now);
    known = Optional.of(before.after(seen, decision));
    boolean idle =
        observations.isEmpty()
            && decision.effects().isEmpty()
            && decision.transitions().isEmpty()
            && decision.next().equals(before.state());
    if (!idle) {
      JournalLine.Pass line =
          new JournalLine.Pass(
              now, observations, ImmutableList.of(), decision.effects(), decision.transitions());
      offer(new JournalWriter.Entry.Step(line, before, gap));
    }
    if (!decision.transitions().isEmpty() || entries.size() >= entries.remainingCapacity()) {
      writer.hurry();
    }
  }

  @Override
  public void failed(Now now, ImmutableList<Observation> observations, RuntimeException bug) {
    JournalLine line = new JournalLine.Failure(now, observations, bug.toString());
    offer(new JournalWriter.Entry.Step(line, beforePass(), gap));
    writer.hurry();
  }

  private JournalLine.Resume beforePass() {
    return known.orElseThrow(
        () -> new IllegalStateException("a pass was recorded before the start of the run"));
  }

  private void offer(JournalWriter.Entry entry) {
    gap = !entries.offer(entry);
    if (gap && dropped == 0) {
      log.warn("Journal cannot keep up with the loop, passes are dropped (is the disk slow?)");
    }
    dropped += gap ? 1 : 0;
  }

  /** Writes the waiting passes, within the time limit for closing. */
  @Override
  public void close() {
    long until = System.nanoTime() + closeTimeout.toNanos();
    writer.hurry();
    try {
      boolean accepted =
          entries.offer(
              new JournalWriter.Entry.End(), closeTimeout.toNanos(), TimeUnit.NANOSECONDS);
      if (accepted) {
        writer.hurry();
        thread.join(Duration.ofNanos(Math.max(1, until - System.nanoTime())));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    thread.interrupt();
    if (dropped > 0) {
      log.warn("Journal closed, passes were dropped dropped={}", dropped);
    }
  }
}
