package io.understudy.node.core.rules.phases;

import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.LoggingIn;
import io.understudy.node.core.cell.Signal;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.records.GatewayRecords;
import java.time.Duration;
import java.util.Optional;

/**
 * After a login, or while a session is opened again: only the gateway's own status says whether
 * there is a session, and IBKR may refuse a login after its page reported success.
 */
public final class VerifyingRules {
  private static final int OPENINGS_MAX = 3;

  /** The gateway gives up a refused login within thirteen seconds; an accepted one takes one. */
  private static final Duration REFUSED_MAX = Duration.ofSeconds(15);

  /** A reopened session has no login that IBKR might still be judging. */
  private static final Duration SIGNED_OFF_MAX = Duration.ofSeconds(3);

  /**
   * The cell keeps its login during IBKR's trouble, but only this long: the login itself may be the
   * cause.
   */
  private static final Duration AWAY_MAX = Duration.ofMinutes(30);

  private VerifyingRules() {}

  public static void verifying(CellPass cell, Stage.Verifying stage) {
    if (stage.reopen().filter(opening -> !cell.finished(opening)).isPresent()
        || !cell.settled(stage.write())) {
      return;
    }
    if (stage.givenUp().isPresent()) {
      giveUp(cell, stage, stage.givenUp().orElseThrow());
      return;
    }
    if (stage.reopen().isPresent()) {
      opened(cell, stage, stage.reopen().orElseThrow());
      return;
    }
    if (cell.probedInPhase() && cell.status().usable()) {
      LoginResult good = LoginResult.of(LoginResult.Kind.SUBMITTED, "session established");
      settleThen(cell, stage, good, /* givenUp= */ false, () -> established(cell, stage));
      return;
    }
    if (AddressRules.shutOut(cell)) {
      if (cell.stage() instanceof Stage.Verifying) {
        cell.stay(stage.with(Stage.SessionWait.from(cell.now.monotonic())));
      }
      return;
    }
    if (ibkrIsAway(cell)) {
      cell.explain(ReasonCode.IBKR_AWAY, cell.status().detail() + "; waiting for the session");
      cell.stay(stage.with(stage.patience().awayAt(cell.now.monotonic())));
      return;
    }
    Stage.Verifying seen = stage.with(stage.patience().refused(refusedSince(cell, stage)));
    cell.stay(seen);
    Optional<LoginResult> end = end(cell, seen);
    if (end.isPresent()) {
      giveUp(cell, seen, end.orElseThrow());
    } else if (mayOpen(cell, seen) && cell.due(seen.patience().openAt())) {
      open(cell, seen);
    } else {
      cell.probeSoon();
    }
  }

  private static boolean ibkrIsAway(CellPass cell) {
    return cell.probedInPhase()
        && cell.status().session() == SessionState.UNKNOWN
        && cell.status().reach() == Reachability.OUTAGE
        && !cell.due(cell.since().plus(AWAY_MAX));
  }

  private static Optional<MonotonicTime> refusedSince(CellPass cell, Stage.Verifying stage) {
    Optional<MonotonicTime> before = stage.patience().refusedSince();
    if (!cell.probedInPhase()) {
      return before;
    }
    return switch (cell.status().session()) {
      case LOGGED_OUT -> before.or(cell::probedAt);
      case UNKNOWN -> before;
      case NOT_ESTABLISHED, ESTABLISHED, COMPETING -> Optional.empty();
    };
  }

  // ---- a session that begins only when it is asked for

  /** The login was accepted, no other program holds the session, and none is established. */
  private static boolean mayOpen(CellPass cell, Stage.Verifying stage) {
    return cell.probedInPhase()
        && cell.status().session() == SessionState.NOT_ESTABLISHED
        && stage.patience().openings() < OPENINGS_MAX
        && cell.mayUseSession();
  }

  private static void open(CellPass cell, Stage.Verifying stage) {
    Epoch epoch = cell.epoch();
    EffectId opening =
        cell.effect(id -> new Effect.ReopenSession(id, cell.gateway(), epoch, false));
    cell.explain("SessionAskedFor", "logged in, requesting the brokerage session");
    cell.stay(stage.with(Optional.of(opening), stage.patience().opening()));
  }

  /** A login follows a failed opening if nothing else can bring the session back. */
  private static void opened(CellPass cell, Stage.Verifying stage, EffectId opening) {
    if (stage.attempt().isPresent() && cell.failedPermanently(opening)) {
      // The login has worked, and its session was gone before the first probe.
      giveUp(cell, stage, LoginResult.of(LoginResult.Kind.SUBMITTED, cell.failure(opening)));
      return;
    }
    boolean again = cell.maintenance().isPresent() && stage.patience().openings() < OPENINGS_MAX;
    if (!cell.succeeded(opening) && stage.attempt().isEmpty() && !again) {
      SessionRules.lost(cell, stage.strict(), "ReopenFailed", "could not reopen the session");
      return;
    }
    cell.probeNow();
    cell.stay(stage.with(Optional.empty(), stage.patience().openedAt(cell.now.monotonic())));
    cell.wakeIn(Duration.ZERO);
  }

  // ---- the end of the wait

