package io.understudy.node.page;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A line to a page that can go silent as in a power cut: no byte passes, and no reset either. */
final class FailingLine implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final List<Socket> silenced = new CopyOnWriteArrayList<>();
  private final InetSocketAddress page;
  private boolean down;

  FailingLine(InetSocketAddress page) throws IOException {
    this.page = page;
    var _ = Thread.ofVirtual().start(this::accept);
  }

  String url() {
    return "https://127.0.0.1:" + listener.getLocalPort() + "/";
  }

  /** The open connections stay silent permanently, and new ones are closed. */
  synchronized void cut() {
    down = true;
    silenced.addAll(sockets);
  }

  /** New connections work again. */
  synchronized void restore() {
    down = false;
  }

  private void accept() {
    try {
      while (true) {
        connect(listener.accept());
      }
    } catch (IOException _) {
      // The line is closed.
    }
  }

  private synchronized void connect(Socket browser) throws IOException {
    if (down) {
      browser.close();
      return;
    }
    sockets.add(browser);
    Socket node = new Socket(page.getAddress(), page.getPort());
    sockets.add(node);
    var _ = Thread.ofVirtual().start(() -> pass(browser, node));
    var _ = Thread.ofVirtual().start(() -> pass(node, browser));
  }

  private void pass(Socket from, Socket to) {
    byte[] bytes = new byte[16 << 10];
    try {
      for (int count = from.getInputStream().read(bytes);
          !silenced.contains(from);
          count = from.getInputStream().read(bytes)) {
        if (count < 0) {
          to.close();
          return;
        }
        to.getOutputStream().write(bytes, 0, count);
      }
    } catch (IOException _) {
      // One side has gone.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
