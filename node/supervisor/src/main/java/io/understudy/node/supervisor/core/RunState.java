package io.understudy.node.supervisor.core;

import java.util.Optional;

/**
 * All that a supervisor remembers between two passes.
 *
 * @param run the present run, or else the last one
 * @param saved what the files have, if that is known
 */
public record RunState(
    Stage stage,
    Installation installation,
    Run run,
    Optional<Stop> stop,
    Clients clients,
    Tasks tasks,
    Inventory inventory,
    Doubt doubt,
    Guard guard,
    ProjectWatch project,
    GatewayOwner gatewayOwner,
    Services services,
    Optional<RunRecord> saved) {
  /** The state of a new process. It changes no file until something happens. */
  public static RunState restore(Installation installation, RunRecord record, Now now) {
    RunState state =
        new RunState(
            record.started().isPresent() ? Stage.ORPHANED : Stage.IDLE,
            installation,
            Run.restore(record.started().orElse(installation.declared()), record, now),
            Optional.empty(),
            Clients.NONE,
            Tasks.NONE,
            Inventory.of(record.containers()),
            Doubt.NONE,
            Guard.restore(record),
            ProjectWatch.NONE,
            GatewayOwner.restore(record.ownersStop()),
            Services.NONE,
            Optional.empty());
    // The files of an orphan say that it is wanted, which its state does not.
    return state.stage == Stage.ORPHANED
        ? state
        : state.withSaved(Optional.of(RunRecord.of(state)));
  }

  RunState withSaved(Optional<RunRecord> record) {
    return new RunState(
        stage,
        installation,
        run,
        stop,
        clients,
        tasks,
        inventory,
        doubt,
        guard,
        project,
        gatewayOwner,
        services,
        record);
  }

  /** Whether the supervisor must stay, although no connection is open. */
  public boolean isNeeded() {
    return stage != Stage.IDLE || doubt.exists() || tasks.has(Task.Ending.class);
  }

  /**
   * Whether a release has done what it can. After a failure, systemd starts a supervisor for the
   * rest.
   */
  public boolean isReleased() {
    if (stage.isStopping()) {
      return stop.orElseThrow().step() == Stop.Step.OVERDUE;
    }
    return !tasks.has(Task.Probe.class) && !tasks.has(Task.Ending.class);
  }
}
