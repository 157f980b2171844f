package io.understudy.node.metrics;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.RequestCount;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The requests for IBKR's Web API, from a gateway's first request on. */
final class RequestMeters {
  private RequestMeters() {}

  static void register(Meters meters, Supplier<ImmutableList<RequestCount>> requests) {
    register(meters, MeterName.IBKR_REQUESTS, requests, count -> (double) count.requests());
    register(meters, MeterName.IBKR_WAIT, requests, count -> count.waited().toMillis() / 1000.0);
  }

  private static void register(
      Meters meters,
      MeterName name,
      Supplier<ImmutableList<RequestCount>> requests,
      ToDoubleFunction<RequestCount> value) {
    meters.counters(
        name,
        points -> {
          for (RequestCount count : requests.get()) {
            points.add(
                value.applyAsDouble(count),
                count.gateway().value(),
                count.kind(),
                Meters.label(count.outcome()));
          }
        });
  }
}
