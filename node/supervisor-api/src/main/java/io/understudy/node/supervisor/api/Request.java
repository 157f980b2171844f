package io.understudy.node.supervisor.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A request to a supervisor. None names a program, a file or a container to run: a client can only
 * ask for what the bundle declares, or for less of it.
 */
public sealed interface Request {
  /** The requests without arguments. */
  enum Verb implements Request {
    /** Answered with a {@link RunStatus}. It also restarts an engine's services that have ended. */
    STATUS("look"),
    /** The digests of the owner's project. */
    PROJECT("project"),
    /** Ends what the owner had started before the first login. From then on it is the node's. */
    ADOPT("adopt"),
    /** The deployment of this connection has done all of its work. */
    DEPLOYED("deployed"),
    /**
     * For an engine: SERVICE=DIGEST or SERVICE=missing for as many images as fit, missing first.
     */
    IMAGES("images"),
    /**
     * For an engine: the new places that it can write to, and that have no answer. If there are
     * none, a warning has those of which 0.4.0 has warned.
     */
    UNDECLARED("undeclared"),
    /** For an engine: the jobs that were due before this start, and will not run. */
    SKIPPED_JOBS("skipped"),
    /** For an engine: stops its timers. The answer is {@code BUSY} while a job runs. */
    FINISH_JOBS("finish"),
    /** For an engine: starts again what its owner has stopped. */
    RESUME("resume"),
    /** For a gateway: whether a start could succeed, and each ADDRESS:PORT that it would take. */
    READY("ready"),
    /** For a gateway: the command that shows its tool's log. */
    LOG("log"),
    /** For a gateway: logs it out for a deployment, and reports that as its owner's restart. */
    REPLACE("replace");

    final String word;

    Verb(String word) {
      this.word = word;
    }
  }

  /** Answered once the start has begun. The run lasts no longer than this connection. */
  record Start(long epoch, boolean clean) implements Request {}

  /**
   * Answered once the end was observed.
   *
   * @param grace until a gateway is killed; empty for that of a fence
   */
  record Stop(Optional<Duration> grace) implements Request {}

  /**
   * A gateway may run for so long from now on, also while it logs out. Any connection renews it.
   */
  record Hold(Duration time) implements Request {}

  /** Whether Docker may start containers for their owner. It lapses with this connection. */
  record Lead(boolean leads) implements Request {}

  /** An engine's next start leaves out these services, which its owner has stopped at that time. */
  record Leave(Instant at, List<String> services) implements Request {}

  /** How far some node has run an engine's timers. The answer is the newest such time. */
  record JobsRan(Instant until) implements Request {}

  /**
   * A deployment changes the project, until {@link Verb#DEPLOYED} or the end of this connection.
   *
   * @param mayStop the services that it may stop without replacing their containers
   */
  record Deploy(List<String> mayStop) implements Request {}

  /** Whether the supervisor of a gateway, or else that of an engine, takes this request. */
  default boolean isTakenBy(boolean gateway) {
    return switch (this) {
      case Verb.STATUS, Verb.PROJECT, Verb.ADOPT, Verb.DEPLOYED -> true;
      case Start _, Lead _, Deploy _ -> true;
      case Stop stop -> gateway || stop.grace().isEmpty();
      case Verb.READY, Verb.LOG, Verb.REPLACE -> gateway;
      case Hold _ -> gateway;
      case Verb.IMAGES, Verb.UNDECLARED, Verb.SKIPPED_JOBS, Verb.FINISH_JOBS, Verb.RESUME ->
          !gateway;
      case Leave _, JobsRan _ -> !gateway;
    };
  }
}
