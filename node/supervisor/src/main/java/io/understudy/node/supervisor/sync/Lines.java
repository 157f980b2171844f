package io.understudy.node.supervisor.sync;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the steps tell each other: lines of a tag and fields, with tabs between. A file's name may
 * be any bytes, so all text has one character for each byte.
 */
final class Lines {
  static final int BYTES_MAX = 64 << 20;

  private final List<List<String>> lines = new ArrayList<>();

  /**
   * It refuses more than the limit, because a file whose line was cut off would count as deleted.
   */
  static Lines read(InputStream input) throws IOException {
    byte[] bytes = input.readNBytes(BYTES_MAX);
    if (input.transferTo(OutputStream.nullOutputStream()) > 0) {
      throw new IOException(
          "the list of the project's files exceeds %d MiB (name large data in engine.local)"
              .formatted(BYTES_MAX >> 20));
    }
    return of(bytes);
  }

  static Lines of(byte[] bytes) {
    Lines read = new Lines();
    new String(bytes, ISO_8859_1)
        .lines()
        .map(line -> List.of(line.split("\t", -1)))
        .filter(fields -> fields.size() > 1)
        .forEach(read.lines::add);
    return read;
  }

  static String bytesOf(String text) {
    return new String(text.getBytes(UTF_8), ISO_8859_1);
  }

  static String textOf(String bytes) {
    return new String(bytes.getBytes(ISO_8859_1), UTF_8);
  }

  void add(String... tagAndFields) {
    lines.add(List.of(tagAndFields));
  }

  /** The fields of each line with one of these tags. */
  List<List<String>> rows(String... tags) {
    List<String> wanted = List.of(tags);
    return lines.stream()
        .filter(line -> wanted.contains(line.getFirst()))
        .map(line -> line.subList(1, line.size()))
        .toList();
  }

  /** The first field of each. */
  List<String> names(String... tags) {
    return rows(tags).stream().map(List::getFirst).toList();
  }

  /** The last field of each, by its first one. */
  Map<String, String> digests(String tag) {
    Map<String, String> digests = new TreeMap<>();
    rows(tag).forEach(row -> digests.put(row.getFirst(), row.getLast()));
    return digests;
  }

  Optional<String> value(String tag) {
    return names(tag).stream().findFirst();
  }

  byte[] toBytes() {
    return lines.stream()
        .map(line -> String.join("\t", line) + "\n")
        .collect(joining())
        .getBytes(ISO_8859_1);
  }
}
