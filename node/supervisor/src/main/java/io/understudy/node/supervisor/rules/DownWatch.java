package io.understudy.node.supervisor.rules;

import io.understudy.node.supervisor.api.OwnerAction;
import java.time.Duration;
import java.util.Optional;

/**
 * Recognises the owner's {@code down} of a project that the node has started.
 *
 * @param seen containers have existed since the last start
 * @param idle none of them ran when they were last seen
 * @param gone since when they are gone, until that becomes a {@code down}
 */
public record DownWatch(
    boolean seen, boolean idle, Optional<Gone> gone, Optional<OwnerAction> down) {
  public static final DownWatch NEW =
      new DownWatch(false, false, Optional.empty(), Optional.empty());

  /** A moment of the monotonic clock, and the answer that follows if the project stays away. */
  public record Gone(Duration since, OwnerAction down) {}

  /** Takes in a listing that has containers of the project. */
  public static DownWatch present(boolean anyRuns) {
    return new DownWatch(true, !anyRuns, Optional.empty(), Optional.empty());
  }

  /** What a command of the owner's leaves is not the work of a prune. */
  public DownWatch ownerWorks() {
    return new DownWatch(seen, false, gone, down);
  }

  /** Something is left that {@code down} would have removed. */
  public DownWatch notGone() {
    return new DownWatch(seen, idle, Optional.empty(), down);
  }

  /** The daemon has asked for a start, so it has dealt with the last {@code down}. */
  public DownWatch starting() {
    return new DownWatch(seen, idle, gone, Optional.empty());
  }

  /**
   * Takes in that containers and networks are gone.
   *
   * @param deliberate neither a boot, a shutdown nor a prune explains it
   */
  public DownWatch vanished(Gone now, boolean deliberate) {
    Gone first = gone.orElse(now);
    if (!deliberate) {
      return new DownWatch(false, idle, Optional.empty(), down);
    }
    return now.since.minus(first.since).compareTo(OwnerRules.GONE_MIN) >= 0
        ? new DownWatch(false, idle, Optional.empty(), Optional.of(first.down))
        : new DownWatch(seen, idle, Optional.of(first), down);
  }
}
