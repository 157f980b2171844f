package io.understudy.node.core.engine;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Sentence;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * What a node says of its engine.
 *
 * @param sentence what the engine does or waits for here, and what an operator can do
 * @param startedAt when this node last started it, while it is meant to run
 * @param restarts since this daemon began
 * @param state empty if no folders are declared
 * @param aborted the last switchover that this node gave up because of the engine
 * @param failedHere it has kept failing on this node, and has not been well on any node since
 * @param stopped the services and units that their owner has stopped; a standby says so too
 */
@Immutable
public record EngineRecord(
    Condition condition,
    String sentence,
    EngineStatus status,
    Optional<Instant> startedAt,
    int restarts,
    Optional<State> state,
    Optional<Aborted> aborted,
    boolean failedHere,
    ImmutableList<String> stopped,
    Intent intent) {
  public EngineRecord {
    sentence = Sentence.cut(sentence);
  }

  /** One that neither its owner nor a handover holds up. */
  public EngineRecord(
      Condition condition,
      String sentence,
      EngineStatus status,
      Optional<Instant> startedAt,
      int restarts,
      Optional<State> state,
      Optional<Aborted> aborted,
      boolean failedHere) {
    this(
        condition,
        sentence,
        status,
        startedAt,
        restarts,
        state,
        aborted,
        failedHere,
        ImmutableList.of(),
        Intent.NONE);
  }

  /** Why it may not run on the leader although nothing has failed. */
  public enum Intent {
    NONE,
    /** A command of its owner's is changing the project. */
    DEPLOYMENT,
    /** Its owner has taken the project down. */
    DOWN,
    /** For a switchover, or because the daemon stops. */
    HANDOVER
  }

  /** The wanted and the observed state together. */
  public enum Condition {
    /** Stopped, as it should be on a node that does not lead. */
    IDLE,
    /** The node leads, and will start it by itself: after the login, the copy, or a pause. */
    WAITING,
    /** The node leads, and starts it only at an operator's command or with newer state. */
    NEEDS_OPERATOR,
    STARTING,
    RUNNING,
    /** It should stop, and has not stopped yet. */
    STOPPING,
    /** The node leads, and it keeps failing or cannot be started. The node goes on trying. */
    FAILED,
    /** It cannot be observed. */
    UNKNOWN
  }

  /**
   * The engine's state on this node.
   *
   * @param held empty while it cannot be observed
   * @param holder the engine ran here last, so the live folders are the newest state
   * @param offer the snapshot that others should pull; only from the holder
   * @param failure why the last snapshot, pull or switch failed; empty if it did not
   * @param failedPull the offer that the failed pull was for
   * @param inStep the nodes that the holder's record names
   * @param lag why orders pass here although no standby is in step
   */
  @Immutable
  public record State(
      Optional<StateStatus> held,
      boolean holder,
      Optional<StateStamp> offer,
      String failure,
      Optional<StateStamp> failedPull,
      ImmutableSet<NodeId> inStep,
      Optional<String> lag) {
    public State {
      failure = Sentence.cut(failure);
      lag = lag.filter(text -> !text.isEmpty()).map(Sentence::cut);
    }

    public StateStatus.Copier copier() {
      return held.map(StateStatus::copier).orElse(StateStatus.Copier.IDLE);
    }

    /** The snapshot that this node has of the newest state. */
    public Optional<StateStamp> newest() {
      return held.stream()
          .flatMap(StateStatus::stamps)
          .max(Comparator.comparing(StateStamp::begunAt));
    }
  }

  /** A switchover that was given up, by the id of its request. */
  @Immutable
  public record Aborted(String requestId, String sentence) {
    public Aborted {
      sentence = Sentence.cut(sentence);
    }
  }

  /** Whether it is unlikely to run until an operator acts. */
  public boolean stuck() {
    return condition == Condition.NEEDS_OPERATOR || condition == Condition.FAILED;
  }

  /** Whether it runs without what its owner has stopped. Its health says nothing then. */
  public boolean runsInPart() {
    return condition == Condition.RUNNING && !stopped.isEmpty();
  }

  /** Whether it runs, and its health URL, if any, agrees. */
  public boolean healthy() {
    return condition == Condition.RUNNING
        && !(runsInPart() && status.crashing())
        && (status.health() == EngineStatus.Health.HEALTHY
            || status.health() == EngineStatus.Health.UNCHECKED);
  }
}
