package io.understudy.node.copier;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** For the doctor: lines of kind, subject, sentence and remedy, separated by tabs. */
final class Findings {
  private Findings() {}

  static void print(Settings settings) throws IOException {
    if ((int) Linux.pointer("geteuid").address() != 0) {
      throw new IOException("Permission denied");
    }
    List<String> usable = new ArrayList<>();
    for (String folder : settings.folders()) {
      try {
        Settings.requireUsable(folder);
        var _ = settings.live().survey(List.of(folder));
        usable.add(folder);
      } catch (IOException e) {
        printUnusable(folder, e);
      }
    }
    try {
      if (usable.equals(settings.folders())) {
        requireRoomOnStandby(settings);
      }
      usable.forEach(folder -> print("sound", folder, "It can take the engine's state.", ""));
    } catch (IOException e) {
      printUnusable(settings.store().toString(), e);
    }
    if (Files.exists(settings.store().resolve("placing"))) {
      print(
          "unusable",
          settings.store().toString(),
          "The engine's folders are partly replaced.",
          "understudy status; the node finishes this when it leads");
    }
    int uncopied = SetAside.names(settings, "-uncopied").size();
    if (uncopied > 0) {
      print(
          uncopied < SetAside.UNCOPIED_KEPT ? "aside" : "crowded",
          SetAside.folder(settings).toString(),
          "Folders with state that never reached another node: %d; the newest %d are kept."
              .formatted(uncopied, SetAside.UNCOPIED_KEPT),
          "sudo ls %s; take what you need, then remove them".formatted(SetAside.folder(settings)));
    }
  }

  private static void requireRoomOnStandby(Settings settings) throws IOException {
    if (!settings.nodes().isEmpty()
        && Files.exists(settings.store())
        && !Files.exists(settings.engine().resolve("started.conf"))) {
      new TakeoverRoom(settings).require(Stamp.noteIn(settings.store().resolve("copied")));
    }
  }

  private static void printUnusable(String subject, IOException failure) {
    String[] parts = (Link.sentence(failure) + "; correct engine.state").split("; ", -1);
    print("unusable", subject, parts[0].replaceFirst("^the ", "The ") + ".", parts[1]);
  }

  private static void print(String... fields) {
    System.out.println(String.join("\t", fields));
  }
}
