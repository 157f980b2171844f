package io.understudy.node.wire;

import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.Explanation;
import io.understudy.node.core.positions.OrderListing;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.RelayRecord;
import io.understudy.node.core.records.TermResults;
import io.understudy.v1.Cell;
import io.understudy.v1.ComparisonFailure;
import io.understudy.v1.ComparisonResult;
import io.understudy.v1.HealthLevel;
import io.understudy.v1.LoginBudget;
import io.understudy.v1.Reconciliation;
import io.understudy.v1.RelayRefusals;

/**
 * The core's records as the messages of {@code cluster.proto}, which people and programs outside
 * see. Pure; any thread.
 */
public final class ShownMessages {
  private ShownMessages() {}

  /**
   * A cell without {@code leader} and {@code may_lead_in}, which depend on the whole cluster and
   * are set by the caller.
   */
  public static Cell cell(NodeId node, CellRecord cell) {
    Cell.Builder message =
        Cell.newBuilder()
            .setNode(node.value())
            .setGateway(cell.gateway().value())
            .setPhase(phase(cell.phase()))
            .setEpoch(cell.epoch().number())
            .setSince(WireTimes.timestamp(cell.phaseSince()))
            .setWhy(reason(cell.reason()))
            .setReady(cell.ready())
            .setGateOpen(cell.gateOpen())
            .setProcess(WireEnum.PROCESS.message(cell.process()))
            .setSession(WireEnum.SESSION.message(cell.session()))
            .setGatewayDetail(cell.gatewayDetail());
    cell.reconciliation().map(ShownMessages::reconciliation).ifPresent(message::setReconciliation);
    cell.access().shutOutUntil().map(WireTimes::timestamp).ifPresent(message::setShutOutUntil);
    cell.access().lastLogin().map(WireTimes::timestamp).ifPresent(message::setLastLoginHere);
    message.setUntried(cell.access().untried());
    cell.access().reachesIbkr().ifPresent(message::setReachesIbkr);
    addRelay(message, cell.relay());
    cell.results().ifPresent(results -> add(message, results));
    cell.compliance().map(ProhibitionMessages::message).ifPresent(message::setCompliance);
    cell.engine().map(EngineMessages::message).ifPresent(message::setEngine);
    return message.build();
  }

  private static void add(Cell.Builder cell, TermResults results) {
    cell.setSwitchoverRequest(results.switchover())
        .setSettingsDifferences(results.settings())
        .setSettingsRemarks(results.remarks());
    results.openWindow().ifPresent(cell::setOpenWindow);
    results.program().ifPresent(program -> ProgramMessages.add(cell, program));
    for (TermResults.Compared compared : results.comparisons()) {
      ComparisonResult.Builder message =
          cell.addComparisonsBuilder()
              .setRequestId(compared.requestId())
              .setDiffering(compared.differing());
      compared.failure().ifPresent(message::setFailure);
    }
    results
        .failure()
        .map(failure ->
            ComparisonFailure.newBuilder()
                .setAt(WireTimes.timestamp(failure.at()))
                .setSentence(failure.sentence()))
        .ifPresent(cell::setComparisonFailure);
  }

  private static void addRelay(Cell.Builder message, RelayRecord relay) {
    relay.address().ifPresent(message::setRelay);
    message.setRelayReadsClientAddress(true);
    message.setRefusesOrders(relay.refusesOrders());
    message.setReadsOnly(relay.readsOnly());
    relay
        .use()
        .ifPresent(use -> {
          message.setRelayConnections(use.connections());
          use.lastOrder().map(WireTimes::timestamp).ifPresent(message::setLastOrder);
        });
    relay
        .cutOff()
        .ifPresent(
            orders -> message.setCutOffRequest(orders.request()).setCutOffOrders(orders.count()));
    if (!relay.refusals().equals(RelayRecord.Refusals.NONE)) {
      message.setRelayRefusals(
          RelayRefusals.newBuilder()
              .setFull(relay.refusals().full())
              .setSilent(relay.refusals().silent())
              .setHaltOrders(relay.refusals().haltOrders()));
      relay
          .refusals()
          .lastHaltOrder()
          .map(WireTimes::timestamp)
          .ifPresent(message.getRelayRefusalsBuilder()::setLastHaltOrder);
    }
  }

  public static io.understudy.v1.Reason reason(Reason reason) {
    return io.understudy.v1.Reason.newBuilder()
        .setCode(reason.code())
        .setSentence(reason.sentence())
        .build();
  }

