package io.understudy.node.supervisor.core;

/** Where a run is in its life. {@link StageTable} has the transitions. */
public enum Stage {
  IDLE,
  /** There is no run, and the supervisor ends what somebody else has started. */
  CLEARING,
  STARTING,
  RUNNING,
  /** Its start has failed, and parts of it may run. */
  FAILED,
  /** Its timers are stopped, and their jobs may still run. */
  FINISHING,
  /** It is no longer wanted, and its end has not been seen. */
  STOPPING,
  /** Another process has recorded it. */
  ORPHANED;

  /** Whether Docker and systemd may start its parts. */
  public boolean isWanted() {
    return this == STARTING || this == RUNNING || this == FAILED || this == FINISHING;
  }

  public boolean hasRun() {
    return this != IDLE && this != CLEARING;
  }

  public boolean isStopping() {
    return this == STOPPING || this == CLEARING;
  }
}
