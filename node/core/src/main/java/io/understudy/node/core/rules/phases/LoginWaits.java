package io.understudy.node.core.rules.phases;

import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.LoggingIn;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * What all pauses between logins share: from when they count, and how the status names their end.
 */
final class LoginWaits {
  private LoginWaits() {}

  /**
   * An attempt from the future was dated by a clock that was wrong: it counts from this phase on.
   */
  static Instant began(CellPass cell, LoginAttempt attempt) {
    return cell.reached(attempt.at()) ? attempt.at() : cell.now.wall().minus(cell.inPhase());
  }

  /** The reason during a pause. No cause, however long, pushes its end out of the sentence. */
  static Reason announce(String code, String cause, String next, Instant end) {
    String until = "; %s by %s".formatted(next, end.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1));
    return new Reason(code, Sentence.cut(cause, Sentence.LENGTH_MAX - until.length()) + until);
  }

  /** Waits after a failure that submitted nothing. */
  static void pause(CellPass cell, LoggingIn.Tries tries, String code, Duration pause) {
    pause(cell, tries, new Reason(code, tries.lastFailure()), pause);
  }

  static void pause(CellPass cell, LoggingIn.Tries tries, Reason why, Duration pause) {
    MonotonicTime end = cell.now.monotonic().plus(pause);
    cell.explain(announce(why.code(), why.sentence(), "next login", cell.now.wall().plus(pause)));
    cell.wakeAt(end);
    cell.stay(LoggingIn.Preparing.from(tries, end));
  }
}
