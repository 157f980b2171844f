package io.understudy.node.supervisor.task;

import static java.util.stream.Collectors.joining;

import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Command;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.ComposeInputs;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.EngineEnvironment;
import io.understudy.node.supervisor.model.Mount;
import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.model.Service;
import io.understudy.node.supervisor.rules.Overrides;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Whether a start of the user's own gateway could succeed. The answer has ADDRESS:PORT of each TCP
 * port that it would take, or a warning.
 */
final class Readiness {
  private static final String ROOT = "0:0";
  private static final Duration RESOLVED_MAX = Duration.ofMinutes(10);
  private static final Pattern IDS = Pattern.compile("uid=(\\d+)\\S* gid=(\\d+)");
  private static final Pattern PLAIN_PROGRAM = Pattern.compile("\\{ path=(/\\S+) ;.*}");
  private static final Pattern SETTINGS = Pattern.compile("(?i)settings|/Jts");

  /** UID:GID by image and user. Only the image knows a user's name, so it is asked once. */
  private final Map<String, String> users = new ConcurrentHashMap<>();

  /** By name. A volume keeps its folder, and each question to Docker starts a program. */
  private final Map<String, Path> volumes = new ConcurrentHashMap<>();

  private volatile Optional<Resolved> last = Optional.empty();

  private record Resolved(
      Project project, Declaration declared, List<Path> files, long stamp, Duration at) {}

  private record Use(Path path, boolean holdsSettings) {}

  private static HostException unready(String sentence) {
    return new HostException(sentence + " (run understudy cluster doctor on this node)");
  }

  Answer answer(ProgramRunner runner, Declaration declared) throws HostException {
    Systemd systemd = new Systemd(runner, declared);
    for (String unit : declared.units()) {
      if (!systemd.property("LoadState", unit).equals("loaded")) {
        throw unready("systemd cannot load " + unit);
      }
      String how = "ExecStart,ExecStartPre,BindPaths,BindReadOnlyPaths,RootDirectory,RootImage";
      Matcher program =
          PLAIN_PROGRAM.matcher(
              systemd.run(List.of(unit), "show", "-p", how, "--value").output().strip());
      if (program.matches() && !Files.isExecutable(Path.of(program.group(1)))) {
        return new Answer.Warning(unit + " cannot run " + program.group(1));
      }
    }
    return declared.compose().isEmpty()
        ? new Answer.Ok(declared.published())
        : ofContainer(runner, declared);
  }

  private Answer ofContainer(ProgramRunner runner, Declaration declared) throws HostException {
    Path file = declared.compose().orElseThrow();
    if (!Files.isRegularFile(file)) {
      throw unready(file + " is missing");
    }
    Project project = resolved(runner, declared);
    String image = project.images().get(declared.ownService());
    if (image == null) {
      throw unready(file + " has no service " + declared.ownService());
    }
    Optional<String> idAndUser = new Docker(runner).image(image, "{{.Id}} {{.Config.User}}");
    if (idAndUser.isEmpty()) {
      throw unready("Docker does not answer, or lacks the image " + image);
    }
    for (String other : project.images().values()) {
      if (!other.equals(image) && new Docker(runner).image(other, "{{.Id}}").isEmpty()) {
        throw unready("Docker does not answer, or lacks the image " + other);
      }
    }
    for (Path secret : project.secretFiles()) {
      if (!Files.exists(secret)) {
        throw unready("the secret " + secret + " is missing");
      }
    }
    Service service = project.services().getFirst();
    // IBGA takes its folders over by itself.
    String user =
        service.sets("IB_USERNAME") ? ROOT : user(runner, service, image, idAndUser.get());
    Optional<String> doubt =
        project.mounts().stream()
            .flatMap(mount -> lackingVolume(runner, declared, project, mount).stream())
            .findFirst()
            .or(() ->
                uses(runner, project, service)
                    .flatMap(use -> obstacle(runner, service, user, use).stream())
                    .findFirst());
    return doubt
        .<Answer>map(Answer.Warning::new)
        .orElseGet(() -> new Answer.Ok(ports(runner, declared, project)));
  }

  /** A standby asks each minute, and Compose costs more than all else that this agent does. */
  private Project resolved(ProgramRunner runner, Declaration declared) throws HostException {
    Optional<Resolved> known =
        last.filter(each -> each.declared.equals(declared))
            .filter(each -> each.stamp == stamp(declared, each.files))
            .filter(each -> !Clocks.hasPassed(each.at.plus(RESOLVED_MAX)));
    last = known.isPresent() ? known : Optional.of(read(runner, declared));
    return last.orElseThrow().project;
  }

  private static long stamp(Declaration declared, List<Path> files) {
    return HostFiles.stamp(ComposeInputs.ofOwner(declared, files));
  }

  private static Resolved read(ProgramRunner runner, Declaration declared) throws HostException {
    long stamp;
    Compose compose;
    Project project;
    try {
      compose = Compose.find(runner, declared, EngineEnvironment.NONE.variables(declared));
      stamp = stamp(declared, compose.files());
      project = compose.resolve().project();
    } catch (HostException _) {
      throw unready("Compose cannot read " + declared.compose().orElseThrow());
    }
    if (!compose.program().canOverride(runner).orElse(false)) {
      throw unready("Docker Compose is older than 2.24.4");
    }
    return new Resolved(project, declared, compose.files(), stamp, Clocks.monotonic());
  }

