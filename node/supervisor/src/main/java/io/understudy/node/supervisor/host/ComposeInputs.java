package io.understudy.node.supervisor.host;

import io.understudy.node.supervisor.model.Declaration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files whose change may change what Compose resolves. Some of them do not exist. */
public final class ComposeInputs {
  private static final int FILES_MAX = 200;

  /** What Compose resolves no longer names the files of {@code include} and {@code extends}. */
  private static final Pattern YAML_FILE = Pattern.compile("[\\w./@+-]+\\.ya?ml\\b");

  private static final Pattern YAML_OR_VARIABLES =
      Pattern.compile("/\\p{Print}*(\\.ya?ml|\\.env(\\.[^/]*)?)");

  private ComposeInputs() {}

  /** Those that exist, and are not the link to the shared override. */
  public static List<Path> ofOwner(Declaration declared, List<Path> files) {
    return of(declared, files).stream().filter(each -> Compose.isOwners(declared, each)).toList();
  }

  public static List<Path> of(Declaration declared, List<Path> files) {
    Path folder = declared.folder();
    Set<Path> inputs = new LinkedHashSet<>();
    Deque<Path> unread = new ArrayDeque<>(files);
    unread.add(declared.compose().orElseThrow());
    boolean namesOthers = false;
    while (!unread.isEmpty() && inputs.size() < FILES_MAX) {
      Path file = unread.removeFirst();
      String text = inputs.add(file) ? HostFiles.read(file).orElse("") : "";
      if (text.contains("include:") || text.contains("extends:")) {
        namesOthers = true;
        YAML_FILE
            .matcher(text)
            .results()
            .map(name -> file.resolveSibling(name.group()).normalize())
            .filter(Files::isRegularFile)
            .forEach(unread::add);
      }
    }
    String envFiles = ".env," + declared.recorded().getOrDefault("COMPOSE_ENV_FILES", ".env");
    Stream.of(Compose.DEFAULT_NAMES, Compose.OVERRIDE_NAMES, List.of(envFiles.split(",", -1)))
        .flatMap(List::stream)
        .map(folder::resolve)
        .forEach(inputs::add);
    // A variable may choose those files. The digests have asked Compose, and list them.
    if (namesOthers) {
      HostFiles.read(declared.run().resolve("project.inputs"))
          .orElse("")
          .lines()
          .filter(YAML_OR_VARIABLES.asMatchPredicate())
          .limit(FILES_MAX)
          .map(Path::of)
          .filter(Files::isRegularFile)
          .forEach(inputs::add);
    }
    return List.copyOf(inputs);
  }
}
