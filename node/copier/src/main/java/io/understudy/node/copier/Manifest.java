package io.understudy.node.copier;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.node.copier.Entry.Kind;
import io.understudy.node.copier.Linux.Descriptor;
import io.understudy.node.copier.Tree.Stat;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * What one tree has, with a checksum for each block. Comparing another tree with it yields the
 * changes that make the first like the second, and counts them as done. One thread at a time.
 */
final class Manifest {
  private static final int CHUNK = 16 * Changes.BLOCK;
  private static final int CHECKED_AT_ONCE = 2000;

  /** The sum of no block. That of a block of zeros is 0. */
  private static final long UNKNOWN = -1;

  /** Accompanies a comparison. */
  interface Progress {
    /** Asked before each entry, and between the parts of a large file. */
    boolean mayGoOn() throws IOException;

    default void beforeListing(String folder) throws IOException {}

    /** Also if it was not read to its end. */
    default void afterReading(Entry file, long startNanos) {}
  }

  private static final class Known {
    Entry entry;
    long[] sums = {};

    /** How the other tree's entry was when all of it had been compared. */
    @Nullable Stat compared;

    long inode;

    Known(Entry entry) {
      this.entry = entry;
    }
  }

  private final List<String> roots;
  private final long bytesMax;
  private final NavigableMap<String, Known> known = new TreeMap<>();

  /** Folders on two disks may have the same number. */
  private final Map<Long, Set<String>> byInode = new HashMap<>();

  private final Map<String, Long> roomByRoot = new HashMap<>();
  private final Set<String> hardLinked = new HashSet<>();

  /** Sorted, so that a folder comes before what is in it. */
  private final NavigableSet<String> due = new TreeSet<>();

  private final MemorySegment chunk = Arena.ofAuto().allocate(CHUNK);
  private final CRC32 first = new CRC32();
  private final CRC32C second = new CRC32C();
  private final long zeros = crcs(chunk.asByteBuffer().limit(Changes.BLOCK));
  private String checked = "";
  private long bytes;
  private long changes;

  /** An empty one. */
  Manifest(List<String> roots, long bytesMax) {
    this.roots = roots;
    this.bytesMax = bytesMax;
    due.addAll(roots);
  }

  /** Of a tree that is to be changed. Its files with several names are to be made again. */
  static Manifest of(Tree tree, List<String> roots, Progress progress) throws IOException {
    Manifest manifest = new Manifest(roots, Long.MAX_VALUE);
    if (!manifest.compare(tree, Changes.IGNORED, progress)) {
      throw new IOException("it was abandoned for something more urgent");
    }
    for (String path : List.copyOf(manifest.hardLinked)) {
      manifest.forget(path);
      manifest.known.put(path, new Known(new Entry(path, Kind.LINK, 0, 0, 0, 0, 0, "")));
    }
    manifest.readAll();
    return manifest;
  }

  // ---- what the next comparison looks at

  /** It is read again, whatever its times say. */
  void read(String path) {
    due.add(path);
    Known file = known.get(path);
    if (file != null) {
      file.compared = null;
    }
  }

  void readAll() {
    known.values().forEach(file -> file.compared = null);
    due.addAll(roots);
  }

  /** It is read again if its times have changed. For a folder, so is all below it. */
  void check(String path) {
    due.add(path);
  }

  /** A write by way of another name raises no event for this one. */
  void checkHardLinked() {
    due.addAll(hardLinked);
  }

  /** The next files, in turn. An order must not wait for a look at all of them. */
  void checkSome() {
    List<String> next =
        known.tailMap(checked, false).entrySet().stream()
            .filter(each -> each.getValue().entry.kind() == Kind.FILE)
            .limit(CHECKED_AT_ONCE)
            .map(Map.Entry::getKey)
            .toList();
    due.addAll(next);
    checked = next.size() < CHECKED_AT_ONCE ? "" : next.getLast();
  }

  List<String> pathsOf(Set<Long> inodes) {
    return inodes.stream()
        .flatMap(inode -> byInode.getOrDefault(inode, Set.of()).stream())
        .toList();
  }

