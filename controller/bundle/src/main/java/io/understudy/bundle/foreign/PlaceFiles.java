package io.understudy.bundle.foreign;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toSet;

import io.understudy.settings.gateway.EngineFormats;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Guesses for a proposal which files of a place are its owner's, and which a service writes. git
 * decides where it knows them, and otherwise their names do. A file with an unknown name is
 * written, unless git has it as it is.
 *
 * @param files absolute paths, from all nodes
 * @param tracked those that git tracks on any node, and that no service seems to write
 */
record PlaceFiles(String place, SortedSet<String> files, Set<String> tracked) {
  private static final String PROGRAMS =
      "py|[cm]?js|ts|sh|rb|pl|php|lua|[rR]|jl|go|rs|java|jar|cs|dll|so";
  private static final String DATABASES = "\\.(db|sqlite3?|duckdb)";
  private static final Pattern PROGRAM = Pattern.compile("\\.(" + PROGRAMS + ")$");
  private static final Pattern CODE =
      Pattern.compile(
          "\\.("
              + PROGRAMS
              + "|sql|html|css|j2|tmpl|ya?ml|toml|ini|conf|cfg|env)$"
              + "|(config|settings|param|strateg|dashboard)[^/]*(/[^/]*)?\\.json$"
              + "|/(package(-lock)?\\.json|(poetry|uv|yarn|Cargo|Pipfile)\\.lock|pom\\.xml)$");
  private static final Pattern DATABASE = Pattern.compile(DATABASES + "([-.](wal|shm|journal))?$");
  private static final Pattern OF_PROJECT =
      Pattern.compile(
          "\\.md$|/(requirements[^/]*\\.txt|Pipfile|go\\.(mod|sum)|Makefile|Dockerfile[^/]*|LICENSE"
              + "|\\.dockerignore|\\.gitattributes)$");
  private static final Pattern OUTPUT =
      Pattern.compile(
          "(?i)^(?!.*(migrat|initdb|schema|templates))"
              + "(.*[/._-](backups?|dumps?)([/_-].*|\\..*)?\\.(sql|(pg)?dump|tar|t?gz|xz|zst|bz2|zip|bak)"
              + "|.*/(reports?|results?|out|outputs?)/[^/]*\\.html)$");
  private static final Pattern RECORD =
      Pattern.compile("(/(positions|orders|fills|trades)|[/._-]state)\\.(jsonl?|csv|txt|pkl)$");
  private static final Pattern LOG = Pattern.compile("\\.log([.-][^/]*)?$");

  /** It keeps a folder in git that has only what is written. */
  private static final Pattern PLACEHOLDER = Pattern.compile("/\\.(git(keep|ignore)|keep)$");

  /** An empty folder is listed as if it had a placeholder. */
  private static final String FIND =
      """
      find "$0" -xdev \\( -name .git -o -name __pycache__ -o -name .venv -o -name venv -o -name node_modules \\) -prune \
      -o -type f -print -o -type d -empty -printf '%p/.keep\\n' | head -n 20000\
      """;

  private static final String GIT =
      """
      git() { command git -c 'safe.directory=*' -c core.fsmonitor=false -c core.quotePath=false -C "$0" "$@"; }
      """;

  /** Git's own comparison would run the filters that the repository names, and that as root. */
  private static final String CHANGED =
      """
      git ls-files -s ':(attr:!filter)' | grep -Ev "$1" | head -n 1000 | while read -r _ id _ name; do
        [ "$(git hash-object --no-filters -- "$name" || echo "$id")" = "$id" ] || echo "$name"
      done\
      """;

  /** From so many on, written files whose names differ only in numbers get one pattern. */
  private static final int ALIKE_MIN = 2;

  /**
   * Lists it on these nodes.
   *
   * @param elsewhere whether a file has an answer of its own
   */
  static PlaceFiles of(String place, List<HostTools> nodes, Predicate<String> elsewhere) {
    SortedSet<String> files =
        nodes.stream()
            .flatMap(node -> node.output("sh", "-c", FIND, place).orElse("").lines())
            .filter(file -> (file + "/").startsWith(place + "/") && !elsewhere.test(file))
            .collect(toCollection(TreeSet::new));
    String folder = files.contains(place) ? parent(place) : place;
    PlaceFiles byName = new PlaceFiles(place, files, Set.of());
    Set<String> changed = askGit(nodes, folder, CHANGED).collect(toSet());
    Set<String> tracked =
        askGit(nodes, folder, "git ls-files")
            .filter(file -> files.contains(file) && !PLACEHOLDER.matcher(file).find())
            .filter(file -> !changed.contains(file) || byName.isOwners(file))
            .collect(toSet());
    return new PlaceFiles(place, files, tracked);
  }

  private static Stream<String> askGit(List<HostTools> nodes, String folder, String script) {
    String programs = "[.](" + PROGRAMS + ")$";
    return nodes.stream()
        .flatMap(node -> node.output("sh", "-c", GIT + script, folder, programs).orElse("").lines())
        .map(name -> folder + "/" + name);
  }

