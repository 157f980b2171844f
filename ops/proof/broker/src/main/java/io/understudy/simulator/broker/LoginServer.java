package io.understudy.simulator.broker;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.BooleanSupplier;

/**
 * The port that IB Gateway names in its {@code jts.ini}. Like a TLS server it waits for the client
 * to speak first; while IBKR is away it disconnects at once. The stand-in does not log in here.
 */
final class LoginServer implements AutoCloseable {
  private static final int WAIT_MILLIS = 5_000;

  private final ServerSocket listener;
  private final BooleanSupplier away;

  LoginServer(InetAddress address, BooleanSupplier away) throws IOException {
    this.listener = new ServerSocket(0, 0, address);
    this.away = away;
    var _ = Thread.ofPlatform().daemon().name("login-server").start(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        if (away.getAsBoolean()) {
          client.close();
        } else {
          var _ = Thread.ofVirtual().start(() -> await(client));
        }
      }
    } catch (IOException _) {
      // The broker was closed.
    }
  }

  private static void await(Socket client) {
    try (client) {
      client.setSoTimeout(WAIT_MILLIS);
      var _ = client.getInputStream().read();
    } catch (IOException _) {
      // The client has left, or stayed silent.
    }
  }

  @Override
  public void close() {
    try {
      listener.close();
    } catch (IOException _) {
      // Nothing is left to do with it.
    }
  }
}
