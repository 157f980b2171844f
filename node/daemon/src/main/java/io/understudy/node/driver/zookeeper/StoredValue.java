package io.understudy.node.driver.zookeeper;

import io.understudy.node.spi.DriverException;
import io.understudy.node.wire.MalformedMessageException;
import java.util.Arrays;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** The bytes of one path with ZooKeeper's metadata. */
final class StoredValue {
  private final String path;
  private final byte[] bytes;
  private final Stat stat;

  StoredValue(String path, byte @Nullable [] bytes, Stat stat) {
    this.path = path;
    this.bytes = bytes == null ? new byte[0] : bytes;
    this.stat = stat;
  }

  /** The last part of the path. */
  String name() {
    return ClusterPaths.lastPart(path);
  }

  int version() {
    return stat.getVersion();
  }

  Stat stat() {
    return stat;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof StoredValue value
        && path.equals(value.path)
        && stat.equals(value.stat)
        && Arrays.equals(bytes, value.bytes);
  }

  @Override
  public int hashCode() {
    return path.hashCode();
  }

  /** Decodes the bytes; an error names the path. */
  <T> T decode(Decoder<T> decoder) throws DriverException {
    try {
      return decoder.decode(bytes);
    } catch (MalformedMessageException | IllegalArgumentException e) {
      throw DriverException.permanentError(
          "Cannot read " + path + " in ZooKeeper: " + e.getMessage(), e);
    }
  }

  /** Decodes a value. */
  interface Decoder<T> {
    T decode(byte[] bytes) throws MalformedMessageException;
  }
}
