package io.understudy.node.driver.rest;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.RequestCount;
import io.understudy.node.core.gateway.RequestCount.Outcome;
import io.understudy.node.core.model.GatewayId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** Counts requests for the metrics. Any thread. */
final class RequestTally {
  private record Key(GatewayId gateway, String kind, Outcome outcome) {}

  private final Map<Key, RequestCount> counts = new LinkedHashMap<>();

  synchronized void add(GatewayId gateway, RequestKind kind, Outcome outcome, Duration waited) {
    Key key = new Key(gateway, kind.label(), outcome);
    if (!counts.containsKey(key)) {
      begin(gateway);
    }
    counts.computeIfPresent(
        key,
        (_, sum) ->
            new RequestCount(
                gateway, sum.kind(), outcome, sum.requests() + 1, sum.waited().plus(waited)));
  }

  synchronized ImmutableList<RequestCount> counts() {
    return ImmutableList.copyOf(counts.values());
  }

  /** Every series begins at zero, so that a rate shows its first request. */
  private void begin(GatewayId gateway) {
    for (RequestKind kind : RequestKind.values()) {
      for (Outcome outcome : Outcome.values()) {
        counts.put(
            new Key(gateway, kind.label(), outcome),
            new RequestCount(gateway, kind.label(), outcome, 0, Duration.ZERO));
      }
    }
  }
}
