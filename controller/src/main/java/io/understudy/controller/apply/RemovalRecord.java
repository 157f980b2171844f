package io.understudy.controller.apply;

import io.understudy.files.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a removal has found and done, for the run that continues it when no node answers any longer.
 * It lies beside the cluster file.
 */
public final class RemovalRecord {
  private final Path file;
  private final List<String> lines = new ArrayList<>();

  public RemovalRecord(Path clusterFile) throws IOException {
    file = clusterFile.resolveSibling(clusterFile.getFileName() + ".removal");
    lines.addAll(Files.exists(file) ? Files.readAllLines(file) : List.of());
  }

  public boolean removed(String host) {
    return every("removed").contains(host);
  }

  /** The node on which the command ran. */
  public Optional<String> local() {
    return every("local").stream().findFirst();
  }

  public boolean begun() {
    return !lines.isEmpty();
  }

  List<String> every(String key) {
    return lines.stream()
        .filter(line -> line.startsWith(key + " "))
        .map(line -> line.substring(key.length() + 1))
        .toList();
  }

  /** Adds lines of the form "KEY VALUE", all or none. */
  public void add(List<String> more) throws IOException {
    lines.addAll(more);
    AtomicFile.replace(file, String.join("\n", lines) + "\n", AtomicFile.PRIVATE);
  }

  /** The cluster runs again. */
  public void forget() throws IOException {
    lines.clear();
    Files.deleteIfExists(file);
  }
}
