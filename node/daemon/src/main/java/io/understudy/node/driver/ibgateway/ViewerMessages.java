package io.understudy.node.driver.ibgateway;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Splits what a VNC viewer sends into the messages of RFB 3.8, from ClientInit on, and classifies
 * them. Extensions are never offered, since some of them carry input too. One thread.
 */
final class ViewerMessages {
  /** What a message does. */
  enum Kind {
    /** Asks for pictures, or says how to send them. */
    SHOW,
    /** Moves the pointer while no button is down. */
    MOVE,
    /** A key, or the pointer with a button that is or was down. */
    ACT
  }

  interface Taker {
    void take(Kind kind, byte[] message) throws IOException;
  }

  private static final int SET_PIXEL_FORMAT = 0;
  private static final int SET_ENCODINGS = 2;
  private static final int UPDATE_REQUEST = 3;
  private static final int KEY = 4;
  private static final int POINTER = 5;
  private static final int CUT_TEXT = 6;
  private static final int ENCODINGS_MAX = 255;

  /** Raw, CopyRect, RRE, CoRRE, Hextile, zlib, Tight and ZRLE. */
  private static final int[] ENCODINGS = {0, 1, 2, 4, 5, 6, 7, 16};

  private final ByteBuffer message = ByteBuffer.allocate(4 + 4 * ENCODINGS_MAX);
  private boolean initialised;
  private long toSkip;
  private byte buttons;

  /**
   * @throws IOException if the viewer does not keep to the protocol
   */
  void read(ByteBuffer bytes, Taker taker) throws IOException {
    while (bytes.hasRemaining()) {
      byte next = bytes.get();
      if (!initialised) {
        initialised = true;
        taker.take(Kind.SHOW, new byte[] {next});
      } else if (toSkip > 0) {
        toSkip--;
      } else if (message.put(next).position() == length()) {
        byte[] whole = Arrays.copyOf(message.array(), message.position());
        message.clear();
        sort(whole, taker);
      }
    }
  }

  /** The message's length, as far as the bytes received so far show it. */
  private int length() throws IOException {
    int type = Byte.toUnsignedInt(message.get(0));
    return switch (type) {
      case SET_PIXEL_FORMAT -> 20;
      case SET_ENCODINGS -> {
        int count = message.position() < 4 ? 0 : Short.toUnsignedInt(message.getShort(2));
        if (count > ENCODINGS_MAX) {
          throw new IOException("the viewer names " + count + " encodings");
        }
        yield 4 + 4 * count;
      }
      case UPDATE_REQUEST -> 10;
      case KEY, CUT_TEXT -> 8;
      case POINTER -> 6;
      default -> throw new IOException("the viewer sent a message of the unknown type " + type);
    };
  }

  private void sort(byte[] whole, Taker taker) throws IOException {
    switch (whole[0]) {
      case SET_ENCODINGS -> taker.take(Kind.SHOW, plainEncodings(whole));
      case KEY -> taker.take(Kind.ACT, whole);
      case POINTER -> {
        boolean moves = buttons == 0 && whole[1] == 0;
        buttons = whole[1];
        taker.take(moves ? Kind.MOVE : Kind.ACT, whole);
      }
      case CUT_TEXT -> toSkip = Integer.toUnsignedLong(ByteBuffer.wrap(whole).getInt(4));
      default -> taker.take(Kind.SHOW, whole);
    }
  }

  private static byte[] plainEncodings(byte[] whole) {
    ByteBuffer kept = ByteBuffer.allocate(whole.length).put(whole, 0, 4);
    for (ByteBuffer all = ByteBuffer.wrap(whole).position(4); all.hasRemaining(); ) {
      int encoding = all.getInt();
      if (Arrays.binarySearch(ENCODINGS, encoding) >= 0) {
        kept.putInt(encoding);
      }
    }
    kept.putShort(2, (short) (kept.position() / 4 - 1));
    return Arrays.copyOf(kept.array(), kept.position());
  }
}
