package io.understudy.node.supervisor.core;

import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.model.DockerEvent;
import io.understudy.node.supervisor.model.Plan;
import java.util.Optional;

/** What the decider learns. */
public sealed interface Observation {
  /** Only time has passed. */
  record Woken() implements Observation {}

  /** The supervisor that has written that record has ended, and this process takes over. */
  record Released(RunRecord record) implements Observation {}

  /**
   * A connection has at most one request without an answer.
   *
   * @param installation empty for a request that must not wait for a disk
   */
  record Requested(long connection, Request request, Optional<Installation> installation)
      implements Observation {}

  record Disconnected(long connection) implements Observation {}

  /** Follows each {@link Effect.Save} before any other observation. */
  record Saved(boolean succeeded) implements Observation {}

  /** Each task ends in one of these, at the latest after its limit, and also if it is cancelled. */
  record Finished(long task, Result result) implements Observation {}

  /** An event about a container of any compose project. */
  record EventSeen(DockerEvent event) implements Observation {}

  /** A number that tells one unbroken connection to Docker's events from all others. */
  record StreamChanged(long stream) implements Observation {
    public static final long NONE = 0;
  }

  /** The owner's files have changed, and now give that plan. */
  record FilesResolved(Plan plan) implements Observation {}
}
