package io.understudy.node.metrics;

import com.google.common.collect.ObjectArrays;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.ProgramReport.Deadline;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.LoginPauses;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.StandbyObstacle;
import io.understudy.node.loop.Holder;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.loop.NodeStatus;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/** The published status of one gateway, read at each scrape. */
final class GatewayGauges {
  private final CellSettings settings;
  private final GatewayId gateway;
  private final Meters meters;
  private final NodeControl control;
  private final InstantSource clock;

  private GatewayGauges(
      CellSettings settings, Meters meters, NodeControl control, InstantSource clock) {
    this.settings = settings;
    this.gateway = settings.gateway();
    this.meters = meters;
    this.control = control;
    this.clock = clock;
  }

  static void register(
      CellSettings settings, Meters meters, NodeControl control, InstantSource clock) {
    GatewayGauges gauges = new GatewayGauges(settings, meters, control, clock);
    gauges.registerCell();
    gauges.registerPositions();
    gauges.registerSession();
    gauges.registerLedger();
    gauges.registerDirectives();
  }

  private void registerCell() {
    for (Phase phase : Phase.values()) {
      cell(MeterName.CELL_PHASE, cell -> number(cell.phase() == phase), Meters.label(phase));
    }
    cell(MeterName.CELL_EPOCH, cell -> (double) cell.epoch().number());
    cell(MeterName.CELL_READY, cell -> number(cell.ready()));
    for (StandbyObstacle obstacle : StandbyObstacle.values()) {
      if (obstacle == StandbyObstacle.ENGINE_NOT_READY && settings.engine().isEmpty()) {
        continue;
      }
      cell(
          MeterName.CELL_NOT_READY,
          cell -> number(StandbyObstacle.of(cell).filter(obstacle::equals).isPresent()),
          Meters.label(obstacle));
    }
    cell(MeterName.GATE_OPEN, cell -> number(cell.gateOpen()));
    cell(MeterName.GATE_REFUSES_ORDERS, cell -> number(cell.refusesOrders()));
    gauge(
        MeterName.CELL_ALONE,
        status -> number(status.self().cell(gateway).filter(status::alone).isPresent()));
    gauge(
        MeterName.CELL_WITHOUT_COORDINATION,
        status ->
            number(
                status.self().cell(gateway).filter(status::servesWithoutCoordination).isPresent()));
    gauge(MeterName.TAKEOVER_MANUAL, status -> number(status.manualTakeover(gateway)));
    gauge(MeterName.HOLDER_SILENCE, this::holderSilence);
    gauge(
        MeterName.CELL_LEADER,
        status ->
            number(
                status
                    .records(gateway)
                    .flatMap(records -> records.election().elected())
                    .filter(status.self().node()::equals)
                    .isPresent()));
    recorded(MeterName.CELL_ELECTED, records -> number(records.election().elected().isPresent()));
  }

  private double holderSilence(NodeStatus status) {
    if (status.records(gateway).isEmpty()) {
      return Double.NaN;
    }
    return Holder.of(status, gateway)
        .filter(Holder::silent)
        .map(holder ->
            holder.unheardFor().map(time -> time.toMillis() / 1e3).orElse(Double.POSITIVE_INFINITY))
        .orElse(0.0);
  }

  private void registerPositions() {
    report(MeterName.DISCREPANCIES, cell -> !cell.drifts(), ReconciliationReport::differing);
    report(MeterName.POSITIONS_DRIFT, CellRecord::drifts, ReconciliationReport::differing);
    gauge(
        MeterName.INPUTS_UNUSABLE,
        status ->
            (double)
                status.unusableInputs().stream()
                    .filter(input -> input.gateway().equals(gateway))
                    .count());
    report(
        MeterName.POSITIONS_EXPLAINED,
        _ -> true,
        report -> report.explanation().passed() + report.explanation().held());
    report(
        MeterName.POSITIONS_COMPARED,
        _ -> true,
        report -> report.basis().map(basis -> (double) basis.at().getEpochSecond()).orElse(0.0));
  }

  /** 0 without a report, and for cells that do not match. */
  private void report(
      MeterName name, Predicate<CellRecord> cells, ToDoubleFunction<ReconciliationReport> value) {
    cell(
        name,
        cell ->
            cell.reconciliation()
                .filter(_ -> cells.test(cell))
                .map(value::applyAsDouble)
                .orElse(0.0));
  }

  private void registerSession() {
    cell(MeterName.GATEWAY_AUTHENTICATED, GatewayGauges::established);
    cell(MeterName.CONNECTION_UP, GatewayGauges::established);
    cell(MeterName.SHUT_OUT_UNTIL, cell -> seconds(cell.access().shutOutUntil()));
    cell(MeterName.LAST_LOGIN_HERE, cell -> seconds(cell.access().lastLogin()));
    cell(MeterName.SETTINGS_DIFFER, cell -> number(!cell.recorded().settings().isEmpty()));
    cell(MeterName.WINDOW_OPEN, cell -> number(cell.recorded().openWindow().isPresent()));
    cell(MeterName.NEW_CONNECTIONS_FAIL, cell -> number(cell.admitsNobody()));
    cell(MeterName.PROGRAMS_TURNED_AWAY, cell -> number(cell.turnsProgramsAway()));
    for (String subject : new String[] {Deadline.VERSION, Deadline.PASSWORD}) {
      cell(MeterName.IBKR_DEADLINE, cell -> deadline(cell, subject), subject);
    }
    cell(MeterName.STANDBY_UNTRIED, cell -> number(cell.access().untried()));
    gauge(
        MeterName.LOGIN_CODE_REQUESTED,
        status -> number(status.codeRequested().getOrDefault(gateway, false)));
    cell(
        MeterName.LOGIN_TAP_AWAITED,
        cell -> number(cell.reason().is(ReasonCode.TAP_AWAITED)),
        "true");
    cell(
        MeterName.LOGIN_TAP_AWAITED,
        cell -> number(cell.reason().is(ReasonCode.TAP_POSSIBLE)),
        "false");
    gauge(
        MeterName.MAINTENANCE,
        _ ->
            number(
                settings.maintenance().stream()
                    .anyMatch(window -> window.excuses(clock.instant()))));
    gauge(
        MeterName.MAINTENANCE_WEEKLY,
        _ ->
            number(
                MaintenanceWindow.weeklyEnd(settings.maintenance(), clock.instant()).isPresent()));
  }

