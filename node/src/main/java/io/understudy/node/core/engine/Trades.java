package io.understudy.node.core.engine;

import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Sentence;
import java.time.Instant;
import java.util.Optional;

/**
 * What IBKR listed at one moment.
 *
 * @param openOrders their ids, at most {@link KnownTrades#ORDERS_MAX}
 * @param ordersBlank the list had no order at all, which alone proves nothing
 * @param lastExecution by IBKR's clock
 * @param executionsBlank the same for executions
 * @param positions a digest of them, if they were read
 * @param doubt why anything else may be missing; empty if nothing is
 */
@Immutable
public record Trades(
    ImmutableSet<String> openOrders,
    boolean ordersBlank,
    Optional<Instant> lastExecution,
    boolean executionsBlank,
    Optional<Long> positions,
    String doubt) {
  public Trades {
    doubt = Sentence.cut(doubt);
  }

  public static Trades unknown(String why) {
    return new Trades(ImmutableSet.of(), false, Optional.empty(), false, Optional.empty(), why);
  }
}
