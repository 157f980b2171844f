package io.understudy.node.metrics;

import com.google.common.base.Ascii;
import io.understudy.node.spi.RequestCounts;
import io.understudy.node.spi.RequestCounts.Count;
import java.util.function.ToDoubleFunction;

/** The requests for IBKR's Web API, from a gateway's first request on. */
final class RequestMeters {
  private RequestMeters() {}

  static void register(Meters meters, RequestCounts requests) {
    register(meters, MeterName.IBKR_REQUESTS, requests, count -> (double) count.requests());
    register(meters, MeterName.IBKR_WAIT, requests, count -> count.waited().toMillis() / 1000.0);
  }

  private static void register(
      Meters meters, MeterName name, RequestCounts requests, ToDoubleFunction<Count> value) {
    meters.counters(
        name,
        points -> {
          for (Count count : requests.counts()) {
            points.add(
                value.applyAsDouble(count),
                count.gateway().value(),
                count.kind(),
                Ascii.toLowerCase(count.outcome().name()));
          }
        });
  }
}
