package io.understudy.node.driver.journal;

import com.google.common.collect.ImmutableList;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of a journal: {@code journal.jsonl.gz} is the current one, {@code journal.1.jsonl.gz}
 * the one before it, and so on. Earlier versions write to a plain {@code journal.jsonl}; such a
 * file is renumbered, and stays plain. One thread.
 */
final class JournalFiles implements AutoCloseable {
  private static final String PLAIN = "journal.jsonl";
  private static final String PACKED = ".gz";
  private static final Pattern NAME =
      Pattern.compile("journal(?:\\.(\\d{1,9}))?\\.jsonl(?:\\.gz)?");

  private final Path directory;
  private final long fileBytesMax;
  private final long bytesMax;
  private final Opener opener;
  private Optional<GrowingGzip> out = Optional.empty();

  /** Opens a file to write to it. */
  @FunctionalInterface
  interface Opener {
    SeekableByteChannel open(Path file) throws IOException;
  }

  /**
   * Does not open a file yet.
   *
   * @param fileBytesMax the size, before compression, at which the next file begins
   * @param bytesMax for all files on the disk, including the current one; the oldest are deleted
   */
  JournalFiles(Path directory, long fileBytesMax, long bytesMax, Opener opener) {
    this.directory = directory;
    this.fileBytesMax = fileBytesMax;
    this.bytesMax = bytesMax;
    this.opener = opener;
  }

  static SeekableByteChannel openPrivately(Path file) throws IOException {
    return Files.newByteChannel(
        file,
        Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
  }

  /** All files, oldest first. */
  static ImmutableList<Path> inOrder(Path directory) throws IOException {
    return ImmutableList.copyOf(byAge(directory).descendingMap().values());
  }

  /** Reads a file of any age. */
  static BufferedReader reader(Path file) throws IOException {
    InputStream text =
        file.toString().endsWith(PACKED) ? GrowingGzip.read(file) : Files.newInputStream(file);
    return new BufferedReader(new InputStreamReader(text, StandardCharsets.UTF_8));
  }

  /** If a crash has left a file both plain and compressed, returns the compressed one. */
  private static NavigableMap<Integer, Path> byAge(Path directory) throws IOException {
    NavigableMap<Integer, Path> files = new TreeMap<>();
    try (Stream<Path> found = Files.list(directory)) {
      found
          .sorted()
          .forEach(file -> {
            Matcher name = NAME.matcher(file.getFileName().toString());
            if (name.matches()) {
              files.put(name.group(1) == null ? 0 : Integer.parseInt(name.group(1)), file);
            }
          });
    }
    return files;
  }

  Path current() {
    return directory.resolve(PLAIN + PACKED);
  }

  boolean isOpen() {
    return out.isPresent();
  }

  boolean full() {
    return out.orElseThrow().size() >= fileBytesMax;
  }

  /** Appends to the current file, or begins a new one behind a file that cannot be continued. */
  void open() throws IOException {
    // After a downgrade there are two current files, and the plain one is the newer.
    while (Files.exists(directory.resolve(PLAIN))) {
      renumber();
    }
    out = GrowingGzip.open(current(), opener);
    if (out.isEmpty()) {
      roll();
    }
  }

  /** Begins a new file. */
  void roll() throws IOException {
    flush();
    close();
    renumber();
    out = GrowingGzip.open(current(), opener);
  }

  /** Makes each file one older, and deletes the oldest ones. */
  private void renumber() throws IOException {
    for (Map.Entry<Integer, Path> file : byAge(directory).descendingMap().entrySet()) {
      String packed = file.getValue().toString().endsWith(PACKED) ? PACKED : "";
      Files.move(
          file.getValue(),
          directory.resolve("journal." + (file.getKey() + 1) + ".jsonl" + packed),
          StandardCopyOption.REPLACE_EXISTING);
    }
    removeOldest();
  }

  private void removeOldest() throws IOException {
    long left = bytesMax - fileBytesMax;
    for (Path file : byAge(directory).values()) {
      left -= Files.size(file);
      if (left < 0) {
        Files.delete(file);
      }
    }
  }

  void line(String line) throws IOException {
    out.orElseThrow().write((line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  void flush() throws IOException {
    if (out.isPresent()) {
      out.orElseThrow().flush();
    }
  }

  /** Closes the file; unflushed lines are lost. */
  @Override
  public void close() {
    try {
      if (out.isPresent()) {
        out.orElseThrow().close();
      }
    } catch (IOException _) {
      // The stream counts as closed, and the file is opened again.
    }
    out = Optional.empty();
  }
}
