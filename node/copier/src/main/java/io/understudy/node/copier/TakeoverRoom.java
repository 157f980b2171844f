package io.understudy.node.copier;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The room that {@link Placing} would need: for the live folders set aside, and for their growth.
 */
final class TakeoverRoom {
  private final Settings settings;

  /** By folder. The engine does not run here, so this stays true. */
  private final Map<String, Long> present = new HashMap<>();

  TakeoverRoom(Settings settings) throws IOException {
    this.settings = settings;
    for (String folder : settings.folders()) {
      Tree.Survey survey = settings.live().survey(List.of(folder));
      present.put(folder, survey.bytes() + survey.entries() * Entry.OVERHEAD);
    }
  }

  /** Fails unless that copy could be put in place. */
  void require(Note copy) throws IOException {
    require(new Note(copy.every("room")), 0);
  }

  /** Fails unless that state could first be transferred, even if all of it has changed. */
  void requireWithTransfer(Note state) throws IOException {
    Note sizes = new Note(state.every("room"));
    long bytes = settings.folders().stream().mapToLong(sizes::number).sum();
    require(sizes, bytes);
    // For a moment, it is in the journal and in the copy.
    settings.requireRoom(settings.store(), 2 * bytes);
  }

  private void require(Note sizes, long transferred) throws IOException {
    Map<Object, Long> needed = new HashMap<>();
    add(needed, settings.store(), transferred);
    add(needed, settings.store(), present.values().stream().mapToLong(Long::longValue).sum());
    for (Map.Entry<String, Long> folder : present.entrySet()) {
      // A released version names no sizes.
      long growth = sizes.number(folder.getKey()) - folder.getValue();
      add(needed, Settings.existing(folder.getKey()), Math.max(0, growth));
    }
  }

  private void add(Map<Object, Long> byDisk, Path folder, long bytes) throws IOException {
    settings.requireRoom(
        folder, byDisk.merge(Files.getAttribute(folder, "unix:dev"), bytes, Long::sum));
  }
}
