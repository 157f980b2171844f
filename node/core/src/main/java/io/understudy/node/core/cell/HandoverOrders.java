package io.understudy.node.core.cell;

import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.MonotonicTime;
import java.time.Duration;
import java.util.Optional;

/**
 * What this cell's last planned handover has done about the orders in the relay.
 *
 * @param request the id of the switchover; empty for a stop of the daemon
 * @param waited for backlogs, without the present wait
 * @param cutOff the orders and cancellations that it has cut off
 */
@Immutable
@RecordBuilder
public record HandoverOrders(String request, Duration waited, Optional<Wait> waiting, int cutOff)
    implements HandoverOrdersBuilder.With {
  /** For all waits of one switchover. Its directive lasts that much longer. */
  public static final Duration BACKLOG_MAX = Duration.ofMinutes(1);

  /** The relay was asked to report when its backlog has passed. */
  @Immutable
  public record Wait(EffectId effect, MonotonicTime since) {}

  public static HandoverOrders of(String request) {
    return new HandoverOrders(request, Duration.ZERO, Optional.empty(), 0);
  }
}
