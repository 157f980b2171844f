package io.understudy.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Unpacks a compressed archive, since a quick test may start no program. */
final class TarArchive {
  private TarArchive() {}

  /** Keeps modes, links, empty folders and the times of files, but not owners. */
  static void unpack(Path archive, Path folder) throws IOException {
    try (var in = new TarArchiveInputStream(new GZIPInputStream(Files.newInputStream(archive)))) {
      for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        Path path = entry.resolveIn(folder);
        if (entry.isSymbolicLink()) {
          Files.createSymbolicLink(path, Path.of(entry.getLinkName()));
        } else if (entry.isDirectory()) {
          Files.setAttribute(Files.createDirectories(path), "unix:mode", entry.getMode());
        } else {
          Files.copy(in, path);
          Files.setAttribute(path, "unix:mode", entry.getMode());
          Files.setLastModifiedTime(path, entry.getLastModifiedTime());
        }
      }
    }
  }
}
