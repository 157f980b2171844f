package io.understudy.node.program;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Ports for servers that must be told their port before they start. */
public final class LoopbackPorts {
  private LoopbackPorts() {}

  /**
   * Returns a free port and leaves it in TIME_WAIT. For a minute, Linux then gives it only to a
   * server that names it and sets SO_REUSEADDR, and not to the next caller or an outgoing
   * connection.
   */
  public static int reserve() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket server = new ServerSocket(0, 1, loopback);
        Socket _ = new Socket(loopback, server.getLocalPort())) {
      // The side that closes first keeps the port.
      server.accept().close();
      return server.getLocalPort();
    }
  }
}
