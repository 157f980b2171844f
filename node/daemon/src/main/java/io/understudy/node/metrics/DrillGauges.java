package io.understudy.node.metrics;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.drill.Drill;
import io.understudy.node.core.drill.DrillStage;
import io.understudy.node.core.drill.DrillVerdict;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.loop.NodeStatus;
import java.util.Optional;
import java.util.function.Function;

/** The last recorded drill of each gateway. Read at each scrape. */
final class DrillGauges {
  private final ImmutableList<GatewayId> gateways;
  private final Meters meters;
  private final NodeControl control;

  DrillGauges(ImmutableList<GatewayId> gateways, Meters meters, NodeControl control) {
    this.gateways = gateways;
    this.meters = meters;
    this.control = control;
  }

  void register() {
    gauge(
        MeterName.DRILL_UNDER_WAY,
        records -> Optional.of(records.drill().value().underWay().isPresent() ? 1.0 : 0.0));
    gauge(
        MeterName.DRILL_NONE_SINCE,
        records -> records.undrilledSince().map(at -> at.toEpochMilli() / 1e3));
    ended(MeterName.DRILL_LAST, drill -> drill.endedAt().map(at -> at.toEpochMilli() / 1e3));
    ended(
        MeterName.DRILL_LAST_PASSED,
        drill -> Optional.of(drill.stage() == DrillStage.PASSED ? 1.0 : 0.0));
    ended(
        MeterName.DRILL_LAST_RECOVERY,
        drill -> DrillVerdict.recovery(drill).map(took -> took.toMillis() / 1e3));
  }

  private void ended(MeterName name, Function<Drill, Optional<Double>> value) {
    gauge(
        name,
        records ->
            records.drill().value().drill().filter(drill -> drill.stage().ended()).flatMap(value));
  }

  private void gauge(MeterName name, Function<GatewayRecords, Optional<Double>> value) {
    meters.gauges(
        name,
        points -> {
          NodeStatus status = control.status();
          for (GatewayId gateway : gateways) {
            status
                .records(gateway)
                .flatMap(value)
                .ifPresent(number -> points.add(number, gateway.value()));
          }
        });
  }
}
