package io.understudy.node.supervisor.agent;

import java.time.Duration;
import java.util.Optional;

/** One connection of the daemon. What it starts runs no longer than it lasts. */
public final class Session {
  private volatile Optional<Duration> hold = Optional.empty();

  /** The session ends if no request follows an answer within that time. */
  public Optional<Duration> hold() {
    return hold;
  }

  void hold(Optional<Duration> time) {
    hold = time;
  }
}
