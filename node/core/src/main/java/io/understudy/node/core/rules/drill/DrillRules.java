package io.understudy.node.core.rules.drill;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.Successor;
import io.understudy.node.core.drill.Drill;
import io.understudy.node.core.drill.DrillKind;
import io.understudy.node.core.drill.DrillMark;
import io.understudy.node.core.drill.DrillSight;
import io.understudy.node.core.drill.DrillStage;
import io.understudy.node.core.drill.DrillVerdict;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.leadership.HistoryKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.CutOffOrders;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.GuardedWrite.RecordName;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import java.time.Duration;
import java.util.Optional;

/**
 * The elected cell runs the drill: it injects the fault, observes which node serves again, hands
 * the gateway back, and ends the drill with a verdict, or at its deadline without one.
 *
 * <p>A drill neither blocks nor permits anything: it asks for a switchover or a logout as an
 * operator would, or makes the edge harm this node, and the other rules act as always. Each stage
 * is one guarded write, read back before anything follows from it. A node that did not lead when
 * the drill began injects no fault.
 */
public final class DrillRules {
  /** Leaves time for the operator to get the answer and for a probing client to begin. */
  private static final Duration LEAD = Duration.ofSeconds(2);

  /** The other nodes' records arrive a moment after the events that they describe. */
  private static final Duration SETTLE = Duration.ofSeconds(2);

  private static final Duration SETTLE_MAX = Duration.ofSeconds(10);

  private DrillRules() {}

  /** The next values of the drill's record and of the directives. */
  private record Move(Drill drill, Directives directives) {}

  public static void apply(CellPass cell) {
    noteGate(cell);
    boolean underWay =
        cell.records().flatMap(records -> records.drill().value().underWay()).isPresent();
    if (!underWay) {
      cell.drill(cell.drill().idle());
      return;
    }
    if (!cell.settled(cell.drill().write())) {
      return;
    }
    cell.drill(cell.drill().writing(Optional.empty()));
    Optional<GatewayRecords> fresh = cell.freshRecords();
    boolean free = cell.command().isEmpty() && !cell.seen.stopRequested();
    if (!free || !fresh.map(records -> records.election().ownFirst()).orElse(false)) {
      return;
    }
    GatewayRecords records = fresh.orElseThrow();
    records
        .drill()
        .value()
        .underWay()
        .ifPresent(drill -> {
          DrillFault.inject(cell, records, drill);
          next(cell, records, drill).ifPresent(move -> write(cell, records, drill, move));
        });
  }

  private static void noteGate(CellPass cell) {
    if (!cell.gateOpen() || cell.refusesOrders() || cell.phase() != Phase.SERVING) {
      return;
    }
    DrillMark last = Iterables.getLast(cell.drill().trail(), null);
    if (last == null || !(last.says(DrillMark.GATE_OPEN) || DrillEngine.marked(last))) {
      cell.drill(cell.drill().passed(mark(cell, DrillMark.GATE_OPEN)));
    }
    DrillEngine.reached(cell, cell.drill().trail().getLast())
        .ifPresent(what -> cell.drill(cell.drill().passed(mark(cell, what))));
  }

  static DrillMark mark(CellPass cell, String what) {
    return new DrillMark(cell.now.wall(), cell.node.self(), cell.epoch(), what);
  }

  private static void write(CellPass cell, GatewayRecords records, Drill before, Move move) {
    ImmutableList.Builder<GuardedWrite.Condition> conditions = ImmutableList.builder();
    ImmutableList.Builder<GuardedWrite.Update> updates = ImmutableList.builder();
    conditions.add(CellPass.unchanged(RecordName.CLAIM, records.claim()));
    updates.add(
        new GuardedWrite.DrillUpdate(move.drill(), Optional.empty(), records.drill().version()));
    if (move.directives().equals(records.directives().value())) {
      conditions.add(CellPass.unchanged(RecordName.DIRECTIVES, records.directives()));
    } else {
      updates.add(
          new GuardedWrite.DirectivesUpdate(move.directives(), records.directives().version()));
    }
    Optional<HistoryEntry> line =
        move.drill().stage() == before.stage()
            ? Optional.empty()
            : Optional.of(line(cell, move.drill()));
    cell.drill(
        cell.drill().writing(cell.write(records, conditions.build(), updates.build(), line)));
  }

