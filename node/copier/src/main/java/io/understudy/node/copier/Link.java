package io.understudy.node.copier;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.file.FileSystemException;
import java.time.Duration;

/**
 * A connection between two copiers, inside the tunnel.
 *
 * <p>The node with the state greets. The other one names the gateway, its password and its folders,
 * and sends its manifest once it is admitted. From then on it gets {@link Changes}, and answers
 * each {@link #COMMIT} and {@link #WELL} with {@link #WELL}. If it has asked for them, it gets the
 * state's {@link Needs} before it is admitted or refused. Each string has at most 64 KiB.
 */
final class Link implements AutoCloseable {
  static final String GREETING = "COPIER1\n";

  static final int WELL = 'w';
  static final int COMMIT = 'c';
  static final int NEEDS = 'n';
  static final Duration PING = Duration.ofSeconds(2);

  private static final int FAILED = 'f';
  private static final int EMPTIED = 'e';

  final DataInputStream in;
  final DataOutputStream out;
  private final Socket socket;
  private volatile long answeredAt = System.nanoTime();

  Link(Socket socket) throws IOException {
    this.socket = socket;
    socket.setTcpNoDelay(true);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 1 << 16));
    out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), 1 << 16));
  }

  void waitAtMost(Duration silence) throws IOException {
    socket.setSoTimeout((int) silence.toMillis());
  }

  void announce(Needs needs) throws IOException {
    out.writeByte(NEEDS);
    out.writeUTF(needs.note().text());
  }

  /** The other node then reads its whole copy, and later applies large batches. */
  void admit() throws IOException {
    out.writeByte(WELL);
    out.flush();
    waitAtMost(Duration.ofMinutes(10));
  }

  void commit(Note note) throws IOException {
    out.writeByte(COMMIT);
    out.writeUTF(note.text());
    awaitAnswer();
  }

  void pingIfDue() throws IOException {
    if (!answeredWithin(PING)) {
      out.writeByte(WELL);
      awaitAnswer();
    }
  }

  boolean answeredWithin(Duration time) {
    return System.nanoTime() - answeredAt < time.toNanos();
  }

  private void awaitAnswer() throws IOException {
    out.flush();
    expectWell(in.readUnsignedByte());
    answeredAt = System.nanoTime();
  }

  /** Otherwise it throws the other side's failure. */
  void expectWell(int tag) throws IOException {
    switch (tag) {
      case WELL -> {}
      case FAILED -> throw new IOException(in.readUTF());
      case EMPTIED -> throw new LiveFolders.Emptied(in.readUTF());
      default -> throw new ProtocolException("its copier is not understood");
    }
  }

  /** The last words on this connection. */
  void tell(IOException failure) {
    try {
      out.writeByte(failure instanceof LiveFolders.Emptied ? EMPTIED : FAILED);
      out.writeUTF(failure instanceof LiveFolders.Emptied lost ? lost.folder : sentence(failure));
      out.flush();
    } catch (IOException _) {
      // The other side finds that the connection has ended.
    }
  }

  /** File names are the engine's, and may contain anything. */
  static String sentence(Exception failure) {
    String text =
        failure instanceof EOFException
            ? "its connection has ended"
            : failure instanceof FileSystemException || failure.getMessage() == null
                ? failure.toString().replaceFirst("^[a-z.]*", "")
                : failure.getMessage();
    return printable(text);
  }

  static String printable(String any) {
    String text = any.replaceAll("[^ -~]", "?");
    return text.substring(0, Math.min(text.length(), 500));
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException _) {
      // Nothing is left to send.
    }
  }
}