  private static Optional<LoginResult> end(CellPass cell, Stage.Verifying stage) {
    if (cell.probedInPhase() && cell.status().process() == ProcessState.STOPPED) {
      return noAnswer(
          LoginCause.NODE, "the gateway program exited before a session was established");
    }
    boolean login = stage.attempt().isPresent();
    boolean refused =
        cell.status().session() == SessionState.LOGGED_OUT
            && stage
                .patience()
                .refusedSince()
                .filter(since -> cell.due(since.plus(login ? REFUSED_MAX : SIGNED_OFF_MAX)))
                .isPresent();
    if (refused) {
      // A reset ends logins too, and says nothing about the address.
      return login && !stage.patience().ibkrWasAway() && cell.maintenance().isEmpty()
          ? Optional.of(AddressRules.refusedAfterSuccess(cell))
          : noAnswer(
              stage.patience().ibkrWasAway() ? LoginCause.IBKR : LoginCause.UNKNOWN,
              "the single sign-on session has ended");
    }
    // A requested session gets some time to appear. One that was never requested is requested
    // first.
    boolean asked = stage.patience().openings() > 0;
    boolean over =
        cell.due(stage.patience().since().plus(cell.settings.verifyTimeout()))
            && (asked ? cell.due(stage.patience().openAt()) : !mayOpen(cell, stage));
    return over ? Optional.of(withoutSession(cell, stage)) : Optional.empty();
  }

  /** It is IBKR's fault where it says that the login holds, or answers with errors of its own. */
  private static LoginResult withoutSession(CellPass cell, Stage.Verifying stage) {
    SessionState session = cell.status().session();
    String sentence = notEstablished(cell.status());
    if (session == SessionState.COMPETING) {
      return LoginResult.of(LoginResult.Kind.SESSION_LEFT, sentence);
    }
    boolean byIbkr = session == SessionState.NOT_ESTABLISHED || stage.patience().ibkrWasAway();
    if (cell.secrets().usesKeys()) {
      return LoginResult.of(LoginResult.Kind.SESSION_NOT_OPENED, sentence)
          .causedBy(byIbkr ? LoginCause.IBKR : LoginCause.UNKNOWN);
    }
    return LoginResult.of(
        byIbkr ? LoginResult.Kind.SERVER_FAULT : LoginResult.Kind.NO_ANSWER, sentence);
  }

  private static Optional<LoginResult> noAnswer(LoginCause cause, String sentence) {
    return Optional.of(LoginResult.of(LoginResult.Kind.NO_ANSWER, sentence).causedBy(cause));
  }

  private static String notEstablished(GatewayStatus status) {
    if (status.session() == SessionState.COMPETING) {
      return status.detail();
    }
    return "the login succeeded, but the brokerage session was never established: "
        + status.detail();
  }

  private static void giveUp(CellPass cell, Stage.Verifying stage, LoginResult result) {
    settleThen(cell, stage, result, /* givenUp= */ true, () -> gaveUp(cell, stage, result));
  }

  /** Writes the verdict of the login if it is still open; continues once it is recorded. */
  private static void settleThen(
      CellPass cell, Stage.Verifying stage, LoginResult result, boolean givenUp, Runnable next) {
    if (stage.attempt().isEmpty()) {
      next.run();
      return;
    }
    String attempt = stage.attempt().orElseThrow();
    Optional<GatewayRecords> fresh = cell.freshRecords();
    Optional<EffectId> write = Optional.empty();
    if (fresh.isPresent() && cell.mayAct()) {
      GatewayRecords records = fresh.orElseThrow();
      if (!VerdictRules.isOpen(records.ledger().value(), attempt)) {
        next.run();
        return;
      }
      write = VerdictRules.write(cell, records, attempt, result, /* inHistory= */ true);
    }
    cell.stay(stage.settling(write, givenUp ? Optional.of(result) : Optional.empty()));
  }

  private static void established(CellPass cell, Stage.Verifying stage) {
    cell.advance(
        Signal.SESSION_ESTABLISHED,
        Stage.Reconciling.from(stage.strict(), cell.now.monotonic()),
        ReasonCode.COMPARING.text(),
        "session established, comparing positions" + cell.outlivedClause());
  }

  private static void gaveUp(CellPass cell, Stage.Verifying stage, LoginResult result) {
    String sentence = result.detail();
    if (result.reportsSuccess()) {
      SessionRules.lost(cell, stage.strict(), "ReopenFailed", sentence + "; logging in again");
      return;
    }
    if (result.kind() == LoginResult.Kind.ADDRESS_NOT_CONFIRMED) {
      AddressRules.notConfirmed(cell, sentence);
      return;
    }
    if (result.kind() == LoginResult.Kind.SESSION_LEFT) {
      CompetingRules.found(cell, sentence);
      return;
    }
    if (cell.status().session() == SessionState.LOGGED_OUT
        && result.kind() != LoginResult.Kind.SERVER_FAULT) {
      loginAgain(cell, stage, "SessionEnded", result);
      return;
    }
    if (OutageRules.handOver(cell, "NeverEstablished", sentence)) {
      return;
    }
    loginAgain(
        cell, stage, stage.attempt().isEmpty() ? "ReopenFailed" : "NeverEstablished", result);
  }

  private static void loginAgain(
      CellPass cell, Stage.Verifying stage, String code, LoginResult result) {
    MonotonicTime now = cell.now.monotonic();
    cell.transition(
        Signal.SESSION_LOST,
        stage.attempt().isPresent()
            ? LoggingIn.renewed(stage.strict(), now, result)
            : LoggingIn.first(stage.strict(), now),
        code,
        result.detail() + "; logging in again");
  }
}
