package io.understudy.node.loop;

import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import java.util.List;
import java.util.Optional;

/** On which node the owner's own `docker compose up` may start containers. Pure. */
final class OwnersProject {
  private OwnersProject() {}

  /** On the leader, and after a `down` on the node where `up` ends it. */
  static boolean mayStart(NodeStatus status, GatewayId gateway) {
    Optional<CellRecord> own = status.self().cell(gateway);
    Optional<GatewayRecords> records = status.records(gateway);
    if (own.isEmpty() || records.isEmpty()) {
      return false;
    }
    Phase phase = own.get().phase();
    if (phase.mayAct() || phase == Phase.NEEDS_OPERATOR) {
      return true;
    }
    boolean elected =
        status.connected()
            && records.get().election().elected().equals(Optional.of(status.self().node()));
    return (elected || phase == Phase.CEDING)
        && takenDown(records.get().directives().value(), own.get());
  }

  private static boolean takenDown(Directives recorded, CellRecord cell) {
    List<Prohibition> held =
        cell.held().stream().filter(each -> each.kind() == Prohibition.Kind.LOGOUT).toList();
    return (recorded.loggedOut() ? recorded.takenDown() : !held.isEmpty())
        && held.stream().allMatch(each -> each.operator().equals(Directives.COMPOSE_DOWN));
  }
}
