package io.understudy.controller.apply;

import io.understudy.v1.Cell;
import io.understudy.v1.Gateway;
import io.understudy.v1.Phase;

/**
 * The switchovers of one rollout. One that has only cut orders off does not stop the rollout: that
 * would bring no order back, and leave the hosts half changed.
 */
final class Switchovers {
  private final Control control;
  private int ordersCutOff;

  Switchovers(Control control) {
    this.control = control;
  }

  /** Returns whether the gateway has arrived on that node. */
  boolean run(String gateway, String to) throws InterruptedException {
    Gateway before = Rules.gateway(gateway, control.statusIfAny());
    if (control.switchOver(gateway, to)) {
      return true;
    }
    Gateway after = Rules.gateway(gateway, control.statusIfAny());
    Cell former = Rules.cell(before.getLeader(), after);
    String earlierRequest = Rules.cell(before.getLeader(), before).getCutOffRequest();
    int count = former.getCutOffRequest().equals(earlierRequest) ? 0 : former.getCutOffOrders();
    ordersCutOff += count;
    return count > 0 && serves(to, after);
  }

  private static boolean serves(String node, Gateway gateway) {
    Cell cell = Rules.cell(node, gateway);
    return gateway.getLeader().equals(node)
        && cell.getPhase() == Phase.PHASE_SERVING
        && (cell.getGateOpen() || gateway.getDirectives().getTradingHalted())
        && !cell.getRefusesOrders()
        && (!cell.hasEngine() || Rules.engineRuns(gateway) instanceof Rules.Go);
  }

  int ordersCutOff() {
    return ordersCutOff;
  }
}
