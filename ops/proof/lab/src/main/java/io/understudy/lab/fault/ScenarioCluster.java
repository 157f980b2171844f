package io.understudy.lab.fault;

import io.understudy.lab.process.LabDirectory;
import io.understudy.lab.process.LabProcesses;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A cluster for scenarios, with its processes and its folder. The next scenario may go on with it
 * while it has had only its first login: further ones would slow that scenario's logins down.
 */
final class ScenarioCluster implements AutoCloseable {
  private final LabNetwork network;
  private final LabDirectory directory = LabDirectory.create();
  private final LabProcesses processes = new LabProcesses(this::remove);
  private Optional<ScenarioWorld> world = Optional.empty();

  ScenarioCluster(LabNetwork network) {
    this.network = network;
  }

  /** The first call starts the cluster. */
  ScenarioWorld world(Scenario scenario) {
    if (world.isEmpty()) {
      world = Optional.of(new ScenarioWorld(scenario, network, processes, directory));
    }
    return world.orElseThrow();
  }

  /** Whether the last run has left it as the next scenario would start it. */
  boolean fits(ScenarioResult last, Scenario next) {
    return last.passed()
        && last.scenario().reusable()
        && last.scenario().clusterKind().equals(next.clusterKind())
        && last.verdict().orElseThrow().logins() == 1
        && world
            .orElseThrow()
            .cluster()
            .zookeeper()
            .leader()
            .equals(Optional.of(next.ensembleLeader()));
  }

  boolean interrupted() {
    return processes.interrupted();
  }

  /** Returns the folder of the logs. */
  Path keepLogs() {
    directory.keep();
    return directory.path();
  }

  @Override
  public void close() {
    try (processes) {
      world.ifPresent(ScenarioWorld::close);
    } finally {
      network.heal();
      if (!directory.kept()) {
        remove();
      }
    }
  }

  private void remove() {
    ScenarioWorld.unmount(directory.path());
    directory.close();
  }
}
