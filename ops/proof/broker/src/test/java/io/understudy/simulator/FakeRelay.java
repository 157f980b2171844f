package io.understudy.simulator;

import static io.understudy.testing.Waits.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** A relay as a trading program sees it during a takeover, in front of a server on loopback. */
public final class FakeRelay implements AutoCloseable {
  /** What happens to a connection. */
  public enum Mode {
    PASSING,
    /** It is accepted and then reset, as by a standby whose leader has gone. */
    RESETTING,
    /** It stays open and gets no answer, as from a lost host. */
    SILENT
  }

  private final ServerSocket listener;
  private final int serverPort;
  private final List<Socket> sockets = new ArrayList<>();
  private final AtomicInteger attempts = new AtomicInteger();
  private volatile Mode mode;

  public FakeRelay(int serverPort, Mode mode) throws IOException {
    this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    this.serverPort = serverPort;
    this.mode = mode;
    var _ = Thread.startVirtualThread(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Applies to open connections too. */
  public synchronized void set(Mode next) throws IOException {
    mode = next;
    if (next == Mode.RESETTING) {
      for (Socket socket : sockets) {
        socket.close();
      }
      sockets.clear();
    }
  }

  /** The limit suits a busy machine, but not a program that spends ten seconds on an attempt. */
  public void awaitAttempts(Example example) {
    await("the example has connected")
        .atMost(Duration.ofSeconds(60))
        .timeoutMessage(example::output)
        .until(() -> attempts.get() >= 1);
    await("the example has connected twice more")
        .atMost(Duration.ofSeconds(18))
        .timeoutMessage(example::output)
        .until(() -> attempts.get() >= 3);
  }

  private void accept() {
    try {
      while (true) {
        Socket client = track(listener.accept());
        var _ = Thread.startVirtualThread(() -> serve(client));
      }
    } catch (IOException _) {
      // The test has closed the listener.
    }
  }

  private synchronized Socket track(Socket socket) throws IOException {
    socket.setSoLinger(true, 0);
    sockets.add(socket);
    return socket;
  }

  private void serve(Socket client) {
    Mode found = mode;
    attempts.incrementAndGet();
    try {
      switch (found) {
        case SILENT -> {}
        case RESETTING -> {
          var _ = client.getInputStream().read();
          client.close();
        }
        case PASSING -> {
          Socket server = track(new Socket(InetAddress.getLoopbackAddress(), serverPort));
          var _ = Thread.startVirtualThread(() -> copy(server, client));
          copy(client, server);
        }
      }
    } catch (IOException _) {
      // The program has gone.
    }
  }

  private void copy(Socket from, Socket to) {
    byte[] buffer = new byte[8192];
    try (to) {
      int count;
      while ((count = from.getInputStream().read(buffer)) >= 0) {
        if (mode == Mode.PASSING) {
          to.getOutputStream().write(buffer, 0, count);
        }
      }
    } catch (IOException _) {
      // One side has reset the connection.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    set(Mode.RESETTING);
  }
}
