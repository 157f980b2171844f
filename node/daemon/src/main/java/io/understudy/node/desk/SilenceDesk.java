package io.understudy.node.desk;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.util.concurrent.Futures;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Monitoring;
import io.understudy.node.spi.Monitoring.Alert;
import io.understudy.node.spi.Monitoring.FiringAlert;
import io.understudy.node.spi.Monitoring.Silence;
import io.understudy.node.spi.Monitoring.StoredSilence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The silences in the Alertmanagers of all nodes. A thread of its own reads them, so that a status
 * never waits for one.
 *
 * <p>Alertmanagers pass silences on to each other, but no caller learns whether they have. So a
 * change is made on each node, and read back there.
 */
public final class SilenceDesk implements AutoCloseable {
  public static final Duration PAUSE = Duration.ofSeconds(15);

  private static final Logger LOG = LoggerFactory.getLogger(SilenceDesk.class);

  /** An older silence may arrive from another Alertmanager while a change is made. */
  private static final int ROUNDS_MAX = 3;

  /** One round ends no more silences on a node. */
  private static final int ENDED_MAX = 100;

  /** What became of a change on one node. */
  public enum Outcome {
    DONE,
    /** There was nothing to add or end. */
    NOTHING_TO_DO,
    /** No change was sent. */
    NOT_REACHED,
    /** A change was sent, and is not confirmed. */
    UNKNOWN
  }

  /**
   * What one node has.
   *
   * @param alerts those that fire; unless a {@link #survey} asks, empty while there is no silence
   * @param failure why that is not known
   */
  public record Reading(
      NodeId node,
      ImmutableList<Silence> active,
      ImmutableList<FiringAlert> alerts,
      Optional<String> failure) {
    private static Reading of(Monitoring node, ImmutableList<StoredSilence> entries)
        throws DriverException {
      return of(node, entries, entries.isEmpty() ? ImmutableList.of() : node.firing());
    }

    private static Reading of(
        Monitoring node, ImmutableList<StoredSilence> entries, ImmutableList<FiringAlert> alerts) {
      return new Reading(
          node.node(),
          entries.stream()
              .filter(StoredSilence::active)
              .map(StoredSilence::silence)
              .collect(ImmutableList.toImmutableList()),
          alerts,
          Optional.empty());
    }

    private static Reading failed(NodeId node, String why) {
      return new Reading(node, ImmutableList.of(), ImmutableList.of(), Optional.of(why));
    }
  }

  /** A change on one node, and what that node has afterwards. */
  public record Change(Outcome outcome, Reading after) {}

  private final NodeId self;
  private final Monitoring.Source source;
  private final Duration pause;
  private final Thread thread;
  private final Lock changing = new ReentrantLock();
  private volatile ImmutableList<Reading> known = ImmutableList.of();

  /** Guarded by this. It keeps a poll from replacing what a later change has read. */
  private long changes;

  private SilenceDesk(NodeId self, Monitoring.Source source, Duration pause) {
    this.self = self;
    this.source = source;
    this.pause = pause;
    thread = Thread.ofVirtual().name("silences").unstarted(this::run);
  }

  /** Reads at once, and again after each pause. */
  public static SilenceDesk start(NodeId self, Monitoring.Source source, Duration pause) {
    SilenceDesk desk = new SilenceDesk(self, source, pause);
    desk.thread.start();
    return desk;
  }

  /** What was read last; empty without monitoring, and before the first read. Never waits. */
  public ImmutableList<Reading> known() {
    return known;
  }

  /** Empty if the cluster has no channel for alerts. */
  public ImmutableList<Monitoring> nodes() throws DriverException {
    return source.find();
  }

  /** The alerts that fire and that a silence hides on any node, as read last. Never waits. */
  public ImmutableSet<Alert> silenced() {
    return known.stream()
        .flatMap(reading -> reading.alerts().stream())
        .filter(FiringAlert::silenced)
        .map(FiringAlert::alert)
        .collect(ImmutableSet.toImmutableSet());
  }