  private void forgetInode(Known file) {
    byInode.computeIfPresent(
        file.inode,
        (_, paths) -> {
          paths.remove(file.entry.path());
          return paths.isEmpty() ? null : paths;
        });
  }

  boolean holdsFile(String folder) {
    return below(folder).values().stream().anyMatch(each -> each.entry.kind() != Kind.FOLDER);
  }

  boolean has(String path) {
    return known.containsKey(path);
  }

  int entries() {
    return known.size();
  }

  /** Adds the sums, and what each root may take on disk. */
  Note describe(Note note) {
    return note.with("bytes", bytes)
        .with("entries", entries())
        .with(
            "room",
            roomByRoot.entrySet().stream()
                .map(root -> root.getKey() + " " + root.getValue())
                .toList());
  }

  private void count(String path, long moreBytes, int moreEntries) {
    bytes += moreBytes;
    for (String root : roots) {
      if (path.equals(root) || path.startsWith(root + "/")) {
        roomByRoot.merge(root, moreBytes + (long) moreEntries * Entry.OVERHEAD, Long::sum);
      }
    }
  }

  /** Grows with each change that a comparison yields. */
  long changes() {
    return changes;
  }

  // ---- comparing

  /** Returns false if it was not allowed to finish. The next call goes on. */
  @CanIgnoreReturnValue
  boolean compare(Tree tree, Changes out, Progress progress) throws IOException {
    while (!due.isEmpty()) {
      String path = due.first();
      Known parent = known.get(Entry.parent(path));
      boolean reached =
          roots.contains(path) || (parent != null && parent.entry.kind() == Kind.FOLDER);
      if (reached && !(progress.mayGoOn() && compare(tree, path, out, progress))) {
        return false;
      }
      due.remove(path);
    }
    return true;
  }

  /** Makes room before a comparison. */
  void removeWhatLacksIn(Tree tree, Changes out) throws IOException {
    for (String path : List.copyOf(known.keySet())) {
      if (has(path) && tree.stat(path).isEmpty()) {
        forget(path);
        out.remove(path);
      }
    }
  }

  private boolean compare(Tree tree, String path, Changes out, Progress progress)
      throws IOException {
    Known file = known.get(path);
    Stat stat = tree.stat(path).orElse(null);
    if (stat == null || file == null || !file.entry.isLike(stat.entry())) {
      if (stat != null || file != null) {
        forget(path);
        changes++;
        out.remove(path);
      }
      if (stat == null) {
        return true;
      }
      file = null;
    }
    if (!roots.contains(path)) {
      tree.refuseMountPoint(stat);
    }
    if (file == null || !file.entry.equals(stat.entry())) {
      file = put(tree, file, stat.entry(), out);
    }
    if (stat.entry().kind() == Kind.FOLDER) {
      progress.beforeListing(path);
      due.addAll(tree.list(path));
      due.addAll(below(path).keySet());
    } else if (stat.entry().kind() == Kind.FILE && !stat.equals(file.compared)) {
      forgetInode(file);
      file.inode = stat.inode();
      byInode.computeIfAbsent(file.inode, _ -> new TreeSet<>()).add(path);
      var _ = stat.links() > 1 ? hardLinked.add(path) : hardLinked.remove(path);
      long start = System.nanoTime();
      boolean whole = compareBlocks(tree, file, out, progress);
      progress.afterReading(file.entry, start);
      if (!whole) {
        return false;
      }
      file.compared = stat;
    }
    return true;
  }

  private Known put(Tree tree, @Nullable Known before, Entry entry, Changes out)
      throws IOException {
    long grown = entry.size() - (before == null ? 0 : before.entry.size());
    // What has been removed may still count here.
    if (grown > 0 && bytes + grown > bytesMax) {
      tree.requireSize(
          entry.size() > bytesMax
              ? new Tree.Survey(bytes + grown, 0, 0, entry.path())
              : tree.survey(roots),
          bytesMax);
    }
    Known file = before == null ? new Known(entry) : before;
    file.entry = entry;
    file.sums = Arrays.copyOf(file.sums, blocks(entry));
    if (grown < 0 && file.sums.length > 0) {
      file.sums[file.sums.length - 1] = UNKNOWN;
    }
    known.put(entry.path(), file);
    Tree.requireFew(known.size() / 2);
    count(entry.path(), grown, before == null ? 1 : 0);
    changes++;
    out.put(entry);
    return file;
  }

