package io.understudy.lab.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The private directory of one run. Removed at its end, also when the run is interrupted; kept when
 * the run fails, so that its logs can be read. Thread-safe: a shutdown hook may close it.
 */
public final class LabDirectory implements AutoCloseable {
  private final Path path = PrivateFiles.temporaryDirectory("understudy-lab-");
  private volatile boolean kept;

  private LabDirectory() {}

  public static LabDirectory create() {
    return new LabDirectory();
  }

  public Path path() {
    return path;
  }

  /** Something failed: its logs will be needed. */
  public void keep() {
    kept = true;
  }

  public boolean kept() {
    return kept;
  }

  @Override
  public void close() {
    if (!kept) {
      removeBrowserProfiles();
      PrivateFiles.deleteTree(path);
    }
  }

  /**
   * A path in here is too long for Chromium, so a killed daemon leaves a link to another folder.
   */
  private void removeBrowserProfiles() {
    try (Stream<Path> files = Files.walk(path)) {
      for (Path link :
          files.filter(file -> file.endsWith("browser") && Files.isSymbolicLink(file)).toList()) {
        Path profile = Files.readSymbolicLink(link);
        if (String.valueOf(profile.getFileName()).matches("understudy[0-9]+")) {
          PrivateFiles.deleteTree(profile);
        }
      }
    } catch (IOException | UncheckedIOException _) {
      // A shutdown hook removes the same tree.
    }
  }
}
