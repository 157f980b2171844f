package io.understudy.node;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.driver.endpoint.Endpoint;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.spi.OrderHold;
import io.understudy.node.spi.OrderIntake;
import io.understudy.node.spi.TradingRelay;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A gateway's trading gate as its endpoint sees it: the relay says whether it is open, and the
 * published status why it is not. Both are empty while the daemon starts.
 *
 * <p>The reasons are fixed sentences, because everyone who reaches a relay can read them.
 */
record RelayGate(
    GatewayId gateway,
    Supplier<Optional<TradingRelay>> relay,
    Supplier<Optional<NodeStatus>> status,
    OrderHold orders)
    implements Endpoint.Gate {
  private static final String NO_LEADER = "no node leads this gateway now";

  @Override
  public long opening() {
    return relay.get().map(TradingRelay::servingOpening).orElse(0L);
  }

  @Override
  public boolean refusesOrders() {
    return relay.get().filter(TradingRelay::refusesOrders).isPresent();
  }

  @Override
  public OrderIntake intake() {
    return relay.get().map(TradingRelay::intake).orElse(OrderIntake.NONE);
  }

  @Override
  public String reason() {
    return status.get().map(this::reason).orElse("this node is starting");
  }

  @Override
  public boolean isHalted() {
    return status.get().filter(this::isHalted).isPresent();
  }

  /** A node that has started without coordination knows a halt only from its state directory. */
  private boolean isHalted(NodeStatus now) {
    return now.savedHalts().contains(gateway) || directives(now).tradingHalted();
  }

  private Directives directives(NodeStatus now) {
    return now.records(gateway)
        .map(known -> known.directives().value())
        .orElse(Directives.NONE)
        .withHeld(now.self().cell(gateway).map(CellRecord::held).orElse(ImmutableList.of()));
  }

  private String reason(NodeStatus now) {
    Directives directives = directives(now);
    Optional<CellRecord> own = now.self().cell(gateway);
    if (isHalted(now)) {
      return "an operator has halted trading";
    }
    if (directives.loggedOut()) {
      return "the gateway is logged out until an operator runs `understudy login`";
    }
    if (own.filter(cell -> cell.phase() != Phase.STANDBY).isPresent()) {
      return "this node " + doing(own.orElseThrow().phase());
    }
    if (!now.connected()) {
      return "this node has no contact with the cluster's coordination";
    }
    return now.cluster().stream()
        .flatMap(cluster -> cluster.nodes().values().stream())
        .filter(node -> !node.node().equals(now.self().node()))
        .flatMap(node ->
            node.cell(gateway).stream()
                .filter(cell -> cell.phase().entitled())
                .map(cell -> "node " + node.node() + " " + doingElsewhere(cell, own)))
        .findFirst()
        .orElse(NO_LEADER);
  }

  private static String doingElsewhere(CellRecord cell, Optional<CellRecord> own) {
    return cell.gateOpen() && own.flatMap(CellRecord::engine).isPresent()
        ? "serves, and no other node passes connections on to it, because an engine is declared"
        : doing(cell.phase());
  }

  private static String doing(Phase phase) {
    return switch (phase) {
      case STANDBY -> "stands by";
      case CLAIMING, FENCING -> "is taking over";
      case LOGGING_IN -> "is logging in";
      case VERIFYING -> "is waiting for the brokerage session";
      case RECONCILING -> "is comparing positions";
      case SERVING -> "leads, but its session or its relay is not ready";
      case CEDING -> "is handing over";
      case SELF_FENCING -> "is stopping its gateway";
      case NEEDS_OPERATOR -> "needs an operator: see `understudy status`";
    };
  }
}
