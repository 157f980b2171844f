package io.understudy.node.spi;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.holdings.Position;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Where the trading engine says what it expects to hold (a file, a database). One lane; bounded by
 * its own timeout; read-only.
 */
public interface PositionSource extends AutoCloseable {
  Expected expected() throws DriverException;

  @Override
  default void close() {}

  /**
   * What the engine expects.
   *
   * @param positions by conid or by symbol
   * @param openOrders empty when the source does not say
   * @param writtenAt when the engine wrote its books, by its clock; empty if the source cannot know
   * @param lastExecution IBKR's id of the newest one that the books contain; empty if they do not
   *     say
   */
  record Expected(
      ImmutableList<Position> positions,
      OptionalInt openOrders,
      Optional<Instant> writtenAt,
      Optional<String> lastExecution) {
    public Expected(
        ImmutableList<Position> positions, OptionalInt openOrders, Optional<Instant> writtenAt) {
      this(positions, openOrders, writtenAt, Optional.empty());
    }

    public Expected(ImmutableList<Position> positions, OptionalInt openOrders) {
      this(positions, openOrders, Optional.empty());
    }
  }
}
