package io.understudy.node.core.rules.phases;

import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.CellState;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.positions.BooksState;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.rules.engine.EngineReport;
import io.understudy.node.core.rules.engine.EngineRules;
import java.time.Duration;

/**
 * GateAfterReconcile: the relay is open only while this cell serves, which it does only after
 * positions were reconciled in this epoch, with the lease running, the session not known to be
 * lost, no trading halt, and a program that is read-only exactly if that is declared. While the
 * cell refuses orders, the open relay passes only reads. A halt always shuts the relay; if programs
 * may read in it, the relay then opens again for that alone. It may also open for reads alone while
 * the cell compares, so that programs catch up meanwhile.
 */
public final class GateRules {
  private static final Duration OPEN_AGAIN = Duration.ofSeconds(1);

  private GateRules() {}

  public static void apply(CellPass cell) {
    boolean halted = cell.directives().tradingHalted();
    boolean comparing =
        cell.phase() == Phase.RECONCILING
            && cell.settings.readsInComparison()
            && holdsNoOrder(cell);
    boolean readsOnly = halted || comparing;
    boolean wanted =
        !cell.status().settings().objects()
            && (cell.phase() == Phase.SERVING || comparing)
            && cell.mayKeepSession()
            && DoubtRules.reason(cell).isEmpty()
            && (!halted || mayRead(cell))
            && notKnownToBeLost(cell)
            && EngineRules.gateMayOpen(cell);
    switch (cell.gate()) {
      case CellState.Shut shut -> {
        if (wanted && cell.due(shut.openAgainAt())) {
          open(cell, readsOnly);
        }
      }
      case CellState.Opening opening -> {
        if (!wanted) {
          shut(cell);
        } else if (cell.finished(opening.effect())) {
          boolean open = cell.succeeded(opening.effect());
          cell.moveGate(
              open
                  ? new CellState.Open(opening.epoch(), opening.readsOnly())
                  : new CellState.Shut(cell.now.monotonic().plus(OPEN_AGAIN)));
          if (!open) {
            cell.explain(ReasonCode.RELAY_FAILED, cell.failure(opening.effect()));
          } else if (opening.readsOnly() != readsOnly) {
            cell.wakeIn(Duration.ZERO);
          }
        }
      }
      case CellState.Open open -> {
        if (!wanted || !open.epoch().equals(cell.epoch())) {
          shut(cell);
        } else if (open.readsOnly() && !readsOnly) {
          open(cell, false);
        }
      }
      case CellState.Draining draining -> {
        // Only a reset tells programs of their late orders.
        boolean calledOff = cell.switchover().isEmpty() && !cell.seen.stopRequested();
        if (!wanted || calledOff || DrainRules.isOver(cell, draining)) {
          shut(cell);
        }
      }
      case CellState.Shutting shutting -> {
        if (cell.finished(shutting.effect())) {
          if (cell.outcome(shutting.effect()).orElseThrow()
              instanceof Observation.OrdersCutOff cutOff) {
            DrainRules.recordCutOff(cell, cutOff.count());
          }
          cell.moveGate(new CellState.Shut(cell.now.monotonic()));
        }
      }
    }
  }

  private static boolean mayRead(CellPass cell) {
    return cell.settings.readsInHalt() && holdsNoOrder(cell);
  }

  /**
   * Programs never read through a relay that was opened for orders: those that wait in it must be
   * dropped.
   */
  private static boolean holdsNoOrder(CellPass cell) {
    return cell.gateShut() || cell.gate().readsOnly();
  }

  private static void open(CellPass cell, boolean readsOnly) {
    Epoch epoch = cell.epoch();
    EffectId effect = cell.effect(id -> new Effect.OpenRelay(id, cell.gateway(), epoch, readsOnly));
    cell.moveGate(new CellState.Opening(effect, epoch, readsOnly, cell.gate().readsOnly()));
  }

  private static boolean notKnownToBeLost(CellPass cell) {
    return switch (cell.status().session()) {
      case ESTABLISHED, UNKNOWN -> true;
      case LOGGED_OUT, NOT_ESTABLISHED, COMPETING -> false;
    };
  }

  private static void shut(CellPass cell) {
    cell.moveGate(
        new CellState.Shutting(
            cell.effect(id -> new Effect.ShutRelay(id, cell.gateway())), cell.gate().readsOnly()));
  }

  /** Probes the gateway when it is due. */
  public static void probe(CellPass cell) {
    if (cell.probe().isPresent()) {
      if (!cell.finished(cell.probe().orElseThrow())) {
        return;
      }
      cell.probeEnded();
    }
    boolean idle = cell.phase() == Phase.SELF_FENCING || cell.phase() == Phase.CEDING;
    if (!idle && cell.due(cell.nextProbeAt())) {
      boolean ibkrToo = OutageRules.wantsProbe(cell) || ReachRules.wantsProbe(cell);
      if (ibkrToo) {
        cell.ibkrRoute(cell.ibkrRoute().asked(cell.now.monotonic()));
      }
      cell.probeStarted(cell.effect(id -> new Effect.ProbeGateway(id, cell.gateway(), ibkrToo)));
    }
  }

  /** A standby that could take over this moment, and compare positions and run the engine then. */
  public static boolean ready(CellPass cell) {
    return couldLogIn(cell)
        && !(cell.books() instanceof BooksState.Unusable)
        && EngineReport.obstacleToLead(cell).isEmpty();
  }

  /** A standby that could take the session over this moment, whatever becomes of its gate. */
  static boolean couldLogIn(CellPass cell) {
    return cell.phase() == Phase.STANDBY
        && cell.harmless()
        && up(cell)
        && cell.status().obstacle().isEmpty()
        && cell.mayAct()
        && !cell.seen.stopRequested()
        && cell.due(cell.standAgainAt())
        && AloneRules.obstacleToLead(cell).isEmpty()
        && AddressRules.obstacleToLead(cell).isEmpty()
        && ReachRules.obstacleToLead(cell).isEmpty()
        && SecretRules.outdated(cell).isEmpty();
  }

  /** The gateway program waits for a login, where it is to run before one. */
  static boolean up(CellPass cell) {
    return !cell.settings.warm() || cell.status().process() == GatewayStatus.ProcessState.LISTENING;
  }
}
