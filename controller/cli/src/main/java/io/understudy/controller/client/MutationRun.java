package io.understudy.controller.client;

import io.grpc.StatusException;
import io.understudy.controller.text.Spans;
import io.understudy.v1.ControlPlaneGrpc;
import io.understudy.v1.GetClusterRequest;
import io.understudy.v1.Progress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * One mutation from its first attempt to its end. Every attempt sends the same request, so a
 * repetition never acts twice. This class keeps track of whether some node may have received the
 * request: only while none can have, giving up means "not done"; afterwards it means "outcome
 * unknown".
 */
final class MutationRun {
  private static final int REDIRECTS_MAX = 3;
  private static final Duration PAUSE_FIRST = Duration.ofMillis(200);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(1);
  private static final Duration TICK = Duration.ofMillis(100);
  private static final Duration SILENCE_MAX = Duration.ofSeconds(5);

  /** Waiting would not help: the request names an epoch that ends with the takeover. */
  private static final String LEADER_LOST =
      " Another node does not reach the leader either. If its host is lost, a ready standby takes"
          + " over after the session timeout: see `understudy status --watch`.";

  private final Context context;
  private final Connections connections;
  private final NodeFinder finder;
  private final Consumer<String> notes;
  private final Pause pause;
  private final Mutation mutation;
  private final Timeouts timeouts;
  private final ProgressObserver observer;
  private final long started = System.nanoTime();

  private int redirects;
  private Duration nextPause = PAUSE_FIRST;
  private boolean maybeHeard;
  private boolean accepted;
  private boolean leaderSilent;

  MutationRun(
      Context context,
      Connections connections,
      NodeFinder finder,
      Consumer<String> notes,
      Pause pause,
      Mutation mutation,
      Timeouts timeouts,
      ProgressObserver observer) {
    this.context = context;
    this.connections = connections;
    this.finder = finder;
    this.notes = notes;
    this.pause = pause;
    this.mutation = mutation;
    this.timeouts = timeouts;
    this.observer = observer;
  }