  private static HistoryEntry line(CellPass cell, Drill drill) {
    return new HistoryEntry(
        cell.now.wall(),
        cell.node.self(),
        cell.epoch(),
        HistoryKind.DRILL.text(),
        cell.node.self().value(),
        drill.plan().kind().word() + " drill: " + drill.sentence());
  }

  // ---- what comes next

  private static Optional<Move> next(CellPass cell, GatewayRecords records, Drill drill) {
    if (cell.reached(drill.deadline())) {
      String missing =
          cell.gateOpen() && DrillEngine.unhealthy(cell)
              ? "and the engine on node " + cell.node.self() + " is not healthy"
              : missing(drill);
      return endWithoutVerdict(
          cell, records, drill, "it did not finish by its deadline, " + missing);
    }
    if (cell.phase() == Phase.NEEDS_OPERATOR) {
      return endWithoutVerdict(
          cell,
          records,
          drill,
          "node " + cell.node.self() + " needs an operator: " + cell.reason().sentence());
    }
    Optional<String> obstacle = DrillEngine.obstacle(cell, drill);
    if (obstacle.isPresent()) {
      return endWithoutVerdict(cell, records, drill, obstacle.orElseThrow());
    }
    return switch (drill.stage()) {
      case ACCEPTED -> accepted(cell, records, drill);
      case FAULT -> afterFault(cell, records, drill);
      case RECOVERED -> recovered(cell, records, drill);
      case FALLING_BACK -> fallingBack(cell, records, drill);
      case ABORTING -> aborting(cell, records, drill);
      case PASSED, FAILED, ABORTED -> Optional.empty();
    };
  }

  private static String missing(Drill drill) {
    return switch (drill.stage()) {
      case ACCEPTED -> "and the fault was not injected";
      case FAULT -> "and no node served again";
      case RECOVERED ->
          drill.plan().fallBack()
              ? "and node " + drill.origin() + " was not ready to take the gateway back"
              : "and node " + drill.origin() + " has not come back";
      case FALLING_BACK, ABORTING -> "and node " + drill.origin() + " is not serving again";
      case PASSED, FAILED, ABORTED -> drill.sentence();
    };
  }

  private static Optional<Move> accepted(CellPass cell, GatewayRecords records, Drill drill) {
    if (!DrillFault.leadsAsAtBegin(cell, records, drill) || cell.phase() != Phase.SERVING) {
      return endWithoutVerdict(
          cell,
          records,
          drill,
          "node "
              + drill.origin()
              + " no longer serves as it did when the drill began, so no fault was injected");
    }
    boolean early = !cell.elapsed(drill.startedAt(), LEAD);
    if (early || !cell.gateOpen() || !cell.mayAct()) {
      return Optional.empty();
    }
    if (DrillEngine.unhealthy(cell)) {
      return endWithoutVerdict(
          cell, records, drill, "the engine is not healthy, so no fault was injected");
    }
    Optional<Successor> successor = cell.readyElsewhere().map(other -> new Successor(cell, other));
    if (successor.filter(other -> !other.answers() && !other.silent()).isPresent()) {
      return Optional.empty();
    }
    if (successor.filter(Successor::confirms).isEmpty()) {
      return endWithoutVerdict(
          cell, records, drill, "no other node is still ready, so no fault was injected");
    }
    return Optional.of(
        new Move(
            drill
                .marked(mark(cell, DrillMark.FAULT))
                .at(DrillStage.FAULT, "injecting the fault on node " + cell.node.self()),
            records.directives().value()));
  }

