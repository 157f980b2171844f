package io.understudy.node.supervisor.agent;

import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.Work;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Resolution;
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
      Bundle bundle, Declaration declared, Work work, Duration patience) throws HostException {
    Run run = new Run(bundle, declared, "");
    Duration end = Clocks.monotonic().plus(patience);
    while (run.stage() == Run.Stage.STARTING) {
      if (Clocks.hasPassed(end)) {
        throw new HostException("the node is still starting the project");
      }
      Clocks.pause(POLL);
    }
    Run.State state = run.state();
    if (state.stage() != Run.Stage.RUNNING) {
      return Optional.empty();
    }
    OverrideFile.Written written = new OverrideFile(run).write(work, state);
    return Optional.of(new RunningProject(written.overridden(), written.resolved()));
  }
}
