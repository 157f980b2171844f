package io.understudy.node.status;

import com.google.common.collect.ImmutableSortedMap;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.records.EngineView;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.ProjectComparison;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.status.GatewayView.LocatedCell;
import java.util.Optional;
import java.util.stream.Stream;

/** What an operator should do about a gateway's engine. Pure. */
final class EngineAttention {
  private EngineAttention() {}

  static Stream<Attention> of(GatewayView view) {
    return Stream.concat(
        ofEachNode(view), Stream.concat(unhealthy(view), unanswered(view).stream()));
  }

  static Optional<Attention> stopped(GatewayView view, GatewayCommands commands) {
    return view.leading()
        .flatMap(leading ->
            leading
                .cell()
                .engine()
                .map(EngineRecord::stopped)
                .filter(names -> !names.isEmpty())
                .map(names ->
                    "the engine's owner has stopped %s, and no node starts that: start it on node %s, or run %s"
                        .formatted(
                            String.join(", ", names),
                            leading.node(),
                            commands.command("engine start")))
                .map(sentence -> warning(leading, sentence).named("EngineStopped")));
  }

  /** Each node is compared with the leader, because its version is the one that trades. */
  static Stream<Attention> differences(GatewayView view, NodeStatus status) {
    ImmutableSortedMap<NodeId, NodeRecord> nodes = GatewayView.nodes(status);
    NodeRecord first = view.leading().map(LocatedCell::node).map(nodes::get).orElse(status.self());
    return ProjectComparison.of(view.gateway(), first, nodes.values())
        .filter(ProjectComparison::differs)
        .map(each -> Attention.ofGateway(Level.WARNING, view.gateway().value(), each.sentence()))
        .map(attention -> attention.named("ProjectDiffers"));
  }

  private static Stream<Attention> ofEachNode(GatewayView view) {
    return view.located()
        .flatMap(located ->
            EngineView.of(located.cell()).stream()
                .flatMap(engine ->
                    Stream.concat(
                        trouble(located, engine).or(() -> service(located, engine)).stream(),
                        copy(view, located, engine).or(() -> lag(located, engine)).stream())));
  }

  /** Why the engine of the leader does not trade. */
  static Optional<String> trouble(GatewayView view) {
    return view.leading()
        .flatMap(leading -> EngineView.of(leading.cell()))
        .flatMap(EngineView::trouble);
  }

  /** Unlike a copy that is merely not there yet, a failing one rarely ends without an operator. */
  static boolean standbyCannotCopy(GatewayView view) {
    return view.located()
        .flatMap(located -> EngineView.of(located.cell()).stream())
        .anyMatch(engine ->
            engine.copyFailure().isPresent()
                && engine.cell().reason().is(ReasonCode.ENGINE_NOT_READY));
  }

  private static Optional<Attention> trouble(LocatedCell located, EngineView view) {
    boolean waits = view.engine().condition() == EngineRecord.Condition.NEEDS_OPERATOR;
    return view.trouble()
        .map(trouble ->
            Attention.ofGateway(
                    Level.CRITICAL,
                    located.cell().gateway().value(),
                    "the engine on node %s %s: %s"
                        .formatted(located.node(), trouble, view.engine().sentence()))
                .named(waits ? "EngineNeedsOperator" : "EngineDown"));
  }

  private static Optional<Attention> service(LocatedCell located, EngineView view) {
    return view.engine()
        .status()
        .failingService()
        .map(failing ->
            "a service of the engine on node %s is failing: %s".formatted(located.node(), failing))
        .map(sentence -> warning(located, sentence).named("EngineServiceFailing"));
  }

  /** No alert follows, because a side service may have failed its check for years. */
  private static Stream<Attention> unhealthy(GatewayView view) {
    return view.located()
        .flatMap(located ->
            located.cell().engine().stream()
                .map(engine -> engine.status().checks().unhealthy())
                .filter(services -> !services.isEmpty())
                .map(services ->
                    "the health check of %s fails on node %s, which restarts nothing; see `docker compose logs %s` there"
                        .formatted(
                            String.join(", ", services),
                            located.node(),
                            String.join(" ", services)))
                .map(sentence -> warning(located, sentence).withRunbookOf("EngineServiceFailing")));
  }

  private static Optional<Attention> unanswered(GatewayView view) {
    boolean alerts = !view.places(EngineStatus::newPlaces).isEmpty();
    return Optional.of(view.places(EngineStatus::unansweredPlaces))
        .filter(places -> !places.isEmpty())
        .map(EngineView::leftBehind)
        .map(sentence -> Attention.ofGateway(Level.WARNING, view.gateway().value(), sentence))
        .map(
            each -> alerts ? each.named("UnansweredPlace") : each.withRunbookOf("UnansweredPlace"));
  }

  private static Optional<Attention> lag(LocatedCell located, EngineView view) {
    return view.lag()
        .map(why ->
            "no standby is in step, so after a loss of node %s the engine would wait for an operator: %s"
                .formatted(located.node(), why))
        .map(sentence -> warning(located, sentence).named("EngineCopyBehind"));
  }

  /** A standby that is not ready because of it has that warning already. */
  private static Optional<Attention> copy(
      GatewayView gateway, LocatedCell located, EngineView view) {
    return view.copyFailure()
        .filter(failure ->
            gateway.located().noneMatch(each -> each.cell().reason().sentence().contains(failure)))
        .map(failure ->
            "copying the engine's state fails on node %s: %s".formatted(located.node(), failure))
        .map(sentence -> warning(located, sentence).named("EngineCopyBehind"));
  }

  private static Attention warning(LocatedCell located, String sentence) {
    return Attention.ofGateway(Level.WARNING, located.cell().gateway().value(), sentence);
  }
}
