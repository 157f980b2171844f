package io.understudy.node.supervisor.rules;

import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Project;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What {@code ~} in a compose file means for the engine's state. */
public final class HomeRules {
  private HomeRules() {}

  /**
   * Objects if the state lies in another user's home folder, and the project mounts something of
   * this user's instead. The wrong files would be copied.
   */
  public static Optional<String> objection(Declaration declared, Project project, Path home) {
    List<Path> sources =
        project.mounts().stream()
            .filter(mount -> !mount.service().equals("-") && mount.volume().isEmpty())
            .flatMap(mount -> mount.path().stream())
            .toList();
    return declared.state().stream()
        .filter(state -> state.startsWith("/root") || state.startsWith("/home"))
        .filter(state -> !state.startsWith(home))
        .filter(_ -> sources.stream().anyMatch(source -> source.startsWith(home)))
        .filter(state ->
            sources.stream()
                .noneMatch(source -> source.startsWith(state) || state.startsWith(source)))
        .findFirst()
        .map(state ->
            "The project mounts a folder in " + home + ", but its state is in " + state + ".");
  }
}
