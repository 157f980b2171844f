package io.understudy.node.metrics;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.loop.Takeover;
import io.understudy.node.loop.Takeover.Name;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** The histograms of takeovers, shared by all gateways of this node. Any thread. */
final class TakeoverMeters {
  private static final ImmutableSet<Name> STEPS =
      ImmutableSet.of(Name.DETECT, Name.CLAIM, Name.FENCE, Name.LOGIN, Name.VERIFY, Name.RECONCILE);

  private final EpochHistogram steps;
  private final EpochHistogram takeovers;
  private final EpochHistogram codeWaits;

  TakeoverMeters(Meters meters) {
    steps =
        meters.histogram(MeterName.TAKEOVER_PHASE, 0.1, 0.25, 0.5, 1, 2, 5, 10, 15, 30, 60, 120);
    takeovers = meters.histogram(MeterName.TAKEOVER, 1, 2, 5, 10, 15, 20, 30, 45, 60, 90, 120, 300);
    codeWaits = meters.histogram(MeterName.LOGIN_TOTP_WAIT, 1, 5, 10, 15, 20, 25, 30, 60);
  }

  void show(GatewayId gateway) {
    STEPS.forEach(step -> steps.show(gateway.value(), step.label()));
    takeovers.show(gateway.value(), "true");
    takeovers.show(gateway.value(), "false");
    codeWaits.show(gateway.value());
  }

  void add(Takeover takeover, Instant at) {
    String gateway = takeover.gateway().value();
    Duration sinceClaim = Duration.ZERO;
    for (Map.Entry<Name, Duration> step : takeover.spent().entrySet()) {
      if (STEPS.contains(step.getKey())) {
        steps.observe(step.getValue(), takeover.epoch(), at, gateway, step.getKey().label());
      }
      if (step.getKey() != Name.DETECT) {
        sinceClaim = sinceClaim.plus(step.getValue());
      }
    }
    boolean clean = takeover.cause() != Takeover.Cause.LOST;
    takeovers.observe(sinceClaim, takeover.epoch(), at, gateway, Boolean.toString(clean));
  }

  void addCodeWait(GatewayId gateway, Duration wait) {
    codeWaits.observe(wait, gateway.value());
  }
}
