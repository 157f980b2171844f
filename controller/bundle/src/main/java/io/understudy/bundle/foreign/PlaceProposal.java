package io.understudy.bundle.foreign;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Longs;
import io.understudy.bundle.cluster.EnginePlace;
import io.understudy.bundle.cluster.TradingEngine;
import io.understudy.settings.gateway.EngineFormats;
import io.understudy.settings.gateway.GatewayKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Proposes for each place without an answer whether it moves, stays on each node, or is code. Names
 * guide it. An inherited place gets the answer that changes nothing, so it never moves.
 */
public final class PlaceProposal {
  private static final int ITEMS_MAX = 16;
  private static final int ANSWERS_MAX = 256;
  private static final int FILES_MAX = 100_000;
  private static final int MIB_MAX = 65_536;
  private static final Pattern MONITORING =
      Pattern.compile("^(.*/)?(" + EnginePlace.MONITORING + ")");
  private static final Pattern DUMPS_OR_LOGS =
      Pattern.compile("(?i)((^|[/._-])(backups?|dumps?)|/logs?)$");
  private static final String FIND_DUMPS =
      """
      find -H "$0" -xdev -mindepth 1 -maxdepth 3 -regextype egrep \\( -name '.*' -o -name venv -o -name node_modules \\) -prune \
      -o -type d -iregex '.*[/._-](backups?|dumps?)' -print -prune | head -n 16\
      """;
  private static final Pattern OF_TOOLS = Pattern.compile("/\\.(\\w*cache|idea|vscode)$");
  private static final Pattern PART_OF_PATTERN = Pattern.compile("\\*\\*/|\\*+|\\?|[^*?]+");
  private static final Pattern STATE_TARGET = Pattern.compile("[/._-](state|db)/?$");
  private static final Pattern DATA_TARGET =
      Pattern.compile("^/var/(lib|log|cache)(/|$)|[/._-](data|logs?|cache|tmp)/?$");

  /** The places that one node has found. */
  public record Node(HostTools tools, List<EnginePlace> places) {}

  /** The answers of one key: first those of the cluster file, then the proposed ones. */
  private static final class Answers {
    final List<String> all;
    private final int known;

    Answers(Optional<? extends List<String>> declared) {
      all = new ArrayList<>();
      declared.ifPresent(all::addAll);
      known = all.size();
    }

    void add(String answer) {
      if (!all.contains(answer)) {
        all.add(answer);
      }
    }

    boolean hasGrown() {
      return all.size() > known;
    }

    boolean covers(String path) {
      return all.stream().anyMatch(folder -> within(path, folder));
    }
  }

  private final List<Node> nodes;

  /** Sorted, so that a folder comes before what lies in it. */
  private final Map<String, List<EnginePlace>> byPath;

  private final List<String> lines = new ArrayList<>();
  private final Answers state;
  private final Answers except;
  private final Answers local;
  private final Answers code;
  private final int mibMax;
  private final Set<String> logs = new TreeSet<>();
  private final Map<String, Optional<Long>> measured = new HashMap<>();
  private long kib;
  private long files;
  private boolean isComplete = true;

  /**
   * Measures the places.
   *
   * @param engine with the answers that it has
   */
  public PlaceProposal(List<Node> nodes, Optional<TradingEngine> engine) {
    this.nodes = nodes;
    state = new Answers(engine.map(TradingEngine::state));
    except = new Answers(engine.map(TradingEngine::stateExcept));
    local = new Answers(engine.map(TradingEngine::local));
    code = new Answers(engine.map(TradingEngine::code));
    mibMax =
        engine.map(TradingEngine::stateMibMax).orElse(GatewayKeys.ENGINE_STATE_MAX_MIB.standard());
    byPath =
        new TreeMap<>(
            nodes.stream()
                .flatMap(node -> node.places().stream())
                .collect(Collectors.groupingBy(EnginePlace::path)));
    if (hasNewPlaces()) {
      for (String folder : state.all) {
        kib += measure("--apparent-size", folder).orElse(0L);
        files += measure("--inodes", folder).orElse(0L);
      }
    }
    List<String> declared = List.copyOf(state.all);
    // A node may still lack an answer that the cluster file has.
    List<String> others = Stream.concat(local.all.stream(), code.all.stream()).toList();
    byPath.forEach((path, users) -> {
      boolean moves =
          declared.stream().anyMatch(folder -> within(path, folder))
              && exclusionAbove(path).isEmpty();
      if (!others.contains(path) && !moves) {
        consider(path, users);
      }
    });
    engine
        .flatMap(TradingEngine::compose)
        .ifPresent(file -> keepDumps(file.substring(0, file.lastIndexOf('/'))));
  }

