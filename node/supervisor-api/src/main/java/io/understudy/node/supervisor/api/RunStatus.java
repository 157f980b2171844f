package io.understudy.node.supervisor.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What an engine or a gateway is doing, whoever has started it.
 *
 * @param stopped empty before an engine's first start, when the daemon must go by its record
 */
public record RunStatus(
    Activity activity,
    Condition condition,
    String detail,
    Checks checks,
    Optional<Stopped> stopped,
    Optional<OwnerAction> byOwner)
    implements Answer {
  public enum Activity {
    STOPPED,
    STARTING,
    RUNNING,
    STOPPING,
    /** It was started, and has ended or could not begin. */
    FAILED,
    UNKNOWN
  }

  public enum Condition {
    NONE,
    /** A service of the engine is away. */
    FAILING,
    /** A service of the engine was restarted within the last minute. */
    RECOVERING,
    /** The gateway's container runs, and has no process that could be IB Gateway. */
    PREPARING,
    /** The gateway's tool has certainly submitted nothing. */
    NOT_STARTED
  }

  /**
   * The services and units of an engine that its owner has stopped.
   *
   * @param epoch that of the last start
   * @param at the last of these stops
   */
  public record Stopped(long epoch, Instant at, List<String> services) {}

  /** The running services of an engine, by the result of their health check in Compose. */
  public record Checks(List<String> healthy, List<String> starting, List<String> unhealthy) {
    public static final Checks NONE = new Checks(List.of(), List.of(), List.of());
  }

  public static RunStatus of(Activity activity) {
    return of(activity, "");
  }

  public static RunStatus of(Activity activity, String detail) {
    return of(activity, Condition.NONE, detail);
  }

  public static RunStatus of(Activity activity, Condition condition, String detail) {
    return new RunStatus(
        activity, condition, detail, Checks.NONE, Optional.empty(), Optional.empty());
  }

  /** The answer to {@link Request.Verb#STATUS}, which may be a refusal. */
  public static RunStatus from(Answer answer) {
    return answer instanceof Answer.Refusal refusal
        ? of(Activity.UNKNOWN, refusal.sentence())
        : (RunStatus) answer;
  }

  public RunStatus withChecks(Checks results) {
    return new RunStatus(activity, condition, detail, results, stopped, byOwner);
  }

  public RunStatus withStopped(Optional<Stopped> services) {
    return new RunStatus(activity, condition, detail, checks, services, byOwner);
  }

  public RunStatus withOwnerAction(Optional<OwnerAction> action) {
    return new RunStatus(activity, condition, detail, checks, stopped, action);
  }
}
