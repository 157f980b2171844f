package io.understudy.node.status;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.drill.Drill;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineStatus.Health;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.loop.NodeStatus;
import io.understudy.v1.HealthVerdict;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges one gateway: whether orders pass and why, how urgent that is, and what to do. Pure. */
final class GatewayVerdict {
  private GatewayVerdict() {}

  /**
   * The verdict.
   *
   * @param attention everything that an operator should know about the cluster
   */
  static HealthVerdict of(GatewayView view, NodeStatus status, ImmutableList<Attention> attention) {
    OrderFlow flow = OrderFlow.of(view, status);
    ImmutableList<Attention> relevant =
        attention.stream()
            .filter(each -> each.concerns(view.gateway()))
            .collect(ImmutableList.toImmutableList());
    ImmutableList<Level> levels =
        relevant.stream()
            .map(Attention::level)
            .filter(level -> level != Level.INFO)
            .collect(ImmutableList.toImmutableList());
    Optional<Drill> drill = view.records().flatMap(records -> records.drill().value().underWay());
    Level level =
        Stream.concat(levels.stream(), drill.map(_ -> Level.INFO).stream())
            .reduce(flow.level(), Level::or);
    return HealthVerdict.newBuilder()
        .setLevel(level.message())
        .setSentence(
            sentence(flow, levels.size(), view)
                + drill.map(each -> " (%s drill)".formatted(each.plan().kind().word())).orElse("")
                + (flow.because().isEmpty() && isUnused(view) ? ". No program is connected" : ""))
        .setDegraded(degraded(view, status))
        .addAllAdvice(
            relevant.stream().filter(each -> !each.shared()).map(Attention::message).toList())
        .build();
  }

  private static boolean isUnused(GatewayView view) {
    return view.cells().values().stream()
        .filter(OrderFlow::serves)
        .flatMap(cell -> cell.relay().use().stream())
        .anyMatch(use -> use.connections() == 0);
  }

  /** A failing health check may be that of a side service, if anything shows that others trade. */
  private static boolean failsUnused(GatewayView view) {
    return isUnused(view)
        && view.cells().values().stream()
            .filter(OrderFlow::serves)
            .flatMap(cell -> cell.engine().stream())
            .map(EngineRecord::status)
            .anyMatch(engine ->
                !engine.checks().unhealthy().isEmpty() && engine.health() != Health.HEALTHY);
  }

  /** The documented meaning of exit status 3 of {@code understudy status}; scripts rely on it. */
  private static boolean degraded(GatewayView view, NodeStatus status) {
    return !status.connected()
        || view.cells().values().stream().filter(OrderFlow::serves).count() != 1
        || view.cells().values().stream().anyMatch(CellRecord::refusesOrders)
        || view.cells().values().stream().anyMatch(CellRecord::admitsNobody)
        || windowOpen(view)
        || view.cells().values().stream().anyMatch(GatewayAttention::doesNotStart)
        || EngineAttention.trouble(view).isPresent()
        || failsUnused(view)
        || EngineAttention.standbyCannotCopy(view);
  }

  private static boolean windowOpen(GatewayView view) {
    return view.cells().values().stream()
        .anyMatch(cell -> cell.recorded().openWindow().isPresent());
  }

  private static String sentence(OrderFlow flow, int warnings, GatewayView view) {
    Optional<String> engineTrouble = EngineAttention.trouble(view);
    if (flow.level() == Level.WELL && engineTrouble.isPresent()) {
      return flow.orders() + ", but the engine " + engineTrouble.orElseThrow();
    }
    if (flow.level() == Level.WELL && failsUnused(view)) {
      return flow.orders() + ", but a health check of the engine fails";
    }
    if (flow.level() == Level.WELL && windowOpen(view)) {
      return flow.orders() + ", but a window of IB Gateway may hold them up";
    }
    if (flow.level() == Level.WELL && warnings > 0) {
      return flow.orders() + ", with " + (warnings == 1 ? "1 warning" : warnings + " warnings");
    }
    return flow.because().isEmpty() ? flow.orders() : flow.orders() + ": " + flow.because();
  }
}