  public static Reconciliation reconciliation(ReconciliationReport report) {
    Reconciliation.Builder message =
        Reconciliation.newBuilder()
            .setCompared(report.compared())
            .setDiffering(report.differing())
            .setOpenOrders(report.openOrders())
            .setUnchecked(report.unchecked());
    if (report.expectedOpenOrders() >= 0) {
      message.setExpectedOpenOrders(report.expectedOpenOrders());
    }
    report.discrepancies().stream()
        .map(ShownMessages::discrepancy)
        .forEach(message::addDiscrepancies);
    report.orders().map(ShownMessages::orders).ifPresent(message::setOrders);
    report
        .basis()
        .ifPresent(basis -> {
          message.setAt(WireTimes.timestamp(basis.at()));
          basis.booksAt().map(WireTimes::timestamp).ifPresent(message::setBooksAt);
          basis.carriedFrom().map(NodeId::value).ifPresent(message::setBooksCarriedFrom);
          basis.booksFailure().ifPresent(message::setBooksFailure);
        });
    Explanation explanation = report.explanation();
    if (!explanation.equals(Explanation.NONE)) {
      message
          .getExplanationBuilder()
          .setPassed(explanation.passed())
          .setHeld(explanation.held())
          .setFills(explanation.fills())
          .addAllFirst(explanation.first())
          .setObstacle(explanation.obstacle());
    }
    return message.build();
  }

  private static io.understudy.v1.OrderListing orders(OrderListing orders) {
    var message =
        io.understudy.v1.OrderListing.newBuilder()
            .setCount(orders.count())
            .setFailure(orders.failure());
    orders.at().map(WireTimes::timestamp).ifPresent(message::setAt);
    for (WorkingOrder order : orders.first()) {
      message.addFirst(AccountMessages.order(order));
    }
    return message.build();
  }

  public static io.understudy.v1.Discrepancy discrepancy(Discrepancy discrepancy) {
    return io.understudy.v1.Discrepancy.newBuilder()
        .setId(discrepancy.id())
        .setAccount(discrepancy.account())
        .setInstrument(discrepancy.instrument())
        .setInstrumentClass(discrepancy.instrumentClass())
        .setExpected(discrepancy.expected().toString())
        .setActual(discrepancy.actual().toString())
        .setTolerance(discrepancy.tolerance().toString())
        .setSymbol(discrepancy.symbol().orElse(""))
        .build();
  }

  public static io.understudy.v1.Custody custody(Custody custody) {
    return io.understudy.v1.Custody.newBuilder()
        .setNode(custody.node().value())
        .setEpoch(custody.epoch().number())
        .setSince(WireTimes.timestamp(custody.since()))
        .build();
  }

  public static LoginBudget loginBudget(LoginLedger ledger, int failuresMax) {
    LoginBudget.Builder message =
        LoginBudget.newBuilder()
            .setFailuresInRow(ledger.failuresInRow())
            .setFailuresMax(failuresMax)
            .setLockReason(ledger.lockReason());
    ledger.lockedUntil().map(WireTimes::timestamp).ifPresent(message::setLockedUntil);
    return message.build();
  }

  public static io.understudy.v1.Directives directives(Directives directives) {
    return io.understudy.v1.Directives.newBuilder()
        .setPaused(directives.paused())
        .setLoggedOut(directives.loggedOut())
        .setTradingHalted(directives.tradingHalted())
        .setSwitchoverTo(directives.switchover().map(s -> s.target().value()).orElse(""))
        .build();
  }

  public static io.understudy.v1.HistoryEntry historyEntry(GatewayId gateway, HistoryEntry entry) {
    return io.understudy.v1.HistoryEntry.newBuilder()
        .setAt(WireTimes.timestamp(entry.at()))
        .setGateway(gateway.value())
        .setNode(entry.node().value())
        .setEpoch(entry.epoch().number())
        .setKind(entry.kind())
        .setActor(entry.actor())
        .setSentence(entry.sentence())
        .build();
  }

  public static io.understudy.v1.Phase phase(Phase phase) {
    return WireEnum.PHASE.message(phase);
  }

  /** As the JSON documents of the page and of {@code /health} spell it. */
  public static String word(HealthLevel level) {
    return level.name().replace("HEALTH_LEVEL_", "");
  }
}
