package io.understudy.node.core.rules.phases;

import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.gateway.ProgramReport;
import io.understudy.node.core.login.LoginAttempt;
import java.util.Optional;

/**
 * A switchover between two versions of IBKR's program tries the other version. If its first login
 * fails, the version that has just served gets the rest of the login budget.
 */
public final class VersionRules {
  private VersionRules() {}

  /** What the cell publishes of its program. */
  public static Optional<ProgramReport> report(CellPass cell) {
    return cell.status()
        .program()
        .flatMap(report -> (cell.phase().entitled() ? report : report.onStandby()).ifAny());
  }

  /**
   * Hands back to a node with another version, as soon as that is ready. Returns whether it did.
   *
   * @param failure why the last login failed; empty before the first
   */
  static boolean handsBack(CellPass cell, String failure) {
    Optional<String> own = cell.status().program().map(ProgramReport::version);
    if (failure.isEmpty()
        || own.isEmpty()
        || cell.results().switchover().isEmpty()
        || cell.ledger().attempts().stream()
            .filter(login -> login.epoch().equals(cell.epoch()))
            .anyMatch(login -> login.verdict() == LoginAttempt.Verdict.SUCCEEDED)) {
      return false;
    }
    return CedingRules.cedeForHealth(
        cell,
        "OtherVersion",
        failure,
        node ->
            cell.elsewhere(other ->
                    other
                        .recorded()
                        .program()
                        .map(ProgramReport::version)
                        .filter(version -> !version.isEmpty() && !version.equals(own.get()))
                        .isPresent())
                .anyMatch(node::equals));
  }
}
