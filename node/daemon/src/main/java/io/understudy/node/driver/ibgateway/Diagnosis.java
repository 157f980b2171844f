package io.understudy.node.driver.ibgateway;

import com.google.common.io.BaseEncoding;
import io.understudy.node.program.Countdown;
import io.understudy.node.program.PrivateFiles;
import io.understudy.node.program.Redaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Saves the diagnostics of a failed login: a picture of the program's windows and a list of their
 * components, both without the contents of fields.
 */
final class Diagnosis {
  private static final int KEPT_MAX = 10;
  private static final Duration TIME_MAX = Duration.ofSeconds(3);
  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS").withZone(ZoneOffset.UTC);

  private final Path directory;

  Diagnosis(Path directory) {
    this.directory = directory;
  }

  /**
   * Saves the current windows, and deletes all but the newest ten sets.
   *
   * @return where they were saved; empty if nothing could be saved
   */
  Optional<Path> keep(AgentLink agent, String what, Instant at) {
    Countdown deadline = Countdown.of(TIME_MAX);
    AgentLink.Reply components = agent.ask(deadline, () -> false, "describe");
    AgentLink.Reply picture = agent.ask(deadline, () -> false, "picture");
    if (!components.done()) {
      return Optional.empty();
    }
    try {
      PrivateFiles.directory(directory);
      Path kept = PrivateFiles.directory(directory.resolve(NAME.format(at)));
      PrivateFiles.write(
          kept.resolve("windows.txt"), what + "\n\n" + Redaction.page(components.text()));
      if (picture.done()) {
        Files.write(
            PrivateFiles.create(kept.resolve("windows.png")),
            BaseEncoding.base64().decode(picture.text()));
      }
      prune();
      return Optional.of(kept);
    } catch (IOException | IllegalArgumentException _) {
      // The login's own result matters more than its picture.
      return Optional.empty();
    }
  }

  private void prune() throws IOException {
    List<Path> all;
    try (Stream<Path> entries = Files.list(directory)) {
      all = entries.sorted().toList();
    }
    for (Path old : all.subList(0, Math.max(0, all.size() - KEPT_MAX))) {
      PrivateFiles.deleteTree(old);
    }
  }
}
