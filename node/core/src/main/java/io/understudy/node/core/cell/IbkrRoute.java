package io.understudy.node.core.cell;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.model.MonotonicTime;

/**
 * What this node's probes say of its way to IBKR. It outlasts phases and programs.
 *
 * @param since the first probe in a row that found this
 * @param foundAt the last one
 * @param askedAt when IBKR was last probed, with or without a finding
 */
@Immutable
public record IbkrRoute(
    Reachability reach, MonotonicTime since, MonotonicTime foundAt, MonotonicTime askedAt) {
  static IbkrRoute unknown(MonotonicTime now) {
    return new IbkrRoute(Reachability.UNKNOWN, now, now, now);
  }

  public IbkrRoute found(Reachability next, MonotonicTime at) {
    return new IbkrRoute(next, next == reach ? since : at, at, askedAt);
  }

  public IbkrRoute asked(MonotonicTime at) {
    return new IbkrRoute(reach, since, foundAt, at);
  }
}