  /**
   * A job of the host may write them into the project, where a build would take them into the
   * version. They are no place, so nothing waits for this answer.
   */
  private void keepDumps(String project) {
    List<String> folders =
        tools().stream()
            .flatMap(node -> node.output("sh", "-c", FIND_DUMPS, project).orElse("").lines())
            .filter(folder -> folder.startsWith(project + "/"))
            .distinct()
            .sorted()
            .toList();
    for (String folder : folders) {
      boolean isSettled =
          state.covers(folder)
              || code.all.contains(folder)
              || local.all.stream()
                  .anyMatch(answer -> pattern(folder).matches(regexOf(answer) + "(/.+)?"))
              || byPath.keySet().stream().anyMatch(place -> within(folder, place));
      if (!isSettled
          && local.all.size() < ANSWERS_MAX
          && EngineFormats.mayBeCode(folder)
          && !PlaceFiles.of(folder, tools(), _ -> false).hasOwnersFiles()) {
        lines.add(folder + " " + keep(folder, "stays: it has dumps, which no sync should copy."));
      }
    }
  }

  /** Whether no node has inherited one of them. */
  public boolean hasNewPlaces() {
    return byPath.values().stream()
        .anyMatch(users -> users.stream().anyMatch(EnginePlace::needsAnswer) && !isOld(users));
  }

  /** False if the owner must change the project, or choose an answer, for one of the places. */
  public boolean isComplete() {
    return isComplete;
  }

  /** The entry of the other two keys that keeps a folder above that path out of the state. */
  private Optional<String> exclusionAbove(String path) {
    return Stream.concat(local.all.stream(), code.all.stream())
        .filter(answer -> state.covers(answer) && pattern(path).matches(regexOf(answer) + "/.+"))
        .findFirst();
  }

  private static boolean isOld(List<EnginePlace> users) {
    return users.stream().anyMatch(EnginePlace::inherited);
  }

  private void consider(String path, List<EnginePlace> users) {
    List<EnginePlace> writers = users.stream().filter(EnginePlace::needsAnswer).toList();
    boolean ofNode = writers.size() < users.size();
    boolean unwanted =
        isDumpsOrLogs(path)
            || writers.stream().allMatch(place -> MONITORING.matcher(place.image()).find());
    if (state.covers(path) && exclusionAbove(path).isEmpty()) {
      if (ofNode || unwanted) {
        except.add(pattern(path));
        lines.add(path + " stays: each node has its own.");
      }
    } else if (!writers.isEmpty()) {
      int line = lines.size();
      String verdict = verdict(path, writers, ofNode, unwanted);
      lines.add(
          line,
          "%s (%s%s) %s"
              .formatted(
                  EnginePlace.written(path),
                  writers.stream()
                      .map(EnginePlace::service)
                      .distinct()
                      .collect(Collectors.joining(", ")),
                  state.all.contains(path)
                      ? measure("--apparent-size", path)
                          .map(PlaceProposal::size)
                          .orElse(", absent or unreadable")
                      : "",
                  verdict));
    }
  }

  private static boolean isDumpsOrLogs(String path) {
    return DUMPS_OR_LOGS.matcher(EnginePlace.written(path)).find();
  }

  private String verdict(String path, List<EnginePlace> writers, boolean ofNode, boolean unwanted) {
    if (!path.startsWith("/")) {
      return keep(
          path,
          path.contains(":")
              ? "stays: it has no name. Mount a named volume there if it must move."
              : "stays: it is not on this disk.");
    }
    boolean old = isOld(writers);
    boolean mayMove = !old && !unwanted && !ofNode;
    Optional<String> exclusion = exclusionAbove(path);
    if (mayMove && exclusion.isPresent()) {
      // Folders of the state cannot lie within each other.
      return leaveOpen(
          "it cannot move, because the copy of the state leaves out %s. Mount a named volume or a folder outside that instead. If it need not move, add it to engine.local or engine.code."
              .formatted(exclusion.get()));
    }
    boolean isVolume = path.endsWith("/_data");
    if (!isVolume && (old || !isDumpsOrLogs(path)) && EngineFormats.mayBeCode(path)) {
      PlaceFiles found = PlaceFiles.of(path, tools(), file -> hasOwnAnswer(file, path));
      if (found.isOneFile()) {
        return found.hasOwnersFiles() ? takeAsCode(path) : keepFile(path);
      }
      boolean isData = isMountedAt(DATA_TARGET, writers);
      boolean isState = isData || isMountedAt(STATE_TARGET, writers);
      boolean isCode =
          !isState && (found.hasCode() || ((old || unwanted) && found.hasOnlySettings()));
      if (isCode && fitsCode(found, mayMove && obstacle(path).isEmpty())) {
        return takeAsCode(found, old || unwanted);
      }
      boolean keepsOwners = isCode || ((old || unwanted) && !isData);
      takePartsAsCode(keepsOwners ? found.ownersParts(byPath.keySet()) : found.trackedSettings());
    }
    if (unwanted) {
      return keep(path, "stays: it has dumps or logs, or belongs to monitoring.");
    }
    if (ofNode) {
      return keep(path, "stays: the gateway or Compose uses it too.");
    }
    return old ? keepAsBefore(path) : move(path);
  }

