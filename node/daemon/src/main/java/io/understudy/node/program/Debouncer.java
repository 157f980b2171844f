package io.understudy.node.program;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Confirms a condition only after it has held without a break for a while. One thread. */
public final class Debouncer {
  private final Duration length;
  private @Nullable Countdown since;

  public Debouncer(Duration length) {
    this.length = length;
  }

  /** Takes the newest observation. Returns true when the condition has held for long enough. */
  public boolean is(boolean seen) {
    if (!seen) {
      since = null;
      return false;
    }
    if (since == null) {
      since = Countdown.of(length);
    }
    return since.isOver();
  }

  /** Begins again, as if the condition had not held. */
  public void reset() {
    since = null;
  }
}
