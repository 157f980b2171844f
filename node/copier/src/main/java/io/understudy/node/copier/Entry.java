package io.understudy.node.copier;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.net.ProtocolException;

/**
 * What is copied of a file, folder or symbolic link, apart from its content.
 *
 * @param size 0 unless it is a file
 * @param modified in nanoseconds since 1970; 0 for a folder
 * @param target empty unless it is a link
 */
record Entry(
    String path,
    Kind kind,
    long size,
    long modified,
    int mode,
    int user,
    int group,
    String target) {
  /** What an entry may take on disk besides its content. */
  static final int OVERHEAD = 4096;

  enum Kind {
    FILE,
    FOLDER,
    LINK
  }

  Entry {
    // A copy is never a program that runs as its owner.
    mode &= kind == Kind.FOLDER ? 07777 : 0777;
  }

  Entry ownedBy(int otherUser, int otherGroup) {
    return new Entry(path, kind, size, modified, mode, otherUser, otherGroup, target);
  }

  /** Whether the one can be changed into the other in place. */
  boolean isLike(Entry other) {
    return kind == other.kind && target.equals(other.target);
  }

  static String parent(String path) {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }

  static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  void write(DataOutput out) throws IOException {
    out.writeUTF(path);
    out.writeByte(kind == Kind.FILE ? 'f' : kind == Kind.FOLDER ? 'd' : 'l');
    out.writeLong(size);
    out.writeLong(modified);
    out.writeInt(mode);
    out.writeInt(user);
    out.writeInt(group);
    out.writeUTF(target);
  }

  static Entry read(DataInput in) throws IOException {
    String path = in.readUTF();
    Kind kind =
        switch (in.readByte()) {
          case 'f' -> Kind.FILE;
          case 'd' -> Kind.FOLDER;
          case 'l' -> Kind.LINK;
          default -> throw new ProtocolException("an entry is of no known kind");
        };
    long size = in.readLong();
    if (size < 0) {
      throw new ProtocolException("a file has a negative size");
    }
    return new Entry(
        path, kind, size, in.readLong(), in.readInt(), in.readInt(), in.readInt(), in.readUTF());
  }
}