  private static boolean isMountedAt(Pattern target, List<EnginePlace> writers) {
    return writers.stream().allMatch(each -> target.matcher(each.target()).find());
  }

  /**
   * Whether all that is written in it can get an answer of its own, and no record is lost by it.
   */
  private boolean fitsCode(PlaceFiles found, boolean canMove) {
    List<String> folders = found.writtenFolders();
    List<String> loose = found.writtenFiles();
    if (canMove && (!loose.isEmpty() || state.all.size() + folders.size() > ITEMS_MAX)) {
      return false;
    }
    return local.all.size() + folders.size() + loose.size() <= ANSWERS_MAX
        && Stream.concat(folders.stream(), loose.stream())
            .allMatch(each -> EngineFormats.mayBeCode(each.replace('*', '_')));
  }

  /** They stay in the version, although the folder around them does not. */
  private void takePartsAsCode(List<String> parts) {
    for (String part : parts) {
      boolean fits = EngineFormats.mayBeCode(part) && code.all.size() < ANSWERS_MAX;
      lines.add(
          "  %s %s"
              .formatted(
                  part,
                  fits
                      ? takeAsCode(part)
                      : "is not in the version: put it into a folder of engine.code."));
    }
  }

  private boolean hasOwnAnswer(String file, String place) {
    return Stream.of(byPath.keySet(), state.all, local.all, code.all)
        .flatMap(Collection::stream)
        .anyMatch(other -> other.startsWith(place + "/") && within(file, other));
  }

  private String takeAsCode(String path) {
    code.add(path);
    return "is code.";
  }

  /** What the service writes in it gets answers of its own. */
  private String takeAsCode(PlaceFiles found, boolean nothingMoves) {
    for (String folder : found.writtenFolders()) {
      boolean stays = nothingMoves || isDumpsOrLogs(folder) || OF_TOOLS.matcher(folder).find();
      lines.add("  " + folder + " " + (stays ? keep(folder, "stays.") : move(folder)));
    }
    found.writtenFiles().forEach(file -> lines.add("  " + file + " " + keepFile(file)));
    return takeAsCode(found.place());
  }

  private String keep(String path, String verdict) {
    int start = path.startsWith("/") ? 0 : path.indexOf(':') + 1;
    String pattern = path.substring(0, start) + pattern(path.substring(start));
    if (!pattern.equals(path) && matchesOthers(pattern, path)) {
      return leaveOpen(
          "give it a name of letters, digits and . _ + -, because %s also matches other files."
              .formatted(pattern));
    }
    local.add(pattern);
    return verdict;
  }

  private String leaveOpen(String remedy) {
    isComplete = false;
    return "has no answer: " + remedy;
  }

  private boolean matchesOthers(String pattern, String path) {
    String script = "LC_ALL=C; for f in $0; do [ ! -e \"$f\" ] || echo \"$f\"; done";
    return tools().stream()
        .flatMap(node -> node.output("sh", "-c", script, pattern).orElse("").lines())
        .anyMatch(match -> !match.equals(path));
  }

  private String keepAsBefore(String path) {
    return keep(path, "stays, as it has so far. List it in engine.state instead if it must move.");
  }

  private String keepFile(String path) {
    return keep(
        path,
        "stays: only folders move. If the engine needs it after a takeover, keep it in a folder of engine.state.");
  }

