package io.understudy.agent;

import java.io.IOException;
import java.net.ProtocolFamily;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** A Unix socket of this JVM. Java has them from version 16 on. */
final class UnixSocket implements Transport {
  private final SocketChannel channel;

  private UnixSocket(SocketChannel channel) {
    this.channel = channel;
  }

  /**
   * @throws IOException with one sentence if this Java has no Unix sockets, or nothing listens
   */
  static UnixSocket connect(Path socket) throws IOException {
    // By reflection, because this class is compiled for Java 8.
    SocketChannel channel;
    Object address;
    try {
      ProtocolFamily unix = StandardProtocolFamily.valueOf("UNIX");
      address =
          Class.forName("java.net.UnixDomainSocketAddress")
              .getMethod("of", Path.class)
              .invoke(null, socket);
      channel =
          (SocketChannel)
              SocketChannel.class.getMethod("open", ProtocolFamily.class).invoke(null, unix);
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      throw new IOException(
          "Java "
              + System.getProperty("java.version")
              + " has no Unix sockets: name a Java 16 or later in the system property "
              + Bridge.PROPERTY,
          e);
    }
    channel.connect((SocketAddress) address);
    return new UnixSocket(channel);
  }

  @Override
  public int read(byte[] bytes) throws IOException {
    return channel.read(ByteBuffer.wrap(bytes));
  }

  @Override
  public void write(byte[] bytes, int length) throws IOException {
    ByteBuffer rest = ByteBuffer.wrap(bytes, 0, length);
    while (rest.hasRemaining()) {
      channel.write(rest);
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
