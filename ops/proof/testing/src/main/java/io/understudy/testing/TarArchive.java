package io.understudy.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;

/** Unpacks a compressed archive of the format ustar, since a quick test may start no program. */
final class TarArchive {
  private static final int BLOCK = 512;

  /** The parts of an entry's first block. */
  private enum Field {
    NAME(0, 100),
    MODE(100, 8),
    SIZE(124, 12),
    TIME(136, 12),
    KIND(156, 1),
    TARGET(157, 100),
    PREFIX(345, 155);

    private final int offset;
    private final int length;

    Field(int offset, int length) {
      this.offset = offset;
      this.length = length;
    }

    String text(byte[] header) {
      return new String(header, offset, length, UTF_8).split("\0", -1)[0];
    }

    long number(byte[] header) {
      return Long.parseLong(text(header).strip(), 8);
    }
  }

  private TarArchive() {}

  /** Keeps modes, links, empty folders and the times of files, but not owners. */
  static void unpack(Path archive, Path folder) throws IOException {
    try (InputStream in = new GZIPInputStream(Files.newInputStream(archive))) {
      for (byte[] header = in.readNBytes(BLOCK); header[0] != 0; header = in.readNBytes(BLOCK)) {
        int size = Math.toIntExact(Field.SIZE.number(header));
        create(folder, header, in.readNBytes(size));
        in.skipNBytes(Math.floorMod(-size, BLOCK));
      }
    }
  }

  private static void create(Path folder, byte[] header, byte[] content) throws IOException {
    Path path = folder.resolve(Field.PREFIX.text(header)).resolve(Field.NAME.text(header));
    int mode = Math.toIntExact(Field.MODE.number(header));
    switch (Field.KIND.text(header)) {
      case "0" -> {
        Files.setAttribute(Files.write(path, content), "unix:mode", mode);
        Files.setLastModifiedTime(path, FileTime.from(Field.TIME.number(header), TimeUnit.SECONDS));
      }
      case "2" -> Files.createSymbolicLink(path, Path.of(Field.TARGET.text(header)));
      case "5" -> Files.setAttribute(Files.createDirectories(path), "unix:mode", mode);
      default -> throw new IOException(path + " is neither a file, nor a link, nor a folder");
    }
  }
}
