package io.understudy.node.core.model;

import com.google.errorprone.annotations.Immutable;
import java.time.Instant;

/**
 * What the owner of a compose project has done to it on this node, by hand.
 *
 * @param epoch under which this node last started the project
 * @param at by this node's clock, to the second; without a meaning for {@code BUSY}
 */
@Immutable
public record ComposeAct(Kind kind, Epoch epoch, Instant at) {
  public enum Kind {
    /** A command is changing the project. What it comes to is not known yet. */
    BUSY,
    /** Its containers and networks are gone. */
    DOWN,
    /** All of its services were brought up, within the last minutes. */
    UP,
    /** The gateway's container was stopped, and is to stay so. */
    STOPPED,
    /** The gateway's container was started again, and the agent has ended that instance. */
    RESTARTED
  }

  public boolean is(Kind wanted, Epoch under) {
    return kind == wanted && epoch.equals(under);
  }

  /** Whether this ends a `down` of that time. */
  public boolean ends(Instant down) {
    return kind == Kind.UP && !at.isBefore(down);
  }
}
