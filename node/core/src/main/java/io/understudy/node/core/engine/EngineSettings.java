package io.understudy.node.core.engine;

import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.NodeId;
import java.time.Duration;
import java.util.Optional;

/**
 * How a cell treats its engine.
 *
 * @param stopTimeout how long the engine may take to end, killing included
 * @param restartsPerHourMax with more failures than this in a row, it is shown as failed
 * @param state empty if no folders are declared
 */
@Immutable
public record EngineSettings(
    Duration stopTimeout,
    boolean restartAfterReset,
    int restartsPerHourMax,
    Optional<State> state) {
  /** How long a switchover waits for a timer's job that runs. */
  public static final Duration JOB_WAIT = Duration.ofMinutes(1);

  /**
   * How its folders are copied.
   *
   * @param timeout how long a switchover waits for the last snapshot and its copy
   * @param peers the other nodes that may have folders
   */
  @Immutable
  public record State(Duration timeout, AfterCrash afterCrash, ImmutableSet<NodeId> peers) {}

  /** When it starts by itself after an end that was not planned. */
  public enum AfterCrash {
    IF_CURRENT,
    /** However old the copy is, so no order waits for it. */
    ALWAYS,
    NEVER
  }

  public EngineSettings withState(State first) {
    return new EngineSettings(
        stopTimeout, restartAfterReset, restartsPerHourMax, Optional.of(first));
  }

  /** The longest time by which its stop and its last copy delay a handover. */
  public Duration handoverMax() {
    return stopTimeout.plus(state.map(State::timeout).orElse(Duration.ZERO));
  }
}
