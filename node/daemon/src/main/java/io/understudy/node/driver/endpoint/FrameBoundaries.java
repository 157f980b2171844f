package io.understudy.node.driver.endpoint;

import io.netty.buffer.ByteBuf;

/** Finds the ends of messages in the bytes of a WebSocket server (RFC 6455, 5.2). One thread. */
final class FrameBoundaries {
  private static final int FINAL = 0x80;
  private static final int CONTROL = 0x08;
  private static final int LENGTH_IN_2_BYTES = 126;
  private static final int LENGTH_IN_8_BYTES = 127;

  private boolean awaitsLength;
  private int lengthBytesLeft;
  private long payloadLeft;
  private boolean messageContinues;

  /** Whether another message may be put here. */
  boolean isBetweenMessages() {
    return !awaitsLength && lengthBytesLeft == 0 && payloadLeft <= 0 && !messageContinues;
  }

  /** Consumes the bytes up to the next such place, or all of them. */
  void advance(ByteBuf bytes) {
    do {
      if (awaitsLength) {
        int length = bytes.readByte() & 0x7f;
        awaitsLength = false;
        lengthBytesLeft = length == LENGTH_IN_8_BYTES ? 8 : length == LENGTH_IN_2_BYTES ? 2 : 0;
        payloadLeft = lengthBytesLeft == 0 ? length : 0;
      } else if (lengthBytesLeft > 0) {
        payloadLeft = (payloadLeft << Byte.SIZE) | bytes.readUnsignedByte();
        lengthBytesLeft--;
      } else if (payloadLeft > 0) {
        int skipped = (int) Math.min(payloadLeft, bytes.readableBytes());
        bytes.skipBytes(skipped);
        payloadLeft -= skipped;
      } else {
        int first = bytes.readUnsignedByte();
        awaitsLength = true;
        messageContinues = (first & CONTROL) == 0 ? (first & FINAL) == 0 : messageContinues;
      }
    } while (bytes.isReadable() && !isBetweenMessages());
  }
}
