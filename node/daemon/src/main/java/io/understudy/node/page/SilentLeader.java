package io.understudy.node.page;

import io.understudy.node.core.model.ReasonCode;
import io.understudy.v1.Cell;
import io.understudy.v1.Gateway;
import java.util.Optional;

/** A former leader that may still trade, and that only an operator can replace. Pure. */
final class SilentLeader {
  private SilentLeader() {}

  /** Its name, if the elected standby waits for a forced takeover and no node hears it. */
  static Optional<String> of(Gateway gateway) {
    boolean waits =
        gateway.getCellsList().stream()
            .anyMatch(cell -> cell.getLeader() && says(cell, ReasonCode.HELD_ALONE));
    return waits && gateway.hasCustody() && !heard(gateway)
        ? Optional.of(gateway.getCustody().getNode())
        : Optional.empty();
  }

  /** Whether it is not elected, and some standby still hears it. */
  static boolean heard(Gateway gateway) {
    return gateway.getCellsList().stream().anyMatch(cell -> says(cell, ReasonCode.HOLDER_HEARD));
  }

  private static boolean says(Cell cell, ReasonCode code) {
    return cell.getWhy().getCode().equals(code.text());
  }
}
