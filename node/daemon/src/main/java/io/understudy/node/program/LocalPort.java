package io.understudy.node.program;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A port of this machine that a program of ours listens on. */
public final class LocalPort {
  private static final int CONNECT_MILLIS_MAX = 200;

  private LocalPort() {}

  /** Whether a program could listen on it now. */
  public static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(port));
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Whether a listener is in the way. This does not listen, so it disturbs no program that starts.
   * An address that the host does not have yet, because its tunnel is down, is not taken.
   */
  public static boolean isTaken(InetSocketAddress address) {
    try (Socket socket = new Socket()) {
      socket.setReuseAddress(true);
      socket.bind(address);
      return false;
    } catch (IOException e) {
      return String.valueOf(e.getMessage()).contains("in use");
    }
  }

  /** Whether any program listens on it. */
  public static boolean isOpen(int port) {
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_MILLIS_MAX);
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
