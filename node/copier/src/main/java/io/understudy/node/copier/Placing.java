package io.understudy.node.copier;

import io.understudy.node.copier.Linux.Descriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Sets the live folders aside, and puts the copy in their place. It replaces their contents, not
 * the folders, which may be mount points or volumes.
 */
record Placing(Settings settings, LiveFolders live, Copy copy) {
  private static final int LOCK_AT_ONCE = 2 | 4;
  private static final int LOCK_TRIES = 60;

  /** The copy may have gone on since the daemon saw it. */
  void place(long epoch, long sequence) throws IOException, InterruptedException {
    Note note = copy.note();
    if (Stamp.in(note)
        .filter(has -> has.epoch() == epoch && has.sequence() >= sequence)
        .isEmpty()) {
      throw new IOException("copy %d of epoch %d is not on this node".formatted(sequence, epoch));
    }
    // The engine's agent holds this lock during a start or stop.
    Path lock = Files.createDirectories(settings.engine()).toRealPath().resolve("lock");
    try (Descriptor held = Linux.open(lock.toString(), Linux.WRITE | Linux.CREATE)) {
      for (int tries = 0; !lock(held); tries++) {
        if (tries == LOCK_TRIES) {
          throw new IOException(
              "the engine is being started or stopped, so its folders are not replaced");
        }
        Thread.sleep(50);
      }
      if (Files.exists(settings.engine().resolve("started.conf"))) {
        throw new IOException("the engine still runs, so its folders are not replaced");
      }
      Optional<Note> begun = Note.read(live.placing());
      if (begun.isPresent()
          || live.rebooted()
          || !live.note().one("name").equals(note.one("name"))
          || live.emptied(settings.live()::holdsFile).isPresent()) {
        replace(note, begun.orElse(Note.EMPTY).every("folder"));
      }
    }
  }

  static boolean lock(Descriptor file) throws IOException {
    try {
      file.call("flock", LOCK_AT_ONCE);
      return true;
    } catch (Linux.Failure e) {
      if (e.wouldWait()) {
        return false;
      }
      throw e;
    }
  }

  /**
   * @param begun the folders that an interrupted call has set aside
   */
  private void replace(Note note, List<String> begun) throws IOException {
    Tree source = new Tree(copy.complete().base(), settings.exclusions());
    List<String> roots = settings.roots().stream().filter(note.every("folder")::contains).toList();
    List<String> folders = settings.folders().stream().filter(roots::contains).toList();
    List<String> untouched = folders.stream().filter(folder -> !begun.contains(folder)).toList();
    for (String folder : folders) {
      Settings.requireUsable(folder);
    }
    boolean aside =
        settings.live().any(untouched, stat -> !untouched.contains(stat.entry().path()));
    if (aside) {
      SetAside.prepare(settings, settings.live(), untouched);
    }
    for (String folder : folders) {
      long growth =
          source.survey(List.of(folder)).bytes() - settings.live().survey(List.of(folder)).bytes();
      settings.requireRoom(Settings.existing(folder), Math.max(0, growth));
    }
    // A replacement that is refused sets nothing aside, or its repetitions would push older state
    // out.
    if (aside) {
      SetAside.publish(settings, live.note(), live.reachedAnotherNode(note));
    }
    Note.EMPTY
        .with("folder", Stream.concat(begun.stream(), untouched.stream()).toList())
        .write(live.placing());
    Manifest manifest = Manifest.of(settings.live(), roots, () -> true);
    Map<String, Integer> masks = GuardedFolders.masks(source, note, folders);
    try (TreeWriter writer = new TreeWriter(settings.live(), masks)) {
      // The comparison skips a folder that is as open as its copy.
      for (String folder : masks.keySet()) {
        writer.put(source.stat(folder).orElseThrow().entry());
      }
      manifest.removeWhatLacksIn(source, writer);
      manifest.compare(source, writer, () -> true);
    }
    for (String root : roots) {
      if (manifest.has(root)) {
        settings.live().sync(root);
      }
    }
    live.placed(note);
    Files.delete(live.placing());
    Note.sync(settings.store());
  }
}
