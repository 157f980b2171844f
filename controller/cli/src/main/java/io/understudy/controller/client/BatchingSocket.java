package io.understudy.controller.client;

import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;

/**
 * Sends what was written in one piece, just before the next read. A node that refuses a certificate
 * closes the connection at once. If the rest of the handshake followed in writes of its own, they
 * would fail, and the node's reason would stay unread.
 */
final class BatchingSocket extends Socket {
  private final ByteArrayOutputStream unsent = new ByteArrayOutputStream();

  @Override
  public OutputStream getOutputStream() {
    return unsent;
  }

  @Override
  public InputStream getInputStream() throws IOException {
    OutputStream wire = super.getOutputStream();
    return new FilterInputStream(super.getInputStream()) {
      @Override
      public int read() throws IOException {
        send(wire);
        return in.read();
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        send(wire);
        return in.read(bytes, offset, length);
      }
    };
  }

  private void send(OutputStream wire) throws IOException {
    byte[] batch = unsent.toByteArray();
    unsent.reset();
    wire.write(batch);
  }
}
