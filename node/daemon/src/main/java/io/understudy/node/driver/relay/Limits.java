package io.understudy.node.driver.relay;

import java.time.Duration;

/**
 * The limits of a relay.
 *
 * @param connectionsMax clients at once that have sent something; further ones are reset, or wait
 *     in the {@link PlaceQueue}
 * @param checkInterval how often the gate is checked while the guard names no end of the lease
 * @param halfClosedMax how long one side may continue to send after the other has finished
 * @param firstByteMax how long a client may send nothing after it has connected, and how long it
 *     waits for a place
 * @param waitingMax clients at once that have sent nothing yet; as many may wait for a place
 */
record Limits(
    int connectionsMax,
    Duration checkInterval,
    Duration halfClosedMax,
    Duration firstByteMax,
    int waitingMax) {
  private static final int WAITING_MIN = 256;

  Limits(
      int connectionsMax, Duration checkInterval, Duration halfClosedMax, Duration firstByteMax) {
    // After a takeover, all clients may connect in the same moment.
    this(
        connectionsMax,
        checkInterval,
        halfClosedMax,
        firstByteMax,
        Math.max(WAITING_MIN, connectionsMax));
  }

  static Limits of(int connectionsMax) {
    return new Limits(
        connectionsMax, Duration.ofMillis(20), Duration.ofSeconds(30), Duration.ofSeconds(10));
  }
}