  private static Optional<Move> afterFault(CellPass cell, GatewayRecords records, Drill drill) {
    Directives directives = records.directives().value();
    if (drill.keepsLoggedOut(directives)) {
      return loggedOut(cell, records, drill);
    }
    Optional<String> notMade = DrillFault.notMade(cell, records, drill);
    if (notMade.isPresent()) {
      return endWithoutVerdict(cell, records, drill, notMade.orElseThrow());
    }
    if (!servesSince(cell, records, drill, DrillMark.FAULT)) {
      return given(cell, records, drill, DrillMark.FAULT);
    }
    Drill back =
        drill
            .marked(trail(cell, drill, DrillMark.FAULT))
            .marked(mark(cell, DrillMark.RECOVERED))
            .seenAfter(sight(cell))
            .at(
                DrillStage.RECOVERED,
                "node " + cell.node.self() + " serves under epoch " + cell.epoch());
    return Optional.of(over(cell, records, back).orElse(new Move(back, directives)));
  }

  /**
   * Logs in again once no node is logged in for certain, or another one leads. A node that had to
   * fence itself in the meantime has stopped its gateway too, although its own custody is still
   * recorded.
   */
  private static Optional<Move> loggedOut(CellPass cell, GatewayRecords records, Drill drill) {
    boolean heldElsewhere =
        records
            .custody()
            .value()
            .filter(custody -> !custody.node().equals(cell.node.self()))
            .isPresent();
    boolean out =
        cell.phase() == Phase.STANDBY && cell.harmless() && cell.gateShut() && !heldElsewhere;
    if (!out && DrillFault.leadsAsAtBegin(cell, records, drill)) {
      return Optional.empty();
    }
    return Optional.of(
        new Move(
            drill.at(DrillStage.FAULT, "logged out, logging in again"),
            drill.without(records.directives().value())));
  }

  private static Optional<Move> recovered(CellPass cell, GatewayRecords records, Drill drill) {
    boolean same =
        drill.after().filter(sight -> sight.epoch().equals(claimed(records))).isPresent();
    if (!same) {
      return endWithoutVerdict(cell, records, drill, "another node took over afterwards");
    }
    Optional<Move> over = over(cell, records, drill);
    if (over.isPresent() || !wantsBack(cell, drill) || DrillEngine.needsTimeToRun(cell, drill)) {
      return over;
    }
    return wayBack(
        cell,
        records,
        drill.at(DrillStage.FALLING_BACK, "handing the gateway back to node " + drill.origin()));
  }

  /** The hand-over to the node that led, once that is ready. */
  private static Optional<Move> wayBack(CellPass cell, GatewayRecords records, Drill drill) {
    boolean ready = cell.cellAt(drill.origin()).filter(NodeRecord.CellRecord::ready).isPresent();
    boolean serves = cell.phase() == Phase.SERVING && cell.gateOpen() && cell.mayAct();
    if (!ready
        || !new Successor(cell, drill.origin()).confirms()
        || !serves
        || cell.switchover().isPresent()) {
      return Optional.empty();
    }
    Directives.Switchover back =
        new Directives.Switchover(
            cell.node.self(),
            drill.origin(),
            cell.epoch(),
            false,
            drill.wayBackRequest(),
            cell.now.wall());
    return Optional.of(
        new Move(
            drill.marked(mark(cell, DrillMark.FALLING_BACK)),
            records.directives().value().withSwitchover(Optional.of(back))));
  }

  /**
   * Whether the gateway must be handed back to the original leader, or is on its way from there.
   */
  static boolean awaitsHandBack(CellPass cell, Drill drill) {
    boolean struck = drill.plan().kind().silences() && cell.drill().injected().equals(drill.id());
    boolean stays =
        cell.node.self().equals(drill.origin())
            && cell.epoch().equals(drill.originEpoch())
            && (cell.phase() == Phase.SERVING || !drill.plan().kind().takenOver());
    return drill.plan().fallBack() && (struck || !stays);
  }

