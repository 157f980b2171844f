package io.understudy.node.copier;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import io.understudy.node.copier.Linux.Descriptor;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Learns from inotify what was written in the live folders. One thread at a time. */
final class Watch implements AutoCloseable {
  private static final int CLOSED = 0x8;

  /** Modified, or created. */
  private static final int FILLED = 0x2 | 0x100;

  /** Also its attributes changed, moved from or to here, or deleted. */
  private static final int WRITTEN = FILLED | 0x4 | 0x40 | 0x80 | 0x200;

  private static final int OVERFLOW = 0x4000;
  private static final int REMOVED = 0x8000;
  private static final int OF_FOLDER = 0x40000000;
  private static final int EVENT_BYTES = 16;
  private static final int READS_MAX = 64;

  private final Descriptor events;
  private final Tree live;
  private final List<String> roots;
  private final Manifest manifest;
  private final Map<Integer, String> folders = new HashMap<>();
  private final Map<String, Optional<Long>> rootInodes = new HashMap<>();
  private final MemorySegment buffer = Arena.ofAuto().allocate(1 << 16, Long.BYTES);

  /** Written, and not closed since. */
  final Set<String> unclosed = new HashSet<>();

  Watch(Tree live, List<String> roots, Manifest manifest) throws IOException {
    this.live = live;
    this.roots = roots;
    this.manifest = manifest;
    events =
        new Descriptor(
            Linux.call("inotify", "inotify_init1", Linux.NONBLOCK | Linux.CLOEXEC),
            "inotify (see fs.inotify.max_user_watches)");
  }

  void add(String folder) throws IOException {
    if (live.exclusions().matches(folder)) {
      return;
    }
    try (Descriptor open = Linux.open(folder, Linux.PATH_ONLY)) {
      folders.put(
          events.call("inotify_add_watch", "/proc/self/fd/" + open.number(), WRITTEN | CLOSED),
          folder);
    } catch (Linux.Failure e) {
      var _ = Tree.orMissing(e, folder);
    }
  }

  /** Returns when there are events, or after that time. Any thread. */
  void await(Duration limit) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment poll = arena.allocate(Long.BYTES, Long.BYTES);
      poll.set(JAVA_INT, 0, events.number());
      poll.set(JAVA_SHORT, Integer.BYTES, (short) 1);
      Linux.call("inotify", "poll", poll, 1, limit.toMillis());
    }
  }

  /**
   * Tells the manifest of every write that has returned by now.
   *
   * @param closed gets each file that was open for writing, and may have been mapped
   * @return whether there was a write
   */
  boolean drain(Consumer<String> closed) throws IOException {
    boolean written = false;
    // No event says that a root was made, or that a disk was mounted there.
    for (String root : roots) {
      Optional<Tree.Stat> stat = live.stat(root);
      Optional<Long> inode = stat.map(Tree.Stat::inode);
      if (!inode.equals(rootInodes.put(root, inode))) {
        written = true;
        manifest.read(root);
        if (stat.filter(found -> found.entry().kind() == Entry.Kind.FILE).isPresent()) {
          add(Entry.parent(root));
        }
      }
    }
    for (int reads = 0; reads < READS_MAX; reads++) {
      int length;
      try {
        length = events.call("read", buffer, buffer.byteSize());
      } catch (Linux.Failure e) {
        if (e.wouldWait()) {
          return written;
        }
        throw e;
      }
      for (long at = 0; at < length; at += EVENT_BYTES + buffer.get(JAVA_INT, at + 12)) {
        written |= take(buffer.asSlice(at), closed);
      }
      // The queue was empty. An excluded file may fill it again without end.
      if (length < buffer.byteSize() / 2) {
        return written;
      }
    }
    return true;
  }

  private boolean take(MemorySegment event, Consumer<String> closed) {
    int mask = event.get(JAVA_INT, 4);
    String folder = folders.get(event.get(JAVA_INT, 0));
    if ((mask & OVERFLOW) != 0) {
      manifest.readAll();
      return true;
    }
    if ((mask & REMOVED) != 0) {
      folders.remove(event.get(JAVA_INT, 0));
    }
    boolean named = event.get(JAVA_INT, 12) > 0;
    String path = folder + (named ? "/" + Linux.text(event.asSlice(EVENT_BYTES)) : "");
    if (folder == null
        || !Settings.isWithin(roots, path)
        || path.endsWith("/lost+found")
        || live.exclusions().hides(path, (mask & OF_FOLDER) != 0)) {
      return false;
    }
    manifest.read(path);
    if ((mask & FILLED) != 0) {
      unclosed.add(path);
    } else if (mask == CLOSED) {
      unclosed.remove(path);
      closed.accept(path);
    }
    return mask != CLOSED;
  }

  @Override
  public void close() {
    events.close();
  }
}
