package io.understudy.node.core.login;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The cluster's record of the logins of one username. Survives crashes, restarts and failovers.
 *
 * @param attempts the newest attempts, oldest first, at most {@link #ATTEMPTS_MAX}
 * @param steps the highest time steps whose codes were permitted, in rising order, at most {@link
 *     #STEPS_MAX}
 * @param lockedUntil no submission before this instant; {@link Instant#MAX} until an operator
 *     unlocks
 * @param lockReason why it is locked; empty when it is not
 * @param lastSuccess when a login last succeeded
 * @param logins how IBKR answered the logins of each node, at most {@link #NODES_MAX}
 * @param secrets the newest value of each secret, at most {@link #SECRETS_MAX}
 */
@Immutable
@RecordBuilder
public record LoginLedger(
    ImmutableList<LoginAttempt> attempts,
    ImmutableList<TotpStep> steps,
    Optional<Instant> lockedUntil,
    String lockReason,
    Optional<Instant> lastSuccess,
    ImmutableList<NodeLogin> logins,
    ImmutableList<SecretFingerprint> secrets)
    implements LoginLedgerBuilder.With {
  public static final int ATTEMPTS_MAX = 32;
  public static final int NODES_MAX = 16;

  /** Far more than all nodes hold together, or they would push each other's marks out. */
  public static final int SECRETS_MAX = 64;

  /** More than the logins of a day can use with a clock that is ahead. */
  public static final int STEPS_MAX = 32;

  /** A used step that is further ahead than this was made by another clock than the present one. */
  private static final int STEPS_AHEAD_MAX = 2;

  public static final LoginLedger EMPTY =
      new LoginLedger(
          ImmutableList.of(),
          ImmutableList.of(),
          Optional.empty(),
          "",
          Optional.empty(),
          ImmutableList.of(),
          ImmutableList.of());

  /** The logins that IBKR has refused since the last success or unlock. */
  public int failuresInRow() {
    return (int) sinceSuccess().stream().filter(LoginAttempt::counts).count();
  }

  /** The attempts after the last successful one, oldest first. */
  public ImmutableList<LoginAttempt> sinceSuccess() {
    return attempts.reverse().stream()
        .takeWhile(attempt -> attempt.verdict() != LoginAttempt.Verdict.SUCCEEDED)
        .collect(ImmutableList.toImmutableList())
        .reverse();
  }

  /**
   * The logins that succeeded and led to no stable service, oldest first.
   *
   * <p>A login has led to a stable service when the gateway has served for a minute without a
   * break. It does not count either when its end or the next login was intended: a switchover, a
   * logout, a stop of the daemon, a login or an unlock by an operator, a drill. What is left are
   * sessions that were lost by themselves soon after the login, on whichever node.
   */
  public ImmutableList<LoginAttempt> inVain() {
    return attempts.stream()
        .filter(
            attempt -> attempt.unproven() && attempt.verdict() == LoginAttempt.Verdict.SUCCEEDED)
        .collect(ImmutableList.toImmutableList());
  }

  /** Marks all logins so far as having led to a stable service. */
  public LoginLedger proven() {
    return withAttempts(
        attempts.stream().map(LoginAttempt::proven).collect(ImmutableList.toImmutableList()));
  }

  /** With the note that the attempt of that id ran to its end without a clear answer. */
  public LoginLedger withRanToEnd(String id) {
    return changing(id, attempt -> attempt.withRanToEnd(true));
  }

  public LoginLedger withCause(String id, LoginCause cause) {
    return changing(id, attempt -> attempt.withCause(cause));
  }

  public LoginLedger withSecondCode(String id) {
    return changing(id, attempt -> attempt.withSecondCode(true));
  }

  LoginLedger withOverruled(String id) {
    return changing(id, attempt -> attempt.withOverruled(true));
  }

  private LoginLedger changing(String id, UnaryOperator<LoginAttempt> change) {
    return withAttempts(
        attempts.stream()
            .map(attempt -> attempt.id().equals(id) ? change.apply(attempt) : attempt)
            .collect(ImmutableList.toImmutableList()));
  }

  public Optional<LoginAttempt> attempt(String id) {
    return attempts.stream().filter(attempt -> attempt.id().equals(id)).findFirst();
  }

  /** With one more attempt, whose verdict is open. */
  public LoginLedger withAttempt(LoginAttempt attempt) {
    ImmutableList<LoginAttempt> all =
        ImmutableList.<LoginAttempt>builder().addAll(attempts).add(attempt).build();
    return with()
        .attempts(all.size() > ATTEMPTS_MAX ? without(all, leastImportant(all)) : all)
        .logins(withSuccesses(attempts, logins))
        .build();
  }

  /** When a login from that node last succeeded, as far as the ledger knows. */
  public Optional<Instant> lastLogin(NodeId node) {
    return withSuccesses(attempts, logins).stream()
        .filter(login -> login.node().equals(node))
        .findFirst()
        .flatMap(NodeLogin::lastSuccess);
  }

  /** Since when that node's address must be confirmed with IBKR, if it must. */
  public Optional<Instant> unconfirmedSince(NodeId node) {
    return logins.stream()
        .filter(login -> login.node().equals(node))
        .findFirst()
        .flatMap(NodeLogin::unconfirmedSince);
  }

  /** With the note that that node's address must be confirmed with IBKR. */
  public LoginLedger withUnconfirmed(NodeId node, Instant since) {
    NodeLogin login = new NodeLogin(node, lastLogin(node), Optional.of(since));
    return withLogins(with(logins, login));
  }

  /** An operator has confirmed the addresses, or tests whether that is needed. */
  public LoginLedger withAddressesConfirmed() {
    return withLogins(confirmed(logins));
  }

  private static ImmutableList<NodeLogin> confirmed(ImmutableList<NodeLogin> logins) {
    return logins.stream().map(NodeLogin::confirmed).collect(ImmutableList.toImmutableList());
  }

  /** Adopts the successful attempts of a version that does not record logins by node. */
  private static ImmutableList<NodeLogin> withSuccesses(
      ImmutableList<LoginAttempt> attempts, ImmutableList<NodeLogin> logins) {
    ImmutableList<NodeLogin> all = logins;
    for (LoginAttempt attempt : attempts) {
      if (attempt.verdict() == LoginAttempt.Verdict.SUCCEEDED && !told(all, attempt)) {
        all = with(all, NodeLogin.succeeded(attempt.node(), attempt.at()));
      }
    }
    return all;
  }

  /** Whether the list holds the login, or something newer about the same node. */
  private static boolean told(ImmutableList<NodeLogin> logins, LoginAttempt attempt) {
    Predicate<Instant> newer = at -> !at.isBefore(attempt.at());
    for (NodeLogin login : logins) {
      if (login.node().equals(attempt.node())
          && (login.lastSuccess().filter(newer).isPresent()
              || login.unconfirmedSince().filter(newer).isPresent())) {
        return true;
      }
    }
    return false;
  }

  /** Replaces the entry of that node; beyond the limit the oldest entry is dropped. */
  private static ImmutableList<NodeLogin> with(ImmutableList<NodeLogin> logins, NodeLogin login) {
    ImmutableList<NodeLogin> all =
        Stream.concat(
                logins.stream().filter(other -> !other.node().equals(login.node())),
                Stream.of(login))
            .collect(ImmutableList.toImmutableList());
    return all.subList(Math.max(0, all.size() - NODES_MAX), all.size());
  }

  /**
   * What may be forgotten first: whatever a later success has made void, else what was never
   * submitted, else the oldest. A row of failures is never shortened by attempts that were never
   * submitted.
   */
  private static int leastImportant(ImmutableList<LoginAttempt> all) {
    boolean succeeded = all.stream().anyMatch(a -> a.verdict() == LoginAttempt.Verdict.SUCCEEDED);
    return IntStream.range(0, all.size())
        .filter(i -> succeeded || all.get(i).verdict() == LoginAttempt.Verdict.NOT_SUBMITTED)
        .findFirst()
        .orElse(0);
  }

  private static ImmutableList<LoginAttempt> without(ImmutableList<LoginAttempt> all, int index) {
    return ImmutableList.<LoginAttempt>builder()
        .addAll(all.subList(0, index))
        .addAll(all.subList(index + 1, all.size()))
        .build();
  }

  /**
   * With the verdict on the attempt of that id; an attempt that is no longer kept changes nothing.
   */
  public LoginLedger withVerdict(String id, LoginAttempt.Verdict verdict, Instant at) {
    boolean succeeded = verdict == LoginAttempt.Verdict.SUCCEEDED;
    return changing(id, attempt -> attempt.withVerdict(verdict))
        .with()
        .lastSuccess(succeeded ? Optional.of(at) : lastSuccess)
        .logins(
            attempt(id)
                .filter(_ -> succeeded)
                .map(attempt -> with(logins, NodeLogin.succeeded(attempt.node(), at)))
                .orElse(logins))
        .build();
  }

  public Optional<SecretFingerprint> secret(String series) {
    return secrets.stream().filter(mark -> mark.series().equals(series)).findFirst();
  }

  /** Replaces the fingerprint of that series; beyond the limit the oldest one is dropped. */
  public LoginLedger withSecret(SecretFingerprint fingerprint) {
    ImmutableList<SecretFingerprint> all =
        Stream.concat(
                secrets.stream().filter(other -> !other.series().equals(fingerprint.series())),
                Stream.of(fingerprint))
            .collect(ImmutableList.toImmutableList());
    return withSecrets(all.subList(Math.max(0, all.size() - SECRETS_MAX), all.size()));
  }

  /** With the step used up, before its code is submitted. */
  public LoginLedger withStep(TotpStep step) {
    ImmutableList<TotpStep> all =
        Stream.concat(steps.stream(), Stream.of(step))
            .distinct()
            .sorted()
            .collect(ImmutableList.toImmutableList());
    return withSteps(all.subList(Math.max(0, all.size() - STEPS_MAX), all.size()));
  }

  public Optional<TotpStep> lastStep() {
    return steps.reverse().stream().findFirst();
  }

  public LoginLedger locked(Instant until, String reason) {
    return with().lockedUntil(Optional.of(until)).lockReason(reason).build();
  }

  /** Why logins are locked, and until when. */
  public String lockSentence() {
    Instant until = lockedUntil.orElse(Instant.MAX);
    return lockReason
        + "; logins are locked until "
        + (until.equals(Instant.MAX) ? "an operator unlocks them" : until);
  }

  /**
   * Unlocked by an operator: ends the count of the budget and all pauses, and forgets the
   * unconfirmed addresses. The time steps, an attempt in progress and the cap for a day remain.
   */
  public LoginLedger unlocked(Optional<String> underWay) {
    return new LoginLedger(
        attempts.stream()
            .map(attempt ->
                underWay.equals(Optional.of(attempt.id()))
                    ? attempt
                    : attempt.mayHaveFailed()
                        ? attempt.withVerdict(LoginAttempt.Verdict.FORGIVEN)
                        : attempt.proven())
            .collect(ImmutableList.toImmutableList()),
        steps,
        Optional.empty(),
        "",
        lastSuccess,
        confirmed(logins),
        secrets);
  }

  /**
   * From when on a one-time code may be submitted with that much left of its step: now, or the
   * beginning of the first later step that is not used. A step far ahead blocks only itself.
   */
  public Instant codeUsableAt(Instant wall, Duration remaining) {
    TotpStep step = TotpStep.at(wall);
    // Whether a step below a full list was used is no longer known.
    long horizon =
        Math.max(
            step.number() + STEPS_AHEAD_MAX,
            steps.size() < STEPS_MAX ? 0 : steps.getFirst().number());
    Optional<TotpStep> near =
        steps.reverse().stream().filter(one -> one.number() <= horizon).findFirst();
    boolean used = near.filter(last -> last.compareTo(step) >= 0).isPresent();
    if (!used && step.remaining(wall).compareTo(remaining) >= 0) {
      return wall;
    }
    return near.filter(last -> last.compareTo(step) > 0).orElse(step).next().begin();
  }
}
