package io.understudy.node.copier;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/** Takes over the copy that a version which copied with rsync has left on this node. */
final class RsyncCopies {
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
