package io.understudy.node.driver.wireguard;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The socket of the privileged helper for tunnels, since the daemon itself may not configure the
 * network. Each request is one line on its own connection; the answer ends with the connection.
 */
public record TunnelSocket(Path path) implements WireGuardTables {
  /** Short, because a probe of a peer waits for the tables. */
  private static final Duration TABLE_TIMEOUT = Duration.ofSeconds(1);

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int ANSWER_MAX = 1 << 20;
  private static final String ERROR = "error: ";

  @Override
  public String shown(String table) throws IOException {
    return ask(table, TABLE_TIMEOUT);
  }

  /**
   * Sends a request and waits for the whole answer, for 5 s at most.
   *
   * @param line for example {@code cut 45}
   * @return the unchanged answer
   * @throws IOException if there is no answer in time, or the answer is an error
   */
  public String ask(String line) throws IOException {
    return ask(line, TIMEOUT);
  }

  private String ask(String line, Duration timeout) throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    try (Selector selector = Selector.open();
        SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
      channel.write(ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8)));
      channel.configureBlocking(false);
      channel.register(selector, SelectionKey.OP_READ);
      String answer = answer(selector, channel, deadline);
      if (answer.startsWith(ERROR)) {
        throw new IOException(path + ": " + answer.substring(ERROR.length()).strip());
      }
      return answer;
    }
  }

  private String answer(Selector selector, SocketChannel channel, long deadline)
      throws IOException {
    ByteArrayOutputStream answer = new ByteArrayOutputStream();
    ByteBuffer buffer = ByteBuffer.allocate(8_192);
    while (true) {
      long left = Duration.ofNanos(deadline - System.nanoTime()).toMillis();
      if (left <= 0 || answer.size() > ANSWER_MAX) {
        throw new IOException(path + ": no whole answer came in time");
      }
      selector.select(left);
      selector.selectedKeys().clear();
      int read = channel.read(buffer.clear());
      if (read < 0) {
        return answer.toString(StandardCharsets.UTF_8);
      }
      answer.write(buffer.array(), 0, read);
    }
  }
}
