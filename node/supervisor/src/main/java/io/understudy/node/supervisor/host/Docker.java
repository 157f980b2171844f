package io.understudy.node.supervisor.host;

import static java.util.stream.Collectors.toSet;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Json;
import io.understudy.node.supervisor.model.Listing;
import io.understudy.node.supervisor.model.Mount;
import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.model.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Docker, by its socket where reading is frequent, and otherwise by its program. */
public record Docker(ProgramRunner runner) {
  public static final String MISSING = "missing";

  private static final String SILENT =
      "Docker does not answer (run understudy cluster doctor on this node)";

  /** By layers and settings, because the id of an image also depends on Docker's store. */
  private static final String IMAGE_CONTENTS =
      "{{.RootFS.Layers}}{{.Config.Entrypoint}}{{.Config.Cmd}}{{.Config.Env}}";

  private static final String PROJECT_LABEL = Container.LABEL + "project";

  /** Of the jobs that have not started, so many of the newest may be starting. */
  private static final int CREATED_MAX = 20;

  public static Command command(String... arguments) {
    return Command.of("docker").with(arguments);
  }

  @CanIgnoreReturnValue
  public Outcome run(String... arguments) {
    return runner.run(command(arguments));
  }

  /** Behind a link, Podman takes the link's name. Docker writes its own with a capital. */
  public boolean isPodman() {
    return run("--version").output().matches("(?s)(podman|docker) version .*");
  }

  private static String folderLabel(Declaration declared) {
    return Container.LABEL + "project.working_dir=" + declared.folder();
  }

  /** The filters that find each lasting container. A container must have all labels of one. */
  private static List<List<String>> serviceFilters(Declaration declared) {
    String lasting = Container.LABEL + "oneoff=False";
    String override = Container.OVERRIDE_LABEL + "=" + declared.compose().orElseThrow();
    return List.of(List.of(folderLabel(declared), lasting), List.of(override, lasting));
  }

  /**
   * Inspects each service's container, and each job and hook that runs or starts. Jobs that have
   * ended may be many thousands, so they are not even listed. It needs no valid compose file.
   *
   * @param projects the names that the project had before, in case only a hook is left of it
   */
  public Listing list(Declaration declared, Collection<String> projects) throws HostException {
    Optional<DockerSocket> socket = DockerSocket.find();
    List<Container> all =
        (socket.isPresent() ? inspect(socket.get(), declared) : inspectByProgram(declared))
            .stream()
                .map(shown -> Container.parse(shown, declared, folder -> isCopy(folder, declared)))
                .toList();
    Path file = declared.compose().orElseThrow();
    Predicate<Container> belongs = each -> Container.belongsTo(file, each.labels());
    Set<String> names = new HashSet<>(projects);
    all.stream().filter(belongs).forEach(each -> names.add(each.label("project")));
    return new Listing(
        all.stream().filter(belongs.or(each -> Container.isHookOf(names, each.labels()))).toList(),
        all.stream()
            .filter(each -> each.isAlive() && Container.namesFolderOf(file, each.labels()))
            .map(Container::id)
            .collect(toSet()));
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

  /** Whether Docker says now that the same containers run in the project's folder. One request. */
  public boolean confirms(Listing listing, Declaration declared) throws HostException {
    Optional<DockerSocket> socket = DockerSocket.find();
    Duration end = Clocks.monotonic().plus(Command.SHORT);
    try {
      Path file = declared.compose().orElseThrow();
      return socket.isPresent()
          && listing.containers().stream()
              .allMatch(each -> Container.namesFolderOf(file, each.labels()))
          && socket
              .get()
              .list(List.of(folderLabel(declared)), false, end)
              .keySet()
              .equals(listing.running());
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
        Set<String> ids = idsOf(socket, declared, end);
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

  private static Set<String> idsOf(DockerSocket socket, Declaration declared, Duration end)
      throws IOException {
    Set<String> ids = new LinkedHashSet<>();
    for (List<String> labels : serviceFilters(declared)) {
      ids.addAll(socket.list(labels, true, end).keySet());
    }
    Path file = declared.compose().orElseThrow();
    // In this order, so that one of the two lists has a job that starts in between.
    Map<String, Map<String, String>> others =
        new LinkedHashMap<>(socket.listCreated(List.of(PROJECT_LABEL), CREATED_MAX, end));
    others.putAll(socket.list(List.of(PROJECT_LABEL), false, end));
    others.forEach((id, labels) -> {
      if (Container.namesFolderOf(file, labels)
          || Container.belongsTo(file, labels)
          || Container.Kind.of(labels) == Container.Kind.HOOK) {
        ids.add(id);
      }
    });
    return ids;
  }

  private List<Json> inspectByProgram(Declaration declared) throws HostException {
    // Twice, because a container may be removed between the calls.
    for (int tries = 0; tries < 2; tries++) {
      Set<String> ids = new LinkedHashSet<>();
      for (List<String> labels : serviceFilters(declared)) {
        ids.addAll(idsWith(command("ps", "--all"), labels));
      }
      Command created = command("ps", "--last", "" + CREATED_MAX, "--filter", "status=created");
      ids.addAll(idsWith(created, List.of(PROJECT_LABEL)));
      ids.addAll(idsWith(command("ps"), List.of(PROJECT_LABEL)));
      if (ids.isEmpty()) {
        return List.of();
      }
      Optional<Json> shown =
          runner.run(command("inspect").with(List.copyOf(ids))).text().flatMap(Json::parse);
      if (shown.isPresent()) {
        return shown.get().items();
      }
    }
    throw new HostException(SILENT);
  }

  private List<String> idsWith(Command ps, List<String> labels) throws HostException {
    List<String> filters =
        labels.stream().flatMap(label -> Stream.of("--filter", "label=" + label)).toList();
    return runner
        .run(ps.with("--quiet").with(filters))
        .text()
        .map(Words::of)
        .orElseThrow(() -> new HostException(SILENT));
  }

  /** Runs that command on these containers, if there are any. */
  public void runOn(List<String> containers, String... arguments) {
    if (!containers.isEmpty()) {
      runner.run(command(arguments).with(containers));
    }
  }

  /** A container with a policy would start again after a signal, and at the next boot. */
  public void dropRestartPolicies(List<Container> containers) {
    runOn(
        containers.stream().filter(Container::hasRestartPolicy).map(Container::name).toList(),
        "update",
        "--restart=no");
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
        runner.run(
            command("image", "inspect", "--format", IMAGE_CONTENTS, image).within(Command.LONG));
    return shown
        .text()
        .map(contents -> Sha256.of(contents + "\n").substring(0, 8))
        .or(() -> Optional.of(MISSING).filter(_ -> shown.status() == 1));
  }

  /** Empty if there is no such volume, or Docker does not say. */
  public Optional<Path> volumeFolder(String name) {
    return runner
        .run(command("volume", "inspect", "--format", "{{.Mountpoint}}", name).within(Command.LONG))
        .text()
        .filter(folder -> folder.startsWith("/"))
        .map(Path::of);
  }

  /** Where it makes its volumes. */
  public Optional<Path> volumesFolder() {
    return run("info", "--format", "{{.DockerRootDir}}")
        .text()
        .filter(root -> root.startsWith("/"))
        .map(root -> Path.of(root, "volumes"));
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
    runner.run(
        command("volume", "create", "--label", Container.LABEL + "project=" + project.name())
            .with(
                "--label", Container.LABEL + "volume=" + project.plainVolumeKey(name).orElseThrow())
            .with(name)
            .within(Command.LONG));
  }
}
