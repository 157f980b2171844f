package io.understudy.node.copier;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.function.Predicate;

/**
 * Takes what makes one tree like another. Each change says how something is afterwards, so a series
 * of them can be applied again after a crash.
 */
interface Changes {
  int BLOCK = 8192;

  Changes IGNORED = new Changes() {};

  /** Also all below it. */
  default void remove(String path) throws IOException {}

  /** Makes it if it is missing. A file that grows is filled with zeros. */
  default void put(Entry entry) throws IOException {}

  /** A block of the file that was put last. */
  default void write(long offset, ByteBuffer block) throws IOException {}

  /** Writes changes to a connection or a journal. */
  final class Encoder implements Changes {
    private final DataOutput out;
    private final Owners owners;
    private final byte[] bytes = new byte[BLOCK];

    Encoder(DataOutput out, Owners owners) {
      this.out = out;
      this.owners = owners;
    }

    @Override
    public void remove(String path) throws IOException {
      out.writeByte('r');
      out.writeUTF(path);
    }

    @Override
    public void put(Entry entry) throws IOException {
      out.writeByte('p');
      entry.write(out);
      out.writeUTF(owners.name("pwuid", entry.user()));
      out.writeUTF(owners.name("grgid", entry.group()));
    }

    @Override
    public void write(long offset, ByteBuffer block) throws IOException {
      int length = block.remaining();
      block.get(bytes, 0, length);
      out.writeByte('b');
      out.writeLong(offset);
      out.writeShort(length);
      out.write(bytes, 0, length);
    }
  }

  /** Reads what an {@link Encoder} has written, and trusts none of it. */
  final class Decoder {
    private final DataInput in;
    private final Owners owners;
    private final Predicate<String> allowed;
    private final long sizeMax;
    private final byte[] bytes = new byte[BLOCK];
    private long size;

    Decoder(DataInput in, Owners owners, Predicate<String> allowed, long sizeMax) {
      this.in = in;
      this.owners = owners;
      this.allowed = allowed;
      this.sizeMax = sizeMax;
    }

    /** Passes changes on up to a byte that begins none, and returns that. */
    int passTo(Changes changes) throws IOException {
      while (true) {
        int tag = in.readUnsignedByte();
        switch (tag) {
          case 'r' -> {
            size = 0;
            changes.remove(checked(in.readUTF()));
          }
          case 'p' -> changes.put(entry());
          case 'b' -> {
            long offset = in.readLong();
            int length = in.readUnsignedShort();
            if (offset < 0 || length == 0 || length > BLOCK || offset > size - length) {
              throw new ProtocolException("a block lies outside its file");
            }
            in.readFully(bytes, 0, length);
            changes.write(offset, ByteBuffer.wrap(bytes, 0, length));
          }
          default -> {
            return tag;
          }
        }
      }
    }

    private Entry entry() throws IOException {
      Entry entry = Entry.read(in);
      if (entry.size() > sizeMax) {
        throw new ProtocolException(checked(entry.path()) + " exceeds engine.state-max-mib");
      }
      var _ = checked(entry.path());
      size = entry.kind() == Entry.Kind.FILE ? entry.size() : 0;
      return entry.ownedBy(
          owners.id("pwnam", in.readUTF(), entry.user()),
          owners.id("grnam", in.readUTF(), entry.group()));
    }

    private String checked(String path) throws ProtocolException {
      if (!allowed.test(path)) {
        throw new ProtocolException(path + " is not a part of the engine's state");
      }
      return path;
    }
  }
}
