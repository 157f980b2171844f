package io.understudy.node.supervisor.sync;

import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.model.Declaration;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;

/**
 * The files of {@code cluster sync} for one gateway. Only root may enter it. It lies outside the
 * project, where a build would copy a former {@code .env} into an image.
 */
record Store(Path folder) {
  private static final Path ALL = Path.of("/var/lib/understudy-sync");
  private static final int VERSIONS_KEPT = 3;
  private static final Duration LOCK_AGAIN = Duration.ofMillis(50);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

  static Store of(Declaration declared) {
    return new Store(ALL.resolve(declared.gateway()));
  }

  /** Returns the folder of all stores. */
  static Path make() throws IOException {
    return Files.createDirectories(
        ALL, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  void create() throws IOException {
    var _ = make();
    Files.createDirectories(folder);
  }

  /** The files that were received. */
  Tree next() {
    return Tree.at(folder.resolve("next"));
  }

  /** The name and the id of each image that was received. */
  Path nextImages() {
    return folder.resolve("next.images");
  }

  /** It exists while the project is between two versions, and lists what undoes that. */
  Path placing() {
    return folder.resolve("placing");
  }

  /** See {@link Holding} and {@link Snapshot}. A gateway may have a project for each agent. */
  Path versions(String agent) {
    return folder.resolve("versions").resolve(agent);
  }

  /** Each program that writes holds this lock, because it may outlive the step that has run it. */
  Path writersLock() {
    return folder.resolve("writers.lock");
  }

  /** See {@link Protection}. */
  Path repairs() {
    return folder.resolve("repairs");
  }

  void discardReceived() throws IOException {
    next().delete();
    Files.deleteIfExists(nextImages());
  }

  /** For the files that a run replaces or removes. */
  Tree newAside() throws IOException {
    Path aside = folder.resolve("replaced").resolve(TIME.format(Instant.now()));
    return Tree.at(Files.createDirectories(aside));
  }

  /** Leaves the last versions, and whatever has another name than a run's. */
  void pruneAside(Tree newest) throws IOException {
    List<Path> older =
        HostFiles.list(folder.resolve("replaced")).reversed().stream()
            .filter(each -> String.valueOf(each.getFileName()).matches("\\d{8}T\\d{6}\\.\\d{3}Z"))
            .filter(each -> !Files.isSymbolicLink(each) && !Tree.at(each).equals(newest))
            .skip(VERSIONS_KEPT - 1)
            .toList();
    for (Path version : older) {
      new Tree(version).delete();
    }
  }

  /** Closing it gives the lock up. */
  FileChannel lock(String name, Duration patience) throws IOException, HostException {
    create();
    FileChannel lock =
        FileChannel.open(
            folder.resolve(name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    Duration end = Clocks.monotonic().plus(patience);
    while (lock.tryLock() == null) {
      if (Clocks.hasPassed(end)) {
        lock.close();
        throw new HostException("another run is still working in " + folder);
      }
      Clocks.pause(LOCK_AGAIN);
    }
    return lock;
  }

  static Lines read(Path file) throws IOException {
    return Files.exists(file) ? Lines.of(Files.readAllBytes(file)) : new Lines();
  }

  /** In one step, and for root alone. */
  static void write(Path file, byte[] bytes) throws IOException {
    Path next = Files.createTempFile(Files.createDirectories(file.resolveSibling("")), "next-", "");
    try {
      Files.write(next, bytes, StandardOpenOption.WRITE, StandardOpenOption.DSYNC);
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(next);
    }
  }
}
