package io.understudy.node.supervisor.task;

import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.host.RunFolder;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Resolution;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;

/**
 * The project that an agent runs, for another process.
 *
 * @param compose with the override, which is written again for the owner's present files
 */
public record RunningProject(Compose compose, Resolution resolved) {
  private static final Duration POLL = Duration.ofMillis(200);

  /** Empty unless it is meant to run. It waits for a start, which may have read former files. */
  public static Optional<RunningProject> find(
      Bundle bundle, Declaration declared, ProgramRunner runner, Duration patience)
      throws HostException {
    RunFolder files = new RunFolder(declared.run());
    Duration end = Clocks.monotonic().plus(patience);
    while (Files.exists(files.wanted()) && Files.exists(files.starting())) {
      if (Clocks.hasPassed(end)) {
        throw new HostException("the node is still starting the project");
      }
      Clocks.pause(POLL);
    }
    if (!Files.exists(files.wanted())) {
      return Optional.empty();
    }
    OverrideFile.Written written =
        new OverrideFile(bundle).write(runner, files.startedAs(declared.name()).orElse(declared));
    return Optional.of(new RunningProject(written.overridden(), written.resolved()));
  }
}
