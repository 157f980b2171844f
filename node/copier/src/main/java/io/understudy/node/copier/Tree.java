package io.understudy.node.copier;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import io.understudy.node.copier.Entry.Kind;
import io.understudy.node.copier.Linux.Descriptor;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reads the live folders, or a copy of them, without following a link, whatever is renamed
 * meanwhile. Sockets, pipes and devices are not state.
 *
 * @param base what stands before each path; empty for the live folders
 */
record Tree(String base, Exclusions exclusions) {
  static final int ENTRIES_MAX = 100_000;
  static final int NO_FOLLOW = 0x100;
  static final long NANOS = 1_000_000_000;

  private static final int EMPTY_PATH = 0x1000;
  private static final int BASIC_STATS = 0x7ff;
  private static final long MOUNT_ROOT = 0x2000;
  private static final int TYPE_UNKNOWN = 0;
  private static final int TYPE_FOLDER = 4;

  /** {@code changed}: when anything about it last changed, in nanoseconds since 1970. */
  record Stat(Entry entry, long inode, long changed, int links, boolean mountPoint) {}

  /** The sums over some folders, and the path of their largest file. */
  record Survey(long bytes, long entries, long changed, String largest) {}

  Tree(String base) {
    this(base, Exclusions.NONE);
  }

  Descriptor parentOf(String path) throws IOException {
    return Linux.open(Entry.parent(base + path), Linux.PATH_ONLY);
  }

  Optional<Stat> stat(String path) throws IOException {
    try (Descriptor parent = parentOf(path)) {
      return stat(parent, Entry.name(path), path)
          .filter(stat -> !exclusions.hides(path, stat.entry().kind() == Kind.FOLDER));
    } catch (Linux.Failure e) {
      return orMissing(e, Optional.empty());
    }
  }

  /** Reads a {@code struct statx}. An empty name stands for the open file itself. */
  static Optional<Stat> stat(Descriptor at, String name, String path) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment found = arena.allocate(256, Long.BYTES);
      at.call("statx", name, NO_FOLLOW | EMPTY_PATH, BASIC_STATS, found);
      int mode = found.get(JAVA_SHORT, 28) & 0xffff;
      int type = mode >> 12;
      if (type != 4 && type != 8 && type != 10) {
        return Optional.empty();
      }
      Kind kind = type == 4 ? Kind.FOLDER : type == 8 ? Kind.FILE : Kind.LINK;
      MemorySegment target = arena.allocate(kind == Kind.LINK ? 4097 : 1);
      if (kind == Kind.LINK) {
        at.call("readlinkat", name, target, target.byteSize() - 1);
      }
      Entry entry =
          new Entry(
              path,
              kind,
              kind == Kind.FILE ? found.get(JAVA_LONG, 40) : 0,
              kind == Kind.FOLDER ? 0 : time(found, 112),
              mode,
              found.get(JAVA_INT, 20),
              found.get(JAVA_INT, 24),
              Linux.text(target));
      boolean mountPoint = (found.get(JAVA_LONG, 8) & MOUNT_ROOT) != 0;
      return Optional.of(
          new Stat(
              entry,
              found.get(JAVA_LONG, 32),
              time(found, 96),
              found.get(JAVA_INT, 16),
              mountPoint));
    }
  }

  private static long time(MemorySegment found, int offset) {
    return found.get(JAVA_LONG, offset) * NANOS + found.get(JAVA_INT, offset + Long.BYTES);
  }

  /** The paths in a folder; none if it is gone. */
  List<String> list(String folder) throws IOException {
    if (exclusions.matches(folder)) {
      return List.of();
    }
    List<String> paths = new ArrayList<>();
    try (Descriptor open = Linux.open(base + folder, Linux.READ);
        Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(8192, Long.BYTES);
      for (int length; (length = open.call("getdents64", buffer, buffer.byteSize())) > 0; ) {
        for (int at = 0; at < length; at += buffer.get(JAVA_SHORT, at + 16L)) {
          String name = Linux.text(buffer.asSlice(at + 19L));
          int type = buffer.get(JAVA_BYTE, at + 18L);
          if (!name.equals(".")
              && !name.equals("..")
              && !name.equals("lost+found")
              && !exclusions.hides(
                  folder + "/" + name, type == TYPE_FOLDER || type == TYPE_UNKNOWN)) {
            paths.add(folder + "/" + name);
          }
        }
        requireFew(paths.size());
      }
      return List.copyOf(paths);
    } catch (Linux.Failure e) {
      return orMissing(e, List.of());
    }
  }

  static void requireFew(long entries) throws IOException {
    if (entries > ENTRIES_MAX) {
      throw new IOException(
          "the engine's state has more than %d files; name logs and market data in engine.state-except"
              .formatted(ENTRIES_MAX));
    }
  }

  void refuseMountPoint(Stat stat) throws IOException {
    if (stat.mountPoint() && !exclusions.matches(stat.entry().path())) {
      throw new IOException(
          stat.entry().path()
              + " is a mount point within a folder of the state; mount it elsewhere, and name both in engine.state");
    }
  }

  /** Walks until an entry is the wanted one. */
  boolean any(Collection<String> roots, Predicate<Stat> wanted) throws IOException {
    Deque<String> left = new ArrayDeque<>(roots);
    for (long entries = 0; !left.isEmpty(); requireFew(++entries)) {
      String path = left.pop();
      Stat stat = stat(path).orElse(null);
      if (stat == null) {
        continue;
      }
      if (wanted.test(stat)) {
        return true;
      }
      if (!roots.contains(path)) {
        refuseMountPoint(stat);
      }
      if (stat.entry().kind() == Kind.FOLDER) {
        list(path).forEach(left::push);
      }
    }
    return false;
  }

  boolean holdsFile(String folder) throws IOException {
    return any(List.of(folder), stat -> stat.entry().kind() != Kind.FOLDER);
  }

  Survey survey(Collection<String> roots) throws IOException {
    long[] sums = new long[4];
    String[] largest = {""};
    var _ =
        any(
            roots,
            stat -> {
              sums[0] += stat.entry().size();
              sums[1]++;
              if (stat.entry().size() > sums[3]) {
                sums[3] = stat.entry().size();
                largest[0] = stat.entry().path();
              }
              sums[2] = Math.max(sums[2], stat.changed());
              return false;
            });
    return new Survey(sums[0], sums[1], sums[2], largest[0]);
  }

  void requireSize(Survey survey, long bytesMax) throws IOException {
    Settings.requireSize(
        survey.bytes(),
        bytesMax,
        "its largest file is %s; %s".formatted(survey.largest(), Exclusions.ADVICE));
  }

  /** Puts all that was written to the file system of this path on its disk. */
  void sync(String path) throws IOException {
    try (Descriptor open = Linux.open(base + path, Linux.READ)) {
      open.call("syncfs");
    }
  }

  /** The same for these alone, if they are few: other programs may have written much. */
  void sync(Set<String> paths) throws IOException {
    if (paths.size() > 100) {
      sync("");
      return;
    }
    for (String path : paths) {
      try (Descriptor open = Linux.open(base + path, Linux.READ)) {
        open.call("fsync");
      } catch (Linux.Failure e) {
        var _ = orMissing(e, path);
      }
    }
  }

  static <T> T orMissing(Linux.Failure failure, T missing) throws IOException {
    if (failure.missing()) {
      return missing;
    }
    throw failure;
  }
}
