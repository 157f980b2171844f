package io.understudy.node.core.rules.commands;

import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.LoggingIn;
import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.core.records.Phase;
import java.time.Instant;
import java.util.Optional;

/** The owner's restart of the gateway counts as one "login", except that it ends no logout. */
public final class OwnerRestartRules {
  private OwnerRestartRules() {}

  public static void apply(CellPass cell) {
    // In any other stage, the end of the present login or session would use the order up.
    boolean waits =
        cell.stage() instanceof LoggingIn.Preparing || cell.phase() == Phase.NEEDS_OPERATOR;
    cell.status()
        .byOwner()
        .filter(act -> waits && act.is(ComposeAct.Kind.RESTARTED, cell.epoch()))
        .map(ComposeAct::at)
        .filter(at -> !cell.obeyedRestart().equals(Optional.of(at)))
        .ifPresent(at -> obey(cell, at));
  }

  private static void obey(CellPass cell, Instant at) {
    cell.obeyRestart(at);
    if (!cell.directives().loggedOut() && CommandRules.loginRefusal(cell).isEmpty()) {
      cell.orderLogin();
    }
  }
}
