package io.understudy.node.status;

import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Directives.CompletedRequest;
import io.understudy.node.core.leadership.Prohibition.Kind;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** A directive that stays until an operator ends it, or its time is over. */
enum GivenDirective {
  HALTED("halted", Kind.HALT),
  PAUSED("paused", Kind.PAUSE),
  LOGGED_OUT("logged out", Kind.LOGOUT);

  private final String word;
  private final Kind kind;

  GivenDirective(String word, Kind kind) {
    this.word = word;
    this.kind = kind;
  }

  /** What was done, who did it and when; the time is ISO 8601. */
  String sentence(Directives directives) {
    return request(directives)
            .map(request ->
                "%s by %s at %s"
                    .formatted(
                        word, request.operator(), request.at().truncatedTo(ChronoUnit.SECONDS)))
            .orElse(word + " by an operator")
        + directives
            .endsAt(kind)
            .map(end -> ", until " + end.truncatedTo(ChronoUnit.SECONDS))
            .orElse("");
  }

  /** The command that began it. A repetition changes nothing. */
  private Optional<CompletedRequest> request(Directives directives) {
    Optional<CompletedRequest> given = Optional.empty();
    for (CompletedRequest request : directives.completed()) {
      if (request.command().equals(kind.opposite())) {
        given = Optional.empty();
      } else if (given.isEmpty() && request.command().equals(kind.command())) {
        given = Optional.of(request);
      }
    }
    return given;
  }
}
