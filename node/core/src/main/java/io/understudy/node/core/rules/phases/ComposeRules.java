package io.understudy.node.core.rules.phases;

import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.rules.engine.GatewayStop;
import java.util.Optional;

/**
 * StopMeansStop, for the compose project of an owner's gateway: `down` on the leader is a logout,
 * with all that {@code ProhibitionRules} promises of one. `up` on the elected node ends that
 * logout, and no other prohibition. A {@link GatewayStop} that the leader cannot keep by waiting is
 * such a logout too, and the owner's start of the gateway also ends it.
 */
public final class ComposeRules {
  private ComposeRules() {}

  /** Why a login must wait for the owner. A command may still turn out to be a `down`. */
  static Optional<Reason> ownerActs(CellPass cell) {
    if (GatewayStop.since(cell).isPresent()
        || GatewayStop.needingLogout(cell, cell.epoch())
            .filter(act -> !isRecorded(cell, act))
            .isPresent()) {
      return Optional.of(
          new Reason(
              ReasonCode.STOPPED_BY_OWNER,
              "its owner has stopped the gateway: start it on this node, or run 'understudy login'"));
    }
    return cell.status()
        .byOwner()
        .filter(act -> act.is(ComposeAct.Kind.BUSY, cell.epoch()) || isUnrecordedDown(cell, act))
        .map(_ ->
            new Reason(
                ReasonCode.COMPOSE_RUNS, "waiting for the end of a Compose command on this node"));
  }

  private static boolean isUnrecordedDown(CellPass cell, ComposeAct act) {
    return act.is(ComposeAct.Kind.DOWN, cell.epoch()) && !isRecorded(cell, act);
  }

  private static boolean isRecorded(CellPass cell, ComposeAct act) {
    return cell.directives().records(Prohibition.Kind.LOGOUT, requestId(act));
  }

  /** A node that has logged out for an operator still counts, until another one claims. */
  public static Optional<Prohibition> down(CellPass cell) {
    boolean leads = cell.phase().entitled();
    Epoch epoch =
        leads
            ? cell.epoch()
            : cell.records()
                .flatMap(all -> all.claim().value())
                .map(Claim::epoch)
                .orElse(Epoch.NONE);
    return cell.status()
        .byOwner()
        .filter(act -> act.is(ComposeAct.Kind.DOWN, epoch))
        .or(() -> GatewayStop.needingLogout(cell, epoch))
        .filter(_ -> leads || (cell.elected() && cell.seen.connected()))
        .map(act ->
            new Prohibition(
                cell.gateway(),
                Prohibition.Kind.LOGOUT,
                requestId(act),
                Directives.COMPOSE_DOWN,
                act.kind() == ComposeAct.Kind.STOPPED
                    ? "its owner has stopped the gateway"
                    : "the project was taken down on node " + cell.node.self(),
                act.at()));
  }

  private static String requestId(ComposeAct down) {
    String prefix =
        down.kind() == ComposeAct.Kind.STOPPED ? Directives.STOP_REQUEST : "compose-down-";
    return prefix + down.epoch().number() + "-" + down.at().getEpochSecond();
  }

  public static boolean broughtUp(CellPass cell, Directives recorded) {
    Optional<ComposeAct> act = cell.status().byOwner();
    return act.isPresent()
        && recorded.takenDown()
        && recorded
            .inForce(Prohibition.Kind.LOGOUT)
            .allMatch(down -> act.orElseThrow().ends(down.at()) || undoes(act.orElseThrow(), down));
  }

  private static boolean undoes(ComposeAct act, Directives.CompletedRequest logout) {
    return act.kind() == ComposeAct.Kind.RESTARTED
        && logout.requestId().startsWith(Directives.STOP_REQUEST)
        && !act.at().isBefore(logout.at());
  }
}
