package io.understudy.node.loop;

import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.positions.BooksChoice;
import io.understudy.node.core.positions.BooksVersion;
import io.understudy.node.core.positions.Learned;
import io.understudy.node.spi.BooksStore;
import io.understudy.node.spi.BooksStore.Copy;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ExpectedRows;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.PositionSource;
import io.understudy.node.spi.PositionSource.Expected;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The expected positions that a node knows for one gateway: those of its own source, and the copy
 * that the cluster carries. It says which are newer, and keeps the copy current while the node
 * leads. Comparisons and the watch on the source share it; no lock is held during a call to the
 * source or the store.
 */
public final class KnownBooks {
  private static final Logger log = LoggerFactory.getLogger(KnownBooks.class);

  /** A copy that appears between two polls this close together was seen arriving. */
  private static final Duration WITNESSED = Duration.ofSeconds(3);

  /** ZooKeeper logs every write to its disk, so a large copy is replaced less often. */
  private static final int BYTES_PER_SECOND = 2 << 10;

  private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);

  /**
   * The books to compare with.
   *
   * @param carriedFrom empty for those of the node's own source
   * @param failure of the source, if these are only the last known books
   */
  record Newest(
      Expected expected,
      BooksVersion version,
      Optional<NodeId> carriedFrom,
      Optional<DriverException> failure) {
    /** Changes with the rows and with the last execution, and is the same on every node. */
    long identity() {
      return 31 * version.digest() + expected.lastExecution().orElse("").hashCode();
    }

    /**
     * When the engine is known to have written them here. If the source has no time, only new
     * content shows that. Empty for a copy, and for the last known books.
     */
    Optional<Instant> knownWritten() {
      return Optional.of(expected.writtenAt().isPresent() ? version.writtenAt() : version.asOf())
          .filter(_ -> carriedFrom.isEmpty() && failure.isEmpty());
    }
  }

  /** The last answer of the source; without rows if they are too many to keep. */
  private record Own(BooksVersion version, Optional<Expected> books) {}

  private final GatewayId gateway;
  private final NodeId self;
  private final BooksStore store;
  private final LeaseGuard guard;
  private final InstantSource wall;
  private final LongSupplier nanos;

  private Optional<Own> own = Optional.empty();

  /** The copy, with its version by this node's clock. */
  private Optional<Copy> carried = Optional.empty();

  /** Whether the own source has replaced that copy; it then never stands in for the source. */
  private boolean replaced;

  /** Whether the store lacks something that this node knows. */
  private boolean unsent;

  private Learned learned = Learned.NOTHING;
  private boolean comparing;
  private Epoch epoch = Epoch.NONE;
  private Optional<Long> polledAt = Optional.empty();

  // Only the thread that calls carry() uses these.
  private long sendFrom;
  private String trouble = "";

  public KnownBooks(
      GatewayId gateway,
      NodeId self,
      BooksStore store,
      LeaseGuard guard,
      InstantSource wall,
      LongSupplier nanos) {
    this.gateway = gateway;
    this.self = self;
    this.store = store;
    this.guard = guard;
    this.wall = wall;
    this.nanos = nanos;
    this.sendFrom = nanos.getAsLong();
  }

  /**
   * Takes in an answer of the node's own source.
   *
   * @param books empty if the rows are too many to keep
   */
  public synchronized void read(
      long digest, Optional<Instant> writtenAt, Optional<Expected> books) {
    Optional<BooksVersion> before = own.map(Own::version);
    BooksVersion version = BooksVersion.read(digest, writtenAt, before, wall.instant());
    own = Optional.of(new Own(version, books));
    if (before.filter(last -> last.digest() != digest).isPresent() && leads()) {
      // A correction on the leader counts, whatever time its file has.
      replaced = true;
    }
    adoptTime();
  }

  /** The leader saw these books first, and knows when they last agreed with IBKR. */
  private void adoptTime() {
    if (own.isPresent()
        && carried.isPresent()
        && !replaced
        && carried.get().version().digest() == own.get().version().digest()) {
      own =
          Optional.of(
              new Own(own.get().version().asOf(carried.get().version().asOf()), own.get().books()));
    }
  }

  /** Whether many rows are being compared, which leaves no memory to read them again meanwhile. */
  public synchronized boolean comparingMany() {
    return comparing && own.filter(last -> last.books().isEmpty()).isPresent();
  }

  synchronized void comparing(boolean now) {
    comparing = now;
  }

  /** The carried copy with which the node would compare if its own file were missing. */
  public synchronized Optional<BooksVersion> standIn() {
    return usableCopy().map(Copy::version);
  }

  private Optional<Copy> usableCopy() {
    return carried.filter(copy -> !replaced && copy.books().isPresent());
  }

  /** Reads the source. If that fails, they are the last known ones. */
  Newest newest(PositionSource source, Epoch under) throws DriverException {
    if (!under.equals(epoch())) {
      poll();
      lead(under);
    }
    Expected expected;
    try {
      expected = source.expected();
    } catch (DriverException e) {
      return lastKnown(e).orElseThrow(() -> e);
    }
    ExpectedRows rows = ExpectedRows.few();
    expected.positions().forEach(rows::add);
    return newest(expected, rows.digest(expected.openOrders()), rows.whole());
  }

  private synchronized Newest newest(Expected expected, long digest, boolean few) {
    read(digest, expected.writtenAt(), Optional.of(expected).filter(_ -> few));
    return newerCopy()
        .map(copy -> fromCopy(copy, Optional.empty()))
        .orElseGet(() ->
            new Newest(expected, own.orElseThrow().version(), Optional.empty(), Optional.empty()));
  }

  /** A missing file is no failure while the copy stands in: the engine writes on the leader. */
  private synchronized Optional<Newest> lastKnown(DriverException e) {
    if (e.getCause() instanceof NoSuchFileException && usableCopy().isPresent()) {
      own = Optional.empty();
      return usableCopy().map(copy -> fromCopy(copy, Optional.empty()));
    }
    return remembered(Optional.of(e));
  }

  /** Asks no source. Empty if none has answered yet, or the rows are too many to keep. */
  synchronized Optional<Newest> remembered() {
    return remembered(Optional.empty());
  }

  private Optional<Newest> remembered(Optional<DriverException> failure) {
    return newerCopy()
        .map(copy -> fromCopy(copy, failure))
        .or(() ->
            own.flatMap(last ->
                last.books()
                    .map(books -> new Newest(books, last.version(), Optional.empty(), failure))));
  }

  private Optional<Copy> newerCopy() {
    Optional<Copy> whole = carried.filter(copy -> copy.books().isPresent());
    BooksChoice choice = BooksChoice.of(own.map(Own::version), whole.map(Copy::version), replaced);
    return whole.filter(_ -> choice == BooksChoice.COPY);
  }

  private static Newest fromCopy(Copy copy, Optional<DriverException> failure) {
    return new Newest(
        copy.books().orElseThrow(), copy.version(), Optional.of(copy.from()), failure);
  }

  synchronized Learned learned() {
    return learned;
  }

  synchronized void learn(UnaryOperator<Learned> more) {
    learned = more.apply(learned);
  }

  /** The books with this digest contained every fill at that time. */
  synchronized void agreed(long digest, Instant at) {
    own =
        own.map(last ->
            last.version().digest() == digest
                ? new Own(last.version().asOf(at), last.books())
                : last);
    if (carried.isPresent() && carried.get().version().digest() == digest) {
      Copy copy = carried.get();
      carried =
          Optional.of(
              new Copy(
                  copy.from(),
                  copy.sentAt(),
                  copy.version().asOf(at),
                  copy.books(),
                  copy.learned()));
      unsent = true;
    }
  }

  /** Reads the copy, and replaces it if the node leads and has news. Call it every second. */
  public void carry() {
    if (!poll() || nanos.getAsLong() - sendFrom < 0) {
      return;
    }
    Epoch under = epoch();
    Optional<Copy> news = news();
    if (news.isEmpty()) {
      return;
    }
    Duration pause = AFTER_FAILURE;
    try {
      BooksStore.Written written = store.write(news.get(), under);
      pause = Duration.ofSeconds(written.bytes() / BYTES_PER_SECOND);
      report(
          written.whole() && news.get().books().isPresent()
              ? ""
              : "there are too many, so each node needs a current source of its own");
    } catch (DriverException e) {
      sendAgain();
      report(e.getMessage());
    }
    sendFrom = nanos.getAsLong() + pause.toNanos();
  }

  /** What to write, which from now on counts as the copy. */
  private synchronized Optional<Copy> news() {
    if (!leads()) {
      return Optional.empty();
    }
    Instant now = wall.instant();
    Optional<Copy> newer = newerCopy();
    Optional<Copy> next =
        newer
            .map(copy -> new Copy(copy.from(), now, copy.version(), copy.books(), learned))
            .or(() -> own.map(last -> new Copy(self, now, last.version(), last.books(), learned)));
    if (next.isEmpty() || (!unsent && carried.filter(copy -> same(copy, next.get())).isPresent())) {
      return Optional.empty();
    }
    carried = next;
    replaced = newer.isEmpty();
    unsent = false;
    return next;
  }

  private static boolean same(Copy one, Copy other) {
    return one.version().digest() == other.version().digest()
        && one.version().asOf().equals(other.version().asOf())
        && one.learned().equals(other.learned())
        && one.books()
            .flatMap(Expected::lastExecution)
            .equals(other.books().flatMap(Expected::lastExecution));
  }

  private synchronized void sendAgain() {
    unsent = true;
  }

  /** Whether the store answered. The status says so when coordination does not. */
  private boolean poll() {
    try {
      found(store.read());
      return true;
    } catch (DriverException e) {
      log.debug(
          "Could not read the carried positions gateway={} reason=\"{}\"", gateway, e.getMessage());
      return false;
    }
  }

  private synchronized void found(Optional<Copy> stored) {
    long now = nanos.getAsLong();
    boolean witnessed = polledAt.filter(last -> now - last < WITNESSED.toNanos()).isPresent();
    polledAt = Optional.of(now);
    // While this node leads, the store has nothing that it does not know.
    if (leads() || stored.map(Copy::sentAt).equals(carried.map(Copy::sentAt))) {
      return;
    }
    carried =
        stored.map(copy ->
            new Copy(
                copy.from(),
                copy.sentAt(),
                copy.version().received(copy.sentAt(), witnessed && !unsent, wall.instant()),
                copy.books(),
                copy.learned()));
    learned = stored.map(Copy::learned).orElse(Learned.NOTHING);
    replaced = false;
    unsent = false;
    adoptTime();
  }

  private boolean leads() {
    return guard.permits(gateway, epoch);
  }

  private synchronized Epoch epoch() {
    return epoch;
  }

  private synchronized void lead(Epoch under) {
    epoch = under;
  }

  /** Logs a lasting trouble when it begins and when it changes. */
  private void report(String sentence) {
    if (!sentence.isEmpty() && !sentence.equals(trouble)) {
      log.warn(
          "Could not carry the expected positions gateway={} reason=\"{}\"", gateway, sentence);
    }
    trouble = sentence;
  }
}
