package io.understudy.node.api;

import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.UsedIds;
import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.status.GatewayView;
import java.time.Instant;
import java.util.Optional;

/** Whether a command that was carried out earlier is still in effect. Pure. */
final class Present {
  private Present() {}

  /** Says so if a halt, logout or pause has ended, or is in force again after its end. */
  static Optional<String> lapsed(Command command, NodeStatus status) {
    Command.Meta meta = command.meta();
    Directives now = GatewayView.of(status, meta.gateway()).directives();
    if (command.ends().isPresent()) {
      return command
          .ends()
          .filter(now::forbids)
          .map(kind ->
              "This %s is no longer in effect, because a later %s of %s is in force: see the status"
                  .formatted(kind.opposite(), kind.command(), meta.gateway()));
    }
    return command
        .forbids()
        .filter(
            kind -> now.inForce(kind).noneMatch(one -> one.requestId().equals(meta.requestId())))
        .filter(kind -> now.records(kind, meta.requestId()) || !held(command, status))
        .map(kind ->
            "%s. This %s is no longer in effect, and a request id acts only once: %s"
                .formatted(
                    UsedIds.present(meta.gateway(), kind, now), kind.command(), UsedIds.ADVICE));
  }

  /** Whether this node holds the prohibition, and has not seen it in coordination yet. */
  static boolean held(Command command, NodeStatus status) {
    return status.self().cell(command.meta().gateway()).flatMap(cell -> cell.compliance()).stream()
        .flatMap(said -> said.held().stream())
        .anyMatch(one -> one.requestId().equals(command.meta().requestId()));
  }

  /**
   * Whether the status lacks no command from before {@code since}. A node that is cut off notices
   * that only after a while, so one that does not lead must have heard from ZooKeeper since.
   */
  static boolean known(Command command, NodeStatus status, Instant since) {
    GatewayView view = GatewayView.of(status, command.meta().gateway());
    boolean serves =
        view.cell(status.self().node())
            .filter(own -> own.cell().phase() == Phase.SERVING)
            .isPresent();
    boolean elected = view.elected().equals(Optional.of(status.self().node()));
    boolean readSince =
        status
            .cluster()
            .map(all -> all.nodes().get(status.self().node()))
            .filter(own -> own.at().isAfter(since))
            .isPresent();
    // A calm node does not write its record, but each renewal confirms what it has read.
    readSince |= status.at().minus(status.clusterAge()).isAfter(since);
    return serves || (status.connected() && (elected || readSince));
  }

  static String unknown(NodeStatus status) {
    return "Node %s cannot read ZooKeeper, so this request may no longer be in effect: %s"
        .formatted(status.self().node(), UsedIds.ADVICE);
  }
}
