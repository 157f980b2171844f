package io.understudy.node.copier;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Stream;

/** State that was about to be replaced. Only the newest is kept. */
final class SetAside {
  static final int UNCOPIED_KEPT = 10;
  private static final int COPIED_KEPT = 2;
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'");

  private SetAside() {}

  static Path folder(Settings settings) {
    return settings.store().resolve("set-aside");
  }

  /** The oldest first. */
  static List<String> names(Settings settings, String ending) throws IOException {
    if (!Files.isDirectory(folder(settings))) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(folder(settings))) {
      return all.map(path -> Entry.name(path.toString()))
          .filter(name -> name.matches("[0-9]{1,9}-.*") && name.endsWith(ending))
          .sorted()
          .toList();
    }
  }

  /** Keeps this node's copy, unless it is kept already. */
  static void keep(Settings settings, Tree copy, Note note) throws IOException {
    Path kept = settings.store().resolve("kept");

    if (!note.equals(Note.EMPTY) && !Note.read(kept).orElse(Note.EMPTY).equals(note)) {
      prepare(settings, copy, note.every("folder"));
      publish(settings, note, false);
      note.write(kept);
    }
  }

  /** Copies the folders to a place that is emptied by the next call. */
  static void prepare(Settings settings, Tree tree, List<String> folders) throws IOException {
    Tree store = new Tree(settings.store().toString());
    try (TreeWriter writer = new TreeWriter(store)) {
      writer.remove("/work");
    }
    settings.requireRoom(settings.store(), tree.survey(folders).bytes());
    Path work = Files.createDirectory(settings.store().resolve("work"));
    try (TreeWriter writer = new TreeWriter(new Tree(work.toString()))) {
      new Manifest(folders, Long.MAX_VALUE)
          .compare(
              tree,
              writer,
              () -> {
                settings.requireRoom(settings.store(), 0);
                return true;
              });
    }
    store.sync("");
  }

  /**
   * @param note describes what was prepared
   * @param copied another node has had all of it
   */
  static void publish(Settings settings, Note note, boolean copied) throws IOException {
    List<String> all = names(settings, "");
    String kind = copied ? "-copied" : "-uncopied";
    String name =
        "%06d-%s-epoch-%d%s"
            .formatted(
                all.isEmpty() ? 1 : Integer.parseInt(all.getLast().split("-", -1)[0]) + 1,
                TIME.format(ZonedDateTime.now(ZoneOffset.UTC)),
                Stamp.in(note).map(Stamp::epoch).orElse(0L),
                kind);
    Path folder = Files.createDirectories(folder(settings));
    Note.move(settings.store().resolve("work"), folder.resolve(name));
    System.err.printf(
        "<%d>Set the engine's former state aside folder=%s/%s%n", copied ? 5 : 4, folder, name);
    List<String> alike = names(settings, kind);
    int kept = copied ? COPIED_KEPT : UNCOPIED_KEPT;
    try (TreeWriter writer = new TreeWriter(new Tree(folder.toString()))) {
      for (String old : alike.subList(0, Math.max(0, alike.size() - kept))) {
        if (!copied) {
          System.err.printf(
              "<4>Removed state that was never copied, because %d newer ones are set aside folder=%s/%s%n",
              kept, folder, old);
        }
        writer.remove("/" + old);
      }
    }
  }
}