  MutationOutcome from(ClusterSnapshot snapshot) {
    try {
      Endpoint target = snapshot.leaderOf(mutation.gateway());
      boolean proven = target.equals(snapshot.endpoint());
      while (true) {
        try {
          if (!proven) {
            prove(target);
          }
          return follow(target);
        } catch (StatusException e) {
          RpcError error = RpcError.of(e);
          Optional<Endpoint> redirect = redirect(error, target);
          proven = false;
          target = redirect.isPresent() ? redirect.get() : afterPause(error, target);
        }
      }
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  /** One attempt at that node, whether it leads or not. */
  MutationOutcome at(Endpoint target) {
    try {
      prove(target);
      return follow(target);
    } catch (StatusException e) {
      throw given(RpcError.of(e).toFailure(context, target));
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  private Failure interrupted() {
    Thread.currentThread().interrupt();
    return maybeHeard
        ? unknown("Interrupted.")
        : Failure.aborted("Interrupted before any request was sent.");
  }

  /** A read that distinguishes an unreachable node from one that lost our request. */
  private void prove(Endpoint target) throws StatusException {
    var _ =
        ControlPlaneGrpc.newBlockingV2Stub(connections.to(target))
            .withDeadlineAfter(SILENCE_MAX.toNanos(), TimeUnit.NANOSECONDS)
            .getCluster(GetClusterRequest.getDefaultInstance());
  }

  private MutationOutcome follow(Endpoint target) throws StatusException, InterruptedException {
    notes.accept("Asking " + target + " with request id " + mutation.requestId());
    Mutation.Conversation conversation = null;
    boolean before = maybeHeard;
    maybeHeard = true;
    try {
      conversation =
          mutation.opening().open(ControlPlaneGrpc.newBlockingV2Stub(connections.to(target)));
      return read(conversation, target);
    } catch (StatusException e) {
      // A node that answers with a reason has not carried it out under this attempt.
      RpcError error = RpcError.of(e);
      maybeHeard = before || accepted || error.transport() || error.outcomeUnknown();
      throw e;
    } finally {
      if (conversation != null) {
        conversation.call().cancel("The caller is done", null);
      }
    }
  }

  private MutationOutcome read(Mutation.Conversation conversation, Endpoint target)
      throws StatusException, InterruptedException {
    long heardAt = System.nanoTime();
    boolean codeRequested = false;
    while (true) {
      Progress progress;
      try {
        progress = conversation.call().read(TICK.toNanos(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException e) {
        observer.stillRunning();
        refuseToWaitLonger();
        if (System.nanoTime() - heardAt > SILENCE_MAX.toNanos()) {
          prove(target);
          heardAt = System.nanoTime();
        }
        continue;
      }
      heardAt = System.nanoTime();
      if (progress == null) {
        throw unknown(target + " ended the call without a result.");
      }
      accepted = true;
      observer.progressed(progress);
      if (progress.hasResult()) {
        return new MutationOutcome.Ended(progress.getResult());
      }
      if (!timeouts.untilEnd() && !progress.getProvisional()) {
        return new MutationOutcome.Accepted(progress);
      }
      // Ask again only after a message without it: the same request may be reported more than once.
      if (progress.getCodeRequested() && !codeRequested) {
        conversation.code().take(observer.oneTimeCode(progress));
        heardAt = System.nanoTime();
      }
      codeRequested = progress.getCodeRequested();
    }
  }

  private void refuseToWaitLonger() {
    if (accepted && elapsed().compareTo(timeouts.end()) > 0) {
      throw new Failure(
          ExitCode.UNKNOWN,
          "STILL_RUNNING",
          "Not finished after "
              + Spans.text(timeouts.end())
              + ". It continues on its own: see `understudy status --watch`; "
              + repeatable());
    }
    if (!accepted && elapsed().compareTo(timeouts.answer()) > 0) {
      throw unknown("No answer within " + Spans.text(timeouts.answer()) + ".");
    }
  }

  /** The endpoint to try at once after NOT_LEADER; empty if it must be searched for. */
  private Optional<Endpoint> redirect(RpcError error, Endpoint target) {
    if (!error.notLeader()) {
      return Optional.empty();
    }
    if (redirects == REDIRECTS_MAX) {
      throw given(
          new Failure(
              ExitCode.REFUSED,
              "NOT_LEADER",
              "The leader of "
                  + mutation.gateway()
                  + " kept changing: "
                  + (redirects + 1)
                  + " nodes each named a different one; repeat when `understudy status` is"
                  + " stable"));
    }
    redirects++;
    notes.accept(target + " is not the leader; it names " + error.metadata());
    return error.leaderAddress();
  }

  /** Waits, searches again and returns the next endpoint; fails if that is hopeless or too late. */
  private Endpoint afterPause(RpcError error, Endpoint target) throws InterruptedException {
    boolean worthIt =
        error.retryLater() || error.transport() || error.notLeader() || error.outcomeUnknown();
    if (!worthIt) {
      throw given(error.toFailure(context, target));
    }
    if (error.transport()) {
      connections.drop(target);
    }
    Duration limit = accepted ? timeouts.end() : timeouts.answer();
    Duration left = limit.minus(elapsed());
    if (left.compareTo(nextPause) <= 0) {
      Failure failure = error.toFailure(context, target);
      throw given(
          error.transport() && leaderSilent
              ? new Failure(failure.exitCode(), failure.reason(), failure.sentence() + LEADER_LOST)
              : failure);
    }
    notes.accept("Trying again: " + error.unreached(context, target));
    pause.take(nextPause);
    nextPause = shorter(nextPause.multipliedBy(2), PAUSE_MAX);
    try {
      ClusterSnapshot snapshot = finder.find(shorter(left, timeouts.answer()));
      leaderSilent = snapshot.lostTouchWithLeader(mutation.gateway());
      return snapshot.leaderOf(mutation.gateway());
    } catch (Failure unreachable) {
      throw given(unreachable);
    }
  }

  /**
   * The failure itself while no node can have received the request; otherwise the outcome is
   * unknown.
   */
  private Failure given(Failure failure) {
    return maybeHeard ? unknown(failure.sentence()) : failure;
  }

  private Failure unknown(String why) {
    return new Failure(
        ExitCode.UNKNOWN,
        "OUTCOME_UNKNOWN",
        why + " It may or may not have been carried out: see `understudy status`; " + repeatable());
  }

  private String repeatable() {
    return "repeat the command with --request-id "
        + mutation.requestId()
        + " to get its outcome; it never acts twice.";
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - started);
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
