package io.understudy.node.core.cell;

import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.records.Phase;
import java.time.Duration;
import java.util.Optional;

/**
 * A cell's phase with the data that exists only in it. Lost on a crash: what must survive is in
 * coordination.
 */
@Immutable
public sealed interface Stage
    permits Stage.Standby,
        Stage.Claiming,
        Stage.Fencing,
        LoggingIn,
        Stage.Verifying,
        Stage.Reconciling,
        Stage.Serving,
        Stage.Ceding,
        Stage.SelfFencing,
        Stage.NeedsOperator {
  Phase phase();

  /**
   * The same stage with a strict comparison of positions before it serves. A comparison in flight
   * that is not strict is repeated.
   */
  default Stage strictly() {
    return this;
  }

  /**
   * Logged out, warm where the driver can.
   *
   * @param start a warm start of the gateway in flight
   * @param startFailure why the last one failed; empty if it did not
   * @param silentSince since when every probe says that the program runs and does not answer
   */
  @Immutable
  record Standby(
      Optional<EffectId> start,
      String startFailure,
      MonotonicTime startAgainAt,
      Optional<MonotonicTime> silentSince)
      implements Stage {
    public static Standby fresh(MonotonicTime now) {
      return new Standby(Optional.empty(), "", now, Optional.empty());
    }

    /** After a warm start that ended, with why it failed, if it did. */
    public static Standby startEnded(String failure, MonotonicTime startAgainAt) {
      return new Standby(Optional.empty(), failure, startAgainAt, Optional.empty());
    }

    public Standby with(Optional<EffectId> nextStart, Optional<MonotonicTime> silent) {
      return new Standby(nextStart, startFailure, startAgainAt, silent);
    }

    @Override
    public Phase phase() {
      return Phase.STANDBY;
    }
  }

  @Immutable
  record Claiming(Epoch next, Optional<EffectId> write) implements Stage {
    public static Claiming of(Epoch next) {
      return new Claiming(next, Optional.empty());
    }

    public Claiming writing(Optional<EffectId> claim) {
      return new Claiming(next, claim);
    }

    @Override
    public Phase phase() {
      return Phase.CLAIMING;
    }
  }

  /**
   * The epoch is ours; custody is not yet.
   *
   * @param strict custody was found: the takeover is unclean, and positions are compared strictly
   */
  @Immutable
  record Fencing(
      boolean strict,
      boolean formerStopped,
      Optional<EffectId> call,
      MonotonicTime callAgainAt,
      Optional<EffectId> write)
      implements Stage {
    public static Fencing from(MonotonicTime now) {
      return new Fencing(false, false, Optional.empty(), now, Optional.empty());
    }

    /** While the former holder is asked to stop. */
    public Fencing calling(boolean unclean, Optional<EffectId> next, MonotonicTime again) {
      return new Fencing(unclean, false, next, again, Optional.empty());
    }

    /** While custody is written, which begins only when the former holder has stopped. */
    public Fencing takingCustody(boolean unclean, Optional<EffectId> custody) {
      return new Fencing(unclean, true, Optional.empty(), callAgainAt, custody);
    }

    public Fencing withoutWrite() {
      return new Fencing(strict, formerStopped, call, callAgainAt, Optional.empty());
    }

    @Override
    public Fencing strictly() {
      return new Fencing(true, formerStopped, call, callAgainAt, write);
    }

    @Override
    public Phase phase() {
      return Phase.FENCING;
    }
  }

  /**
   * Submitted or reopened; the gateway's own status must confirm the session.
   *
   * @param attempt the login whose verdict is still open; empty when a session is re-opened
   * @param reopen the opening of the session in flight
   * @param givenUp the wait is over with this result, whose verdict is being written
   */
  @Immutable
  @RecordBuilder
  record Verifying(
      boolean strict,
      Optional<String> attempt,
      Optional<EffectId> reopen,
      Optional<EffectId> write,
      Optional<LoginResult> givenUp,
      SessionWait patience)
      implements Stage, StageVerifyingBuilder.With {
    /** After a login page that reported success. */
    public static Verifying login(boolean strict, String attempt, MonotonicTime now) {
      return new Verifying(
          strict,
          Optional.of(attempt),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          SessionWait.from(now));
    }

    /** While a session is opened again without a login. */
    static Verifying reopening(EffectId reopen, MonotonicTime now) {
      return new Verifying(
          true,
          Optional.empty(),
          Optional.of(reopen),
          Optional.empty(),
          Optional.empty(),
          SessionWait.from(now).opening());
    }

    public Verifying with(SessionWait value) {
      return withPatience(value);
    }

    public Verifying with(Optional<EffectId> opening, SessionWait value) {
      return with().reopen(opening).patience(value).build();
    }

    public Verifying settling(Optional<EffectId> verdict, Optional<LoginResult> result) {
      return with().reopen(Optional.empty()).write(verdict).givenUp(result).build();
    }

    @Override
    public Verifying strictly() {
      return withStrict(true);
    }

    @Override
    public Phase phase() {
      return Phase.VERIFYING;
    }
  }

  /**
   * The wait for a session.
   *
   * @param since when the wait began, or when IBKR last stopped refusing this address
   * @param openAt the session is not asked for before
   * @param openings how often it was asked for
   * @param refusedSince since when every probe has shown the gateway logged out
   * @param ibkrWasAway a probe has found IBKR out of order meanwhile
   */
  @Immutable
  @RecordBuilder
  record SessionWait(
      MonotonicTime since,
      MonotonicTime openAt,
      int openings,
      Optional<MonotonicTime> refusedSince,
      boolean ibkrWasAway)
      implements StageSessionWaitBuilder.With {
    /** Some sessions begin only on request, others by themselves within seconds. */
    public static final Duration OPENING_PAUSE = Duration.ofSeconds(10);

    public static SessionWait from(MonotonicTime now) {
      return new SessionWait(now, now.plus(OPENING_PAUSE), 0, Optional.empty(), false);
    }

    /** The wait begins again. */
    public SessionWait awayAt(MonotonicTime now) {
      return new SessionWait(now, openAt, openings, Optional.empty(), true);
    }

    public SessionWait opening() {
      return withOpenings(openings + 1);
    }

    public SessionWait openedAt(MonotonicTime now) {
      return withOpenAt(now.plus(OPENING_PAUSE));
    }

    public SessionWait refused(Optional<MonotonicTime> from) {
      return withRefusedSince(from);
    }
  }

  /**
   * Logged in; positions are compared.
   *
   * @param failures comparisons in a row that could not be made
   */
  @Immutable
  record Reconciling(
      boolean strict, Optional<EffectId> comparison, int failures, MonotonicTime againAt, Loss loss)
      implements Stage {
    public static Reconciling from(boolean strict, MonotonicTime now) {
      return new Reconciling(strict, Optional.empty(), 0, now, Loss.none(now));
    }

    /** After a comparison that could not be made. */
    public Reconciling failed(MonotonicTime again) {
      return new Reconciling(strict, Optional.empty(), failures + 1, again, loss);
    }

    public Reconciling with(Optional<EffectId> compared, Loss seen) {
      return new Reconciling(strict, compared, failures, againAt, seen);
    }

    @Override
    public Reconciling strictly() {
      return strict ? this : new Reconciling(true, Optional.empty(), failures, againAt, loss);
    }

    @Override
    public Phase phase() {
      return Phase.RECONCILING;
    }
  }

  /**
   * Logged in and reconciled.
   *
   * @param recheck a comparison of positions in flight while serving
   */
  @Immutable
  record Serving(Optional<EffectId> recheck, Loss loss) implements Stage {
    public static Serving from(MonotonicTime now) {
      return new Serving(Optional.empty(), Loss.none(now));
    }

    public Serving with(Loss seen) {
      return new Serving(recheck, seen);
    }

    public Serving comparing(EffectId comparison) {
      return new Serving(Optional.of(comparison), loss);
    }

    public Serving compared() {
      return new Serving(Optional.empty(), loss);
    }

    @Override
    public Phase phase() {
      return Phase.SERVING;
    }
  }

  /**
   * How many probes in a row said that the session is gone, and how many the program did not
   * answer.
   */
  @Immutable
  record Loss(int looks, int hangs, MonotonicTime lastLook) {
    public static Loss none(MonotonicTime now) {
      return new Loss(0, 0, now);
    }

    /** A probe that said that the session is gone. */
    public Loss gone(MonotonicTime probe) {
      return new Loss(looks + 1, 0, probe);
    }

    /** A probe of a program that did not answer. */
    public Loss hanging(MonotonicTime probe) {
      return new Loss(looks, hangs + 1, probe);
    }

    /** A probe that could not read the session. */
    public Loss unknown(MonotonicTime probe) {
      return new Loss(looks, 0, probe);
    }
  }

  /** Why a leader gives up cleanly. */
  enum CedeCause {
    SWITCHOVER,
    LOGGED_OUT,
    STOPPING,
    UNHEALTHY
  }

  /**
   * Log out, else fence; then clear custody; then leave the election.
   *
   * @param stopAt the gateway is not asked to stop before
   * @param cutShort the login that ceding interrupted; its verdict is written when custody is
   *     cleared
   */
  @Immutable
  record Ceding(
      CedeCause cause,
      CedeStep step,
      Optional<EffectId> effect,
      MonotonicTime stopAt,
      Optional<CutShort> cutShort)
      implements Stage {
    public static Ceding from(
        CedeCause cause, CedeStep first, Optional<CutShort> cutShort, MonotonicTime now) {
      return new Ceding(cause, first, Optional.empty(), now, cutShort);
    }

    public Ceding at(CedeStep next) {
      return new Ceding(cause, next, Optional.empty(), stopAt, cutShort);
    }

    /** The same step, which ends with that effect. */
    public Ceding waitingFor(Optional<EffectId> end) {
      return new Ceding(cause, step, end, stopAt, cutShort);
    }

    /** The gateway did not stop: it is stopped by force, not before that time. */
    public Ceding forcing(MonotonicTime time) {
      return new Ceding(cause, CedeStep.FENCING, Optional.empty(), time, cutShort);
    }

    @Override
    public Phase phase() {
      return Phase.CEDING;
    }
  }

  /**
   * A login that was abandoned before its verdict was recorded.
   *
   * @param login the submission in flight; empty when there is none
   * @param result its result; for a submission in flight, the result to assume if none arrives
   */
  @Immutable
  record CutShort(String attempt, Optional<EffectId> login, LoginResult result) {}

  /** The steps of giving up. */
  enum CedeStep {
    SHUTTING_RELAY,
    LOGGING_OUT,
    FENCING,
    CLEARING_CUSTODY,
    LEAVING
  }

  @Immutable
  record SelfFencing(Optional<EffectId> fence, MonotonicTime againAt) implements Stage {
    public static SelfFencing from(MonotonicTime now) {
      return new SelfFencing(Optional.empty(), now);
    }

    @Override
    public Phase phase() {
      return Phase.SELF_FENCING;
    }
  }

  /**
   * Why an operator is needed. A leader waits for a person only if trying again could lock the
   * user, open a second session or place a wrong order; after any other fault it tries again.
   * docs/install/ibkr.md lists these, and the waits that are not phases of a leader.
   */
  enum OperatorCause {
    /** IBKR has refused the credentials, or locked the user. */
    LOGINS_LOCKED,
    POSITIONS_DIFFER,
    COMPETING_SESSION,
    /** The mode is wrong, or IBKR asks what only a person can answer. */
    LOGIN_NOT_POSSIBLE,
    /** IBKR's question by e-mail, about an address that has not worked lately. */
    ADDRESS_NOT_CONFIRMED,
    /** IBKR would refuse this node's credentials. */
    SECRET_OUTDATED,
    CODE_NEEDED
  }

  /**
   * Stopped until an operator acts.
   *
   * @param fence keeps the gateway harmless meanwhile
   * @param fenceAt when that is tried, or tried again
   */
  @Immutable
  record NeedsOperator(
      OperatorCause cause, Optional<EffectId> fence, MonotonicTime fenceAt, Loss loss)
      implements Stage {
    static NeedsOperator from(OperatorCause cause, MonotonicTime now) {
      return new NeedsOperator(cause, Optional.empty(), now, Loss.none(now));
    }

    public NeedsOperator fencing(Optional<EffectId> next, MonotonicTime nextAt) {
      return new NeedsOperator(cause, next, nextAt, loss);
    }

    public NeedsOperator with(Loss seen) {
      return new NeedsOperator(cause, fence, fenceAt, seen);
    }

    @Override
    public Phase phase() {
      return Phase.NEEDS_OPERATOR;
    }
  }
}
