package io.understudy.node.spi;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A source of expected positions that a node can also try regularly, and an operator by hand. */
public interface WatchedSource extends PositionSource {
  /** How far the clock of a database or a file server may be ahead. */
  Duration AHEAD_MAX = Duration.ofMinutes(1);

  /** Checks every row, and returns those that {@code rows} has kept. */
  PositionsReading read(ExpectedRows rows) throws DriverException;

  /** A text that is cheap to get and changes when the source does; empty if there is none. */
  Optional<String> stamp();

  @Override
  default Expected expected() throws DriverException {
    return read(ExpectedRows.all()).expected();
  }

  /** Books from the future would count as the newest, and no fill would ever be after them. */
  static boolean plausible(Instant writtenAt, Instant now) {
    return !writtenAt.isBefore(Instant.EPOCH) && !writtenAt.isAfter(now.plus(AHEAD_MAX));
  }
}
