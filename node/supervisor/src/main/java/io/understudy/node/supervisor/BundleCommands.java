package io.understudy.node.supervisor;

import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.Outcome;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.host.Timers;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.EngineEnvironment;
import io.understudy.node.supervisor.model.Mount;
import io.understudy.node.supervisor.model.Project;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the scripts of a bundle ask about a project, apart from its checks. */
final class BundleCommands {
  private static final Duration UP_MAX = Duration.ofMinutes(30);

  private BundleCommands() {}

  /**
   * A copy of the state needs its volume before Compose has run here, and also before this node has
   * the version that uses it. Compose takes a volume by its name, whatever its key is.
   */
  static List<String> missingVolumes(Declaration declared) {
    Docker docker = new Docker(new ProgramRunner());
    Project project;
    try {
      if (declared.compose().isEmpty() || !docker.run("ps").succeeded()) {
        return List.of();
      }
      project =
          Compose.find(docker.runner(), declared, EngineEnvironment.NONE.variables(declared))
              .resolve()
              .whole();
    } catch (HostException _) {
      return List.of();
    }
    List<String> known =
        project.json().get("volumes").names().stream().map(project::volumeName).toList();
    String prefix = "^" + Pattern.quote(project.name() + "_");
    Path volumes = docker.volumesFolder().orElse(Mount.VOLUMES);
    return declared.state().stream()
        .flatMap(
            folder -> Mount.volumeAt(folder).or(() -> Mount.volumeAt(volumes, folder)).stream())
        .filter(name -> !known.contains(name) || project.plainVolumeKey(name).isPresent())
        .filter(name -> !docker.run("volume", "inspect", name).succeeded())
        .map(name ->
            String.join(
                " ",
                name,
                project.name(),
                project.plainVolumeKey(name).orElse(name.replaceFirst(prefix, ""))))
        .toList();
  }

  /** A container that was stopped and never recreated has lost its restart policy too. */
  static void restore(Bundle bundle, Declaration declared) throws HostException {
    ProgramRunner runner = new ProgramRunner();
    if (declared.compose().isPresent()) {
      Compose compose = Compose.find(runner, declared, Map.of());
      List<String> services = compose.resolve().services();
      Outcome up =
          services.isEmpty()
              ? new Outcome(0, "", "")
              : compose.up(
                  UP_MAX, Stream.concat(Stream.of("--force-recreate"), services.stream()).toList());
      if (!up.succeeded()) {
        throw new HostException(up.complaint());
      }
    }
    if (!declared.units().isEmpty()) {
      Declaration withoutCluster =
          Declaration.parse(
              declared.name(), declared.text() + "run=" + bundle.folder() + "\nslice=\n");
      var _ = new Timers(runner, withoutCluster).prepare();
      new Systemd(runner, declared).startAll(List.of());
    }
  }
}