  private static double deadline(CellRecord cell, String subject) {
    return cell.recorded().program().stream()
        .flatMap(program -> program.deadlines().stream())
        .filter(each -> each.subject().equals(subject))
        .mapToDouble(
            each -> each.date().isEmpty() ? Double.POSITIVE_INFINITY : seconds(each.date()))
        .min()
        .orElse(0);
  }

  private void registerLedger() {
    ledger(MeterName.LOGIN_FAILURES_IN_ROW, ledger -> (double) ledger.failuresInRow());
    ledger(
        MeterName.LOGIN_FAILURES_OF_DAY,
        ledger -> (double) LoginPauses.failuresOfTheDay(ledger, clock.instant()).size());
    ledger(MeterName.LOGIN_BUDGET_LEFT, this::budgetLeft);
    ledger(MeterName.LOGIN_LOCKED, ledger -> number(locked(ledger)));
    ledger(MeterName.LOGIN_LAST_SUCCESS, ledger -> seconds(ledger.lastSuccess()));
  }

  private double budgetLeft(LoginLedger ledger) {
    return locked(ledger)
        ? 0
        : Math.max(0, settings.loginBudget().failuresMax() - ledger.failuresInRow());
  }

  private boolean locked(LoginLedger ledger) {
    return ledger.lockedUntil().filter(clock.instant()::isBefore).isPresent();
  }

  private void registerDirectives() {
    directive("paused", records -> records.directives().value().paused());
    // Nobody ordered a new gateway to be logged out, so no alert may keep quiet because of it. A
    // gateway counts as new again when the servers have lost their data.
    directive(
        "logged_out",
        records -> records.directives().value().loggedOut() && !records.awaitsFirstLogin());
    directive("compose_down", records -> records.directives().value().takenDown());
    directive("trading_halted", records -> records.directives().value().tradingHalted());
    directive("switchover", records -> records.directives().value().switchover().isPresent());
    recorded(MeterName.LOGOUT_WITHOUT_END, records -> number(loggedOutWithoutEnd(records)));
    recorded(MeterName.PAUSE_WITHOUT_END, records -> number(pausedWithoutEnd(records)));
    gauge(MeterName.GATEWAY_STOPPED, status -> number(stoppedByOwner(status)));
  }

  /** The leader waits for its owner, or the stop has become a logout. */
  private boolean stoppedByOwner(NodeStatus status) {
    return status.self().cell(gateway).stream()
            .anyMatch(cell -> cell.reason().is(ReasonCode.STOPPED_BY_OWNER))
        || status.records(gateway).stream()
            .anyMatch(records -> records.directives().value().gatewayStopped());
  }

  /** A project that was taken down has an alert of its own. */
  private static boolean loggedOutWithoutEnd(GatewayRecords records) {
    Directives given = records.operatorsDirectives();
    return given.loggedOut()
        && given.endsAt(Prohibition.Kind.LOGOUT).isEmpty()
        && !given.takenDown()
        && !records.awaitsFirstLogin();
  }

  private static boolean pausedWithoutEnd(GatewayRecords records) {
    Directives given = records.operatorsDirectives();
    return given.paused() && given.endsAt(Prohibition.Kind.PAUSE).isEmpty();
  }

  private void cell(MeterName name, ToDoubleFunction<CellRecord> value, String... labels) {
    gauge(
        name,
        status -> status.self().cell(gateway).map(value::applyAsDouble).orElse(Double.NaN),
        labels);
  }

  private void recorded(MeterName name, ToDoubleFunction<GatewayRecords> value, String... labels) {
    gauge(
        name,
        status -> status.records(gateway).map(value::applyAsDouble).orElse(Double.NaN),
        labels);
  }

  private void ledger(MeterName name, ToDoubleFunction<LoginLedger> value) {
    recorded(name, records -> value.applyAsDouble(records.ledger().value()));
  }

  private void directive(String directive, Predicate<GatewayRecords> holds) {
    recorded(MeterName.DIRECTIVE, records -> number(holds.test(records)), directive);
  }

  /** The labels are those that follow the gateway. */
  private void gauge(MeterName name, ToDoubleFunction<NodeStatus> value, String... labels) {
    String[] all = ObjectArrays.concat(gateway.value(), labels);
    meters.gauge(name, () -> value.applyAsDouble(control.status()), all);
  }

  private static double established(CellRecord cell) {
    return number(cell.session() == SessionState.ESTABLISHED);
  }

  private static double seconds(Optional<Instant> time) {
    return time.map(at -> at.toEpochMilli() / 1e3).orElse(0.0);
  }

  private static double number(boolean holds) {
    return holds ? 1.0 : 0.0;
  }
}
