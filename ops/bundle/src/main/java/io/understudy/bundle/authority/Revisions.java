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
 * The history of a cluster's folder, oldest first, with a line {@code HASH ISSUING TRUSTED} for
 * each revision: the hash of state and cluster file, and the generations of the authorities.
 *
 * <p>Every bundle carries it, and {@code origin.sh} refuses one that lacks the host's last line. A
 * counter would not do, because two copies of a folder can count alike and differ.
 */
public final class Revisions {
  public static final String TARGET = "/etc/understudy/revisions";
  static final String FILE = "revisions";
  private static final int KEPT = 5000;

  private Revisions() {}

  static String with(String former, State state, String clusterText) {
    String hash =
        Hashing.sha256().hashString(StateFormat.text(state) + clusterText, UTF_8).toString();
    String line =
        "%.16s %s %s"
            .formatted(
                hash,
                state.authorities().issuing(),
                Joiner.on(',').join(state.authorities().trusted()));
    List<String> lines = new ArrayList<>(former.lines().toList());
    lines.remove(line);
    lines.add(line);
    return String.join("\n", lines.subList(Math.max(0, lines.size() - KEPT), lines.size())) + "\n";
  }

  /** Whether one authority's folder has reached or passed the last revision of another. */
  public static boolean includes(Path authority, Path other) throws IOException {
    List<String> others = Files.readAllLines(other.resolve(FILE));
    return !others.isEmpty()
        && Files.exists(authority.resolve(FILE))
        && Files.readAllLines(authority.resolve(FILE)).contains(others.getLast());
  }
}
