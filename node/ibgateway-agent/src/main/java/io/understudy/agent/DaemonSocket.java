package io.understudy.agent;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** The connection to the daemon. */
final class DaemonSocket implements Reports {
  private static final int LINE_MAX = 65_536;

  /** More than the buffer of a child's output, which is then bypassed and keeps no password. */
  private static final int READ_MAX = 65_536;

  /** Lines that wait for a daemon that does not read: then it is as good as gone. */
  private static final int WAITING_MAX = 1_000;

  private static final Set<PosixFilePermission> OWNER =
      EnumSet.of(
          PosixFilePermission.OWNER_READ,
          PosixFilePermission.OWNER_WRITE,
          PosixFilePermission.OWNER_EXECUTE);

  private final Transport transport;
  private final BlockingQueue<byte[]> waiting = new LinkedBlockingQueue<>(WAITING_MAX);

  private DaemonSocket(Transport transport) {
    this.transport = transport;
  }

  /**
   * Connects, by way of a {@link Bridge} if its system property is set.
   *
   * @throws IOException with one sentence if this Java has no Unix sockets, others may enter the
   *     socket's directory, or nobody listens
   */
  static DaemonSocket connect(Path socket) throws IOException {
    Path directory = socket.toAbsolutePath().getParent();
    if (!OWNER.containsAll(Files.getPosixFilePermissions(directory))) {
      throw new IOException("others may enter " + directory + ", so its socket is not trusted");
    }
    String bridge = System.getProperty(Bridge.PROPERTY, "");
    DaemonSocket connected =
        new DaemonSocket(
            bridge.isEmpty() ? UnixSocket.connect(socket) : Bridge.connect(bridge, socket));
    GatewayAgent.thread("understudy-agent-send", connected::write);
    return connected;
  }

  @Override
  public void send(String... fields) {
    if (!waiting.offer(ProtocolLine.line(fields).getBytes(StandardCharsets.UTF_8))) {
      close();
    }
  }

  /** Hands each line to the taker, and returns when the connection has ended. */
  void read(Taker taker) {
    byte[] bytes = new byte[READ_MAX];
    Line line = new Line();
    try {
      for (int count = transport.read(bytes); count >= 0; count = transport.read(bytes)) {
        for (int i = 0; i < count; i++) {
          byte next = bytes[i];
          if (next != '\n') {
            line.write(next);
          } else {
            taker.take(ProtocolLine.of(line.take()));
          }
        }
        Arrays.fill(bytes, 0, count, (byte) 0);
        if (line.size() > LINE_MAX) {
          return;
        }
      }
    } catch (IOException e) {
      // It has ended, which is what the caller learns.
    } finally {
      close();
    }
  }

  /** Takes one line. */
  interface Taker {
    void take(ProtocolLine words);
  }

  /** A buffer that forgets what it held. */
  private static final class Line extends ByteArrayOutputStream {
    Line() {
      // A longer line would leave parts of it in outgrown arrays.
      super(LINE_MAX + READ_MAX);
    }

    byte[] take() {
      byte[] taken = toByteArray();
      Arrays.fill(buf, 0, count, (byte) 0);
      reset();
      return taken;
    }
  }

  private void write() {
    try {
      while (true) {
        byte[] line = waiting.take();
        transport.write(line, line.length);
      }
    } catch (IOException | InterruptedException e) {
      close();
    }
  }

  private void close() {
    try {
      transport.close();
    } catch (IOException e) {
      // It is gone either way.
    }
  }
}
