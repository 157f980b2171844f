package io.understudy.node.supervisor.sync;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.rules.Scope;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A folder, and the names of what is in it. Java's texts lose the bytes of a name that is no UTF-8,
 * and its URIs keep them.
 *
 * @param root without links
 */
record Tree(Path root) {
  /** How much a walk may find. */
  record Limit(int files, long bytes) {
    static final Limit PROJECT = new Limit(100_000, 4L << 30);
    static final Limit NONE = new Limit(Integer.MAX_VALUE, Long.MAX_VALUE);
  }

  static Tree at(Path folder) {
    return new Tree(HostFiles.real(folder));
  }

  Path pathOf(String name) {
    if (isAscii(name)) {
      return root.resolve(name).normalize();
    }
    Path path = root;
    for (String part : name.substring(Scope.ROOT.length() + 1).split("/", -1)) {
      String escaped = HexFormat.of().withPrefix("%").formatHex(part.getBytes(ISO_8859_1));
      path = path.resolve(Path.of(URI.create("file:///" + escaped)).getFileName());
    }
    return path;
  }

  /** Empty for a path outside. */
  Optional<String> nameOf(Path path) {
    return Optional.of(path)
        .filter(each -> each.startsWith(root))
        .map(each ->
            each.equals(root) ? Scope.ROOT : "./" + Lines.bytesOf("" + root.relativize(each)));
  }

  private static String lastNameOf(Path path) {
    String name = String.valueOf(path.getFileName());
    if (isAscii(name)) {
      return name;
    }
    String[] parts = path.toUri().getRawPath().split("/", 0);
    return URLDecoder.decode(parts[parts.length - 1].replace("+", "%2B"), ISO_8859_1);
  }

  private static boolean isAscii(String name) {
    return name.chars().allMatch(c -> c < 0x80);
  }

  Optional<Entry> find(String name) {
    return Entry.read(name, pathOf(name));
  }

  /** Whether each folder above it is missing or a real one, so that a write stays in the tree. */
  boolean leadsTo(String name) {
    return Scope.upwards(name)
        .skip(1)
        .allMatch(each -> find(each).map(Entry::isFolder).orElse(true));
  }

  List<Entry> list(Entry folder) throws IOException {
    List<Entry> entries = new ArrayList<>();
    try (DirectoryStream<Path> paths = Files.newDirectoryStream(folder.path())) {
      for (Path path : paths) {
        Entry.read(folder.name() + "/" + lastNameOf(path), path).ifPresent(entries::add);
      }
    } catch (NoSuchFileException | NotDirectoryException _) {
      // A service has just removed it.
    }
    entries.sort(Comparator.comparing(Entry::name));
    return entries;
  }

  /**
   * Finds files, links and folders from that one down, each folder before its contents.
   *
   * @param wanted is asked about folders too, and one that it refuses is not entered
   * @return empty if there is more than the limit
   */
  Optional<List<Entry>> walk(String start, Predicate<Entry> wanted, Limit limit)
      throws IOException {
    List<Entry> found = new ArrayList<>();
    List<Entry> unvisited = new ArrayList<>(find(start).stream().toList());
    int files = 0;
    long bytes = 0;
    while (!unvisited.isEmpty()) {
      Entry entry = unvisited.removeLast();
      if (entry.isFolder() && wanted.test(entry)) {
        found.add(entry);
        unvisited.addAll(list(entry).reversed());
      } else if (entry.isFileOrLink() && wanted.test(entry)) {
        found.add(entry);
        files++;
        bytes += entry.size();
      }
      if (files > limit.files || bytes > limit.bytes) {
        return Optional.empty();
      }
    }
    return Optional.of(found);
  }

  /** All that is in it, at any depth. */
  List<Entry> all() throws IOException {
    return walk(Scope.ROOT, _ -> true, Limit.NONE).orElseThrow();
  }

  void delete() throws IOException {
    for (Entry entry : all().reversed()) {
      Files.delete(entry.path());
    }
  }

  HostException tooLarge(String remedy) {
    return new HostException(
        "%s has more than %d files or %d GiB to copy (%s)"
            .formatted(root, Limit.PROJECT.files, Limit.PROJECT.bytes >> 30, remedy));
  }
}
