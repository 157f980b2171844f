package io.understudy.node.core.leadership;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.GatewayId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * An operator's halt, logout or pause. It only forbids, so any node may accept it without a quorum.
 *
 * @param at when the first node received it
 * @param recorded this node has read it in coordination, and keeps it only in case that loses its
 *     data
 */
@Immutable
public record Prohibition(
    GatewayId gateway,
    Kind kind,
    String requestId,
    String operator,
    String reason,
    Instant at,
    Optional<Duration> lasts,
    boolean recorded) {
  public static final Duration LASTS_MAX = Duration.ofDays(7);

  /** One that is not known to be in coordination. */
  public Prohibition(
      GatewayId gateway,
      Kind kind,
      String requestId,
      String operator,
      String reason,
      Instant at,
      Optional<Duration> lasts) {
    this(gateway, kind, requestId, operator, reason, at, lasts, false);
  }

  /** One that lasts until an operator ends it. */
  public Prohibition(
      GatewayId gateway, Kind kind, String requestId, String operator, String reason, Instant at) {
    this(gateway, kind, requestId, operator, reason, at, Optional.empty());
  }

  /** What is forbidden. */
  public enum Kind {
    HALT("halt", "unhalt"),
    LOGOUT("logout", "login"),
    PAUSE("pause", "resume");

    private final String command;
    private final String opposite;

    Kind(String command, String opposite) {
      this.command = command;
      this.opposite = opposite;
    }

    /** The command's name, on record and on the command line. */
    public String command() {
      return command;
    }

    /** The name of the command that ends it. */
    public String opposite() {
      return opposite;
    }
  }

  public Prohibition withRecorded(boolean value) {
    return new Prohibition(gateway, kind, requestId, operator, reason, at, lasts, value);
  }

  /** Whether both come from one request. Each node that is asked directly notes its own time. */
  public boolean sameRequest(Prohibition other) {
    return kind == other.kind && requestId.equals(other.requestId);
  }
}
