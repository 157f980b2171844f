package io.understudy.node.driver.ibgateway;

import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.DriverException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Hands out pictures of a gateway program's windows to any user who may enter the gateway's private
 * directory: one for each connection, or a sentence that says why there is none.
 */
final class PictureSocket implements AutoCloseable {
  private static final int SIZE_MAX = 8 << 20;

  /** The first byte of a PNG; no sentence begins with it. */
  private static final int PNG = 0x89;

  private final ServerSocketChannel server;
  private final Camera picture;

  /** Takes a PNG. */
  interface Camera {
    byte[] take() throws DriverException;
  }

  private PictureSocket(ServerSocketChannel server, Camera picture) {
    this.server = server;
    this.picture = picture;
  }

  /**
   * @param picture called for each connection
   */
  static PictureSocket open(Path socket, GatewayId gateway, Camera picture) throws DriverException {
    try {
      Files.deleteIfExists(socket);
      ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
      server.bind(UnixDomainSocketAddress.of(socket));
      PictureSocket door = new PictureSocket(server, picture);
      var _ = Thread.ofPlatform().daemon().name("picture-" + gateway).start(door::serve);
      return door;
    } catch (IOException e) {
      throw DriverException.transientError(
          "The socket " + socket + " for pictures cannot be opened: " + e.getMessage(), e);
    }
  }

  /** Asks the daemon on this machine for a picture. */
  static byte[] ask(Path socket) throws DriverException {
    byte[] answer;
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        InputStream input = Channels.newInputStream(channel)) {
      answer = input.readNBytes(SIZE_MAX);
    } catch (IOException e) {
      throw DriverException.transientError(
          "No daemon answers on "
              + socket
              + " ("
              + e.getMessage()
              + "): it is not running, has not started this gateway with driver ib-gateway, or you"
              + " are neither root nor its user",
          e);
    }
    if (answer.length == 0 || (answer[0] & 0xff) != PNG) {
      throw DriverException.transientError(new String(answer, StandardCharsets.UTF_8));
    }
    return answer;
  }

  private void serve() {
    while (server.isOpen()) {
      try (SocketChannel client = server.accept();
          OutputStream output = Channels.newOutputStream(client)) {
        output.write(answer());
      } catch (IOException _) {
        // The client has gone, or we are closing.
      }
    }
  }

  private byte[] answer() {
    try {
      return picture.take();
    } catch (DriverException e) {
      return String.valueOf(e.getMessage()).getBytes(StandardCharsets.UTF_8);
    }
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException _) {
      // It is gone either way.
    }
  }
}
