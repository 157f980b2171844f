package io.understudy.node.spi;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.holdings.Position;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The contents of a file, or the answer to a query.
 *
 * @param format in words
 * @param openOrders how many the engine expects; empty if the source does not say
 * @param writtenAt empty if the source cannot know
 * @param lastExecution empty if the source does not say
 * @param remarks for the author of the file or query, which is usable
 */
public record PositionsReading(
    String format,
    ImmutableList<Position> positions,
    OptionalInt openOrders,
    Optional<Instant> writtenAt,
    Optional<String> lastExecution,
    ImmutableList<String> remarks) {
  public PositionSource.Expected expected() {
    return new PositionSource.Expected(positions, openOrders, writtenAt, lastExecution);
  }
}
