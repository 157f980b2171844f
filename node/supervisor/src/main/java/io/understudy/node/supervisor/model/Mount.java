package io.understudy.node.supervisor.model;

import static java.util.function.Predicate.not;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A folder, file or volume of the host in a container.
 *
 * @param service "-" for the gateway beside an engine
 * @param volume the name of a named volume
 * @param path on the host; empty for a volume without a name
 */
public record Mount(
    String service,
    String image,
    Optional<String> volume,
    Optional<Path> path,
    String target,
    boolean readOnly) {
  public static final Path VOLUMES = Path.of("/var/lib/docker/volumes");

  public static Path folderOf(String volume) {
    return VOLUMES.resolve(volume).resolve("_data");
  }

  /** The name of the volume whose folder this is. */
  public static Optional<String> volumeAt(Path folder) {
    return volumeAt(VOLUMES, folder);
  }

  /** The same for a Docker that keeps its volumes there. */
  public static Optional<String> volumeAt(Path volumes, Path folder) {
    return folder.startsWith(volumes)
            && folder.endsWith("_data")
            && folder.getNameCount() == volumes.getNameCount() + 2
        ? Optional.of(folder.getName(volumes.getNameCount()).toString())
        : Optional.empty();
  }

  /** Empty for other kinds of mounts. */
  static Optional<Mount> parse(Project project, Service service, Json entry) {
    Json mount = entry.findText().map(Mount::longForm).orElse(entry);
    String type = mount.get("type").text();
    Optional<String> source = mount.get("source").findText().filter(not(String::isEmpty));
    Optional<String> key = source.filter(_ -> type.equals("volume"));
    Optional<String> volume = key.map(project::volumeName);
    Json options = key.map(each -> project.volume(each).get("driver_opts")).orElse(Json.ABSENT);
    Optional<Path> path;
    if (type.equals("bind")) {
      path = source.map(Path::of);
    } else if (options.get("o").text().contains("bind")) {
      path = options.get("device").findText().map(Path::of);
    } else {
      path = volume.map(Mount::folderOf);
    }
    return Optional.of(
            new Mount(
                service.name(),
                service.get("image").findText().orElse("-"),
                volume,
                path,
                mount.get("target").text(),
                mount.get("read_only").isSet()))
        .filter(_ -> type.equals("bind") || type.equals("volume"));
  }

  /** The two programs in Python print a mount as one text. */
  private static Json longForm(String text) {
    String[] fields = (text.contains(":") ? text : ":" + text).split(":", -1);
    boolean readOnly = fields.length > 2 && List.of(fields[2].split(",", -1)).contains("ro");
    return new Json(
        Json.objectOf(
            Map.of(
                "type",
                fields[0].matches("[/.~].*") ? "bind" : "volume",
                "source",
                fields[0],
                "target",
                fields[1],
                "read_only",
                Boolean.toString(readOnly))));
  }
}
