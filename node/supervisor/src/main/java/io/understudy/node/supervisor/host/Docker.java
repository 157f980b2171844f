package io.understudy.node.supervisor.host;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Json;
import io.understudy.node.supervisor.model.Mount;
import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.model.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Docker, by its socket where reading is frequent, and otherwise by its program. */
public record Docker(Work work) {
  public static final String MISSING = "missing";

  private static final String SILENT =
      "Docker does not answer (run understudy cluster doctor on this node)";

  /** By layers and settings, because the id of an image also depends on Docker's store. */
  private static final String IMAGE_CONTENTS =
      "{{.RootFS.Layers}}{{.Config.Entrypoint}}{{.Config.Cmd}}{{.Config.Env}}";

  /**
   * The containers of a project.
   *
   * @param statuses by id, also of another project's containers in the same folder
   */
  public record Listing(Map<String, String> statuses, List<Container> containers) {}

  public static Command command(String... arguments) {
    return Command.of("docker").with(arguments);
  }

  @CanIgnoreReturnValue
  public Outcome run(String... arguments) {
    return work.run(command(arguments));
  }

  /** Behind a link, Podman takes the link's name. Docker writes its own with a capital. */
  public boolean isPodman() {
    return run("--version").output().matches("(?s)(podman|docker) version .*");
  }

  private static String folderLabel(Declaration declared) {
    return Container.LABEL + "project.working_dir=" + declared.folder();
  }

  private static String overrideLabel(Declaration declared) {
    return Container.OVERRIDE_LABEL + "=" + declared.compose().orElseThrow();
  }

  /** In two requests, because a container must have all labels of one filter. */
  private static Map<String, String> statuses(
      DockerSocket socket, Declaration declared, Duration end) throws IOException {
    Map<String, String> statuses = socket.statuses(folderLabel(declared), end);
    statuses.putAll(socket.statuses(overrideLabel(declared), end));
    return statuses;
  }

  /** Inspects each container of the project. It needs no valid compose file. */
  public Listing list(Declaration declared) throws HostException {
    Optional<DockerSocket> socket = DockerSocket.find();
    List<Container> all =
        (socket.isPresent() ? inspect(socket.get(), declared) : inspectByProgram(declared))
            .stream()
                .map(shown -> Container.parse(shown, declared, folder -> isCopy(folder, declared)))
                .toList();
    Map<String, String> statuses = new HashMap<>();
    all.forEach(each -> statuses.put(each.id(), each.status()));
    Path file = declared.compose().orElseThrow();
    return new Listing(
        statuses, all.stream().filter(each -> Container.belongsTo(file, each.labels())).toList());
  }

  /** A project behind a link has no copies, because the link may have led to that folder before. */
  private static boolean isCopy(String folder, Declaration declared) {
    Path own = declared.folder();
    try {
      return folder.startsWith("/")
          && !Files.isSameFile(Path.of(folder), own)
          && HostFiles.real(own).equals(own);
    } catch (IOException _) {
      return false;
    }
  }

  /** Whether Docker has these containers now, with these statuses. This inspects none. */
  public boolean stillHas(Listing listing, Declaration declared) throws HostException {
    Optional<DockerSocket> socket = DockerSocket.find();
    try {
      Duration end = Clocks.monotonic().plus(Command.SHORT);
      return socket.isPresent() && statuses(socket.get(), declared, end).equals(listing.statuses);
    } catch (IOException _) {
      throw new HostException(SILENT);
    }
  }

  /** Whether Docker says now that nothing lives that names the project's folder. One request. */
  public boolean runsNothing(Declaration declared) throws HostException {
    Optional<DockerSocket> socket = DockerSocket.find();
    try {
      return socket.isPresent()
          && !socket.get().anyLives(folderLabel(declared), Clocks.monotonic().plus(Command.SHORT));
    } catch (IOException _) {
      throw new HostException(SILENT);
    }
  }