  /** Reads all nodes now, with the alerts that fire. Blocks the caller's thread. */
  public static ImmutableList<Reading> survey(ImmutableList<Monitoring> nodes) {
    return onEach(
        nodes,
        node -> {
          try {
            return Reading.of(node, node.silences(), node.firing());
          } catch (DriverException e) {
            return Reading.failed(node.node(), e.getMessage());
          }
        });
  }

  /** The severities of all alerts by their names, from the first node that answers. */
  public static ImmutableSetMultimap<String, String> rules(ImmutableList<Monitoring> nodes)
      throws DriverException {
    List<String> failures = new ArrayList<>();
    for (Monitoring node : nodes) {
      try {
        return node.rules();
      } catch (DriverException e) {
        failures.add(e.getMessage());
      }
    }
    throw DriverException.transientError(String.join("; ", failures));
  }

  /**
   * On all nodes at once, adds the wanted silences and then ends the unwanted ones, so that no
   * alert passes in between. Blocks the caller's thread.
   *
   * @return empty while another change is under way
   */
  public Optional<ImmutableList<Change>> change(
      ImmutableList<Monitoring> nodes, ImmutableSet<Silence> wanted, Predicate<Silence> unwanted) {
    if (!changing.tryLock()) {
      return Optional.empty();
    }
    try {
      ImmutableList<Change> made = onEach(nodes, node -> changeOn(node, wanted, unwanted));
      synchronized (this) {
        changes++;
        known = made.stream().map(Change::after).collect(ImmutableList.toImmutableList());
      }
      return Optional.of(made);
    } finally {
      changing.unlock();
    }
  }

  private static Change changeOn(
      Monitoring node, ImmutableSet<Silence> wanted, Predicate<Silence> unwanted) {
    boolean sent = false;
    try {
      for (int round = 0; ; round++) {
        ImmutableList<StoredSilence> entries = node.silences();
        List<Silence> missing =
            wanted.stream()
                .filter(silence ->
                    entries.stream()
                        .noneMatch(one -> one.active() && one.silence().equals(silence)))
                .toList();
        List<StoredSilence> surplus =
            entries.stream().filter(one -> unwanted.test(one.silence())).limit(ENDED_MAX).toList();
        if (missing.isEmpty() && surplus.isEmpty()) {
          return new Change(
              sent || !wanted.isEmpty() ? Outcome.DONE : Outcome.NOTHING_TO_DO,
              Reading.of(node, entries));
        }
        if (round == ROUNDS_MAX) {
          return new Change(
              Outcome.UNKNOWN,
              Reading.failed(node.node(), "Alertmanager took the change, but does not show it"));
        }
        sent = true;
        for (Silence silence : missing) {
          node.add(silence);
        }
        for (StoredSilence entry : surplus) {
          node.end(entry.id());
        }
      }
    } catch (DriverException e) {
      return new Change(
          sent ? Outcome.UNKNOWN : Outcome.NOT_REACHED,
          Reading.failed(node.node(), e.getMessage()));
    }
  }

  private void run() {
    try {
      while (true) {
        poll();
        Thread.sleep(pause);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void poll() {
    long changesBefore;
    synchronized (this) {
      changesBefore = changes;
    }
    ImmutableList<Reading> read = readAll();
    synchronized (this) {
      if (changes == changesBefore) {
        known = read;
      }
    }
  }

  private ImmutableList<Reading> readAll() {
    try {
      return onEach(source.find(), SilenceDesk::read);
    } catch (DriverException e) {
      return ImmutableList.of(Reading.failed(self, e.getMessage()));
    } catch (RuntimeException bug) {
      LOG.error("Failed to read the silences", bug);
      return ImmutableList.of(Reading.failed(self, "an internal error; see the node's log"));
    }
  }

  private static Reading read(Monitoring node) {
    try {
      return Reading.of(node, node.silences());
    } catch (DriverException e) {
      return Reading.failed(node.node(), e.getMessage());
    }
  }

  /** At the same time, so that a node that hangs does not delay the others. */
  private static <T> ImmutableList<T> onEach(
      ImmutableList<Monitoring> nodes, Function<Monitoring, T> task) {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<T>> results = new ArrayList<>();
      nodes.forEach(node -> results.add(threads.submit(() -> task.apply(node))));
      return results.stream().map(Futures::getUnchecked).collect(ImmutableList.toImmutableList());
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
