package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Longs;
import io.understudy.bundle.cluster.EnginePlace;
import io.understudy.settings.gateway.EngineFormats;
import io.understudy.settings.gateway.GatewayKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which of the places that an engine can write to should move with it. */
public final class StateProposal {
  private static final int ITEMS_MAX = 16;
  private static final int FILES_MAX = 100_000;
  private static final int MIB_MAX = 65_536;

  private final HostTools tools;
  private final List<String> lines = new ArrayList<>();
  private final List<String> state = new ArrayList<>();
  private final List<String> except = new ArrayList<>();
  private final Set<String> logs = new TreeSet<>();
  private long kib;
  private long files;

  /**
   * Measures the places.
   *
   * @param declared the owner's answer, if there is one: nothing is proposed then
   */
  public StateProposal(
      List<EnginePlace> places, Optional<ImmutableList<String>> declared, HostTools tools) {
    this.tools = tools;
    // Sorted, so that a folder comes before what lies in it.
    Map<String, List<EnginePlace>> byPath =
        new TreeMap<>(places.stream().collect(Collectors.groupingBy(EnginePlace::path)));
    byPath.forEach((path, users) -> consider(path, users, declared));
  }

  private void consider(
      String path, List<EnginePlace> users, Optional<ImmutableList<String>> declared) {
    List<String> services =
        new ArrayList<>(users.stream().map(EnginePlace::service).distinct().toList());
    boolean ofNode = services.remove(EnginePlace.NODE);
    boolean wanted = users.stream().anyMatch(EnginePlace::mayHoldState);
    if (within(path, state) && (ofNode || !wanted)) {
      except.add(pattern(path));
      lines.add(path + " stays: each node has its own.");
    } else if (!within(path, state) && !services.isEmpty()) {
      Optional<Long> size = wanted ? measure("--apparent-size", path) : Optional.empty();
      String verdict;
      if (declared.filter(folders -> within(path, folders)).isPresent()) {
        verdict = "moves.";
      } else if (!wanted) {
        verdict = "stays: it belongs to the system, to monitoring or to Compose.";
      } else if (ofNode || declared.isPresent()) {
        verdict =
            "stays%s. Add it to engine.state if the engine needs it after a takeover."
                .formatted(ofNode ? ": the gateway or Compose uses it too" : "");
      } else {
        verdict = take(path, size.orElse(0L));
      }
      lines.add(
          "%s (%s%s) %s"
              .formatted(
                  EnginePlace.written(path),
                  String.join(", ", services),
                  wanted ? size.map(StateProposal::size).orElse(", absent or unreadable") : "",
                  verdict));
    }
  }

  /** Adds it if the copier can carry it, and says what happens. */
  private String take(String path, long size) {
    long count = measure("--inodes", path).orElse(0L);
    if (!path.startsWith("/")) {
      return "stays. Mount a named volume there, and add that to engine.state.";
    }
    if (tools.output("test", "-e", path, "-a", "!", "-d", path).isPresent()) {
      return "stays: only folders move. If the engine changes it, mount a folder instead, and add that to engine.state.";
    }
    if (!EngineFormats.mayBeState(path)
        || path.matches("/home/[^/]+")
        || tools
            .output("findmnt", "-rno", "TARGET")
            .orElse("")
            .lines()
            .anyMatch(mount -> mount.startsWith(path + "/"))) {
      return "stays: it cannot be replaced as a whole. Keep the state in a folder of its own, with a plain name and no mount point in it, and add that to engine.state.";
    }
    if (state.size() == ITEMS_MAX || files + count > FILES_MAX || (kib + size) / 1024 > MIB_MAX) {
      return "stays: the state may have 16 folders, 100,000 files and 64 GiB. Add the part that the engine needs to engine.state.";
    }
    state.add(path);
    kib += size;
    files += count;
    // Some databases call their journal .log, so the content must be text too.
    tools
        .output(
            "find",
            path,
            "-type",
            "f",
            "-size",
            "+8M",
            "-regextype",
            "egrep",
            "-regex",
            ".*([.](log|out)([.-][^/]*)?|/logs?/[^/]*)",
            "-exec",
            "grep",
            "-Iq",
            ".",
            "{}",
            ";",
            "-print")
        .orElse("")
        .lines()
        .forEach(log -> logs.add(pattern(log).replaceAll("[0-9](?=[^/]*$)", "?")));
    return "moves.";
  }

  private Optional<Long> measure(String what, String path) {
    return tools
        .output("du", "-skx", what, "--", path)
        .map(text -> Longs.tryParse(text.replaceFirst("(?s)\\s.*", "")));
  }

  private static String size(long kib) {
    return kib < 1024 ? ", " + kib + " KiB" : ", " + kib / 1024 + " MiB";
  }

  private static boolean within(String path, List<String> folders) {
    return folders.stream().anyMatch(folder -> (path + "/").startsWith(folder + "/"));
  }

  private static String pattern(String path) {
    return path.replaceAll("[^\\w./+-]", "?");
  }

  /** Each place with its size, and what happens to it. Empty if there is none. */
  public String text() {
    return lines.isEmpty()
        ? ""
        : "What the engine can write to, and what moves with it to a standby:\n"
            + String.join("\n", lines).indent(2);
  }

  /** Patterns of the large text logs in the state. */
  public List<String> logs() {
    return logs.stream().limit(Math.max(0, ITEMS_MAX - except.size())).toList();
  }

  /** The keys of {@code engine}; none if nothing can move. */
  public List<String> keys(boolean withoutLogs) {
    List<String> keys = new ArrayList<>();
    List<String> left =
        Stream.concat(except.stream(), logs().stream().filter(_ -> withoutLogs)).toList();
    if (!state.isEmpty()) {
      keys.add("state: " + quoted(state.stream().map(EnginePlace::written).toList()));
    }
    if (!left.isEmpty()) {
      keys.add("state-except: " + quoted(left));
    }
    long withRoom = Math.min(2 * kib / 1024, MIB_MAX);
    if (withRoom > GatewayKeys.ENGINE_STATE_MAX_MIB.standard()) {
      keys.add("state-max-mib: " + withRoom);
    }
    return keys;
  }

  static String quoted(List<String> items) {
    return items.stream().map(item -> '"' + item + '"').toList().toString();
  }
}
