package io.understudy.node.supervisor.sync;

import static java.util.stream.Collectors.toCollection;

import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.model.Json;
import io.understudy.node.supervisor.model.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Asks Compose what it would make of the project if some of its files were others. Compose reads
 * them through a tree of links, so the project stays as it is, and no secret is copied.
 */
final class ComposePreview {
  private ComposePreview() {}

  /**
   * Empty if Compose refuses that.
   *
   * @param swaps by a path of the project, the file that stands for it, and that may be missing
   */
  static Optional<Project> of(Compose compose, Map<Path, Path> swaps) throws IOException {
    Tree links = Tree.at(Files.createTempDirectory("understudy-preview-"));
    try {
      link(Path.of("/"), links.root(), swaps);
      // Compose takes an override by itself, so one that comes back counts too.
      Stream<Path> overrides =
          Compose.OVERRIDE_NAMES.stream()
              .map(compose.declared().folder()::resolve)
              .filter(file -> swaps.containsKey(file) && !Files.exists(file))
              .filter(_ -> !compose.sets("COMPOSE_FILE"));
      List<Path> files =
          Stream.concat(compose.files().stream(), overrides)
              .map(file -> Path.of(links.root().toString(), file.toString()))
              .filter(Files::exists)
              .toList();
      Project project = compose.withFiles(files).config().whole();
      return Json.parse(project.json().element().toString().replace("" + links.root(), ""))
          .map(json ->
              new Project(json, project.folderName(), project.modern(), project.separator()));
    } catch (HostException _) {
      return Optional.empty();
    } finally {
      links.delete();
    }
  }

  /** It begins at the host's root, because a compose file may name a file above its own folder. */
  private static void link(Path folder, Path copy, Map<Path, Path> swaps) throws IOException {
    Set<Path> paths =
        swaps.keySet().stream()
            .filter(path -> path.startsWith(folder))
            .map(path -> folder.resolve(path.getName(folder.getNameCount())))
            .collect(toCollection(TreeSet::new));
    Set<Path> aboveSwaps = Set.copyOf(paths);
    paths.addAll(HostFiles.list(folder));
    for (Path path : paths) {
      Path link = copy.resolve(folder.relativize(path));
      if (aboveSwaps.contains(path) && !swaps.containsKey(path)) {
        link(path, Files.createDirectory(link), swaps);
      } else {
        Path file = swaps.getOrDefault(path, path);
        Files.createSymbolicLink(link, HostFiles.linkTarget(file).orElse(file));
      }
    }
  }
}