  /**
   * An operator has aborted it. Nothing is left to do if the original leader serves again, and it
   * is not asked twice if it could not keep the gateway. A directive of an operator, written by a
   * version that does not know this stage, takes precedence over the way back.
   */
  private static Optional<Move> aborting(CellPass cell, GatewayRecords records, Drill drill) {
    boolean struck =
        cell.drill().injection().filter(injection -> !cell.finished(injection)).isPresent();
    boolean serves = cell.phase() == Phase.SERVING && cell.gateOpen() && cell.claimIsOurs(records);
    if (struck || !serves) {
      return Optional.empty();
    }
    if (cell.node.self().equals(drill.origin())) {
      return endWithoutVerdict(cell, records, drill, "node " + drill.origin() + " serves again");
    }
    Directives directives = records.directives().value();
    if (directives.paused() || directives.loggedOut() || directives.tradingHalted()) {
      return endWithoutVerdict(cell, records, drill, "an operator's command prevents the way back");
    }
    boolean triedBack =
        drill.marks().stream()
            .filter(mark -> mark.says(DrillMark.FALLING_BACK))
            .anyMatch(mark -> cell.epoch().isAfter(mark.epoch()));
    return triedBack
        ? endWithoutVerdict(
            cell, records, drill, "node " + drill.origin() + " did not take over again")
        : wayBack(cell, records, drill);
  }

  private static boolean wantsBack(CellPass cell, Drill drill) {
    return drill.plan().fallBack() && !cell.node.self().equals(drill.origin());
  }

  /** Ends the drill if no step remains and the original leader is back. */
  private static Optional<Move> over(CellPass cell, GatewayRecords records, Drill drill) {
    boolean there =
        !drill.plan().kind().silences()
            || cell.seen.snapshot().map(s -> s.nodes().containsKey(drill.origin())).orElse(false);
    return wantsBack(cell, drill) || !there
        ? Optional.empty()
        : Optional.of(judged(cell, records, drill));
  }

  private static Optional<Move> fallingBack(CellPass cell, GatewayRecords records, Drill drill) {
    if (cell.node.self().equals(drill.origin())) {
      return servesSince(cell, records, drill, DrillMark.FALLING_BACK)
          ? Optional.of(
              judged(
                  cell,
                  records,
                  drill.marked(trail(cell, drill, DrillMark.FALLING_BACK)).seenAfter(sight(cell))))
          : Optional.empty();
    }
    boolean asked = cell.switchover().filter(drill::isOwn).isPresent();
    return asked || cell.phase() != Phase.SERVING
        ? given(cell, records, drill, DrillMark.FALLING_BACK)
        : endWithoutVerdict(
            cell, records, drill, "node " + drill.origin() + " did not take over again");
  }

  /** Records when the leader began to give up, while it still can. */
  private static Optional<Move> given(
      CellPass cell, GatewayRecords records, Drill drill, String since) {
    Drill told = drill.marked(trail(cell, drill, since));
    return cell.phase() == Phase.CEDING && !told.equals(drill)
        ? Optional.of(new Move(told, records.directives().value()))
        : Optional.empty();
  }

  // ---- what is seen

  /** This cell serves, and not as it did before that mark. */
  private static boolean servesSince(
      CellPass cell, GatewayRecords records, Drill drill, String since) {
    boolean serves = cell.phase() == Phase.SERVING && cell.gateOpen() && cell.claimIsOurs(records);
    Epoch begin = drill.mark(since).map(DrillMark::epoch).orElse(drill.originEpoch());
    boolean sameEpoch = drill.plan().kind() == DrillKind.GATEWAY_CRASH;
    boolean opened =
        trail(cell, drill, since).stream()
            .filter(mark -> mark.says(DrillEngine.servingMark(cell)))
            .anyMatch(mark -> sameEpoch || mark.epoch().isAfter(begin));
    if (!serves || !opened) {
      return false;
    }
    return cell.due(cell.since().plus(SETTLE_MAX))
        || (cell.due(cell.since().plus(SETTLE)) && sessions(cell) == 1);
  }

