package io.understudy.node.copier;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * State that only a private folder above it keeps from other users. On a node without such a
 * folder, the state's own folder takes over that job. That is so only with units alone: a container
 * is not subject to the folders above its mount, and would be locked out.
 */
final class GuardedFolders {
  private static final int ALL = 07777;
  private static final int OWNER_AND_GROUP = 07770;
  private static final int OWNER = 07700;

  private GuardedFolders() {}

  /** Adds a line "reach MASK FOLDER" for each such folder of this node. */
  static Note describe(Settings settings, Note note) throws IOException {
    List<String> lines = new ArrayList<>();
    for (String folder :
        settings.owners() == Owners.NAMES ? settings.folders() : List.<String>of()) {
      Optional<Tree.Stat> found = settings.live().stat(folder);
      int mask = found.isPresent() ? reach(found.get().entry()) : ALL;
      if (mask != ALL) {
        lines.add(Integer.toOctalString(mask) + " " + folder);
      }
    }
    return note.with("reach", lines);
  }

  /** By folder of that copy: the bits of its mode that it may keep on this node. */
  static Map<String, Integer> masks(Tree copy, Note note, List<String> folders) throws IOException {
    Map<String, Integer> masks = new HashMap<>();
    for (String folder : folders) {
      Optional<Tree.Stat> found = copy.stat(folder);
      for (int mask : List.of(OWNER_AND_GROUP, OWNER)) {
        if (found.isPresent()
            && note.every("reach").contains(Integer.toOctalString(mask) + " " + folder)
            && (reach(found.get().entry()) & ~mask) != 0) {
          masks.put(folder, mask);
        }
      }
    }
    return masks;
  }

  /**
   * The bits of that folder's mode that any user gets to use, past this node's folders above it.
   */
  private static int reach(Entry folder) throws IOException {
    int mask = ALL;
    for (String path = Entry.parent(folder.path()); !path.equals("/"); path = Entry.parent(path)) {
      Entry above = new Tree("").stat(path).map(Tree.Stat::entry).orElse(null);
      if (above == null || (above.mode() & 0001) != 0) {
        continue;
      }
      boolean admitsGroup = (above.mode() & 0010) != 0;
      if ((above.user() == 0 || above.user() == folder.user())
          && (!admitsGroup || above.group() == folder.group())) {
        mask &= admitsGroup ? OWNER_AND_GROUP : OWNER;
      }
    }
    return mask;
  }
}
