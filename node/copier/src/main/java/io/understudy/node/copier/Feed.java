package io.understudy.node.copier;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * Keeps one other node's copy up to date, instant by instant. It sends what has changed while the
 * engine runs on, and pauses the engine only for what changes meanwhile.
 */
final class Feed implements Manifest.Progress {
  /** An order usually follows a write, and one batch serves both. */
  private static final Duration GATHERING = Duration.ofMillis(20);

  private static final Duration RESCAN = Duration.ofMinutes(1);
  private static final Duration BEHIND_MAX = Duration.ofMinutes(1);
  private static final Duration AGAIN = Duration.ofMillis(2);

  /** For a file that is half written, or a folder that is empty for a moment. */
  private static final Duration PATIENCE = Duration.ofMillis(500);

  /** Docker removes a volume file by file, and no instant of that may become the copy. */
  private static final Duration REMOVAL_PAUSE_MAX = Duration.ofSeconds(2);

  private static final int SENT_AT_ONCE = 1 << 18;
  private static final int PAUSED_BYTES_MAX = 8 << 20;

  private final Settings settings;
  private final LiveFolders live;
  private final Pauses pauses;
  private final HeavyFiles heavy;
  private final Link link;
  private final List<String> roots;
  private final Manifest manifest;
  private final Watch watch;
  private final ReentrantLock lock = new ReentrantLock(true);
  private final ByteArrayOutputStream outbox = new ByteArrayOutputStream();
  private final Changes changes;

  /** Open as if they were being rewritten, but for good, like some logs. */
  private final Set<String> lasting = new HashSet<>();

  /** Present in a pause, in which nothing may wait for the network. */
  private Optional<BooleanSupplier> inTime = Optional.empty();

  private OpenFiles files = new OpenFiles(Set.of(), Set.of(), Set.of());

  /** Since when the open batch has waited for a half-written file, and for an empty folder. */
  private Optional<Long> halfSince = Optional.empty();

  private Optional<Long> emptySince = Optional.empty();

  /** The last change while no process of the engine existed, if it has a volume. */
  private Optional<Long> foreignAt = Optional.empty();

  private boolean written;
  private long confirmedChanges;
  private Optional<Stamp> readFor = Optional.empty();
  private boolean compared;
  private volatile long currentAt = System.nanoTime();
  private volatile Optional<Stamp> served = Optional.empty();

  private volatile boolean behind;
  private volatile Optional<IOException> failure = Optional.empty();

  Feed(
      Settings settings,
      LiveFolders live,
      Pauses pauses,
      HeavyFiles heavy,
      Link link,
      List<String> roots)
      throws IOException {
    this.settings = settings;
    this.live = live;
    this.pauses = pauses;
    this.heavy = heavy;
    this.link = link;
    this.roots = roots;
    manifest = new Manifest(roots, settings.bytesMax());
    manifest.readFrom(link.in);
    changes = new Changes.Encoder(new DataOutputStream(outbox), settings.owners());
    watch = new Watch(settings.live(), roots, manifest);
  }

  /** Whether the other node has a recent copy, and answers. */
  boolean linked() {
    return served.isPresent()
        && failure.isEmpty()
        && !isOver(currentAt, BEHIND_MAX)
        && link.answeredWithin(Link.PING.multipliedBy(2));
  }

  /** Copies what changes while no order waits. Ends only with a failure. */
  void run() throws IOException, InterruptedException {
    try {
      for (long scanned = System.nanoTime(); ; ) {
        long start = System.nanoTime();
        boolean rescan = isOver(scanned, RESCAN);
        scanned = rescan ? start : scanned;
        lock.lock();
        try {
          if (rescan) {
            manifest.checkSome();
          }
          behind = !attempt(false, rescan);
          link.pingIfDue();
        } finally {
          lock.unlock();
        }
        // Reading a large file again and again must not take a whole processor.
        Thread.sleep(
            Duration.ofNanos(Math.min(3 * (System.nanoTime() - start), Link.PING.toNanos() / 2)));
        watch.await(behind ? Duration.ZERO : Link.PING);
        Thread.sleep(GATHERING);
      }
    } finally {
      lock.lock();
      try {
        failure = failure.or(() -> Optional.of(new IOException("its connection has ended")));
        watch.close();
      } finally {
        lock.unlock();
      }
    }
  }

  /**
   * Whether, within that time, the other node has confirmed all that was written before the call.
   */
  boolean flush(Duration limit) throws IOException, InterruptedException {
    for (long start = System.nanoTime(); !isOver(start, limit); Thread.sleep(AGAIN)) {
      if (lock.tryLock(limit.toNanos(), TimeUnit.NANOSECONDS)) {
        try {
          if (attempt(true, true)) {
            return true;
          }
          behind = true;
        } finally {
          lock.unlock();
        }
      }
    }
    return false;
  }

  void end(String why) {
    failure = Optional.of(new IOException(why));
    link.close();
  }

  private boolean attempt(boolean awaited, boolean thorough) throws IOException {
    if (failure.isPresent()) {
      throw failure.orElseThrow();
    }
    try {
      boolean current = copyInstant(awaited, thorough);
      if (current) {
        currentAt = System.nanoTime();
      }
      return current;
    } catch (IOException e) {
      failure = Optional.of(e);
      link.tell(e);
      throw e;
    }
  }

