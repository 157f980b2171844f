package io.understudy.controller.verb.control;

import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.output.Remedies;
import io.understudy.v1.Cell;
import io.understudy.v1.Gateway;
import io.understudy.v1.Phase;
import java.util.Optional;

/**
 * A former leader that is not elected and may still trade, so that no standby replaces it by
 * itself.
 *
 * @param standby the cell that could be forced to take over
 * @param heardBy a standby that still hears it
 */
record SilentLeader(Gateway gateway, Cell standby, Optional<String> heardBy) {
  static Optional<SilentLeader> of(Gateway gateway) {
    Optional<Cell> hearing = saying(gateway, "HolderHeard");
    Optional<Cell> waiting = hearing.or(() -> saying(gateway, "HeldAlone"));
    Optional<Cell> elected =
        gateway.getCellsList().stream()
            .filter(cell -> cell.getNode().equals(gateway.getLeader()))
            .filter(cell -> cell.getPhase() == Phase.PHASE_STANDBY)
            .findFirst();
    return waiting
        .filter(_ -> gateway.hasCustody())
        .filter(_ -> !gateway.getCustody().getNode().equals(gateway.getLeader()))
        .map(cell -> new SilentLeader(gateway, elected.orElse(cell), hearing.map(Cell::getNode)));
  }

  private static Optional<Cell> saying(Gateway gateway, String code) {
    return gateway.getCellsList().stream()
        .filter(cell -> cell.getWhy().getCode().equals(code))
        .findFirst();
  }

  String name() {
    return gateway.getCustody().getNode();
  }

  /** Why no other failover helps, and what does. */
  Failure refusal(Remedies remedies) {
    return heardBy
        .map(node -> heard("Node " + node + " still hears node " + name()))
        .orElseGet(() ->
            new Failure(
                ExitCode.REFUSED,
                "LEADER_SILENT",
                "Node %s is silent and may still be trading, so it cannot hand over: wait for its return, or run %s, which says what to check first."
                    .formatted(
                        name(),
                        remedies.command(
                            "failover --to " + standby.getNode() + " --force", gateway))));
  }

  static Failure heard(String how) {
    return new Failure(
        ExitCode.REFUSED,
        "LEADER_HEARD",
        how + ", which may be trading: wait for its return, or switch its host off and try again.");
  }
}
