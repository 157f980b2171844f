package io.understudy.node.loop;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * How one node came to serve a gateway, or did not.
 *
 * @param began when it claimed, as the node itself says; with {@link Name#DETECT}, when that began
 * @param steps one after the other, the first at {@code began}; at least one
 * @param ended when it served or stopped trying; empty while it is under way
 */
@Immutable
public record Takeover(
    GatewayId gateway,
    Epoch epoch,
    NodeId node,
    Cause cause,
    Outcome outcome,
    Instant began,
    Optional<Instant> ended,
    ImmutableList<Step> steps) {

  public Takeover {
    if (steps.isEmpty() || ended.isEmpty() != (outcome == Outcome.UNDER_WAY)) {
      throw new IllegalArgumentException("takeover of epoch " + epoch + ": not whole");
    }
  }

  /** The time of each step that occurred, in order; that of a repeated step is added up. */
  public ImmutableMap<Name, Duration> spent() {
    return steps.stream()
        .collect(ImmutableMap.toImmutableMap(Step::name, Step::took, Duration::plus));
  }

  /** What it was about: a word for the phase, and how long it took or has taken. */
  @Immutable
  public record Step(Name name, Duration took) {}

  /** The phases, and the two spans that are known from the history alone. */
  public enum Name {
    /**
     * From the last sign of life of a lost leader to the claim. Only the claiming node knows it.
     */
    DETECT,
    CLAIM,
    FENCE,
    LOGIN,
    VERIFY,
    RECONCILE,
    /** The wait for an operator. */
    OPERATOR,
    /** From the claim to the end of the login, as the history has it. */
    CLAIM_TO_LOGIN,
    /** From the end of the login, or from the claim where none was noted, until it served. */
    LOGIN_TO_SERVING;

    /** In metrics and in the log. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Why there was something to take over. */
  public enum Cause {
    /** No node had led before. */
    FIRST,
    /** The former leader handed over cleanly. */
    HANDED_OVER,
    /** The same node had led and logged out cleanly. */
    RETURNED,
    /** The former leader was lost, or was stopped by force. */
    LOST,
    /** The history does not go back so far. */
    UNKNOWN
  }

  /** How it ended. */
  public enum Outcome {
    UNDER_WAY,
    SERVING,
    NEEDS_OPERATOR,
    GIVEN_UP
  }
}
