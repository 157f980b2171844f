package io.understudy.controller.verb.cluster;

import com.google.common.io.MoreFiles;
import io.understudy.controller.client.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgSpec;

/** The folder in which {@code setup} keeps a cluster, and where the other verbs find it. */
public record ClusterFolder(Path path) {
  static final FileAttribute<Set<PosixFilePermission>> PRIVATE =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

  /** These verbs write a new file, so an existing one is no default for them. */
  private static final Set<String> CREATING = Set.of("init", "import");

  public static ClusterFolder in(Path home) {
    return new ClusterFolder(home.resolve("understudy-cluster"));
  }

  /**
   * A copy of that file and authority, on which a change can be tried. It shares their supplies.
   */
  static ClusterFolder draft(Path path, Path file, Path authority) throws IOException {
    ClusterFolder draft = new ClusterFolder(Files.createDirectory(path, PRIVATE));
    Files.copy(file, draft.file());
    Path keys = authority.toRealPath();
    try (Stream<Path> all = Files.walk(keys)) {
      for (Path each : all.toList()) {
        Files.copy(
            each,
            draft.authority().resolve(keys.relativize(each)),
            StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    for (String supplies : List.of("debs", "programs")) {
      if (Files.exists(file.resolveSibling(supplies))) {
        Files.createSymbolicLink(path.resolve(supplies), file.resolveSibling(supplies));
      }
    }
    return draft;
  }

  Path file() {
    return path.resolve(ClusterOptions.FILE_DEFAULT);
  }

  Path authority() {
    return path.resolve("authority");
  }

  Path bundles() {
    return path.resolve("bundles");
  }

  Path debs() {
    return path.resolve("debs");
  }

  Path programs() {
    return path.resolve("programs");
  }

  /** Secrets that wait for their installation. */
  Path secrets() {
    return path.resolve("secrets");
  }

  /**
   * Takes the file and the secrets of a draft. A former file stays beside it.
   *
   * @param removed whether this folder is of a cluster that was removed, and moves aside as a whole
   */
  void take(ClusterFolder draft, boolean removed) throws IOException {
    if (removed) {
      Files.move(
          path,
          Files.createTempDirectory(path.resolveSibling(""), "understudy-removed-"),
          StandardCopyOption.REPLACE_EXISTING);
    }
    Files.createDirectories(path, PRIVATE);
    if (Files.exists(file()) && Files.mismatch(file(), draft.file()) >= 0) {
      Files.move(file(), path.resolve("cluster.yaml.former"), StandardCopyOption.REPLACE_EXISTING);
    }
    Files.move(draft.file(), file(), StandardCopyOption.REPLACE_EXISTING);
    if (Files.exists(draft.secrets())) {
      if (Files.exists(secrets())) {
        MoreFiles.deleteRecursively(secrets());
      }
      Files.move(draft.secrets(), secrets());
    }
  }

  /** For a draft, which may hold secrets. */
  void discard() {
    try {
      MoreFiles.deleteRecursively(path);
    } catch (IOException _) {
      throw Failure.usage(path + " could not be removed: remove it yourself.");
    }
  }

  /** This folder's file for an argument that names the cluster file, unless there is one here. */
  public @Nullable String defaultOf(ArgSpec argument) {
    boolean meant =
        ClusterOptions.FILE_DEFAULT.equals(argument.defaultValue())
            && !CREATING.contains(argument.command().name())
            && !Files.exists(Path.of(ClusterOptions.FILE_DEFAULT))
            && Files.exists(file());
    return meant ? file().toString() : null;
  }
}
