package io.understudy.node.copier;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The room and the owners that the live state needs on another node. A node that gets no copy while
 * the engine runs can still tell from this whether a switchover would succeed.
 *
 * @param note has the lines "room FOLDER BYTES", "user ID NAME" and "group ID NAME"
 */
record Needs(Note note) {
  /** Keeps the note within one string of a {@link Link}. */
  private static final int OWNERS_MAX = 200;

  static Needs measure(Settings settings) throws IOException {
    List<String> room = new ArrayList<>();
    Set<Integer> users = new TreeSet<>();
    Set<Integer> groups = new TreeSet<>();
    for (String folder : settings.folders()) {
      long[] bytes = {0};
      var _ =
          settings
              .live()
              .any(
                  List.of(folder),
                  stat -> {
                    bytes[0] += stat.entry().size() + Entry.OVERHEAD;
                    users.add(stat.entry().user());
                    groups.add(stat.entry().group());
                    return false;
                  });
      room.add(folder + " " + bytes[0]);
    }
    return new Needs(
        Note.EMPTY
            .with("room", room)
            .with("user", named(settings.owners(), "pwuid", users))
            .with("group", named(settings.owners(), "grgid", groups)));
  }

  private static List<String> named(Owners owners, String lookup, Set<Integer> ids) {
    return ids.stream()
        .limit(OWNERS_MAX)
        .map(id -> Integer.toUnsignedString(id) + " " + owners.name(lookup, id))
        .toList();
  }

  /** Fails as the transfer would, if this node lacks one of them. */
  void requireOwners(Owners owners) throws IOException {
    require(owners, "pwnam", note.every("user"));
    require(owners, "grnam", note.every("group"));
  }

  private static void require(Owners owners, String lookup, List<String> named) throws IOException {
    for (String owner : named) {
      if (owner.matches("[0-9]{1,10} .+")) {
        String[] parts = owner.split(" ", 2);
        var _ = owners.id(lookup, parts[1], (int) Long.parseLong(parts[0]));
      }
    }
  }
}
