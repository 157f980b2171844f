package io.understudy.node.metrics;

import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.records.EngineView;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.ProjectComparison;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.status.GatewayView;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/**
 * The engines and the owner's projects on this node, read at each scrape. A gateway without them
 * has no series.
 */
final class EngineMeters {
  private final NodeControl control;

  private EngineMeters(NodeControl control) {
    this.control = control;
  }

  static void register(Meters meters, NodeControl control, InstantSource clock) {
    EngineMeters engines = new EngineMeters(control);
    meters.gauges(MeterName.ENGINE_CONDITION, engines.each(EngineMeters::conditions));
    meters.gauges(MeterName.ENGINE_HEALTHY, engines.of(view -> view.engine().healthy() ? 1 : 0));
    meters.gauges(MeterName.ENGINE_MESSAGE, engines.each(EngineMeters::message));
    meters.counters(MeterName.ENGINE_RESTARTS, engines.of(view -> view.engine().restarts()));
    meters.gauges(
        MeterName.ENGINE_SERVICE_FAILING,
        engines.of(view -> view.engine().status().failingService().isPresent() ? 1 : 0));
    meters.gauges(
        MeterName.ENGINE_UNHEALTHY_SERVICES,
        engines.of(view -> view.engine().status().checks().unhealthy().size()));
    meters.gauges(
        MeterName.ENGINE_STOPPED_SERVICES, engines.of(view -> view.engine().stopped().size()));
    meters.gauges(
        MeterName.ENGINE_DEPLOYING,
        engines.of(view -> view.engine().intent() == EngineRecord.Intent.DEPLOYMENT ? 1 : 0));
    meters.gauges(
        MeterName.ENGINE_IMAGES,
        engines.each((view, points) ->
            points.add(1, gateway(view), view.engine().status().images().orElse(""))));
    meters.gauges(MeterName.PROJECT_DIFFERS, engines::differences);
    meters.gauges(
        MeterName.ENGINE_UNANSWERED_PLACES,
        engines.of(view ->
            GatewayView.of(control.status(), view.cell().gateway())
                .places(EngineStatus::newPlaces)
                .size()));
    meters.gauges(
        MeterName.ENGINE_COPY_AGE,
        engines.each((view, points) ->
            view.copiedAt()
                .map(at ->
                    view.follows()
                        ? 0
                        : Math.max(0, Duration.between(at, clock.instant()).toMillis()) / 1e3)
                .ifPresent(age -> points.add(age, gateway(view)))));
    meters.gauges(MeterName.ENGINE_COPY_BEHIND, engines.of(view -> view.copyBehind() ? 1 : 0));
    meters.gauges(MeterName.ENGINE_IN_STEP, engines.ofState(state -> state.inStep().size()));
    meters.gauges(
        MeterName.ENGINE_LONGEST_PAUSE,
        engines.ofState(state -> state.copier().longestPauseMillis() / 1e3));
    meters.gauges(
        MeterName.ENGINE_PAUSED, engines.ofState(state -> state.copier().pausedPerMille() / 1e3));
  }

  private Consumer<Meters.Points> ofState(ToDoubleFunction<EngineRecord.State> value) {
    return each((view, points) ->
        view.engine()
            .state()
            .ifPresent(state -> points.add(value.applyAsDouble(state), gateway(view))));
  }

  private Consumer<Meters.Points> of(ToDoubleFunction<EngineView> value) {
    return each((view, points) -> points.add(value.applyAsDouble(view), gateway(view)));
  }

  private Consumer<Meters.Points> each(BiConsumer<EngineView, Meters.Points> add) {
    return points ->
        control.status().self().cells().stream()
            .flatMap(cell -> EngineView.of(cell).stream())
            .forEach(view -> add.accept(view, points));
  }

  /** Absent once the other node is lost, so that the takeover's alert finds the last value. */
  private void differences(Meters.Points points) {
    NodeStatus status = control.status();
    for (CellRecord cell : status.self().cells()) {
      status.cluster().stream()
          .flatMap(all -> ProjectComparison.of(cell.gateway(), status.self(), all.nodes().values()))
          .mapToInt(comparison -> comparison.differs() ? 1 : 0)
          .max()
          .ifPresent(differs -> points.add(differs, cell.gateway().value()));
    }
  }

  private static void conditions(EngineView view, Meters.Points points) {
    for (EngineRecord.Condition condition : EngineRecord.Condition.values()) {
      points.add(
          view.engine().condition() == condition ? 1 : 0, gateway(view), Meters.label(condition));
    }
  }

  private static void message(EngineView view, Meters.Points points) {
    if (view.trouble().isPresent()) {
      points.add(1, gateway(view), NodeMetrics.BREAKS.collapseFrom(view.engine().sentence(), ' '));
    }
  }

  private static String gateway(EngineView view) {
    return view.cell().gateway().value();
  }
}