  /** Lists again if a container has disappeared, because its replacement may be missing. */
  private static List<Json> inspect(DockerSocket socket, Declaration declared)
      throws HostException {
    Duration end = Clocks.monotonic().plus(Command.SHORT);
    try {
      while (true) {
        Set<String> ids = statuses(socket, declared, end).keySet();
        List<Json> shown = new ArrayList<>();
        for (String id : ids) {
          socket.inspect(id, end).ifPresent(shown::add);
        }
        if (shown.size() == ids.size()) {
          return shown;
        }
      }
    } catch (IOException _) {
      throw new HostException(SILENT);
    }
  }

  private List<Json> inspectByProgram(Declaration declared) throws HostException {
    // Twice, because a container may be removed between the two calls.
    for (int tries = 0; tries < 2; tries++) {
      Set<String> ids = new LinkedHashSet<>(idsWith(folderLabel(declared)));
      ids.addAll(idsWith(overrideLabel(declared)));
      if (ids.isEmpty()) {
        return List.of();
      }
      Optional<Json> shown =
          work.run(command("inspect").with(List.copyOf(ids))).text().flatMap(Json::parse);
      if (shown.isPresent()) {
        return shown.get().items();
      }
    }
    throw new HostException(SILENT);
  }

  private List<String> idsWith(String label) throws HostException {
    return run("ps", "--all", "--quiet", "--filter", "label=" + label)
        .text()
        .map(Words::of)
        .orElseThrow(() -> new HostException(SILENT));
  }

  /** Empty if Docker does not say. */
  public Optional<List<String>> networks() {
    return run("network", "ls", "--format", "{{.Name}}").text().map(Words::of);
  }

  /** Empty if there is no such network, or Docker does not say. */
  public Optional<Boolean> isBridge(String network, String bridge) {
    return run("network", "inspect", network)
        .text()
        .map(shown -> shown.contains('"' + bridge + '"'));
  }

  /** True also if Docker does not say. */
  public boolean mayHavePruned() {
    return !run("events", "--since", "60s", "--until", "0s", "--filter", "event=prune")
        .text()
        .equals(Optional.of(""));
  }

  public Optional<String> image(String image, String format) {
    return run("image", "inspect", "--format", format, image).text();
  }

  /** SERVICE=DIGEST or SERVICE=missing for each image of which Docker says something. */
  public List<String> imageDigests(Project project) {
    List<String> digests = new ArrayList<>();
    project
        .images()
        .forEach((service, image) ->
            imageDigest(image).ifPresent(digest -> digests.add(service + "=" + digest)));
    return digests;
  }

  /**
   * Empty if Docker does not say. Other nodes compare it, so it must not change between versions.
   */
  public Optional<String> imageDigest(String image) {
    Outcome shown =
        work.run(
            command("image", "inspect", "--format", IMAGE_CONTENTS, image).within(Command.LONG));
    return shown
        .text()
        .map(contents -> Sha256.of(contents + "\n").substring(0, 8))
        .or(() -> Optional.of(MISSING).filter(_ -> shown.status() == 1));
  }

  /** Empty if there is no such volume, or Docker does not say. */
  public Optional<Path> volumeFolder(String name) {
    return work.run(
            command("volume", "inspect", "--format", "{{.Mountpoint}}", name).within(Command.LONG))
        .text()
        .filter(folder -> folder.startsWith("/"))
        .map(Path::of);
  }

  /** The named volumes of the state that Docker lacks. */
  public List<String> missingVolumes(Declaration declared, Project project) {
    return project.json().get("volumes").names().stream()
        .map(project::volumeName)
        .filter(name -> project.plainVolumeKey(name).isPresent())
        .filter(name -> declared.moves(Mount.folderOf(name)))
        .filter(name -> !run("volume", "inspect", name).succeeded())
        .toList();
  }

  /** With the labels by which Compose takes it for its own. */
  public void createVolume(Project project, String name) {
    work.run(
        command("volume", "create", "--label", Container.LABEL + "project=" + project.name())
            .with(
                "--label", Container.LABEL + "volume=" + project.plainVolumeKey(name).orElseThrow())
            .with(name)
            .within(Command.LONG));
  }
}
