package io.understudy.node.core.rules.phases;

import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.LoggingIn;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.StandbyObstacle;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Reacts to how IBKR treats this machine's address. IBKR blocks an address for some minutes after
 * too many requests, and it refuses logins from an unconfirmed one. Neither is a fault of the
 * gateway, the credentials or the session, and another node may be treated better.
 */
public final class AddressRules {
  /** A standby that has not logged in for this long may fail when it has to take over. */
  static final Duration UNTRIED_AFTER = Duration.ofDays(100);

  /** A hand-over takes a login and up to one time step, so a shorter ban is waited out. */
  private static final Duration WAITED_FOR = Duration.ofMinutes(1);

  /** IBKR may lift a refusal later, but asking more often makes it worse. */
  static final Duration REFUSED_PAUSE = Duration.ofMinutes(1);

  private static final String NOT_CONFIRMED = LoginResult.Kind.ADDRESS_NOT_CONFIRMED.name();

  private static final String REMEDY =
      ": log in to IBKR's website once from this node's address, answer the e-mail, log out there,"
          + " then run 'understudy login'";

  private AddressRules() {}

  public static NodeRecord.Access access(CellPass cell) {
    boolean untried = cell.records().isPresent() && !cell.phase().entitled() && !workedLately(cell);
    return new NodeRecord.Access(
        shutOutUntil(cell), lastLoginHere(cell), untried, ReachRules.reachesIbkr(cell));
  }

  private static Optional<Instant> lastLoginHere(CellPass cell) {
    return cell.ledger()
        .lastLogin(cell.node.self())
        .filter(at -> !at.isBefore(cell.node.addressSince().orElse(Instant.MIN)));
  }

  private static boolean workedLately(CellPass cell) {
    return lastLoginHere(cell).filter(at -> !cell.elapsed(at, UNTRIED_AFTER)).isPresent();
  }

  /** What is known to keep a standby from logging in. */
  static Optional<Reason> obstacleToLead(CellPass cell) {
    Optional<Instant> until = shutOutUntil(cell);
    if (until.isPresent()) {
      return Optional.of(
          StandbyObstacle.SHUT_OUT_BY_IBKR.because("standby, but " + shutOutSentence(until.get())));
    }
    return confirmed(cell)
        ? Optional.empty()
        : Optional.of(
            StandbyObstacle.ADDRESS_NOT_CONFIRMED.because(
                "standby, but this node's address is not confirmed with IBKR" + REMEDY));
  }

  // ---- shut out after too many requests

  private static Optional<Instant> shutOutUntil(CellPass cell) {
    return cell.status().shutOutUntil().filter(until -> !cell.reached(until));
  }

  private static String shutOutSentence(Instant until) {
    return "IBKR refuses every request from this node's address until "
        + until.truncatedTo(ChronoUnit.SECONDS)
        + ", because there were too many";
  }

  /**
   * Hands over while IBKR refuses every request, or waits until it no longer does. Returns true
   * while it refuses; the cell may have left its phase.
   */
  static boolean shutOut(CellPass cell) {
    Optional<Instant> until = shutOutUntil(cell);
    if (until.isEmpty()) {
      cell.shareShutOut(false);
      return false;
    }
    boolean elsewhereToo =
        cell.elsewhere(other ->
                other
                    .access()
                    .shutOutUntil()
                    .filter(end -> end.isAfter(cell.now.wall()))
                    .isPresent())
            .findAny()
            .isPresent();
    // A node that has served does not share its address.
    cell.shareShutOut(cell.sharesShutOut() || (elsewhereToo && cell.phase() != Phase.SERVING));
    String sentence = shutOutSentence(until.orElseThrow());
    boolean worthIt = until.orElseThrow().isAfter(cell.now.wall().plus(WAITED_FOR));
    if (worthIt
        && !cell.sharesShutOut()
        && CedingRules.cedeForHealth(cell, ReasonCode.SHUT_OUT.text(), sentence)) {
      return true;
    }
    cell.explain(ReasonCode.SHUT_OUT, sentence + "; waiting until then");
    return true;
  }

  /** IBKR did not serve the login page to this address: another node should try. */
  static void refused(CellPass cell, LoggingIn.Tries tries, String code, String sentence) {
    if (!cell.sharesShutOut() && CedingRules.cedeForHealth(cell, code, sentence)) {
      return;
    }
    // The next probe says until when, if that is known.
    cell.probeNow();
    LoginWaits.pause(cell, tries.troubled(sentence), code, REFUSED_PAUSE);
  }

  // ---- an address that is not confirmed

  /** The meaning of 401 after a login. For an address that has worked lately, it may well pass. */
  static LoginResult refusedAfterSuccess(CellPass cell) {
    String seen = "the login page reported success, but IBKR then refused every request (401)";
    return workedLately(cell)
        ? LoginResult.of(
            LoginResult.Kind.SERVER_FAULT,
            seen + ", which passes unless IBKR wants this node's address confirmed")
        : LoginResult.of(LoginResult.Kind.ADDRESS_NOT_CONFIRMED, seen);
  }

  /** IBKR objected to the address of that login, which says nothing about one from here. */
  static boolean ofAnotherAddress(CellPass cell, LoginAttempt attempt) {
    return !attempt.node().equals(cell.node.self())
        && cell.ledger()
            .unconfirmedSince(attempt.node())
            .filter(since -> !since.isBefore(attempt.at()))
            .isPresent();
  }

  /** Whether IBKR is not known to demand a confirmation of this node's address. */
  static boolean confirmed(CellPass cell) {
    return cell.ledger().unconfirmedSince(cell.node.self()).isEmpty();
  }

  /**
   * Another login from here cannot help, so a node from which one has succeeded before takes over,
   * or an operator must act.
   */
  static void notConfirmed(CellPass cell, String detail) {
    if (!handOver(cell)) {
      cell.needOperator(
          Stage.OperatorCause.ADDRESS_NOT_CONFIRMED,
          NOT_CONFIRMED,
          detail + ", because this node's address is not confirmed" + REMEDY);
    }
  }

  /**
   * A node whose address is not confirmed leads only if no other node can: one more try is better
   * than none. It hands the gateway over as soon as another node is ready.
   */
  static boolean leftToAnother(CellPass cell) {
    // An operator who wants the gateway here in spite of that wants a login, not a hand-over.
    boolean wanted =
        cell.loginOrdered()
            || cell.switchover().filter(s -> s.target().equals(cell.node.self())).isPresent();
    return !confirmed(cell) && !wanted && handOver(cell);
  }

  private static boolean handOver(CellPass cell) {
    boolean handsOver =
        CedingRules.cedeForHealth(
            cell,
            NOT_CONFIRMED,
            "this node's address is not confirmed with IBKR",
            other -> cell.ledger().lastLogin(other).isPresent());
    if (handsOver) {
      // It stands behind the others only until the address is confirmed.
      cell.rejoinElectionNow();
    }
    return handsOver;
  }

  /** Whether it makes room in the election for that node. */
  static boolean standsBehind(CellPass cell, NodeId other) {
    return !confirmed(cell)
        && !cell.loginOrdered()
        && cell.ledger().unconfirmedSince(other).isEmpty();
  }
}
