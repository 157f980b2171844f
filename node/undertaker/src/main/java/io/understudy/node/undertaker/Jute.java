package io.understudy.node.undertaker;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;

/**
 * The four messages of ZooKeeper's protocol (jute) that end a session: the requests to connect with
 * id and password and to close, and their answers. Big-endian; a buffer is its length and its
 * bytes. On the wire the total length precedes each message; it is not included here.
 */
final class Jute {
  private static final int PROTOCOL_VERSION = 0;
  private static final int CLOSE_SESSION = -11;
  private static final int PASSWORD_LENGTH_MAX = 1_024;

  private Jute() {}

  /**
   * The answer to a connect.
   *
   * @param sessionId the requested one; 0 if there is no such session with this password
   */
  record Connected(long sessionId, Duration timeout) {
    boolean refused() {
      return sessionId == 0 || !timeout.isPositive();
    }
  }

  /**
   * The head of every other answer.
   *
   * @param xid the id of the request; negative for an unsolicited message
   * @param error 0 for success
   */
  record AnswerHeader(int xid, int error) {}

  /** The request for an existing session. */
  static byte[] connect(Duration timeout, long sessionId, byte[] password) {
    return written(out -> {
      out.writeInt(PROTOCOL_VERSION);
      out.writeLong(0); // No transaction was seen, so any server may answer.
      out.writeInt(Math.toIntExact(timeout.toMillis()));
      out.writeLong(sessionId);
      out.writeInt(password.length);
      out.write(password);
      out.writeBoolean(false); // Not with a read-only server.
    });
  }

  static Connected connected(byte[] message) throws IOException {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(message))) {
      int _ = in.readInt();
      Duration timeout = Duration.ofMillis(in.readInt());
      long sessionId = in.readLong();
      int length = in.readInt();
      if (length > PASSWORD_LENGTH_MAX) {
        throw new IOException("not an answer to a connect");
      }
      in.skipNBytes(Math.max(0, length));
      return new Connected(sessionId, timeout);
    }
  }

  static byte[] closeSession(int xid) {
    return written(out -> {
      out.writeInt(xid);
      out.writeInt(CLOSE_SESSION);
    });
  }

  static AnswerHeader answer(byte[] message) throws IOException {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(message))) {
      int xid = in.readInt();
      long _ = in.readLong();
      return new AnswerHeader(xid, in.readInt());
    }
  }

  private interface Writing {
    void to(DataOutputStream out) throws IOException;
  }

  private static byte[] written(Writing writing) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      writing.to(out);
    } catch (IOException e) {
      throw new UncheckedIOException("memory cannot fail", e);
    }
    return bytes.toByteArray();
  }
}
