package io.understudy.node.page;

import com.google.common.collect.ImmutableSet;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The runbooks and the manual, which the build has rendered into the jar of {@code node/manual}.
 * They are seldom read, so the heap keeps only their names.
 */
final class Manual {
  private static final String FOLDER = "/understudy-manual";
  private static final Pattern ADDRESS = Pattern.compile("/(runbooks|docs)/?|(/[\\w-]+)+\\.html");
  private static final ImmutableSet<String> PATHS =
      Resource.read(FOLDER + "/index.txt")
          .lines()
          .map(line -> "/" + line)
          .collect(ImmutableSet.toImmutableSet());

  record Document(String path) {
    String contentType() {
      return switch (path.substring(path.lastIndexOf('.'))) {
        case ".svg" -> "image/svg+xml";
        case ".png" -> "image/png";
        default -> "text/html; charset=utf-8";
      };
    }

    byte[] content() {
      return Resource.bytes(FOLDER + path);
    }
  }

  private Manual() {}

  /** Whether a page could have that path. Such a path cannot lead a browser to another site. */
  static boolean isAddress(String path) {
    return path.length() < 200 && ADDRESS.matcher(path).matches();
  }

  /** A folder stands for its overview. */
  static Optional<Document> at(String path) {
    return Stream.of(path, path + "README.html", path + "/README.html")
        .filter(PATHS::contains)
        .findFirst()
        .map(Document::new);
  }

  /**
   * The path of a runbook; empty if there is none of that name.
   *
   * @param name such as {@code alerts/NodeDown}
   */
  static Optional<String> runbook(String name) {
    return Optional.of("/runbooks/" + name + ".html").filter(PATHS::contains);
  }
}
