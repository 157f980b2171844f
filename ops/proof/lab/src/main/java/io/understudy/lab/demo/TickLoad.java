package io.understudy.lab.demo;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * A gateway that sends ticks of the TWS API as fast as its clients get them. Both are on one
 * thread, which leaves a core to the forwarder between them.
 */
final class TickLoad implements RelayRace.Load {
  private static final int TICKS = 8_000;
  private static final byte[] HELLO =
      Bytes.concat("API\0".getBytes(US_ASCII), frame("v100..176"), message("71,2,1,"));
  private static final byte[] GREETING = message("176,20270104 09:30:00 EST");

  private final ServerSocketChannel server;
  private final ByteBuffer tape;
  private final ByteBuffer received = ByteBuffer.allocateDirect(1 << 18);

  TickLoad(ServerSocketChannel server) {
    this.server = server;
    Random random = new Random();
    byte[] ticks =
        Bytes.concat(Stream.generate(() -> tick(random)).limit(TICKS).toArray(byte[][]::new));
    tape = ByteBuffer.allocateDirect(ticks.length).put(ticks).flip();
  }

  /** A price, a size, the time of the last trade, or a row of the order book. */
  private static byte[] tick(Random random) {
    int request = random.nextInt(1, 100);
    double price = random.nextInt(100, 90_000) / 100.0;
    int size = random.nextInt(1, 5_000);
    return message(
        switch (random.nextInt(4)) {
          case 0 -> "1,6,%d,1,%s,%d,0".formatted(request, price, size);
          case 1 -> "2,6,%d,0,%d".formatted(request, size);
          case 2 -> "46,6,%d,45,1799073000".formatted(request);
          default -> "13,1,%d,2,NSDQ,1,1,%s,%d,1".formatted(request, price, size);
        });
  }

  private static byte[] message(String fields) {
    return frame(fields.replace(',', '\0') + '\0');
  }

  private static byte[] frame(String text) {
    return Bytes.concat(Ints.toByteArray(text.length()), text.getBytes(US_ASCII));
  }

  /** Returns the ticks that the clients have got. */
  @Override
  public long run(int port, int connections, Duration time) throws IOException {
    List<SocketChannel> channels = new ArrayList<>();
    try (Selector selector = Selector.open()) {
      for (int i = 0; i < connections; i++) {
        SocketChannel client =
            SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        channels.add(client);
        client.write(ByteBuffer.wrap(HELLO));
        client.configureBlocking(false).register(selector, SelectionKey.OP_READ);
        SocketChannel gateway = server.socket().accept().getChannel();
        channels.add(gateway);
        gateway.write(ByteBuffer.wrap(GREETING));
        gateway.configureBlocking(false).register(selector, SelectionKey.OP_WRITE, tape.slice());
      }
      long bytes = 0;
      long end = System.nanoTime() + time.toNanos();
      while (end - System.nanoTime() > 0) {
        selector.select(time.toMillis());
        for (SelectionKey key : selector.selectedKeys()) {
          bytes += serve(key);
        }
        selector.selectedKeys().clear();
      }
      return bytes * TICKS / tape.capacity();
    } finally {
      for (SocketChannel channel : channels) {
        channel.close();
      }
    }
  }

  /** Returns the bytes that a client has read. */
  private int serve(SelectionKey key) throws IOException {
    SocketChannel channel = (SocketChannel) key.channel();
    if (key.attachment() instanceof ByteBuffer unsent) {
      channel.write(unsent.hasRemaining() ? unsent : unsent.rewind());
      return 0;
    }
    int count = channel.read(received.clear());
    if (count < 0) {
      throw new IOException("the forwarder closed a connection");
    }
    return count;
  }
}
