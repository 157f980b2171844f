package io.understudy.node.supervisor.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.rules.ComposeText;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The owner's files that Compose reads for a project. */
public final class ComposeFiles {
  private static final int FILES_MAX = 1_000;

  private final Compose compose;
  private final Project whole;
  private final Set<Path> read = new TreeSet<>();
  private final Set<Path> secrets = new TreeSet<>();
  private final Set<Path> unanswered = new TreeSet<>();
  private final Deque<Source> unread = new ArrayDeque<>();

  /**
   * A compose file.
   *
   * @param folder where its relative paths begin
   * @param envFiles those of the entries of {@code include} that lead to it, the innermost first
   */
  private record Source(Path file, Path folder, List<Path> envFiles) {}

  private ComposeFiles(Compose compose, Project whole) {
    this.compose = compose;
    this.whole = whole;
  }

  /** Runs Compose once for each compose file that names a file through a variable. */
  public static ComposeFiles of(Compose compose, Project whole) {
    ComposeFiles files = new ComposeFiles(compose, whole);
    files.addComposeFiles();
    files.addResolved();
    files.read.addAll(files.secrets);
    return files;
  }

  /** Its own files, and those of its variables, labels, secrets, configs and seccomp profiles. */
  public Set<Path> read() {
    return Collections.unmodifiableSet(read);
  }

  /** Those of {@link #read} that have variables or secrets. */
  public Set<Path> secrets() {
    return Collections.unmodifiableSet(secrets);
  }

  /** For a caller that would take a file that is not listed for one that is no longer used. */
  public void requireComplete() throws HostException {
    if (!unanswered.isEmpty()) {
      throw new HostException(
          "Compose does not say which files the variables in "
              + unanswered.iterator().next()
              + " name (docker compose config says why)");
    }
  }

  private void addComposeFiles() {
    Path folder = compose.projectFolder();
    // Python's virtual environments have that name too.
    compose.envFiles().stream().filter(file -> !Files.isDirectory(file)).forEach(secrets::add);
    secrets.addAll(existing(List.of(folder.resolve(".env"))));
    compose.files().forEach(file -> unread.add(new Source(file.normalize(), folder, List.of())));
    Set<Source> seen = new HashSet<>();
    while (!unread.isEmpty() && seen.size() < FILES_MAX) {
      Source source = unread.removeFirst();
      if (Compose.isOwners(compose.declared(), source.file) && seen.add(source)) {
        add(source);
      }
    }
  }

  private void add(Source source) {
    read.add(source.file);
    ComposeText text =
        ComposeText.of(
            new String(HostFiles.read(source.file).orElse("").getBytes(ISO_8859_1), UTF_8));
    Optional<Map<String, String>> answer =
        compose.expand(whole, text.namesWithVariables(), source.envFiles);
    if (answer.isEmpty()) {
      unanswered.add(source.file);
    }
    Map<String, String> expanded = answer.orElse(Map.of());
    Function<List<String>, List<Path>> paths =
        names ->
            names.stream()
                .flatMap(name -> resolve(source.folder, expanded.getOrDefault(name, name)).stream())
                .toList();
    secrets.addAll(existing(paths.apply(text.envFiles())));
    read.addAll(existing(paths.apply(text.labelFiles())));
    existing(paths.apply(text.extended()))
        .forEach(file -> unread.add(new Source(file, file.resolveSibling(""), source.envFiles)));
    for (ComposeText.Include include : text.includes()) {
      include(
          source,
          existing(paths.apply(include.files())),
          paths.apply(include.folder()),
          paths.apply(include.envFiles()));
    }
  }

  private void include(Source parent, List<Path> files, List<Path> namedFolder, List<Path> named) {
    if (files.isEmpty()) {
      return;
    }
    Path folder =
        namedFolder.isEmpty() ? files.getFirst().resolveSibling("") : namedFolder.getFirst();
    List<Path> own = existing(named.isEmpty() ? List.of(folder.resolve(".env")) : named);
    secrets.addAll(own);
    List<Path> envFiles = Stream.concat(own.stream(), parent.envFiles.stream()).toList();
    files.forEach(file -> unread.add(new Source(file, folder, envFiles)));
  }

  private void addResolved() {
    secrets.addAll(filesOf("secrets"));
    read.addAll(filesOf("configs"));
    read.addAll(
        existing(
            whole.services().stream()
                .flatMap(service -> service.get("security_opt").names().stream())
                .filter(option -> option.matches("seccomp[:=].+"))
                .map(option -> option.substring("seccomp=".length()))
                .flatMap(name -> resolve(compose.projectFolder(), name).stream())
                .toList()));
  }

  private List<Path> filesOf(String section) {
    return whole.json().get(section).fields().values().stream()
        .flatMap(definition -> definition.get("file").findText().stream())
        .flatMap(name -> resolve(compose.projectFolder(), name).stream())
        .toList();
  }

  private Optional<Path> resolve(Path folder, String name) {
    try {
      return Optional.of(
          (name.startsWith("~/") ? compose.home().resolve(name.substring(2)) : folder.resolve(name))
              .normalize());
    } catch (InvalidPathException _) {
      return Optional.empty();
    }
  }

  private static List<Path> existing(List<Path> files) {
    return files.stream().filter(Files::isRegularFile).toList();
  }
}
