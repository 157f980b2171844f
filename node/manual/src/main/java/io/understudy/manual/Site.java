package io.understudy.manual;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The files that the status page serves. Each has the path of its source, so links stay right. */
public final class Site {
  /** Names all other files, one on each line. The daemon serves nothing else. */
  static final String INDEX = "index.txt";

  /** {@code build_is_current} in ops/lib/java.sh watches the same paths. */
  private static final List<String> SOURCES =
      List.of(
          "runbooks", "docs", "README.md", "CHANGELOG.md", "SECURITY.md", "controller/README.md");

  private static final String FOR_CONTRIBUTORS = "docs/development/";

  private Site() {}

  /** Takes the checkout's root, and the folder for the pages. */
  public static void main(String[] arguments) throws IOException {
    if (arguments.length != 2) {
      throw new IllegalArgumentException("usage: Site CHECKOUT FOLDER");
    }
    write(render(Path.of(arguments[0]).normalize()), Path.of(arguments[1]));
  }

  /** The content of each file, by its path. */
  static SortedMap<String, byte[]> render(Path root) throws IOException {
    Set<String> sources = new TreeSet<>();
    for (String source : SOURCES) {
      filesIn(root.resolve(source)).stream()
          .map(file -> root.relativize(file).toString())
          .filter(path -> path.matches("([\\w-]+/)*[\\w-]+\\.(md|svg|png)"))
          .filter(path -> !path.startsWith(FOR_CONTRIBUTORS))
          .forEach(sources::add);
    }
    SortedMap<String, byte[]> site = new TreeMap<>();
    for (String path : sources) {
      Path file = root.resolve(path);
      site.put(
          Links.served(path),
          path.endsWith(".md")
              ? Page.render(path, Files.readString(file), sources).getBytes(UTF_8)
              : Files.readAllBytes(file));
    }
    site.put(INDEX, (String.join("\n", site.keySet()) + "\n").getBytes(UTF_8));
    return site;
  }

  /** A file that has not changed keeps its time, so the jar and the start-up caches stay. */
  static void write(Map<String, byte[]> site, Path folder) throws IOException {
    Files.createDirectories(folder);
    for (Path file : filesIn(folder)) {
      if (!site.containsKey(folder.relativize(file).toString())) {
        Files.delete(file);
      }
    }
    for (Map.Entry<String, byte[]> entry : site.entrySet()) {
      Path file = folder.resolve(entry.getKey());
      byte[] bytes = entry.getValue();
      if (!Files.exists(file) || !Arrays.equals(bytes, Files.readAllBytes(file))) {
        Files.createDirectories(file.resolveSibling(""));
        Files.write(file, bytes);
      }
    }
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }
}
