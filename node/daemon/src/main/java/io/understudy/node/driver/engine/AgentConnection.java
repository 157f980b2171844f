package io.understudy.node.driver.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** A connection to one of root's agents, which speak in lines. Any thread may close it. */
final class AgentConnection implements AutoCloseable {
  /** The prefix of an answer that reports a failure. */
  static final String ERROR = "error: ";

  private static final int LINE_MAX = 4_096;

  private final SocketChannel channel;
  private final Selector selector;
  private final ByteBuffer received = ByteBuffer.allocate(LINE_MAX).flip();
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();

  private AgentConnection(SocketChannel channel, Selector selector) {
    this.channel = channel;
    this.selector = selector;
  }

  /** Never waits: if the socket's queue is full, it fails. */
  static AgentConnection open(Path socket) throws IOException {
    SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      channel.configureBlocking(false);
      if (!channel.connect(UnixDomainSocketAddress.of(socket))) {
        throw new IOException("it accepts no connection");
      }
      Selector selector = Selector.open();
      channel.register(selector, SelectionKey.OP_READ);
      return new AgentConnection(channel, selector);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  void send(String request) throws IOException {
    ByteBuffer bytes = UTF_8.encode(request + "\n");
    channel.write(bytes);
    if (bytes.hasRemaining()) {
      throw new IOException("it reads no requests");
    }
  }

  /**
   * The next whole line; empty if the agent has ended the connection.
   *
   * @throws SocketTimeoutException if none came in time; a later call goes on with the same line
   */
  Optional<String> readLine(Duration timeout) throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (received.hasRemaining() || receive(deadline)) {
      byte next = received.get();
      if (next == '\n') {
        String whole = line.toString(UTF_8);
        line.reset();
        return Optional.of(whole);
      }
      if (line.size() == LINE_MAX) {
        throw new IOException("its answer is too long");
      }
      line.write(next);
    }
    return Optional.empty();
  }

  /** Whether there are more bytes. */
  private boolean receive(long deadline) throws IOException {
    while (true) {
      int read;
      try {
        read = channel.read(received.clear());
      } finally {
        received.flip();
      }
      if (read != 0) {
        return read > 0;
      }
      await(Duration.ofNanos(deadline - System.nanoTime()).toMillis());
    }
  }

  private void await(long millis) throws IOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("the daemon is stopping");
    }
    if (millis <= 0) {
      throw new SocketTimeoutException("no answer came in time");
    }
    try {
      selector.select(_ -> {}, millis);
    } catch (ClosedSelectorException _) {
      throw new ClosedChannelException();
    }
  }

  @Override
  public void close() {
    // The descriptor of a registered channel is closed only together with its selector.
    try (selector) {
      channel.close();
    } catch (IOException _) {
      // Nothing is left to send, and the descriptor is gone in any case.
    }
  }
}