  /** A file that has become something else meanwhile is reported by its folder. */
  private boolean compareBlocks(Tree tree, Known file, Changes out, Progress progress)
      throws IOException {
    Entry entry = file.entry;
    boolean named = false;
    try (Descriptor open = Linux.open(tree.base() + entry.path(), Linux.READ)) {
      if (Tree.stat(open, "", "").filter(now -> now.entry().kind() == Kind.FILE).isEmpty()) {
        return true;
      }
      ByteBuffer read = chunk.asByteBuffer();
      for (long at = 0; at < entry.size(); at += CHUNK) {
        if (at > 0 && !progress.mayGoOn()) {
          return false;
        }
        int wanted = (int) Math.min(CHUNK, entry.size() - at);
        int length = open.call("pread", chunk, wanted, at);
        chunk
            .asSlice(length, Math.ceilDiv(wanted, Changes.BLOCK) * Changes.BLOCK - length)
            .fill((byte) 0);
        for (int from = 0; from < wanted; from += Changes.BLOCK) {
          long sum = crcs(read.limit(from + Changes.BLOCK).position(from)) ^ zeros;
          int block = (int) ((at + from) / Changes.BLOCK);
          if (sum != file.sums[block]) {
            if (!named) {
              out.put(entry);
              named = true;
            }
            file.sums[block] = sum;
            changes++;
            out.write(at + from, read.limit(Math.min(from + Changes.BLOCK, wanted)).position(from));
          }
        }
      }
      return true;
    } catch (Linux.Failure e) {
      return Tree.orMissing(e, true);
    }
  }

  /** Two polynomials make 64 bits, and the processor computes both as fast as it reads. */
  private long crcs(ByteBuffer block) {
    int from = block.position();
    first.reset();
    second.reset();
    first.update(block);
    second.update(block.position(from));
    return (first.getValue() << Integer.SIZE) | second.getValue();
  }

  private static int blocks(Entry entry) {
    return Math.toIntExact(Math.ceilDiv(entry.size(), Changes.BLOCK));
  }

  private NavigableMap<String, Known> below(String folder) {
    return known.subMap(folder + "/", true, folder + "0", false);
  }

  private void forget(String path) {
    for (Map<String, Known> part : List.of(below(path), known.subMap(path, true, path, true))) {
      part.forEach((name, file) -> {
        count(name, -file.entry.size(), -1);
        forgetInode(file);
        hardLinked.remove(name);
      });
      part.clear();
    }
  }

  // ---- between nodes

  /** Owners that go by name are left out: the same number may be another user there. */
  void write(DataOutput out, Owners owners) throws IOException {
    out.writeInt(known.size());
    for (Known file : known.values()) {
      (owners == Owners.NAMES ? file.entry.ownedBy(-1, -1) : file.entry).write(out);
      for (long sum : file.sums) {
        out.writeLong(sum);
      }
    }
  }

  /** Leaves out what lies below none of its roots. */
  void readFrom(DataInput in) throws IOException {
    int entries = in.readInt();
    Tree.requireFew(entries / 2);
    for (long size = 0, names = 0; entries-- > 0; ) {
      Known file = new Known(Entry.read(in));
      String path = file.entry.path();
      size += Math.min(file.entry.size(), Long.MAX_VALUE / 2);
      names += path.length() + file.entry.target().length();
      if (size > Settings.BYTES_MAX || names > 64 * Settings.MIB) {
        throw new ProtocolException("its copy is too large");
      }
      file.sums = new long[blocks(file.entry)];
      for (int i = 0; i < file.sums.length; i++) {
        file.sums[i] = in.readLong();
      }
      if (Settings.isWithin(roots, path) && known.put(path, file) == null) {
        count(path, file.entry.size(), 1);
      }
    }
  }
}
