package io.understudy.node.core.ports;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.GatewayId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Whether a request id comes again with the same time, and what its caller is told if it fails. */
public final class UsedIds {
  public static final String ANOTHER_TIME = "with another duration";
  public static final String ADVICE = "send the command with a new request id";

  /** How much the delays of two attempts may differ. */
  private static final Duration DELAY_MAX = Duration.ofSeconds(5);

  private UsedIds() {}

  /** Whether the record, or what this node holds, has that prohibition with another time. */
  public static boolean hadAnotherTime(
      Command command, Directives recorded, ImmutableList<Prohibition> held, Instant now) {
    Prohibition.Kind kind = command.forbids().orElseThrow();
    Command.Meta meta = command.meta();
    return recorded
        .request(kind, meta.requestId())
        .map(first -> !sameTime(first.asked().or(first::lasts), first.at(), meta.lasts(), now))
        .orElseGet(() ->
            held.stream()
                .filter(one -> one.kind() == kind && one.requestId().equals(meta.requestId()))
                .anyMatch(first -> !sameTime(first.lasts(), first.at(), meta.lasts(), now)));
  }

  /** The same length, or the same end: {@code --until} sends what is left at each attempt. */
  public static boolean sameTime(
      Optional<Duration> first, Instant firstAt, Optional<Duration> again, Instant now) {
    if (first.isEmpty() || again.isEmpty() || first.equals(again)) {
      return first.equals(again);
    }
    Duration shift = Duration.between(firstAt.plus(first.get()), now.plus(again.get()));
    return again.get().compareTo(first.get()) < 0 && shift.abs().compareTo(DELAY_MAX) <= 0;
  }

  /** The refusal of an id that was used in another way. {@code how} follows "used before". */
  public static Rejection refusal(Command command, String how, Directives now) {
    String present =
        command
            .forbids()
            .map(kind -> ". " + present(command.meta().gateway(), kind, now))
            .orElse("");
    return new Rejection.InvalidField(
        "request_id",
        "request_id: used before %s, so nothing was changed%s: %s".formatted(how, present, ADVICE));
  }

  /** What a caller whose prohibition was not carried out must know first. */
  public static String present(GatewayId gateway, Prohibition.Kind kind, Directives now) {
    String is = gateway + (now.forbids(kind) ? " is " : " is NOT ");
    String state =
        switch (kind) {
          case HALT -> "Trading on " + is + "halted";
          case LOGOUT -> "Gateway " + is + "logged out";
          case PAUSE -> "Automation of " + is + "paused";
        };
    return now.forbids(kind) ? state + ", but by another command, which may end sooner" : state;
  }
}
