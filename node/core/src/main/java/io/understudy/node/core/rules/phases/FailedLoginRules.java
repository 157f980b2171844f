package io.understudy.node.core.rules.phases;

import com.google.common.collect.Comparators;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.LoggingIn;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.records.StandbyObstacle;
import java.time.Duration;
import java.util.Optional;

/** What follows a login that failed: another one, another node, or an operator. */
final class FailedLoginRules {
  private static final int TROUBLES_MAX = 3;
  private static final Duration TROUBLE_PAUSE = Duration.ofSeconds(3);
  private static final Duration TROUBLE_PAUSE_MAX = Duration.ofSeconds(30);
  private static final Duration AGAIN = Duration.ofMillis(200);

  private FailedLoginRules() {}

  /** Called once the verdict is recorded. */
  static void next(CellPass cell, LoggingIn.Tries tries, LoginResult result) {
    MonotonicTime soon = cell.now.monotonic().plus(AGAIN);
    if (WeekendRules.explainsFailure(cell)) {
      // A program that is left running may go on submitting by itself.
      cell.wakeAt(soon);
      int missed = result.kind() == LoginResult.Kind.SECOND_FACTOR_MISSED ? 1 : 0;
      cell.stay(LoggingIn.Renewing.from(tries.failed(missed, result.detail()), soon));
      return;
    }
    switch (result.kind()) {
      case ADDRESS_NOT_CONFIRMED -> AddressRules.notConfirmed(cell, result.detail());
      case SHUT_OUT ->
          AddressRules.refused(cell, tries, ReasonCode.SHUT_OUT.text(), result.detail());
      case ADDRESS_REFUSED -> AddressRules.refused(cell, tries, code(result), result.detail());
      case SECOND_FACTOR_MISSED -> {
        // A tool's owner has had all of IBKR's time, and a day has few starts.
        if (tries.secondTries() > 0 || cell.settings.loginBudget().byTool()) {
          needOperator(cell, result);
        } else {
          prepareAt(cell, tries.failed(1, result.detail()), soon);
        }
      }
      case LOCKED_OUT, WRONG_MODE, FACTOR_UNSUPPORTED, MESSAGES_UNREAD ->
          needOperator(cell, result);
      case SESSION_LEFT -> CompetingRules.found(cell, result.detail());
      case CREDENTIALS_REFUSED, CODE_REFUSED, VERSION_REFUSED, SUBMITTED, SESSION_RETAKEN ->
          prepareAt(cell, tries.failed(0, result.detail()), soon);
      case NO_ANSWER, FORM_RETURNED -> {
        // Two more starts while its owner sleeps would leave none for the morning.
        if (cell.settings.loginBudget().byTool() && cell.settings.secondFactor().needsOperator()) {
          needOperator(cell, result);
          return;
        }
        // The program may hang: the next login gets a new one.
        cell.wakeAt(soon);
        cell.stay(LoggingIn.Renewing.from(tries.failed(0, result.detail()).showing(result), soon));
      }
      case ABANDONED, LOCAL_FAILURE -> {
        if (!isOften(tries) || !CedingRules.cedeForHealth(cell, code(result), result.detail())) {
          repeat(cell, tries, result);
        }
      }
      case SERVER_FAULT -> prepareAt(cell, tries.failed(0, result.detail()).showing(result), soon);
      case IBKR_AWAY ->
          outage(cell, tries.with(tries.outage().seeing(Reachability.OUTAGE)), result);
      case SESSION_NOT_OPENED -> outage(cell, tries, result);
      case PAGE_NOT_LOADED, PAGE_UNRECOGNISED -> {
        if (!isOften(tries) || !OutageRules.handOver(cell, code(result), result.detail())) {
          outage(cell, tries, result);
        }
      }
    }
  }

  private static String code(LoginResult result) {
    return result.cause().code().text();
  }

  private static void needOperator(CellPass cell, LoginResult result) {
    boolean locked = result.kind() == LoginResult.Kind.LOCKED_OUT;
    cell.needOperator(
        locked ? Stage.OperatorCause.LOGINS_LOCKED : Stage.OperatorCause.LOGIN_NOT_POSSIBLE,
        result.kind().name(),
        result.detail());
  }

  /** Ends the gateway program, and prepares the next login when it is surely gone. */
  static void renewing(CellPass cell, LoggingIn.Renewing stage) {
    Optional<EffectId> end = stage.end();
    MonotonicTime notBefore = stage.notBefore();
    if (end.filter(cell::finished).isPresent()) {
      if (cell.succeeded(end.orElseThrow())) {
        prepareAt(cell, stage.tries(), cell.now.monotonic());
        return;
      }
      cell.explain(
          ReasonCode.FENCE_FAILED,
          "could not stop the gateway: " + cell.failure(end.orElseThrow()));
      end = Optional.empty();
      notBefore = cell.now.monotonic().plus(CedingRules.FENCE_AGAIN);
    }
    if (end.isEmpty() && cell.due(notBefore)) {
      cell.explain("GatewayRenewed", "restarting the gateway program" + stage.tries().because());
      end = Optional.of(cell.effect(id -> new Effect.FenceGateway(id, cell.gateway())));
    }
    cell.stay(stage.ending(end, notBefore));
  }

  /** The gateway program did not start. */
  static void notStarted(CellPass cell, LoggingIn.Tries tries, EffectId start) {
    String code = StandbyObstacle.GATEWAY_DOES_NOT_START.code();
    String sentence = cell.failure(start);
    if (!cell.failedPermanently(start)) {
      trouble(cell, tries, code, sentence);
    } else if (!CedingRules.cedeForHealth(cell, code, sentence)) {
      LoginWaits.pause(cell, tries.troubled(sentence), code, TROUBLE_PAUSE_MAX);
    }
  }

  /** A failure that cost no budget: a few more tries, then a standby that is ready. */
  private static void trouble(CellPass cell, LoggingIn.Tries tries, String code, String sentence) {
    if (!isOften(tries) || !CedingRules.cedeForHealth(cell, code, sentence)) {
      LoginWaits.pause(cell, tries.troubled(sentence), code, growing(tries));
    }
  }

  private static boolean isOften(LoggingIn.Tries tries) {
    return tries.troubles() + 1 >= TROUBLES_MAX;
  }

  /** A failure that may be IBKR's, which the probe can show. */
  private static void outage(CellPass cell, LoggingIn.Tries tries, LoginResult result) {
    cell.probeNow();
    repeat(cell, tries, result);
  }

  /** The failure cost no budget, so the login is repeated for as long as it fails. */
  private static void repeat(CellPass cell, LoggingIn.Tries tries, LoginResult result) {
    LoggingIn.Tries next = tries.troubled(result.detail()).showing(result);
    LoginWaits.pause(cell, next, FailureReason.of(cell, next.outage()), growing(tries));
  }

  private static Duration growing(LoggingIn.Tries tries) {
    return Comparators.min(TROUBLE_PAUSE.multipliedBy(tries.troubles() + 1L), TROUBLE_PAUSE_MAX);
  }

  /** The preparations of the next login begin at that time. */
  static void prepareAt(CellPass cell, LoggingIn.Tries tries, MonotonicTime time) {
    cell.wakeAt(time);
    cell.stay(LoggingIn.Preparing.from(tries, time));
  }
}
