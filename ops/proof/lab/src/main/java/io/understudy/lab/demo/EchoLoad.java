package io.understudy.lab.demo;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Clients and their echo server on one thread, which leaves a core to the forwarder between them.
 */
final class EchoLoad implements RelayRace.Load {
  /** The size of an order. */
  private static final int MESSAGE_BYTES = 310;

  private final ByteBuffer buffer = ByteBuffer.allocateDirect(MESSAGE_BYTES);
  private final ServerSocketChannel server;

  EchoLoad(ServerSocketChannel server) {
    this.server = server;
  }

  /** Sends a message back and forth on each connection for that long; returns the round trips. */
  @Override
  public long run(int port, int connections, Duration time) throws IOException {
    List<SocketChannel> channels = new ArrayList<>();
    try (Selector selector = Selector.open()) {
      for (int i = 0; i < connections; i++) {
        SocketChannel client =
            SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        channels.add(client);
        client.write(buffer.clear());
        channels.add(server.socket().accept().getChannel());
      }
      for (SocketChannel channel : channels) {
        channel
            .setOption(StandardSocketOptions.TCP_NODELAY, true)
            .configureBlocking(false)
            .register(selector, SelectionKey.OP_READ);
      }
      long bytes = 0;
      long end = System.nanoTime() + time.toNanos();
      while (end - System.nanoTime() > 0) {
        selector.select(time.toMillis());
        for (SelectionKey key : selector.selectedKeys()) {
          SocketChannel channel = (SocketChannel) key.channel();
          if (channel.read(buffer.clear()) < 0) {
            throw new IOException("the forwarder closed a connection");
          }
          bytes += channel.write(buffer.flip());
        }
        selector.selectedKeys().clear();
      }
      return bytes / (2 * MESSAGE_BYTES);
    } finally {
      for (SocketChannel channel : channels) {
        channel.close();
      }
    }
  }
}
