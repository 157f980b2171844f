package io.understudy.node.supervisor.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Mount;
import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.model.Resolution;
import io.understudy.node.supervisor.model.Service;
import io.understudy.node.supervisor.model.Words;
import io.understudy.node.supervisor.rules.PathPatterns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A folder, file or volume that a service or a unit can write to.
 *
 * @param service "-" for the gateway beside the engine
 * @param path on the host; SERVICE:/PATH for a volume without a name; the name of a volume that
 *     another driver serves
 * @param target where the service sees it
 * @param active false for a service of a profile that is not in use
 */
public record Place(
    String service,
    String image,
    String path,
    Optional<String> volume,
    String target,
    boolean active) {
  /** These never count, and neither does a socket. */
  private static final Pattern SYSTEM =
      Pattern.compile(
          "/(bin|boot|dev|etc|lib|lib64|proc|run|sbin|sys|usr/(bin|lib|share)|var/run)(/.*)?"
              + "|/(tmp|tmp/\\.X11-unix|var/log|var/lib/docker|var/lib/docker/containers)?");

  private static final String IMAGE_VOLUMES =
      "{{range $path, $_ := .Config.Volumes}}{{$path}} {{end}}";

  /** A place is one field of a line. */
  public Place {
    path = path.replaceAll("\\p{Cntrl}", "?");
    target = target.replaceAll("\\p{Cntrl}", "?");
  }

  public static List<Place> ofUnits(ProgramRunner runner, Declaration declared)
      throws HostException {
    if (declared.units().isEmpty()) {
      return List.of();
    }
    Systemd systemd = new Systemd(runner, declared);
    return systemd.unitsAnd(systemd.jobs()).stream()
        .filter(unit -> !unit.endsWith(".timer"))
        .flatMap(unit -> ofUnit(systemd, declared, unit).stream())
        .toList();
  }

  static List<Place> ofUnit(Systemd systemd, Declaration declared, String unit) {
    boolean guesses = declared.lacksState() && declared.compose().isEmpty();
    String writable = "ReadWritePaths,BindPaths" + (guesses ? ",WorkingDirectory" : "");
    return Stream.concat(
            Words.of(systemd.property("StateDirectory", unit)).stream()
                .map(name -> "/var/lib/" + name),
            Words.of(systemd.property(writable, unit)).stream())
        .map(folder -> folder.replaceFirst("^[-+!]", "").replaceFirst(":.*", ""))
        .filter(folder -> folder.startsWith("/"))
        .map(folder -> HostFiles.real(Path.of(folder)))
        .filter(folder -> !isSocket(folder))
        .map(folder ->
            new Place(unit, "-", folder.toString(), Optional.empty(), folder.toString(), true))
        .toList();
  }

  /** With the volumes that its images declare, as far as this node has those. */
  public static List<Place> ofProject(Docker docker, Declaration declared, Resolution resolved) {
    Project whole = resolved.whole();
    List<String> active = resolved.project().services().stream().map(Service::name).toList();
    List<Place> places = new ArrayList<>();
    for (Mount mount : whole.mounts().stream().filter(each -> !each.readOnly()).toList()) {
      Optional<Path> path = onHost(docker, declared, mount);
      if (path.filter(Place::isSocket).isEmpty()) {
        String name =
            mount
                .volume()
                .filter(volume -> mount.path().equals(Optional.of(Mount.folderOf(volume))))
                .filter(volume -> isRemote(whole, volume) && !declared.moves(path.orElseThrow()))
                .or(() -> path.map(Path::toString))
                .orElse(mount.service() + ":" + mount.target());
        places.add(
            new Place(
                mount.service(),
                mount.image(),
                name,
                mount.volume(),
                mount.target(),
                active.contains(mount.service())));
      }
    }
    Map<String, String> images = whole.images();
    for (Service service : whole.services()) {
      Optional<String> image = Optional.ofNullable(images.get(service.name()));
      for (String target :
          Words.of(image.flatMap(each -> docker.image(each, IMAGE_VOLUMES)).orElse(""))) {
        if (target.startsWith("/") && !mountsAt(whole, service, target)) {
          String name = service.name() + ":" + target;
          places.add(
              new Place(
                  service.name(),
                  image.orElseThrow(),
                  name,
                  Optional.empty(),
                  target,
                  active.contains(service.name())));
        }
      }
    }
    return places;
  }

  private static boolean isRemote(Project project, String volume) {
    return project.plainVolumeKey(volume).isEmpty()
        && project.json().get("volumes").names().stream()
            .map(project::volumeName)
            .anyMatch(volume::equals);
  }

  /** Docker makes no volume where the service mounts anything, also memory. */
  private static boolean mountsAt(Project project, Service service, String target) {
    return Stream.of(
            project.mounts().stream()
                .filter(mount -> mount.service().equals(service.name()))
                .map(Mount::target),
            service.get("volumes").items().stream().map(mount -> mount.get("target").text()),
            service.get("tmpfs").names().stream(),
            service.get("tmpfs").findText().stream())
        .flatMap(targets -> targets)
        .anyMatch(each -> each.replaceFirst("/?(:.*)?$", "").equals(target.replaceFirst("/$", "")));
  }

  /** Docker may keep its volumes elsewhere, also one that it has not made yet. */
  static Optional<Path> onHost(Docker docker, Declaration declared, Mount mount) {
    return mount
        .path()
        .map(path -> HostFiles.real(declared.folder().resolve(path)))
        .map(real ->
            mount
                .volume()
                .filter(_ -> real.startsWith(Mount.VOLUMES))
                .flatMap(name -> docker.volumeFolder(name).or(() -> futureFolder(docker, name)))
                .orElse(real));
  }

  private static Optional<Path> futureFolder(Docker docker, String volume) {
    return docker.volumesFolder().map(volumes -> volumes.resolve(volume).resolve("_data"));
  }

  private static boolean isSocket(Path path) {
    try {
      return Files.getAttribute(path, "unix:mode") instanceof Integer mode
          && (mode & 0170000) == 0140000;
    } catch (IOException _) {
      return false;
    }
  }

  boolean isGateways() {
    return service.equals("-");
  }

  /**
   * A folder that stays or is code answers for no mount within it, because that may be a database
   * which was added later.
   */
  public boolean lacksAnswer(Declaration declared) {
    PathPatterns local = new PathPatterns(declared.local());
    boolean answered =
        moves(declared)
            || Stream.concat(
                    Stream.of(path), volume.map(Mount::folderOf).map(Path::toString).stream())
                .anyMatch(name ->
                    local.names(forPatterns(name)) || declared.code().contains(Path.of(name)));
    return !answered && !isGateways() && !SYSTEM.matcher(isUnnamed() ? target : path).matches();
  }

  /** The copier leaves out each entry of the other two keys that lies within the state. */
  private boolean moves(Declaration declared) {
    List<String> nearer =
        Stream.concat(declared.local().stream(), declared.code().stream().map(Path::toString))
            .filter(answer ->
                declared.state().stream().anyMatch(folder -> answer.startsWith(folder + "/")))
            .toList();
    return path.startsWith("/")
        && declared.moves(Path.of(path))
        && !new PathPatterns(nearer).matches(forPatterns(path));
  }

  private static String forPatterns(String path) {
    return new String(path.replaceFirst("^/", "").getBytes(UTF_8), ISO_8859_1);
  }

  private boolean isUnnamed() {
    return volume.isEmpty() && !path.startsWith("/");
  }

  /** For a sentence. */
  String name() {
    return isUnnamed()
        ? "a volume without a name at " + target
        : volume.map("the volume "::concat).orElse(path);
  }
}
