package io.understudy.node.core.cell;

import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.MonotonicTime;
import java.util.Optional;

/**
 * The reads of the account, and the writes of its high-water marks.
 *
 * @param read the read in flight
 * @param nextAt when the next one is due
 * @param ordersAwaited whether the last read lacked the orders, so that another one was due soon
 * @param silent whether the last read of this session found that requests for lists get no answer
 * @param write the write of the high-water marks in flight
 * @param writeNotBefore when they may be written again, whatever became of the last write
 */
@Immutable
@RecordBuilder
public record AccountPoll(
    Optional<EffectId> read,
    MonotonicTime nextAt,
    boolean ordersAwaited,
    boolean silent,
    Optional<EffectId> write,
    MonotonicTime writeNotBefore)
    implements AccountPollBuilder.With {
  static AccountPoll from(MonotonicTime nextAt) {
    return new AccountPoll(Optional.empty(), nextAt, false, false, Optional.empty(), nextAt);
  }

  public AccountPoll reading(EffectId effect) {
    return withRead(Optional.of(effect));
  }

  public AccountPoll polled(MonotonicTime next, boolean awaited) {
    return with().read(Optional.empty()).nextAt(next).ordersAwaited(awaited).build();
  }

  public AccountPoll writing(Optional<EffectId> update, MonotonicTime notBefore) {
    return with().write(update).writeNotBefore(notBefore).build();
  }
}
