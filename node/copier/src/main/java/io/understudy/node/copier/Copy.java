package io.understudy.node.copier;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UTFDataFormatException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * This node's copy of another node's state. Changes go to a journal, and count once their batch is
 * whole on disk. Only then are they applied, so after any crash the copy is that of one instant.
 *
 * <p>One thread at a time, but any thread may ask for the note.
 */
final class Copy {
  private static final int COMMIT = 'c';
  private static final long JOURNAL_MAX = 8 * Settings.MIB;

  private final Settings settings;
  private final Tree tree;
  private final Path journal;
  private final Path noteFile;
  private final Set<String> unsynced = new HashSet<>();
  private volatile Note note;

  /** The number of whole batches in the journal, of which the tree may lack any. */
  private long batches;

  Copy(Settings settings) throws IOException {
    this.settings = settings;
    tree = new Tree(Files.createDirectories(settings.store().resolve("copy")).toString());
    journal = settings.store().resolve("journal");
    noteFile = settings.store().resolve("copied");
    note = Stamp.noteIn(noteFile);
    try (FileChannel file = FileChannel.open(journal, CREATE, READ, WRITE)) {
      Note.sync(settings.store());
      for (Reader reader = new Reader(file); ; batches++) {
        note = reader.next(Changes.IGNORED);
      }
    } catch (EOFException | ProtocolException | UTFDataFormatException _) {
      // The rest was never confirmed.
    }
  }

  /** What the copy is; empty if there is none. */
  Note note() {
    return note;
  }

  /** Brings the tree up to date and on disk, and empties the journal. */
  Tree settle() throws IOException {
    try (FileChannel file = FileChannel.open(journal, CREATE, READ, WRITE)) {
      apply(file, batches);
      forgetJournal(file);
    }
    return tree;
  }

  /** The same, but fails if files were removed or changed behind the copier's back. */
  Tree complete() throws IOException {
    Tree.Survey found = settle().survey(note.every("folder"));
    if (found.bytes() != note.number("bytes") || found.entries() != note.number("entries")) {
      throw new IOException("the copy in " + tree.base() + " is no longer complete");
    }
    return tree;
  }

  private void apply(FileChannel file, long count) throws IOException {
    Reader reader = new Reader(file);
    try (TreeWriter writer = new TreeWriter(tree)) {
      for (long batch = 0; batch < count; batch++) {
        var _ = reader.next(writer);
      }
      unsynced.addAll(writer.touched);
    }
  }

  private void forgetJournal(FileChannel file) throws IOException {
    if (batches > 0) {
      tree.sync(unsynced);
      unsynced.clear();
      note.write(noteFile);
    }
    file.truncate(0);
    batches = 0;
    file.force(true);
  }

  private static final class Reader {
    private final CRC32C sum = new CRC32C();
    private final DataInputStream in;
    private final Changes.Decoder decoder;

    Reader(FileChannel file) {
      in =
          new DataInputStream(
              new CheckedInputStream(new BufferedInputStream(Channels.newInputStream(file)), sum));
      decoder = new Changes.Decoder(in, Owners.IDS, _ -> true, Settings.BYTES_MAX);
    }

    Note next(Changes changes) throws IOException {
      sum.reset();
      int tag = decoder.passTo(changes);
      String text = in.readUTF();
      long expected = sum.getValue();
      if (tag != COMMIT || in.readLong() != expected) {
        throw new ProtocolException("the journal of the copy is damaged");
      }
      return Note.of(text);
    }
  }

  /** Takes batches for a copy that is settled. */
  final class Intake implements Changes, Closeable {
    private final FileChannel file = FileChannel.open(journal, READ, WRITE);
    private final CRC32C sum = new CRC32C();
    private final OutputStream buffered =
        new BufferedOutputStream(Channels.newOutputStream(file), 1 << 16);
    private final DataOutputStream out =
        new DataOutputStream(new CheckedOutputStream(buffered, sum));
    private final Changes encoder = new Changes.Encoder(out, Owners.IDS);
    private long applied;

    /** What the open batch may add to the tree. */
    private long growth;

    Intake() throws IOException {}

    @Override
    public void remove(String path) throws IOException {
      grow(Entry.OVERHEAD);
      encoder.remove(path);
    }

    @Override
    public void put(Entry entry) throws IOException {
      grow(Entry.OVERHEAD);
      encoder.put(entry);
    }

    @Override
    public void write(long offset, ByteBuffer block) throws IOException {
      grow(BLOCK);
      encoder.write(offset, block);
    }

    private void grow(long bytes) throws IOException {
      if (growth / Settings.MIB != (growth + bytes) / Settings.MIB) {
        settings.requireRoom(settings.store(), growth);
      }
      growth += bytes;
      if (growth > 3 * (settings.bytesMax() + (long) Tree.ENTRIES_MAX * Entry.OVERHEAD)) {
        throw new IOException("the state changes faster than it arrives; keep less in it");
      }
    }

    /** Puts the batch on disk. */
    void commit(Note next) throws IOException {
      if (Stamp.in(next).isEmpty()) {
        throw new ProtocolException("a copy has no stamp");
      }
      settings.requireRoom(settings.store(), growth);
      out.writeByte(COMMIT);
      out.writeUTF(next.text());
      out.writeLong(sum.getValue());
      out.flush();
      file.force(false);
      sum.reset();
      growth = 0;
      batches++;
      note = next;
    }

    /** After each commit, and after its confirmation, which need not wait for this. */
    void apply() throws IOException {
      long end = file.position();
      Copy.this.apply(file.position(applied), 1);
      applied = end > JOURNAL_MAX ? 0 : end;
      if (applied == 0) {
        forgetJournal(file);
      }
      file.position(applied);
    }

    /** An open batch must not keep the disk full. */
    @Override
    public void close() throws IOException {
      try (file) {
        if (growth > 0) {
          file.truncate(applied);
        }
      }
    }
  }
}