  private static String parent(String path) {
    return path.substring(0, path.lastIndexOf('/'));
  }

  /** The folders above the place say nothing about its files. */
  private boolean is(Pattern kind, String file) {
    return kind.matcher(file.substring(parent(place).length())).find();
  }

  private boolean isOwners(String file) {
    if (is(RECORD, file)) {
      return false;
    }
    return tracked.contains(file)
        ? !is(DATABASE, file) && !is(LOG, file)
        : (is(CODE, file) || is(OF_PROJECT, file))
            && !is(OUTPUT, file)
            && !file.endsWith("/jts.ini");
  }

  boolean isOneFile() {
    return files.contains(place);
  }

  /** Also settings count, which a database may keep among its data. */
  boolean hasOwnersFiles() {
    return files.stream().anyMatch(this::isOwners);
  }

  boolean hasCode() {
    return files.stream().anyMatch(file -> isOwners(file) && is(PROGRAM, file));
  }

  /** Whether it has settings or code, and nothing that a service may have written. */
  boolean hasOnlySettings() {
    return files.stream().anyMatch(file -> is(CODE, file))
        && writtenFolders().isEmpty()
        && !hasLooseFiles();
  }

  /** Written files that no folder could carry without some of the owner's. */
  boolean hasLooseFiles() {
    return looseFiles().findAny().isPresent();
  }

  /** Among data, a tracked file with another name may be a seed that the engine writes to. */
  List<String> trackedSettings() {
    return files.stream()
        .filter(file -> tracked.contains(file) && is(CODE, file) && isOwners(file))
        .toList();
  }

  /**
   * The owner's files, or the largest folders below the place that have no others.
   *
   * @param mounts a folder with one of these in it is not the owner's alone
   */
  List<String> ownersParts(Set<String> mounts) {
    Set<String> mixed =
        Stream.concat(
                files.stream().filter(file -> !isOwners(file)),
                mounts.stream().filter(mount -> mount.startsWith(place + "/")))
            .flatMap(this::foldersAbove)
            .collect(toSet());
    return files.stream()
        .filter(this::isOwners)
        .map(file -> largestFolder(file, mixed).orElse(file))
        .distinct()
        .toList();
  }

  private Optional<String> largestFolder(String file, Set<String> except) {
    return foldersAbove(file)
        .filter(folder -> !except.contains(folder))
        .reduce((_, above) -> above);
  }

  private Set<String> ownersFolders() {
    return Stream.concat(
            Stream.of(place), files.stream().filter(this::isOwners).flatMap(this::foldersAbove))
        .collect(toSet());
  }

  /** The nearest first, and without the place. */
  private Stream<String> foldersAbove(String file) {
    return Stream.iterate(
        parent(file), folder -> folder.length() > place.length(), PlaceFiles::parent);
  }

  /** The largest folders that have none of the owner's files. An empty one waits for data. */
  List<String> writtenFolders() {
    Set<String> owners = ownersFolders();
    return files.stream().flatMap(file -> largestFolder(file, owners).stream()).distinct().toList();
  }

  /** Logs need no answer. */
  private Stream<String> looseFiles() {
    Set<String> owners = ownersFolders();
    return files.stream()
        .filter(file -> !isOwners(file) && !is(PLACEHOLDER, file) && !is(LOG, file))
        .filter(file -> owners.contains(parent(file)));
  }

  /** The written files that lie beside the owner's, as patterns where those are safe. */
  List<String> writtenFiles() {
    Map<String, List<String>> groups =
        new TreeMap<>(looseFiles().collect(groupingBy(PlaceFiles::alike)));
    return groups.entrySet().stream()
        .flatMap(group ->
            group.getValue().size() >= ALIKE_MIN && isSafe(group.getKey())
                ? Stream.of(group.getKey())
                : group.getValue().stream())
        .map(file ->
            Optional.of(DATABASE.matcher(file).replaceFirst(".$1*"))
                .filter(pattern -> pattern.equals(file) || isSafe(pattern))
                .orElse(file))
        .distinct()
        .toList();
  }

  /** A name that begins with a star would also match the files that the owner adds later. */
  private boolean isSafe(String pattern) {
    Pattern matching =
        Pattern.compile(Pattern.quote(pattern).replace("*", "\\E[^/]*\\Q") + "(/.*)?");
    return !pattern.contains("/*")
        && EngineFormats.mayBeCode(pattern.replace('*', '_'))
        && files.stream().noneMatch(file -> matching.matcher(file).matches() && isOwners(file));
  }

  /** Matches the files of its folder that differ from it only in their numbers. */
  private static String alike(String file) {
    return file.replaceAll("[0-9]+([-_.T:][0-9]+)*(?=[^/]*$)", "*");
  }
}
