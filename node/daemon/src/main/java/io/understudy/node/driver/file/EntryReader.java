package io.understudy.node.driver.file;

import java.io.IOException;
import java.io.Reader;

/**
 * Gives a parser one entry of limited length after the other. Parsers make objects that are up to
 * forty times as large as their text, so the limit on a file's size does not protect the heap.
 */
final class EntryReader extends Reader {
  static final int ENTRY_MAX = 128 << 10;

  /** For the end of a message. */
  static final String TOO_LONG = "longer than 128 KiB (expected: one position)";

  /** The parsers fill buffers of at most this size. */
  private static final int READ_AHEAD = 16 << 10;

  private final Reader text;
  private int length;

  EntryReader(Reader text) {
    this.text = text;
  }

  /** The parser has kept nothing of what it read so far, except a position. */
  void beginEntry() {
    length = 0;
  }

  /** Whether the limit is the cause of the parser's failure. */
  boolean tooLong() {
    return length > ENTRY_MAX + READ_AHEAD;
  }

  @Override
  public int read(char[] buffer, int offset, int wanted) throws IOException {
    int read = text.read(buffer, offset, Math.min(wanted, READ_AHEAD));
    length += Math.max(read, 0);
    if (tooLong()) {
      throw new IOException(TOO_LONG);
    }
    return read;
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
