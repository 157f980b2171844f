package io.understudy.bundle.authority;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Joiner;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The history of a cluster's folder, oldest first, with a line {@code CONTENT-PAST ISSUING TRUSTED}
 * for each revision: a hash of state and cluster file, a hash of the line before, and the
 * generations of the authorities. So a change that is undone makes a new line too.
 *
 * <p>Every bundle carries it, and {@code origin.sh} refuses one that lacks the host's last line. A
 * counter would not do, because two copies of a folder can count alike and differ.
 */
public final class Revisions {
  public static final String TARGET = "/etc/understudy/revisions";
  static final String FILE = "revisions";
  private static final int KEPT = 5000;

  private Revisions() {}

  /**
   * @param event what has changed beside state and cluster file; empty for nothing
   */
  static String with(String former, State state, String clusterText, String event) {
    String content = hash(StateFormat.text(state) + clusterText);
    List<String> lines = new ArrayList<>(former.lines().toList());
    String last = lines.isEmpty() ? "" : lines.getLast();
    if (!last.startsWith(content) || !event.isEmpty()) {
      lines.add(
          "%s-%s %s %s"
              .formatted(
                  content,
                  hash(last + event),
                  state.authorities().issuing(),
                  Joiner.on(',').join(state.authorities().trusted())));
    }
    return String.join("\n", lines.subList(Math.max(0, lines.size() - KEPT), lines.size())) + "\n";
  }

  private static String hash(String text) {
    return Hashing.sha256().hashString(text, UTF_8).toString().substring(0, 16);
  }

  /** Whether one authority's folder has reached or passed the last revision of another. */
  public static boolean includes(Path authority, Path other) throws IOException {
    List<String> others = Files.readAllLines(other.resolve(FILE));
    return !others.isEmpty()
        && Files.exists(authority.resolve(FILE))
        && Files.readAllLines(authority.resolve(FILE)).contains(others.getLast());
  }
}
