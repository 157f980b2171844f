package io.understudy.node.status;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.drill.Drill;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.RelayRecord;
import io.understudy.node.core.records.StandbyObstacle;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.status.GatewayView.LocatedCell;
import io.understudy.node.wire.WireTimes;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.Directives;
import io.understudy.v1.Gateway;
import io.understudy.v1.LoginBudget;
import io.understudy.v1.Node;
import io.understudy.v1.RelayRefusals;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What an operator should do about the gateways, or know of them. Pure. */
final class GatewayAttention {
  /** The threshold of the alert ClientsRefused. */
  private static final int SILENT_MANY = 20;

  /** The threshold of the alert DrillOverdue before the first drill. */
  private static final Duration FIRST_DRILL_DUE = Duration.ofDays(30);

  private GatewayAttention() {}

  /**
   * What a node without coordination knew of the gateways may be out of date. It still notices a
   * silent leader.
   */
  static Stream<Attention> of(Cluster cluster, NodeStatus status) {
    return cluster.getStale()
        ? cluster.getGatewaysList().stream().flatMap(gateway -> unseenHolder(gateway, status))
        : cluster.getGatewaysList().stream().flatMap(gateway -> of(gateway, cluster, status));
  }

  private static Stream<Attention> unseenHolder(Gateway gateway, NodeStatus status) {
    GatewayView view = GatewayView.of(status, new GatewayId(gateway.getId()));
    return HolderFlow.unseen(view, status).stream()
        .flatMap(holder ->
            flow(gateway, OrderFlow.of(view, status))
                .map(each -> HolderFlow.explained(each, holder, status)));
  }

  private static Stream<Attention> of(Gateway gateway, Cluster cluster, NodeStatus status) {
    GatewayId id = new GatewayId(gateway.getId());
    GatewayView view = GatewayView.of(status, id);
    GatewayCommands commands = GatewayCommands.of(id, status);
    boolean unseen = HolderFlow.unseen(view, status).isPresent();
    return Stream.of(
            unseen
                ? unseenHolder(gateway, status)
                : flow(gateway, OrderFlow.of(view, status))
                    .map(each -> each.withRunbook(Runbooks.ofFlow(view, status))),
            directives(gateway, commands, view),
            refusedInHalt(gateway, view).map(each -> each.withRunbookOf("TradingHalted")).stream(),
            logins(gateway, commands, status.at()),
            gateway.getCellsList().stream()
                .flatMap(cell ->
                    cell.getDeadlinesList().stream()
                        .map(each -> DeadlineAttention.of(cell, each, commands, status.at()))),
            EngineAttention.stopped(view, commands).stream(),
            EngineAttention.of(view),
            EngineAttention.differences(view, status),
            gateway.getCellsList().stream()
                .filter(Cell::hasOpenWindow)
                .map(cell -> openWindow(gateway, cell)),
            view.located()
                .flatMap(located -> notCompared(gateway, located, commands))
                .map(each -> each.withRunbookOf("InputUnusable")),
            view.located()
                .filter(located -> located.cell().drifts())
                .map(located -> drift(gateway, located, commands).withRunbookOf("PositionsDrift")),
            gateway.getCellsList().stream().flatMap(cell -> refusals(gateway, cell)),
            gateway.getCellsList().stream()
                .filter(cell -> !cell.getSettingsDifferences().isEmpty())
                .map(cell -> settings(gateway, cell, commands)),
            gateway.getCellsList().stream()
                .filter(cell -> !cell.getSettingsRemarks().isEmpty())
                .map(cell -> undeclared(gateway, cell).withRunbookOf("SettingsDiffer")),
            standby(gateway, cluster, view, OrderFlow.madeForOneNode(view, status))
                .filter(_ -> !unseen),
            gateway.getCellsList().stream()
                .filter(cell -> cell.getUntried() && !OrderFlow.madeForOneNode(view, status))
                .map(cell -> untried(gateway, cell, commands)),
            view.records().flatMap(GatewayRecords::undrilledSince).stream()
                .filter(since -> since.plus(FIRST_DRILL_DUE).isBefore(status.at()))
                .filter(_ -> !OrderFlow.madeForOneNode(view, status))
                .map(_ -> undrilled(gateway, commands)),
            view.records().flatMap(records -> records.drill().value().underWay()).stream()
                .map(drill ->
                    drill(gateway, drill, commands).withRunbook("procedures/quarterly-drill")))
        .flatMap(each -> each);
  }

  private static Attention critical(Gateway gateway, String sentence) {
    return Attention.ofGateway(Level.CRITICAL, gateway.getId(), sentence);
  }

  private static Attention warning(Gateway gateway, String sentence) {
    return Attention.ofGateway(Level.WARNING, gateway.getId(), sentence);
  }

  private static Attention info(Gateway gateway, String sentence) {
    return Attention.ofGateway(Level.INFO, gateway.getId(), sentence);
  }

