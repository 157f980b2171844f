package io.understudy.node.copier;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * For an upgrade from the versions that copied with rsync: takes over the copy that one has left on
 * this node, and fetches the snapshots of a leader that still runs one.
 */
final class RsyncCopies {
  static final String GREETING = "@RSYNCD:";

  private RsyncCopies() {}

  static void takeOver(Settings settings, Copy copy) throws IOException {
    Path newest = settings.store().resolve("copies/newest");
    Note note = Stamp.noteIn(newest);
    if (note.equals(Note.EMPTY)) {
      return;
    }
    Tree former = new Tree(newest.resolveSibling(note.one("name")).toString());
    // The node's own snapshot was also the stamp of its folders.
    if (note.one("own").equals("1")) {
      note.with("filled", LiveFolders.filled(note.every("folder"), former::holdsFile))
          .write(settings.store().resolve("live"));
      note.with("own", 0).write(newest);
    }
    try {
      take(settings, copy, former, note);
      forget(settings);
    } catch (IOException e) {
      Copier.warn("Could not take over the former copy folder=" + former.base(), e);
    }
  }

  static void fetch(Settings settings, Copy copy, Settings.Node node, BooleanSupplier wanted)
      throws IOException {
    Path folder = Files.createDirectories(settings.store().resolve("fetched"));
    Files.deleteIfExists(folder.resolve("newest"));
    rsync(settings, node, wanted, "newest", "newest", "--max-size=1m");
    Note note = Stamp.noteIn(folder.resolve("newest"));
    long bytes = note.number("bytes");
    Settings.requireSize(
        bytes, settings.bytesMax(), "move logs and market data out of its folders");
    settings.requireRoom(settings.store(), bytes);
    rsync(settings, node, wanted, note.one("name") + "/", "copy/", "--checksum");
    take(settings, copy, new Tree(folder.resolve("copy").toString()), note);
    Files.deleteIfExists(settings.store().resolve("copies/newest"));
  }

  private static void rsync(
      Settings settings,
      Settings.Node node,
      BooleanSupplier wanted,
      String from,
      String to,
      String option)
      throws IOException {
    Path said = settings.store().resolve("fetched/errors");
    List<String> command =
        new ArrayList<>(List.of("/usr/bin/rsync", "-rlptog", "--delete", option));
    command.addAll(List.of("--numeric-ids", "--chmod=Fug-s", "--contimeout=5", "--timeout=20"));
    command.add("--address=" + settings.address());
    command.add("--password-file=" + node.password());
    command.add(
        "rsync://%s@%s:%d/state-%s/%s"
            .formatted(node.user(), node.address(), settings.port(), settings.gateway(), from));
    command.add(settings.store() + "/fetched/" + to);
    Process rsync =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(said.toFile()).start();
    try {
      while (!rsync.waitFor(50, TimeUnit.MILLISECONDS)) {
        if (!wanted.getAsBoolean()) {
          rsync.destroy();
        }
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    if (rsync.exitValue() != 0) {
      throw new IOException("rsync has failed: " + Note.read(said).orElse(Note.EMPTY).text());
    }
  }

  private static void take(Settings settings, Copy copy, Tree former, Note note)
      throws IOException {
    List<String> folders = note.every("folder");
    if (!settings.folders().containsAll(folders)) {
      throw new IOException(
          "it has other folders; install the bundles of one cluster.yaml on both nodes");
    }
    Tree.Survey all = former.survey(folders);
    if (!note.one("bytes").equals(Long.toString(all.bytes()))) {
      throw new IOException("a part of the copy is missing");
    }
    Manifest manifest = Manifest.of(copy.settle(), folders, () -> true);
    try (Copy.Intake intake = copy.new Intake()) {
      manifest.compare(former, owned(intake, settings.owners(), note), () -> true);
      intake.commit(
          manifest
              .describe(Stamp.in(note).orElseThrow().on(Note.EMPTY))
              .with("folder", folders)
              .with("origin", note.one("origin")));
      intake.apply();
    }
  }

  /** The note has a line "ID NAME" for each user and group. */
  private static Changes owned(Changes next, Owners owners, Note note) {
    return new Changes() {
      @Override
      public void remove(String path) throws IOException {
        next.remove(path);
      }

      @Override
      public void put(Entry entry) throws IOException {
        next.put(
            entry.ownedBy(id("user", "pwnam", entry.user()), id("group", "grnam", entry.group())));
      }

      @Override
      public void write(long offset, ByteBuffer block) throws IOException {
        next.write(offset, block);
      }

      private int id(String key, String lookup, int there) throws IOException {
        return owners.id(lookup, new Note(note.every(key)).one(Integer.toString(there)), there);
      }
    };
  }

  static void forget(Settings settings) throws IOException {
    try (TreeWriter store = new TreeWriter(new Tree(settings.store().toString()))) {
      for (String path : List.of("/copies/newest", "/copies", "/fetched", "/work")) {
        store.remove(path);
      }
    }
  }
}
