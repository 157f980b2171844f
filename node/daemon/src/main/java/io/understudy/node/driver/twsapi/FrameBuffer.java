package io.understudy.node.driver.twsapi;

import io.understudy.node.spi.DriverException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.Optional;

/**
 * Splits incoming bytes into messages, however the network has split or joined them. One thread.
 */
final class FrameBuffer {
  /**
   * The protocol allows 16 MiB. The longest message that this client asks for is the list of
   * accounts, at some ten bytes each.
   */
  static final int MESSAGE_BYTES_MAX = 1 << 20;

  private static final int BYTES_AT_FIRST = 8 * 1024;

  /** From its position to its limit: what has arrived and was not taken yet. */
  private ByteBuffer arrived = ByteBuffer.allocate(BYTES_AT_FIRST).limit(0);

  /**
   * Reads what the channel has. To be called when {@link #next} has nothing more.
   *
   * @return false at the end of the stream
   */
  boolean fill(ReadableByteChannel channel) throws IOException {
    arrived.compact();
    try {
      return channel.read(arrived) >= 0;
    } finally {
      arrived.flip();
    }
  }

  /** The next message without its length; empty until all of it has arrived. */
  Optional<byte[]> next() throws DriverException {
    if (arrived.remaining() < Integer.BYTES) {
      return Optional.empty();
    }
    int length = arrived.getInt(arrived.position());
    if (length <= 0 || length > MESSAGE_BYTES_MAX) {
      throw DriverException.transientError(
          "A program other than IB Gateway's API announced a message of "
              + Integer.toUnsignedString(length)
              + " bytes (expected: 1 to "
              + MESSAGE_BYTES_MAX
              + "): check that the configured port is the gateway's API port");
    }
    if (arrived.remaining() < Integer.BYTES + length) {
      if (arrived.capacity() < Integer.BYTES + length) {
        arrived = ByteBuffer.allocate(Integer.BYTES + length).put(arrived).flip();
      }
      return Optional.empty();
    }
    byte[] message = new byte[length];
    arrived.position(arrived.position() + Integer.BYTES).get(message);
    return Optional.of(message);
  }
}
