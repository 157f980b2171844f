package io.understudy.node.supervisor.rules;

import io.understudy.node.supervisor.model.Container;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Docker's event {@code stop}. Docker reports one for a request, and none for a crash. But it also
 * stops a container to restart or replace it, and all of them when it shuts down. So the event is
 * only a suspicion, until a later listing confirms it.
 *
 * @param stream the connection that reported it
 * @param firstProbe the number of the first probe that began after it
 */
public record StopEvent(
    String service, String container, Instant at, long stream, long firstProbe) {
  /** Longer than any usual {@code stop_grace_period}. */
  public static final Duration GRACE_MAX = Duration.ofMinutes(2);

  public enum Verdict {
    /** The owner wants the service to stay stopped. */
    STOP,
    /** Somebody has tried to start it again, or to replace it, whether or not that has worked. */
    RESTART,
    /** Docker or the host was shutting down, or may have been. */
    SHUTDOWN
  }

  /**
   * Docker answers nothing during its shutdown, so a listing and an unbroken stream prove that it
   * was none.
   *
   * @param streamNow the connection that was open after the listing
   * @param settled the host neither boots nor shuts down
   */
  public Verdict judge(List<Container> listing, long streamNow, boolean settled) {
    if (stream != streamNow || !settled) {
      return Verdict.SHUTDOWN;
    }
    Instant runSince =
        listing.stream()
            .filter(each -> each.id().equals(container))
            .map(each -> each.times().started())
            .findAny()
            .orElse(Instant.MIN);
    return listing.stream()
            .filter(each -> each.isOf(service))
            .anyMatch(each -> isSuccessor(each, runSince))
        ? Verdict.RESTART
        : Verdict.STOP;
  }

  /**
   * A start that fails has no event. Compose makes a replacement just before it stops the former
   * container. One that was made after the stop, or before that one's start, shows nothing.
   */
  private boolean isSuccessor(Container other, Instant runSince) {
    Instant created = other.times().created();
    boolean replaces =
        other.isNew()
            && !created.isAfter(at)
            && created.isAfter(at.minus(GRACE_MAX))
            && created.isAfter(runSince);
    return replaces || other.wasStartedAfter(at);
  }
}
