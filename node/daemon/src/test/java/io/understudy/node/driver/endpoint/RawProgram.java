package io.understudy.node.driver.endpoint;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;

/** A trading program that writes HTTP by hand, one character for each byte. */
final class RawProgram implements AutoCloseable {
  private static final int PATIENCE_MILLIS = 30_000;

  private final Socket socket;
  private final InputStream in;

  /** An answer; the head has the status line and the headers. */
  record Read(int status, String head, String body) {}

  RawProgram(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout(PATIENCE_MILLIS);
    socket.setTcpNoDelay(true);
    this.in = new BufferedInputStream(socket.getInputStream());
  }

  static RawProgram at(PlayedEndpoint played) throws IOException {
    return new RawProgram(
        played.trust().getSocketFactory().createSocket("127.0.0.1", played.port()));
  }

  void send(String bytes) throws IOException {
    socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
  }

  Read ask(String bytes) throws IOException {
    send(bytes);
    return read();
  }

  Read read() throws IOException {
    String head = readHead();
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    String length = head.replaceFirst("(?s).*\nContent-Length: (\\d+)\n.*", "$1");
    if (!length.equals(head)) {
      body.writeBytes(in.readNBytes(Integer.parseInt(length)));
    } else if (head.contains("chunked")) {
      for (int size = -1; size != 0; ) {
        size = Integer.parseInt(line(), 16);
        body.writeBytes(in.readNBytes(size));
        var _ = line();
      }
    } else {
      body.writeBytes(in.readAllBytes());
    }
    return new Read(Integer.parseInt(head.substring(9, 12)), head, body.toString(ISO_8859_1));
  }

  /** For an answer without a body. */
  String readHead() throws IOException {
    StringBuilder head = new StringBuilder();
    for (String line = line(); !line.isEmpty(); line = line()) {
      head.append(line).append('\n');
    }
    return head.toString();
  }

  /** Waits for the next byte, and says whether the connection ended instead. */
  boolean ends() throws SocketTimeoutException {
    try {
      return in.read() < 0;
    } catch (SocketTimeoutException e) {
      throw e;
    } catch (IOException _) {
      return true;
    }
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException(line.toString());
      }
      line.append((char) next);
    }
    return line.toString().strip();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
