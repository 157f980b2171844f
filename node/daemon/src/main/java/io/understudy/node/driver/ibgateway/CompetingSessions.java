package io.understudy.node.driver.ibgateway;

import io.understudy.node.core.model.Epoch;
import io.understudy.node.program.Countdown;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a session that was merely lost from one that another login took, and never fights
 * for it.
 *
 * <p>In both cases the program asks "Re-login is required". Its button may take the session from
 * the other login without a question, so it is no way to find out. A whole login is: if there is
 * another session, IBKR says so before it gives that up ("Existing session detected"), and since
 * when it has been there. One that began after ours took it.
 */
final class CompetingSessions {
  /** What the present login may do about another session. */
  enum Claim {
    /** Take the session: the other login did not take it from this node. */
    TAKE,
    /** The other login took this node's session: take it back. */
    RETAKE,
    /** The other login took this node's session, now or earlier: leave it there. */
    LEAVE
  }

  /** As in the core: a session that is taken again so soon is left alone. */
  private static final Duration RETAKE_PAUSE = Duration.ofMinutes(10);

  private final boolean retakes;
  private final NodeAddresses nodes;
  private final Supplier<ZoneId> programZone;

  /**
   * The session that the program had last, by the end of its login on IBKR's clock; none after a
   * planned end.
   */
  private Optional<Instant> ours = Optional.empty();

  private Epoch epoch = Epoch.NONE;
  private boolean lost;
  private boolean yields;
  private @Nullable Countdown retaken;

  /**
   * @param retakes whether a session is taken back at all
   */
  CompetingSessions(boolean retakes, NodeAddresses nodes, Supplier<ZoneId> programZone) {
    this.retakes = retakes;
    this.nodes = nodes;
    this.programZone = programZone;
  }

  /**
   * This node has a session under that epoch.
   *
   * @param at by IBKR's clock
   */
  synchronized void loggedIn(Epoch under, Instant at) {
    epoch = under;
    ours = Optional.of(at);
    lost = false;
  }

  /** The program asks whether to log in again, or has ended for its restart. */
  synchronized void lost() {
    lost = true;
  }

  /** A login begins. A loss under an earlier epoch no longer matters. */
  synchronized void loggingIn(Epoch under, boolean yielding) {
    yields = yielding;
    if (!under.equals(epoch)) {
      epoch = under;
      ours = Optional.empty();
      lost = false;
    }
  }

  /** Decides about a session that IBKR reports to the present login. */
  synchronized Claim claim(OtherSession other) {
    if (yields) {
      return Claim.LEAVE;
    }
    boolean tookOurs = lost && ours.filter(other::mayBeginAfter).isPresent();
    if (!tookOurs) {
      return Claim.TAKE;
    }
    // Decided once: the next login is a new decision, of the core or of an operator.
    lost = false;
    if (!retakes || (retaken != null && !retaken.isOver())) {
      return Claim.LEAVE;
    }
    retaken = Countdown.of(RETAKE_PAUSE);
    return Claim.RETAKE;
  }

  OtherSession read(ShownWindow question) {
    return OtherSession.of(question.text(), programZone.get());
  }

  String sentence(OtherSession other) {
    return other.sentence(nodes);
  }
}