  private static Stream<Attention> flow(Gateway gateway, OrderFlow flow) {
    return flow.toDo().isEmpty()
        ? Stream.of()
        : Stream.of(Attention.ofGateway(flow.level(), gateway.getId(), flow.toDo()));
  }

  /** Each with the command that ends it; the headline and the history say who gave it. */
  private static Stream<Attention> directives(
      Gateway gateway, GatewayCommands commands, GatewayView view) {
    Directives directives = gateway.getDirectives();
    Stream.Builder<Attention> all = Stream.builder();
    if (directives.getTradingHalted()) {
      all.add(
          warning(gateway, commands.command("unhalt") + " lets orders pass again")
              .withRunbookOf("TradingHalted"));
    }
    String elected = view.elected().map(node -> "node " + node).orElse("the elected node");
    if (view.directives().gatewayStopped()) {
      String sentence =
          "the gateway stays stopped on all nodes until you start it on %s, or run %s"
              .formatted(elected, commands.command("login"));
      all.add(warning(gateway, sentence).named("GatewayStopped"));
    } else if (view.directives().takenDown()) {
      String sentence =
          "the project stays down on all nodes until `docker compose up -d` on %s, or %s"
              .formatted(elected, commands.command("login"));
      all.add(warning(gateway, sentence).named("ProjectDown"));
    } else if (directives.getLoggedOut() && !OrderFlow.loggedOutByDrill(view)) {
      all.add(
          warning(gateway, commands.command("login") + " logs in").withRunbookOf("StillLoggedOut"));
    }
    if (directives.getPaused()) {
      all.add(
          warning(gateway, commands.command("resume") + " lets nodes log in and take over again")
              .withRunbookOf("StillPaused"));
    }
    return all.build();
  }

  private static Stream<Attention> logins(Gateway gateway, GatewayCommands commands, Instant now) {
    LoginBudget budget = gateway.getLoginBudget();
    if (budget.hasLockedUntil()) {
      Instant until = WireTimes.instant(budget.getLockedUntil());
      if (until.isAfter(now)) {
        String end =
            until.equals(Instant.MAX) ? "" : " until " + until.truncatedTo(ChronoUnit.SECONDS);
        return Stream.of(
            critical(
                    gateway,
                    "logins are locked%s (%s): fix the cause, then %s ends the lock"
                        .formatted(end, budget.getLockReason(), commands.command("unlock")))
                .withRunbookOf("LoginLocked"));
      }
    }
    return budget.getFailuresInRow() == 0
        ? Stream.of()
        : Stream.of(
            warning(
                    gateway,
                    "%d of %d logins in a row have failed: find out why, before logins are locked"
                        .formatted(budget.getFailuresInRow(), budget.getFailuresMax()))
                .withRunbookOf("LoginBudgetLow"));
  }

  private static Attention drift(Gateway gateway, LocatedCell located, GatewayCommands commands) {
    return warning(
        gateway,
        "positions on node %s differ from what is expected, and orders pass: correct the books, or %s accepts a difference"
            .formatted(located.node(), commands.command("reconcile --accept ID")));
  }

  private static Stream<Attention> notCompared(
      Gateway gateway, LocatedCell located, GatewayCommands commands) {
    String again =
        located.cell().phase() == Phase.SERVING
            ? commands.command("reconcile") + " compares them again"
            : "the node compares them again by itself";
    return located.cell().recorded().failure().stream()
        .map(failure ->
            warning(
                gateway,
                "node %s could not compare positions at %s: %s; when that is fixed, %s"
                    .formatted(
                        located.node(),
                        failure.at().truncatedTo(ChronoUnit.SECONDS),
                        failure.sentence(),
                        again)));
  }

  /** Another node should be able to take over; one that is absent has a warning of its own. */
  private static Stream<Attention> standby(
      Gateway gateway, Cluster cluster, GatewayView view, boolean madeForOneNode) {
    ImmutableList<Cell> others =
        gateway.getCellsList().stream()
            .filter(cell -> !cell.getLeader())
            .collect(ImmutableList.toImmutableList());
    if (gateway.getLeader().isEmpty() || others.stream().anyMatch(Cell::getReady)) {
      return view.located()
          .filter(located -> doesNotStart(located.cell()))
          .map(l -> hindered(gateway, l.node().value(), l.cell().reason().sentence()));
    }
    if (madeForOneNode) {
      return Stream.of(
          info(gateway, "this cluster has only one node: no orders pass while it is down")
              .withRunbook("procedures/one-to-three"));
    }
    if (others.isEmpty()) {
      return cluster.getNodesList().stream().allMatch(Node::getRegistered)
          ? Stream.of(
              warning(gateway, "there is no second node that could take over: add one")
                  .withRunbookOf("StandbyNotReady"))
          : Stream.of();
    }
    return others.stream()
        // That is a warning of the node already.
        .filter(cell -> !cell.getWhy().getCode().equals(ReasonCode.UNUSABLE_INPUT.text()))
        .map(cell -> hindered(gateway, cell.getNode(), cell.getWhy().getSentence()));
  }

