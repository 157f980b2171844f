package io.understudy.node.driver.twsapi;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import java.util.Arrays;

/**
 * A message between a trading client and the gateway, in one of three forms. Up to server version
 * 200, the kind is the first field of text. From 201 on it is a number of four bytes, followed by
 * fields of text or, if 200 was added to it, by protobuf. One connection may mix the last two.
 */
final class Message {
  static final int KIND_BYTES = 4;
  private static final int NO_KIND = -1;
  private static final int PROTOBUF = 200;

  private final byte[] bytes;

  Message(byte[] bytes) {
    this.bytes = bytes;
  }

  byte[] bytes() {
    return bytes;
  }

  /** The same number in all forms; negative if there is none. */
  int kind() {
    if (bytes.length >= KIND_BYTES) {
      return kindOf(bytes, 0);
    }
    return Bytes.indexOf(bytes, (byte) 0) > 0
        ? kindOf(Arrays.copyOf(bytes, KIND_BYTES), 0)
        : NO_KIND;
  }

  /** The {@link #kind} of a message whose first four bytes are there. */
  static int kindOf(byte[] bytes, int start) {
    if (bytes[start] == 0) {
      int number = Ints.fromBytes((byte) 0, bytes[start + 1], bytes[start + 2], bytes[start + 3]);
      return number > PROTOBUF ? number - PROTOBUF : number;
    }
    int kind = 0;
    for (int at = start; at < start + KIND_BYTES; at++) {
      int next = bytes[at];
      if (next < '0' || next > '9') {
        return next == 0 ? kind : NO_KIND;
      }
      kind = 10 * kind + next - '0';
    }
    return NO_KIND;
  }

  /** The hello has no kind: it names versions, as in {@code v100..187}. */
  boolean isHello() {
    return bytes[0] == 'v';
  }

  boolean isProtobuf() {
    return hasBinaryKind() && Ints.fromByteArray(bytes) > PROTOBUF;
  }

  /** What follows the kind. */
  byte[] body() {
    return Arrays.copyOfRange(bytes, bodyStart(), bytes.length);
  }

  Message withBody(byte[] body) {
    return new Message(Bytes.concat(Arrays.copyOf(bytes, bodyStart()), body));
  }

  /** Another message in the form of this one. */
  Message inSameForm(int kind, byte[] body) {
    return new Message(
        Bytes.concat(
            hasBinaryKind()
                ? Ints.toByteArray(kind + (isProtobuf() ? PROTOBUF : 0))
                : (kind + "\0").getBytes(US_ASCII),
            body));
  }

  /** A message that is not in protobuf, in the form that {@link Dialect} reads. */
  byte[] text() {
    return Bytes.concat((kind() + "\0").getBytes(US_ASCII), body());
  }

  private boolean hasBinaryKind() {
    return bytes.length >= KIND_BYTES && bytes[0] == 0;
  }

  private int bodyStart() {
    return hasBinaryKind() ? KIND_BYTES : Bytes.indexOf(bytes, (byte) 0) + 1;
  }
}
