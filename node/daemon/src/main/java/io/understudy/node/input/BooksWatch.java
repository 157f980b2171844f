package io.understudy.node.input;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Comparators;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.positions.BooksState;
import io.understudy.node.loop.KnownBooks;
import io.understudy.node.spi.WatchedSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tries a gateway's source of expected positions regularly, on leaders and standbys alike. It has
 * its own thread and its own connection, so a comparison never waits for it.
 */
public final class BooksWatch implements AutoCloseable {
  private static final Duration POLL_EVERY = Duration.ofSeconds(1);

  /** For a source that cannot tell whether it has changed. */
  static final Duration ASK_EVERY = Duration.ofSeconds(10);

  /** A stamp misses some changes, such as two within one tick of the file system's clock. */
  static final Duration PAUSE_MAX = Duration.ofSeconds(30);

  /** A large file that changes all the time, or a slow query, gets about a tenth of the time. */
  private static final int PAUSE_PER_READING = 10;

  private static final CharMatcher DIGITS = CharMatcher.inRange('0', '9');
  private static final Logger log = LoggerFactory.getLogger(BooksWatch.class);

  private final GatewayId gateway;
  private final WatchedSource source;
  private final KnownBooks books;
  private final Consumer<BooksState> news;
  private final LongSupplier nanos;
  private final Thread thread;
  private volatile boolean closed;

  private BooksState own = new BooksState.Unread();
  private BooksState known = new BooksState.Unread();
  private Optional<String> stamp = Optional.empty();
  private List<String> remarks = List.of();
  private long readAt;
  private Duration pause = Duration.ZERO;

  /**
   * A watch that has not started yet.
   *
   * @param source is closed with the watch
   * @param news receives the result of a try, whenever that has changed
   */
  public BooksWatch(
      GatewayId gateway,
      WatchedSource source,
      KnownBooks books,
      Consumer<BooksState> news,
      LongSupplier nanos) {
    this.gateway = gateway;
    this.source = source;
    this.books = books;
    this.news = news;
    this.nanos = nanos;
    // Not a virtual one: parsing a large file would keep others from its carrier.
    thread = Thread.ofPlatform().daemon().name("books-" + gateway).unstarted(this::run);
  }

  public void start() {
    thread.start();
  }

  private void run() {
    try (source) {
      while (!closed) {
        poll();
        Thread.sleep(POLL_EVERY);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Reads the source if that is due, and maintains the copy that the cluster carries. */
  void poll() {
    if (!books.comparingMany()) {
      readIfDue();
    }
    books.carry();
    BooksState found =
        own instanceof BooksState.Unusable failure && failure.missing()
            ? books
                .standIn()
                .<BooksState>map(
                    copy -> new BooksState.Read(copy.digest(), Optional.of(copy.writtenAt())))
                .orElse(own)
            : own;
    if (!closed && !found.equals(known)) {
      report(found);
      known = found;
    }
  }

  private void readIfDue() {
    Optional<String> current = source.stamp();
    long begin = nanos.getAsLong();
    Duration wait = current.isPresent() && current.equals(stamp) ? PAUSE_MAX : pause;
    if (!(own instanceof BooksState.Unread) && begin - readAt < wait.toNanos()) {
      return;
    }
    PositionSources.Tried tried = tried();
    own = tried.state();
    stamp = current;
    readAt = nanos.getAsLong();
    pause = pauseAfter(own, Duration.ofNanos(readAt - begin));
    if (own instanceof BooksState.Read read) {
      books.read(read.digest(), read.writtenAt(), tried.books());
      // Their numbers and times may change with each reading.
      List<String> before = remarks;
      remarks = tried.remarks().stream().map(DIGITS::removeFrom).toList();
      if (!before.containsAll(remarks)) {
        log.warn(
            "Read the expected positions with notes gateway={} notes=\"{}\"",
            gateway,
            String.join("; ", tried.remarks()));
      }
    }
  }

  /** A bug that some input provokes must not end the tries, nor the node. */
  private PositionSources.Tried tried() {
    try {
      return PositionSources.tried(gateway, source);
    } catch (RuntimeException bug) {
      log.error("Failed to read the expected positions gateway={}", gateway, bug);
      return PositionSources.Tried.failed(
          "gateways.%s.positions: cannot be read (see the daemon's log)".formatted(gateway),
          /* missing= */ false);
    }
  }

  /** A database that is away takes long to fail, and its return should be noticed soon. */
  private Duration pauseAfter(BooksState found, Duration reading) {
    Duration share = Comparators.min(reading.multipliedBy(PAUSE_PER_READING), PAUSE_MAX);
    if (stamp.isPresent()) {
      return share;
    }
    return found instanceof BooksState.Read ? Comparators.max(share, ASK_EVERY) : ASK_EVERY;
  }

  private void report(BooksState found) {
    if (found instanceof BooksState.Unusable failure) {
      log.warn("Found an unusable input gateway={} problem=\"{}\"", gateway, failure.sentence());
    } else if (known instanceof BooksState.Unusable) {
      log.info("Found the expected positions usable gateway={}", gateway);
    }
    news.accept(found);
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }
}
