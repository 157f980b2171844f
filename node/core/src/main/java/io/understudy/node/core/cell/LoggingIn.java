package io.understudy.node.core.cell;

import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.records.Phase;
import java.util.Optional;

/**
 * Custody is ours, the session is not there yet. One record for each step of a login; a step is
 * decided after the end of the step before it was observed.
 */
@Immutable
public sealed interface LoggingIn extends Stage {
  Tries tries();

  /** The same step with these tries. */
  LoggingIn with(Tries value);

  @Override
  default Phase phase() {
    return Phase.LOGGING_IN;
  }

  @Override
  default LoggingIn strictly() {
    return with(tries().strictly());
  }

  /** The first login, with the preparations due at once. */
  static LoggingIn first(boolean strict, MonotonicTime now) {
    return Preparing.from(new Tries(strict, 0, 0, "", Outage.NONE), now);
  }

  /** The login that follows one without a session, with a new gateway program. */
  static LoggingIn renewed(boolean strict, MonotonicTime now, LoginResult result) {
    Outage outage = Outage.NONE.after(result);
    return Renewing.from(new Tries(strict, 0, 0, result.detail(), outage), now);
  }

  /**
   * What the logins since the phase began have in common.
   *
   * @param strict positions are compared strictly afterwards
   * @param troubles local failures in a row that cost no budget (gateway does not start, page does
   *     not load)
   * @param secondTries logins that failed in a way that allows one more try, and no third
   * @param lastFailure why the last login failed, for people; empty before the first
   */
  @Immutable
  record Tries(boolean strict, int troubles, int secondTries, String lastFailure, Outage outage) {
    Tries strictly() {
      return new Tries(true, troubles, secondTries, lastFailure, outage);
    }

    public Tries with(Outage value) {
      return new Tries(strict, troubles, secondTries, lastFailure, value);
    }

    /** The status names this failure and its cause until the next login has ended. */
    public Tries showing(LoginResult failure) {
      return with(outage.after(failure));
    }

    /** After a login that failed. */
    public Tries failed(int moreSecondTries, String failure) {
      return new Tries(
          strict, 0, secondTries + moreSecondTries, failure, outage.submitted().withoutWords());
    }

    /** After a failure that cost no budget. */
    public Tries troubled(String failure) {
      return new Tries(strict, troubles + 1, secondTries, failure, outage.withoutWords());
    }

    /** What to fix, as the end of a sentence about a wait for the next login. */
    public String because() {
      return lastFailure.isEmpty() ? "" : "; the last login failed: " + lastFailure;
    }
  }

  /**
   * Ends a gateway program that took a submission and did not answer it: it may hang, and the next
   * login needs one that works.
   */
  @Immutable
  record Renewing(Tries tries, Optional<EffectId> end, MonotonicTime notBefore)
      implements LoggingIn {
    public static Renewing from(Tries tries, MonotonicTime notBefore) {
      return new Renewing(tries, Optional.empty(), notBefore);
    }

    public Renewing ending(Optional<EffectId> fence, MonotonicTime next) {
      return new Renewing(tries, fence, next);
    }

    @Override
    public Renewing with(Tries value) {
      return new Renewing(value, end, notBefore);
    }
  }

  /** Starts the gateway program unless it runs, then waits until a login is allowed. */
  @Immutable
  record Preparing(Tries tries, Optional<EffectId> start, boolean started, MonotonicTime notBefore)
      implements LoggingIn {
    public static Preparing from(Tries tries, MonotonicTime notBefore) {
      return new Preparing(tries, Optional.empty(), false, notBefore);
    }

    public Preparing starting(EffectId nextStart) {
      return new Preparing(tries, Optional.of(nextStart), false, notBefore);
    }

    /** The gateway program runs; what is left is to wait until a login is allowed. */
    public Preparing started(MonotonicTime now) {
      return new Preparing(tries, Optional.empty(), true, now);
    }

    @Override
    public Preparing with(Tries value) {
      return new Preparing(value, start, started, notBefore);
    }
  }

  /** Writes the permit. */
  @Immutable
  record Permitting(Tries tries, String attempt, Optional<EffectId> write) implements LoggingIn {
    public static Permitting of(Tries tries, String attempt) {
      return new Permitting(tries, attempt, Optional.empty());
    }

    public Permitting writing(Optional<EffectId> permit) {
      return new Permitting(tries, attempt, permit);
    }

    @Override
    public Permitting with(Tries value) {
      return new Permitting(value, attempt, write);
    }
  }

  /** The driver logs in; it may ask for codes. */
  @Immutable
  @RecordBuilder
  record Submitting(
      Tries tries,
      String attempt,
      EffectId login,
      int codesGranted,
      int operatorCodesUsed,
      Optional<CodeGrant> grant)
      implements LoggingIn, LoggingInSubmittingBuilder.With {
    public static Submitting from(Tries tries, String attempt, EffectId login, int operatorCodes) {
      return new Submitting(tries, attempt, login, 0, operatorCodes, Optional.empty());
    }

    /** After a code was granted or refused; none is being recorded. */
    public Submitting withCodes(int granted, int operatorCodes) {
      return with()
          .codesGranted(granted)
          .operatorCodesUsed(operatorCodes)
          .grant(Optional.empty())
          .build();
    }

    public Submitting withoutWrite() {
      return withGrant(grant.map(g -> new CodeGrant(g.step(), Optional.empty())));
    }

    @Override
    public Submitting with(Tries value) {
      return withTries(value);
    }
  }

  /** A time step that is being recorded in the ledger, before its code is submitted. */
  @Immutable
  record CodeGrant(TotpStep step, Optional<EffectId> write) {}

  /** Writes the verdict. */
  @Immutable
  record Settling(Tries tries, String attempt, LoginResult result, Optional<EffectId> write)
      implements LoggingIn {
    public static Settling of(Tries tries, String attempt, LoginResult result) {
      return new Settling(tries, attempt, result, Optional.empty());
    }

    public Settling writing(Optional<EffectId> verdict) {
      return new Settling(tries, attempt, result, verdict);
    }

    @Override
    public Settling with(Tries value) {
      return new Settling(value, attempt, result, write);
    }
  }
}
