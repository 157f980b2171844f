package io.understudy.node.tls;

import static io.understudy.node.testing.DriverWaits.await;

import com.google.common.collect.ImmutableList;
import io.understudy.node.spi.DriverException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileWatchTest {
  private static final Duration NEVER = Duration.ofDays(1);

  @Test
  void aChangeInTheFolderNeedsNoPoll(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("revoked"), "0");
    followsTwoChanges(file, file, NEVER);
  }

  @Test
  void thePollFindsAChangeBehindALink(@TempDir Path folder, @TempDir Path other) throws Exception {
    Path target = Files.writeString(other.resolve("revoked"), "0");
    Path link = Files.createSymbolicLink(folder.resolve("revoked"), target);
    followsTwoChanges(link, target, Duration.ofMillis(50));
  }

  @Test
  void aFolderThatIsMissingAtFirstIsPolled(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("later/revoked");
    Reloaded<Boolean> there = Reloaded.of("test", ImmutableList.of(file), () -> Files.exists(file));
    try (FileWatch _ = FileWatch.start(ImmutableList.of(there), NEVER)) {
      Files.writeString(Files.createDirectory(folder.resolve("later")).resolve("revoked"), "1");
      await("the file is seen").until(there::current);
    }
  }

  /** The checks at the start may see the first change. */
  private static void followsTwoChanges(Path watched, Path written, Duration pollEvery)
      throws DriverException, IOException {
    Reloaded<String> text = Reloaded.of("test", ImmutableList.of(watched), () -> read(watched));
    try (FileWatch _ = FileWatch.start(ImmutableList.of(text), pollEvery)) {
      for (String next : ImmutableList.of("12", "123")) {
        Files.writeString(written, next);
        await("the file says " + next).until(() -> text.current().equals(next));
      }
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