  private static Attention hindered(Gateway gateway, String node, String why) {
    return warning(gateway, "node " + node + " could not take over now: " + why)
        .withRunbookOf("StandbyNotReady");
  }

  /** Unlike a standby's other obstacles, these do not end without an operator. */
  static boolean doesNotStart(CellRecord cell) {
    return StandbyObstacle.of(cell)
        .filter(it ->
            it == StandbyObstacle.GATEWAY_DOES_NOT_START || it == StandbyObstacle.TRIAL_FAILED)
        .isPresent();
  }

  /**
   * A client that is refused at the connection limit cannot trade. Silent connections harm no
   * client.
   */
  private static Stream<Attention> refusals(Gateway gateway, Cell cell) {
    RelayRefusals refused = cell.getRelayRefusals();
    Stream.Builder<Attention> all = Stream.builder();
    if (refused.getFull() > 0) {
      all.add(
          warning(
              gateway,
              refusedBy(cell, refused.getFull(), "because it had reached its connection limit")));
    }
    if (refused.getSilent() > 0) {
      all.add(
          Attention.ofGateway(
              refused.getSilent() < SILENT_MANY ? Level.INFO : Level.WARNING,
              gateway.getId(),
              refusedBy(cell, refused.getSilent(), "that sent nothing")));
    }
    return all.build().map(each -> each.named("ClientsRefused"));
  }

  /** Shows before an unhalt whether a program still tries to trade. */
  private static Optional<Attention> refusedInHalt(Gateway gateway, GatewayView view) {
    List<RelayRecord> relays = view.located().map(located -> located.cell().relay()).toList();
    long orders = relays.stream().mapToLong(relay -> relay.refusals().haltOrders()).sum();
    return relays.stream()
        .flatMap(relay -> relay.refusals().lastHaltOrder().stream())
        .max(Comparator.naturalOrder())
        .map(last ->
            "this halt has refused %d %s, the last at %s"
                .formatted(
                    orders,
                    orders == 1 ? "order or cancellation" : "orders or cancellations",
                    last.truncatedTo(ChronoUnit.SECONDS)))
        .or(() ->
            relays.stream()
                .filter(RelayRecord::readsOnly)
                .findAny()
                .map(_ -> "this halt has refused no order"))
        .filter(_ -> gateway.getDirectives().getTradingHalted())
        .map(sentence -> info(gateway, sentence));
  }

  private static String refusedBy(Cell cell, int count, String why) {
    return "in the last 5 minutes the relay of node %s refused %d %s %s: that node's log names the sender"
        .formatted(cell.getNode(), count, count == 1 ? "connection" : "connections", why);
  }

  private static Attention settings(Gateway gateway, Cell cell, GatewayCommands commands) {
    return warning(
            gateway,
            "the settings of IB Gateway on node %s are not as declared: %s; correct the cluster file, or check with %s"
                .formatted(cell.getNode(), cell.getSettingsDifferences(), commands.screen()))
        .named("SettingsDiffer");
  }

  private static Attention undeclared(Gateway gateway, Cell cell) {
    return info(
        gateway,
        "IB Gateway on node %s may have different settings than on another node: %s"
            .formatted(cell.getNode(), cell.getSettingsRemarks()));
  }

  private static Attention openWindow(Gateway gateway, Cell cell) {
    return critical(
            gateway,
            "the window \"%s\" on node %s waits for an answer, and may hold up orders: `understudy gateway windows %s` shows it"
                .formatted(cell.getOpenWindow(), cell.getNode(), gateway.getId()))
        .named("WindowOpen");
  }

  private static Attention untried(Gateway gateway, Cell cell, GatewayCommands commands) {
    return warning(
            gateway,
            "no login from node "
                + cell.getNode()
                + " is recorded for the last 100 days, and IBKR may refuse one: find out with "
                + commands.command("drill run --kind switchover"))
        .named("UntriedStandby");
  }

  /** Not for a single node: each kind of drill needs a standby. */
  private static Attention undrilled(Gateway gateway, GatewayCommands commands) {
    return info(
            gateway,
            "no drill has ever been run: %s shows what one would do, and changes nothing"
                .formatted(commands.command("drill plan")))
        .named("DrillOverdue");
  }

  private static Attention drill(Gateway gateway, Drill drill, GatewayCommands commands) {
    return info(
        gateway,
        "a %s drill is under way until %s at the latest: %s; %s ends it"
            .formatted(
                drill.plan().kind().word(),
                drill.deadline().truncatedTo(ChronoUnit.SECONDS),
                drill.sentence(),
                commands.command("drill abort")));
  }
}