  /** Why the copier cannot carry it. */
  private Optional<String> obstacle(String path) {
    if (!EngineFormats.mayBeState(path)
        || path.matches("/home/[^/]+")
        || state.all.stream().anyMatch(inner -> within(/* path= */ inner, /* folder= */ path))
        || tools().stream()
            .flatMap(node -> node.output("findmnt", "-rno", "TARGET").orElse("").lines())
            .anyMatch(mount -> mount.startsWith(path + "/"))) {
      return Optional.of(
          "it cannot be replaced as a whole. Keep the state in a folder of its own, with a plain name and no mount point in it, and add that to engine.state.");
    }
    return Optional.of(
            "the state may have 16 folders, 100,000 files and 64 GiB. Add the part that the engine needs to engine.state.")
        .filter(_ ->
            state.all.size() == ITEMS_MAX
                || files + measure("--inodes", path).orElse(0L) > FILES_MAX
                || (kib + measure("--apparent-size", path).orElse(0L)) / 1024 > MIB_MAX);
  }

  private String move(String path) {
    if (tools().stream()
        .anyMatch(node -> node.output("test", "-e", path, "-a", "!", "-d", path).isPresent())) {
      return keepFile(path);
    }
    Optional<String> obstacle = obstacle(path);
    if (obstacle.isPresent()) {
      return keep(path, "stays: " + obstacle.get());
    }
    state.add(path);
    kib += measure("--apparent-size", path).orElse(0L);
    files += measure("--inodes", path).orElse(0L);
    tools().forEach(node -> findLogs(node, path));
    return "moves.";
  }

  private void findLogs(HostTools node, String path) {
    // Some databases call their journal .log, so the content must be text too.
    node.output(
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
  }

  /** Those of all nodes: one may have the checkout, and another what the engine has written. */
  private List<HostTools> tools() {
    return nodes.stream().map(Node::tools).toList();
  }

  private Optional<Long> measure(String what, String path) {
    return measured.computeIfAbsent(
        what + " " + path,
        _ ->
            tools().stream()
                .flatMap(node ->
                    node
                        .output("du", "-skx", what, "--", path)
                        .map(text -> Longs.tryParse(text.replaceFirst("(?s)\\s.*", "")))
                        .stream())
                .max(Long::compare));
  }

  private static String size(long kib) {
    return kib < 1024 ? ", " + kib + " KiB" : ", " + kib / 1024 + " MiB";
  }

  private static boolean within(String path, String folder) {
    return (path + "/").startsWith(folder + "/");
  }

  /** A question mark stands for one byte. */
  private static String pattern(String path) {
    return Pattern.compile("[^\\w./+*-]")
        .matcher(path)
        .replaceAll(other -> "?".repeat(other.group().getBytes(UTF_8).length));
  }

  private static String regexOf(String answer) {
    return PART_OF_PATTERN
        .matcher(answer)
        .replaceAll(part ->
            switch (part.group()) {
              case "**/" -> "(.*/)?";
              case "*" -> "[^/]*";
              case "?" -> "[^/]";
              case String stars when stars.startsWith("*") -> ".*";
              case String text -> Matcher.quoteReplacement(Pattern.quote(text));
            });
  }

  /** Each place, and what happens to it. Empty if there is none. */
  public String text() {
    return lines.isEmpty()
        ? ""
        : "What the engine can write to, and what moves with it to a standby:\n"
            + String.join("\n", lines).indent(2);
  }

  /** Patterns of the large text logs in the state. */
  public List<String> logs() {
    return logs.stream().limit(Math.max(0, ITEMS_MAX - except.all.size())).toList();
  }

  /** The keys of {@code engine} that change, each with its whole value. */
  public List<String> keys(boolean withoutLogs) {
    List<String> keys = new ArrayList<>();
    if (state.hasGrown()) {
      keys.add("state: " + written(state));
    }
    List<String> left =
        Stream.concat(except.all.stream(), logs().stream().filter(_ -> withoutLogs)).toList();
    if (except.hasGrown() || left.size() > except.all.size()) {
      keys.add("state-except: " + quoted(left));
    }
    long withRoom = Math.min(2 * kib / 1024, MIB_MAX);
    if (state.hasGrown() && withRoom > mibMax) {
      keys.add("state-max-mib: " + withRoom);
    }
    if (local.hasGrown()) {
      keys.add("local: " + written(local));
    }
    if (code.hasGrown()) {
      keys.add("code: " + written(code));
    }
    return keys;
  }

  private static String written(Answers answers) {
    return quoted(answers.all.stream().map(EnginePlace::written).toList());
  }

  /** Tells the owner to write the keys. */
  public static String instruction(String gateway, List<String> keys) {
    return "Give the engine of %s these lines in cluster.yaml, in place of those with the same keys:\n  %s"
        .formatted(gateway, String.join("\n  ", keys));
  }

  static String quoted(List<String> items) {
    return items.stream().map(item -> '"' + item + '"').toList().toString();
  }
}
