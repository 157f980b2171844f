package io.understudy.lab.process;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Asks a node's plain HTTP. */
public final class Probe {
  private static final int TIMEOUT_MILLIS = 1_000;

  private Probe() {}

  /** Whether the path is answered with 200. */
  public static boolean answers(Host host, int port, String path) {
    return read(host, port, path).isPresent();
  }

  /** Whether the port takes a connection. */
  public static boolean listens(Host host, int port) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host.address(), port), TIMEOUT_MILLIS);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /** The text of an answer with 200. */
  public static Optional<String> read(Host host, int port, String path) {
    try {
      HttpURLConnection connection =
          (HttpURLConnection)
              URI.create("http://" + host.address() + ":" + port + path).toURL().openConnection();
      connection.setConnectTimeout(TIMEOUT_MILLIS);
      connection.setReadTimeout(TIMEOUT_MILLIS);
      try {
        if (connection.getResponseCode() != 200) {
          return Optional.empty();
        }
        return Optional.of(
            new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
      } finally {
        connection.disconnect();
      }
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
