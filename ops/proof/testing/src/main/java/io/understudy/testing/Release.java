package io.understudy.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A released version, with the fixtures that its own build has written: the archive of its commit
 * in {@code ops/proof/fixtures}.
 */
public record Release(String commit) {
  /** For {@code @MethodSource}. */
  public static final String ALL = "io.understudy.testing.Release#all";

  private static final Path FIXTURES = Path.of("ops/proof/fixtures");

  /**
   * What not every release could store, with the first one that could. For an earlier one, a test
   * asserts that the data is absent.
   */
  public enum Stored {
    LATE_VOTERS("0c75ce74"),
    CHOICE_OF_DRIVER("0c75ce74"),
    GROUPED_JOURNAL_FIELDS("abd28312"),
    FINGERPRINT_KEY("abd28312"),
    CUSTODY_OF_FORMAT_1("abd28312"),
    HELD_PROHIBITIONS("abd28312"),
    BOOKS("abd28312"),
    ORDER_IDS("abd28312"),
    ENGINE_RECORD("abd28312"),
    ENGINE_COPY("abd28312"),
    /** Before, rsync made the copy. */
    COPIER_JOURNAL("c996f34e"),
    ADDRESS("c996f34e"),
    LASTING_CERTIFICATES("c996f34e"),
    TIMED_PROHIBITIONS("426c8b7b"),
    INTERRUPTIONS("d86625f9"),
    MANUAL_TAKEOVER("f41416ed"),
    OWNERS_STOPS("f41416ed");

    private final String first;

    Stored(String first) {
      this.first = first;
    }
  }

  /** Oldest first. */
  public static List<Release> all() throws IOException {
    return Files.readAllLines(folder().resolve("releases")).stream().map(Release::new).toList();
  }

  public boolean has(Stored data) throws IOException {
    List<Release> all = all();
    return all.subList(all.indexOf(new Release(data.first)), all.size()).contains(this);
  }

  /** Fills an empty folder with its fixtures, and returns that. */
  public Path unpack(Path folder) throws IOException {
    Path archive = folder().resolve(commit + ".tar.gz");
    if (!Files.exists(archive)) {
      throw new AssertionError(archive + " is missing; run ./ops/lab fixtures " + commit);
    }
    TarArchive.unpack(archive, folder);
    return folder;
  }

  @Override
  public String toString() {
    return commit;
  }

  private static Path folder() {
    Path start = Path.of("").toAbsolutePath();
    for (Path above = start; above != null; above = above.getParent()) {
      if (Files.isDirectory(above.resolve(FIXTURES))) {
        return above.resolve(FIXTURES);
      }
    }
    throw new AssertionError("No folder above " + start + " has " + FIXTURES);
  }
}
