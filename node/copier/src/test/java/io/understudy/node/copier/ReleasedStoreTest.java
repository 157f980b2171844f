package io.understudy.node.copier;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.testing.Release;
import io.understudy.testing.Release.Stored;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The store of each release's standby, against what its leader had in the engine's folder. */
final class ReleasedStoreTest {
  private static final String STATE = "/mnt/state";

  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void itHasTheStampsThatTheReleaseReported(Release release) throws Exception {
    Path store = release.unpack(folder).resolve("store");
    if (!release.has(Stored.ENGINE_COPY)) {
      assertThat(store).doesNotExist();
      return;
    }

    String answer = new Keeper(settings()).answer("status");

    assertThat(stamps(answer))
        .anyMatch(line -> line.startsWith("copy "))
        .isEqualTo(stamps(Files.readString(folder.resolve("printed/copier"))));
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void itsCopyIsTheLeadersFolder(Release release) throws Exception {
    release.unpack(folder);
    if (!release.has(Stored.ENGINE_COPY)) {
      assertThat(folder.resolve("engine")).doesNotExist();
      return;
    }
    assumeTrue(Files.getAttribute(folder, "unix:uid").equals(0), "needs root, who owns the copy");
    if (release.has(Stored.COPIER_JOURNAL)) {
      assertThat(folder.resolve("store/journal")).isNotEmptyFile();
    }

    Copy copy = new Copy(settings());
    RsyncCopies.takeOver(settings(), copy);
    Path state = Path.of(copy.complete().base() + STATE);

    assertThat(described(state))
        .containsKeys("orders", "books/positions", "empty", "latest")
        .isEqualTo(described(folder.resolve("engine")));
  }

  /** No archive has a settled copy. The releases wrote its note as they did in the journal. */
  @ParameterizedTest
  @MethodSource(Release.ALL)
  void aSettledCopyKeepsTheJournalsLastNoteInTheFileCopied(Release release) throws Exception {
    Path store = release.unpack(folder).resolve("store");
    if (!release.has(Stored.COPIER_JOURNAL)) {
      assertThat(store.resolve("journal")).doesNotExist();
      return;
    }
    assumeTrue(Files.getAttribute(folder, "unix:uid").equals(0), "needs root, who owns the copy");
    byte[] journal = Files.readAllBytes(store.resolve("journal"));
    Copy copy = new Copy(settings());

    var _ = copy.settle();

    assertThat(store.resolve("journal")).isEmptyFile();
    assertThat(journal).containsSequence(Files.readAllBytes(store.resolve("copied")));
    assertThat(new Copy(settings()).note()).isEqualTo(copy.note());
  }

  private Settings settings() throws IOException {
    Path unused = folder.resolve("unused");
    return new Settings(
        "live",
        unused,
        "",
        folder.toRealPath().resolve("store"),
        unused,
        unused,
        Settings.MIB,
        Owners.NAMES,
        List.of(STATE),
        Exclusions.NONE,
        List.of(),
        "",
        0,
        unused,
        List.of());
  }

  private static List<String> stamps(String answer) {
    return answer.lines().filter(line -> line.matches("(live|copy|error:) .*")).toList();
  }

  private static Map<String, String> described(Path root) throws IOException {
    Map<String, String> entries = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path path : paths.toList()) {
        entries.put(root.relativize(path).toString(), description(path));
      }
    }
    return entries;
  }

  private static String description(Path path) throws IOException {
    if (Files.isSymbolicLink(path)) {
      return "a link to " + Files.readSymbolicLink(path);
    }
    String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    if (Files.isDirectory(path, NOFOLLOW_LINKS)) {
      return "a folder " + mode;
    }
    long changed = Files.getLastModifiedTime(path).to(TimeUnit.SECONDS);
    return "a file %s of second %d: %s".formatted(mode, changed, Files.readString(path));
  }
}
