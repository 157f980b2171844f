package io.understudy.node.core.cell;

import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.ports.Effect;
import java.util.Optional;

/** Whether a node still waits for an effect; the ends of all others can be forgotten. */
final class Awaited {
  private Awaited() {}

  static boolean by(NodeState state, EffectId effect) {
    if (is(effect, state.renewals().inFlight()) || is(effect, state.reads().inFlight())) {
      return true;
    }
    for (WatchedPeer peer : state.peers().values()) {
      if (is(effect, peer.probe())) {
        return true;
      }
    }
    for (HeldProhibitions holding : state.holdings().values()) {
      if (is(effect, holding.saving().inFlight().map(Effect::id))
          || is(effect, holding.recording().write())
          || is(effect, holding.expiry().recording().write())) {
        return true;
      }
    }
    for (CellState cell : state.cells().values()) {
      if (by(cell, effect)) {
        return true;
      }
    }
    return false;
  }

  private static boolean by(CellState cell, EffectId effect) {
    return is(effect, cell.looks().inFlight())
        || is(effect, cell.candidacy().change())
        || is(effect, cell.accountPoll().read())
        || is(effect, cell.accountPoll().write())
        || is(effect, cell.term().watch().last().recheck())
        || is(effect, cell.drill().write())
        || is(effect, cell.drill().injection())
        || is(effect, cell.command().flatMap(CellState.PendingCommand::write))
        || is(
            effect,
            cell.handoverOrders().flatMap(HandoverOrders::waiting).map(HandoverOrders.Wait::effect))
        || cell.engine().awaits(effect)
        || by(cell.gate(), effect)
        || by(cell.stage(), effect);
  }

  private static boolean by(CellState.Gate gate, EffectId effect) {
    return switch (gate) {
      case CellState.Opening opening -> opening.effect().equals(effect);
      case CellState.Draining draining -> draining.effect().equals(effect);
      case CellState.Shutting shutting -> shutting.effect().equals(effect);
      case CellState.Open _, CellState.Shut _ -> false;
    };
  }

  private static boolean by(Stage stage, EffectId effect) {
    return switch (stage) {
      case Stage.Standby standby -> is(effect, standby.start());
      case Stage.Claiming claiming -> is(effect, claiming.write());
      case Stage.Fencing fencing -> is(effect, fencing.call()) || is(effect, fencing.write());
      case LoggingIn.Renewing renewing -> is(effect, renewing.end());
      case LoggingIn.Preparing preparing -> is(effect, preparing.start());
      case LoggingIn.Permitting permitting -> is(effect, permitting.write());
      case LoggingIn.Submitting submitting ->
          submitting.login().equals(effect)
              || is(effect, submitting.grant().flatMap(LoggingIn.CodeGrant::write));
      case LoggingIn.Settling settling -> is(effect, settling.write());
      case Stage.Verifying verifying ->
          is(effect, verifying.reopen()) || is(effect, verifying.write());
      case Stage.Reconciling reconciling -> is(effect, reconciling.comparison());
      case Stage.Serving serving -> is(effect, serving.recheck());
      case Stage.Ceding ceding ->
          is(effect, ceding.effect())
              || is(effect, ceding.cutShort().flatMap(Stage.CutShort::login));
      case Stage.SelfFencing selfFencing -> is(effect, selfFencing.fence());
      case Stage.NeedsOperator needsOperator -> is(effect, needsOperator.fence());
    };
  }

  private static boolean is(EffectId effect, Optional<EffectId> awaited) {
    return awaited.isPresent() && awaited.orElseThrow().equals(effect);
  }
}
