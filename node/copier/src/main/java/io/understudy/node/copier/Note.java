package io.understudy.node.copier;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lines of the form "KEY VALUE", in which a key may be repeated. */
record Note(List<String> lines) {
  static final Note EMPTY = new Note(List.of());

  private static final int BYTES_MAX = 1 << 20;

  static Note of(String text) {
    return new Note(text.lines().toList());
  }

  static Optional<Note> read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return Optional.of(of(new String(in.readNBytes(BYTES_MAX), ISO_8859_1)));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  List<String> every(String key) {
    return lines.stream()
        .filter(line -> line.startsWith(key + " "))
        .map(line -> line.substring(key.length() + 1))
        .toList();
  }

  /** Empty if there is no such line. */
  String one(String key) {
    return every(key).stream().findFirst().orElse("");
  }

  /** 0 if there is no such number. */
  long number(String key) {
    return one(key).matches("[0-9]{1,18}") ? Long.parseLong(one(key)) : 0;
  }

  Note with(String key, Collection<String> values) {
    return new Note(
        Stream.concat(
                lines.stream().filter(line -> !line.startsWith(key + " ")),
                values.stream().map(value -> key + " " + value))
            .toList());
  }

  Note with(String key, Object value) {
    return with(key, List.of(value.toString()));
  }

  String text() {
    return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  /** After a loss of power, the file is the old one or this one. */
  void write(Path file) throws IOException {
    move(
        Files.writeString(file.resolveSibling(file.getFileName() + ".new"), text(), ISO_8859_1),
        file);
  }

  static void move(Path from, Path to) throws IOException {
    sync(from);
    Files.move(from, to, ATOMIC_MOVE);
    sync(to.resolveSibling("."));
  }

  static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }
}