  /**
   * @param thorough also for what raises no event
   */
  private boolean copyInstant(boolean awaited, boolean thorough) throws IOException {
    Stamp offer = live.requireOffer();
    heavy.refuseIfSuspended(offer);
    boolean anew = !served.equals(Optional.of(offer));
    // The last copy trusts no time.
    if (offer.last() && !readFor.equals(Optional.of(offer))) {
      readFor = Optional.of(offer);
      manifest.readAll();
    }
    boolean changed = watch.drain(lasting::remove);
    written |= changed || anew;
    if (changed && roots.stream().anyMatch(LiveFolders::isVolume) && !pauses.engineRuns()) {
      foreignAt = Optional.of(System.nanoTime());
    }
    // After the engine's end, the last copy stays the newest one.
    if (offer.last() && !anew && !awaited) {
      return true;
    }
    if (!awaited && foreignAt.filter(at -> !isOver(at, REMOVAL_PAUSE_MAX)).isPresent()) {
      return false;
    }
    if (written && !pauses.allowed(awaited)) {
      return false;
    }
    if (written || thorough) {
      look();
    }
    manifest.compare(settings.live(), changes, this);
    if (!written && manifest.changes() == confirmedChanges) {
      return true;
    }
    written = true;
    send();
    if (!pauses.allowed(awaited) || !pause() || !filled()) {
      return false;
    }
    commit(anew && offer.last() ? offer : live.nextStamp());
    served = Optional.of(offer);
    return true;
  }

  private boolean pause() throws IOException {
    long start = System.nanoTime();
    compared = false;
    boolean done = pauses.during(this::compareInPause);
    heavy.recordPause(start, !compared);
    return done;
  }

  private boolean compareInPause(BooleanSupplier limit) throws IOException {
    inTime = Optional.of(limit);
    try {
      var _ = watch.drain(lasting::remove);
      // A look takes longer than all else, so a pause has one only for a file that is new to it.
      List<String> open = manifest.pathsOf(files.open());
      if (watch.unclosed.stream()
          .anyMatch(path -> !open.contains(path) && !lasting.contains(path))) {
        look();
      } else {
        markSilent();
      }
      compared = manifest.compare(settings.live(), changes, this);

      // Files that are new are known only now.
      List<String> half =
          manifest.pathsOf(files.rewritten()).stream().filter(watch.unclosed::contains).toList();
      if (!lasting.containsAll(half)) {
        halfSince = halfSince.or(() -> Optional.of(System.nanoTime()));
        if (!isOver(halfSince.orElseThrow(), PATIENCE)) {
          return false;
        }
      }
      lasting.addAll(half);
      lasting.removeIf(path -> !manifest.has(path));
      watch.unclosed.clear();
      // A program that is not a part of the engine may have written.
      return compared && !watch.drain(lasting::remove);
    } finally {
      inTime = Optional.empty();
    }
  }

  private void look() throws IOException {
    // What was mapped at the last look may have been written, and unmapped since.
    markSilent();
    files = OpenFiles.of(settings.group().toFile());
    markSilent();
  }

  /** Marks what may have changed without an event. */
  private void markSilent() {
    manifest.pathsOf(files.mapped()).forEach(manifest::read);
    manifest.pathsOf(files.open()).forEach(manifest::check);
    manifest.checkHardLinked();
  }

  private boolean filled() throws IOException {
    Optional<String> emptied = live.emptied(manifest::holdsFile);
    emptySince = emptied.map(_ -> emptySince.orElseGet(System::nanoTime));
    if (emptySince.filter(since -> isOver(since, PATIENCE)).isPresent()) {
      throw new LiveFolders.Emptied(emptied.orElseThrow());
    }
    return emptied.isEmpty();
  }

  private void commit(Stamp stamp) throws IOException {
    Tree.requireFew(manifest.entries());
    List<String> copied =
        roots.stream()
            .filter(root -> manifest.has(root) || settings.stamps().contains(root))
            .toList();
    Note note =
        manifest
            .describe(stamp.on(Note.EMPTY))
            .with("lost", live.lost())
            .with("folder", copied)
            .with("origin", live.origin());
    send();
    link.commit(GuardedFolders.describe(settings, note));
    confirmedChanges = manifest.changes();
    written = false;
    halfSince = Optional.empty();
  }

  @Override
  public boolean mayGoOn() throws IOException {
    if (inTime.isPresent()) {
      return inTime.orElseThrow().getAsBoolean() && outbox.size() < PAUSED_BYTES_MAX;
    }
    if (outbox.size() > SENT_AT_ONCE) {
      send();
    }
    link.pingIfDue();
    return true;
  }

  @Override
  public void beforeListing(String folder) throws IOException {
    watch.add(folder);
  }

  @Override
  public void afterReading(Entry file, long startNanos) {
    heavy.recordRead(file, startNanos);
  }

  private void send() throws IOException {
    outbox.writeTo(link.out);
    outbox.reset();
  }

  private static boolean isOver(long since, Duration time) {
    return System.nanoTime() - since >= time.toNanos();
  }
}
