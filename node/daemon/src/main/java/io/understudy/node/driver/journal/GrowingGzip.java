package io.understudy.node.driver.journal;

import com.google.common.io.ByteStreams;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * A gzip file (RFC 1952) that is complete after each flush, so that any tool reads it while it
 * grows, and after a crash of the process. Each flush writes over the end of the former one. One
 * thread.
 */
final class GrowingGzip implements AutoCloseable {
  private static final byte[] HEADER = {0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, 3};
  private static final byte[] EMPTY_LAST_BLOCK = {3, 0};
  private static final int END_BYTES = EMPTY_LAST_BLOCK.length + 2 * Integer.BYTES;

  private final SeekableByteChannel file;
  private final CRC32 checksum;
  private final Deflater deflater = new Deflater(Deflater.BEST_COMPRESSION, /* nowrap= */ true);
  private final ByteArrayOutputStream waiting = new ByteArrayOutputStream();
  private final DeflaterOutputStream text =
      new DeflaterOutputStream(waiting, deflater, /* syncFlush= */ true);
  private long size;
  private long flushed;

  private GrowingGzip(SeekableByteChannel file, CRC32 checksum, long size) {
    this.file = file;
    this.checksum = checksum;
    this.size = size;
    this.flushed = size;
  }

  /** Continues the file, or begins it; empty if it is damaged, or was written in another way. */
  static Optional<GrowingGzip> open(Path path, JournalFiles.Opener opener) throws IOException {
    CRC32 checksum = new CRC32();
    long size = 0;
    if (Files.exists(path) && Files.size(path) > 0) {
      try (InputStream kept = new CheckedInputStream(read(path), checksum)) {
        size = ByteStreams.exhaust(kept);
      }
      if (!endsWith(path, end(checksum, size))) {
        return Optional.empty();
      }
    }
    return Optional.of(new GrowingGzip(opener.open(path), checksum, size));
  }

  private static boolean endsWith(Path path, byte[] end) throws IOException {
    try (InputStream bytes = Files.newInputStream(path)) {
      bytes.skipNBytes(Math.max(0, Files.size(path) - end.length));
      return Arrays.equals(bytes.readNBytes(end.length), end);
    }
  }

  private static byte[] end(CRC32 checksum, long size) {
    return ByteBuffer.allocate(END_BYTES)
        .order(ByteOrder.LITTLE_ENDIAN)
        .put(EMPTY_LAST_BLOCK)
        .putInt((int) checksum.getValue())
        .putInt((int) size)
        .array();
  }

  /** The text of any gzip file, up to where a full disk or a crash of the machine has cut it. */
  static InputStream read(Path path) throws IOException {
    return new UpToDamage(new BufferedInputStream(Files.newInputStream(path)));
  }

  /** The size of the text, before compression. */
  long size() {
    return size;
  }

  void write(byte[] bytes) throws IOException {
    text.write(bytes);
    checksum.update(bytes);
    size += bytes.length;
  }

  /** After a failure, the file can only be closed. */
  void flush() throws IOException {
    if (flushed == size) {
      return;
    }
    text.flush();
    long length = file.size();
    ByteBuffer bytes = ByteBuffer.allocate(HEADER.length + waiting.size() + END_BYTES);
    if (length == 0) {
      bytes.put(HEADER);
    }
    bytes.put(waiting.toByteArray()).put(end(checksum, size)).flip();
    waiting.reset();
    file.position(Math.max(0, length - END_BYTES));
    while (bytes.hasRemaining()) {
      file.write(bytes);
    }
    flushed = size;
  }

  /** Unflushed text is lost. */
  @Override
  public void close() throws IOException {
    deflater.end();
    file.close();
  }

  private static final class UpToDamage extends InputStream {
    private final InputStream file;
    private @Nullable InputStream text;
    private boolean damaged;

    UpToDamage(InputStream file) {
      this.file = file;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      try {
        if (text == null) {
          text = new GZIPInputStream(file);
        }
        return damaged ? -1 : text.read(bytes, offset, length);
      } catch (EOFException | ZipException _) {
        damaged = true;
        return -1;
      }
    }

    @Override
    public void close() throws IOException {
      (text == null ? file : text).close();
    }
  }
}