  /** What this cell went through since that mark: under later epochs, or after it by its clock. */
  private static ImmutableList<DrillMark> trail(CellPass cell, Drill drill, String since) {
    Optional<DrillMark> from = drill.mark(since);
    if (from.isEmpty()) {
      return ImmutableList.of();
    }
    DrillMark begin = from.orElseThrow();
    boolean own = begin.node().equals(cell.node.self());
    return cell.drill().trail().stream()
        .filter(
            mark -> mark.epoch().isAfter(begin.epoch()) || (own && !mark.at().isBefore(begin.at())))
        .collect(ImmutableList.toImmutableList());
  }

  private static Epoch claimed(GatewayRecords records) {
    return records.claim().value().map(claim -> claim.epoch()).orElse(Epoch.NONE);
  }

  /** What the leader holds now. */
  static DrillSight sight(CellPass cell) {
    Optional<ReconciliationReport> report = cell.report();
    return new DrillSight(
        cell.now.wall(),
        cell.node.self(),
        cell.epoch(),
        report.map(ReconciliationReport::compared).orElse(0),
        report.map(ReconciliationReport::differing).orElse(0),
        report.filter(last -> last.expectedOpenOrders() >= 0).map(ReconciliationReport::openOrders),
        sessions(cell));
  }

  private static int sessions(CellPass cell) {
    long others =
        cell.seen.snapshot().stream()
            .flatMap(snapshot -> snapshot.nodes().values().stream())
            .filter(record -> !record.node().equals(cell.node.self()))
            .flatMap(record -> record.cell(cell.gateway()).stream())
            .filter(there -> there.session() == SessionState.ESTABLISHED)
            .count();
    return Math.toIntExact(others) + (cell.status().session() == SessionState.ESTABLISHED ? 1 : 0);
  }

  // ---- ends

  private static Move judged(CellPass cell, GatewayRecords records, Drill drill) {
    DrillVerdict verdict = DrillVerdict.of(drill, cutOff(cell, drill));
    Drill ended =
        ended(
            cell,
            drill,
            verdict.passed() ? DrillStage.PASSED : DrillStage.FAILED,
            verdict.sentence());
    return new Move(ended, drill.without(records.directives().value()));
  }

  /** A sentence for each node that has cut orders off in a switchover of this drill. */
  private static ImmutableList<String> cutOff(CellPass cell, Drill drill) {
    ImmutableList.Builder<String> sentences = ImmutableList.builder();
    for (NodeId node : cell.seen.snapshot().orElseThrow().nodes().keySet()) {
      Optional<CutOffOrders> last =
          node.equals(cell.node.self())
              ? cell.cutOffOrders()
              : cell.cellAt(node).flatMap(there -> there.relay().cutOff());
      last.filter(orders -> drill.isOwn(orders.request()))
          .ifPresent(orders -> sentences.add(CutOffOrders.sentence(node, orders.count())));
    }
    return sentences.build();
  }

  /** The end of a drill that cannot go on, or that an operator has aborted. */
  private static Optional<Move> endWithoutVerdict(
      CellPass cell, GatewayRecords records, Drill drill, String why) {
    Drill ended =
        drill.stage() == DrillStage.ABORTING
            ? ended(cell, drill, DrillStage.ABORTED, drill.sentence() + "; " + why)
            : ended(cell, drill, DrillStage.FAILED, "failed: " + why);
    return Optional.of(new Move(ended, drill.without(records.directives().value())));
  }

  /** The drill at its end, with the time of it. */
  static Drill ended(CellPass cell, Drill drill, DrillStage end, String sentence) {
    return drill.marked(mark(cell, DrillMark.ENDED)).ended(end, cell.now.wall(), sentence);
  }
}
