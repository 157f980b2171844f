package io.understudy.node.supervisor.played;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The installed unit files and their drop-ins. */
record UnitFolder(Path folder) {
  /** Whether an agent's unit refers to it. systemd forgets any other unit that is inactive. */
  boolean keepsLoaded(String unit) {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(Files::isRegularFile)
          .flatMap(file -> values(file.getFileName().toString(), "PropagatesReloadTo").stream())
          .anyMatch(line -> List.of(line.split(" ", -1)).contains(unit));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  List<String> values(String file, String key) {
    try {
      return Files.readAllLines(folder.resolve(file)).stream()
          .filter(line -> line.startsWith(key + "="))
          .map(line -> line.substring(key.length() + 1))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
