package io.understudy.node.copier;

import io.understudy.node.copier.Entry.Kind;
import io.understudy.node.copier.Linux.Descriptor;
import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Carries changes out in a tree, without following a link. One thread. */
final class TreeWriter implements Changes, Closeable {
  private static final int REMOVE_FOLDER = 0x200;
  private static final long UTIME_OMIT = (1L << 30) - 2;

  private final Tree tree;
  private final Map<String, Integer> masks;
  private final Arena arena = Arena.ofConfined();
  private final MemorySegment buffer = arena.allocate(BLOCK);

  /** The file that was put last. It gets its time after its blocks. */
  private @Nullable Writing writing;

  private record Writing(Entry entry, Descriptor file) {}

  /** The files and folders that it has changed. */
  final Set<String> touched = new HashSet<>();

  TreeWriter(Tree tree) {
    this(tree, Map.of());
  }

  /**
   * @param masks by path: the bits of its mode that it keeps
   */
  TreeWriter(Tree tree, Map<String, Integer> masks) {
    this.tree = tree;
    this.masks = masks;
  }

  @Override
  public void remove(String path) throws IOException {
    finish();
    touched.add(Entry.parent(path));
    Optional<Tree.Stat> found = tree.stat(path);
    boolean folder = found.filter(stat -> stat.entry().kind() == Kind.FOLDER).isPresent();
    if (tree.exclusions().matches(path)) {
      return;
    }
    if (folder) {
      tree.refuseMountPoint(found.orElseThrow());
      for (String inner : tree.list(path)) {
        remove(inner);
      }
      remove(path + "/lost+found");
    }
    try (Descriptor parent = tree.parentOf(path)) {
      parent.call("unlinkat", Entry.name(path), folder ? REMOVE_FOLDER : 0);
    } catch (Linux.Failure e) {
      // A folder stays for the excluded files in it.
      if (!e.notEmpty() || tree.exclusions().patterns.isEmpty()) {
        var _ = Tree.orMissing(e, path);
      }
    }
  }

  @Override
  public void put(Entry entry) throws IOException {
    finish();
    String path = entry.path();
    String name = Entry.name(path);
    touched.add(entry.kind() == Kind.LINK ? Entry.parent(path) : path);
    boolean there = tree.stat(path).filter(stat -> stat.entry().isLike(entry)).isPresent();
    // What a node has in the place of an excluded folder, such as a link, is its own.
    if (!there && tree.exclusions().matches(path) && new Tree(tree.base()).stat(path).isPresent()) {
      return;
    }
    if (!there) {
      makeFolder(Entry.parent(path));
      remove(path);
    }
    try (Descriptor parent = tree.parentOf(path)) {
      // Excluded files have kept a folder there.
      if (!there && !tree.exclusions().patterns.isEmpty() && tree.stat(path).isPresent()) {
        parent.call(
            "renameat", name, parent.number(), name + ".former-" + System.currentTimeMillis());
      }
      if (entry.kind() == Kind.LINK) {
        if (!there) {
          Linux.call(path, "symlinkat", entry.target(), parent.number(), name);
        }
        parent.call("fchownat", name, entry.user(), entry.group(), Tree.NO_FOLLOW);
        parent.call("utimensat", name, times(entry), Tree.NO_FOLLOW);
        return;
      }
      if (entry.kind() == Kind.FOLDER && !there) {
        parent.call("mkdirat", name, 0700);
      }
    }
    boolean file = entry.kind() == Kind.FILE;
    Descriptor open =
        Linux.open(tree.base() + path, file ? Linux.WRITE | Linux.CREATE : Linux.READ);
    writing = new Writing(entry, open);
    // Another name of the file may lie anywhere.
    if (Tree.stat(open, "", path)
        .filter(stat -> stat.entry().kind() == entry.kind() && (!file || stat.links() == 1))
        .isEmpty()) {
      writing = null;
      open.close();
      throw new IOException(path + " has changed while it was written");
    }
    open.call("fchown", entry.user(), entry.group());
    open.call("fchmod", entry.mode() & masks.getOrDefault(path, ~0));
    if (file) {
      open.call("ftruncate", entry.size());
    }
  }

  /** In a copy, a journal that is applied again may find what its later changes have made. */
  private void makeFolder(String path) throws IOException {
    if (path.equals("/")
        || tree.stat(path).filter(stat -> stat.entry().kind() == Kind.FOLDER).isPresent()) {
      return;
    }
    makeFolder(Entry.parent(path));
    if (!tree.base().isEmpty()) {
      remove(path);
    }
    try (Descriptor parent = tree.parentOf(path)) {
      parent.call("mkdirat", Entry.name(path), 0755);
    }
  }

  @Override
  public void write(long offset, ByteBuffer block) throws IOException {
    if (writing == null) {
      throw new IllegalStateException("a block without a file");
    }
    int length = block.remaining();
    buffer.copyFrom(MemorySegment.ofBuffer(block));
    for (int done = 0; done < length; ) {
      done += writing.file().call("pwrite", buffer.asSlice(done), length - done, offset + done);
    }
  }

  private void finish() throws IOException {
    Writing last = writing;
    writing = null;
    if (last != null) {
      try (Descriptor file = last.file()) {
        if (last.entry().kind() == Kind.FILE) {
          file.call("futimens", (Object) times(last.entry()));
        }
      }
    }
  }

  private static long[] times(Entry entry) {
    long at = entry.modified();
    return new long[] {0, UTIME_OMIT, Math.floorDiv(at, Tree.NANOS), Math.floorMod(at, Tree.NANOS)};
  }

  @Override
  public void close() throws IOException {
    try (arena) {
      finish();
    }
  }
}
