package io.understudy.node.core.rules.engine;

import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.core.model.Epoch;
import java.time.Instant;
import java.util.Optional;

/**
 * StopMeansStop, for a gateway that its owner has stopped. Beside an engine, the leader only waits,
 * because a logout would end the engine too. The holder's record carries the stop beyond that
 * epoch, where {@code ComposeRules} makes it a logout.
 */
public final class GatewayStop {
  private GatewayStop() {}

  /** The stop under the cell's own epoch. */
  public static Optional<Instant> since(CellPass cell) {
    GatewayStatus status = cell.status();
    boolean hidden =
        status.process() == GatewayStatus.ProcessState.UNKNOWN
            || status.byOwner().filter(act -> act.kind() == ComposeAct.Kind.BUSY).isPresent();
    return (hidden ? recorded(cell) : status.byOwner())
        .filter(act -> act.is(ComposeAct.Kind.STOPPED, cell.epoch()) && !overruled(cell, act))
        .map(ComposeAct::at);
  }

  /** The stop that only a logout can keep. {@code epoch} is the newest that the cell knows of. */
  public static Optional<ComposeAct> needingLogout(CellPass cell, Epoch epoch) {
    boolean holds = EnginePass.of(cell).filter(EnginePass::admitted).isPresent();
    return cell.status()
        .byOwner()
        .filter(act -> act.is(ComposeAct.Kind.STOPPED, epoch))
        .or(() -> recorded(cell))
        .filter(act -> !holds && !overruled(cell, act));
  }

  private static Optional<ComposeAct> recorded(CellPass cell) {
    return EnginePass.of(cell)
        .flatMap(EnginePass::holder)
        .flatMap(holder ->
            holder
                .gatewayStoppedAt()
                .map(at -> new ComposeAct(ComposeAct.Kind.STOPPED, holder.epoch(), at)));
  }

  /** A login under a later epoch is later too, whatever the clocks say. */
  private static boolean overruled(CellPass cell, ComposeAct stop) {
    return cell.directives().completed().stream()
        .filter(request -> request.command().equals(Prohibition.Kind.LOGOUT.opposite()))
        .anyMatch(login ->
            login.epoch().isAfter(stop.epoch())
                || (login.epoch().equals(stop.epoch()) && !login.at().isBefore(stop.at())));
  }
}
