package io.understudy.node.copier;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** For the doctor: lines of kind, subject, sentence and remedy, separated by tabs. */
final class Findings {
  private Findings() {}

  static void print(Settings settings) throws IOException {
    if ((int) Linux.pointer("geteuid").address() != 0) {
      throw new IOException("Permission denied");
    }
    for (String folder : settings.folders()) {
      try {
        Settings.requireUsable(folder);
        var _ = Tree.LIVE.survey(List.of(folder));
        print("sound", folder, "It can take the engine's state.", "");
      } catch (IOException e) {
        String[] parts = (Link.sentence(e) + "; correct engine.state").split("; ", -1);
        print("unusable", folder, parts[0].replaceFirst("^the ", "The ") + ".", parts[1]);
      }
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

  private static void print(String... fields) {
    System.out.println(String.join("\t", fields));
  }
}