  private static String ports(ProgramRunner runner, Declaration declared, Project project) {
    return Overrides.keptPorts(declared, project, OverrideFile.addresses(runner)).stream()
        .filter(port -> !port.get("protocol").text().equals("udp"))
        .map(port ->
            " "
                + port.get("host_ip").findText().orElse("0.0.0.0")
                + ":"
                + port.get("published").text())
        .collect(joining("", declared.published(), ""));
  }

  /** UID:GID of the container's first process; root's if that cannot be found out. */
  private String user(ProgramRunner runner, Service service, String image, String idAndUser) {
    String user = service.get("user").findText().orElse(idAndUser.replaceFirst("\\S* ?", ""));
    if (user.isEmpty() || user.matches("\\d+:\\d+")) {
      return user.isEmpty() ? ROOT : user;
    }
    Command ask =
        Docker.command("run", "--rm", "--pull", "never", "--network", "none", "--user", user)
            .with("--entrypoint", "id", image)
            .within(Command.SHORT.multipliedBy(2));
    return users.computeIfAbsent(
        idAndUser + " " + user,
        _ ->
            IDS.matcher(runner.run(ask).output())
                .results()
                .map(ids -> ids.group(1) + ":" + ids.group(2))
                .findFirst()
                .orElse(ROOT));
  }

  /** Docker would make an empty one, and the gateway would start without its settings. */
  private Optional<String> lackingVolume(
      ProgramRunner runner, Declaration declared, Project project, Mount mount) {
    boolean isWritten = mount.target().equals(settingsPath(project.services().getFirst()));
    return plainVolume(project, mount)
        .filter(name -> !declared.peers().isEmpty())
        .filter(name ->
            folderOf(runner, name)
                .map(folder -> isWritten && HostFiles.list(folder).isEmpty())
                .orElse(true))
        .map(name ->
            "the gateway's volume "
                + name
                + " is missing or empty: understudy cluster sync copies it");
  }

  private Optional<Path> folderOf(ProgramRunner runner, String volume) {
    Optional<Path> folder =
        Optional.ofNullable(volumes.get(volume))
            .filter(Files::isDirectory)
            .or(() -> new Docker(runner).volumeFolder(volume));
    folder.ifPresent(found -> volumes.put(volume, found));
    return folder;
  }

  private static Optional<String> plainVolume(Project project, Mount mount) {
    return mount.volume().filter(name -> project.plainVolumeKey(name).isPresent());
  }

  private static String settingsPath(Service service) {
    return service.get("environment", "TWS_SETTINGS_PATH").text();
  }

  /** Another folder than that of the settings may be meant for reading, without saying so. */
  private Stream<Use> uses(ProgramRunner runner, Project project, Service service) {
    List<Use> uses = new ArrayList<>();
    for (Mount mount : project.mounts()) {
      boolean holdsSettings =
          !mount.readOnly()
              && (mount.target().equals(settingsPath(service))
                  || SETTINGS.matcher(mount.target()).find());
      Optional<Path> path =
          mount.volume().isEmpty()
              ? mount.path()
              : plainVolume(project, mount).flatMap(name -> folderOf(runner, name));
      path.ifPresent(each -> uses.add(new Use(each, holdsSettings)));
    }
    project.secretFiles().forEach(file -> uses.add(new Use(file, false)));
    return uses.stream();
  }

  /** Docker creates a missing folder for root. */
  private static Optional<String> obstacle(
      ProgramRunner runner, Service service, String user, Use use) {
    Path path = use.path;
    if (user.startsWith("0:")) {
      return Optional.empty();
    }
    if (!Files.exists(path)) {
      return Optional.of(path + " is missing: copy it from the leader, with its owner");
    }
    String remedy = path + ": run chown -R " + user + " on it";
    if ((Files.isRegularFile(path) || Files.isDirectory(path))
        && !may(runner, service, user, "-r", path)) {
      return Optional.of("the gateway's user cannot read " + remedy);
    }
    return use.holdsSettings && Files.isDirectory(path) && !may(runner, service, user, "-w", path)
        ? Optional.of("the gateway's user cannot write to " + remedy)
        : Optional.empty();
  }

  /** Through a descriptor, because the folders above a mount do not count. */
  private static boolean may(
      ProgramRunner runner, Service service, String user, String test, Path path) {
    String[] ids = user.split(":", -1);
    String groups =
        Stream.concat(Stream.of(ids[1]), service.get("group_add").names().stream())
            .filter(group -> group.matches("\\d+"))
            .collect(joining(","));
    String script =
        "exec setpriv --reuid \"$1\" --regid \"$2\" --groups \"$3\" bash -c '[ \"$0\" /proc/self/fd/3 ]' \"$4\" 3<\"$0\"";
    return runner
        .run(Command.of("bash", "-c", script, path.toString(), ids[0], ids[1], groups, test))
        .succeeded();
  }
}
