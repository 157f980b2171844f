package io.understudy.node.status;

import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Directives.CompletedRequest;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** A directive that stays until an operator ends it, with the commands that do both. */
enum GivenDirective {
  HALTED("halted", "halt", "unhalt"),
  PAUSED("paused", "pause", "resume"),
  LOGGED_OUT("logged out", "logout", "login");

  private final String word;
  private final String begin;
  private final String end;

  GivenDirective(String word, String begin, String end) {
    this.word = word;
    this.begin = begin;
    this.end = end;
  }

  /** What was done, who did it and when; the time is ISO 8601. */
  String sentence(Directives directives) {
    return request(directives)
        .map(request ->
            "%s by %s at %s"
                .formatted(word, request.operator(), request.at().truncatedTo(ChronoUnit.SECONDS)))
        .orElse(word + " by an operator");
  }

  /** The command that began it. A repetition changes nothing. */
  private Optional<CompletedRequest> request(Directives directives) {
    Optional<CompletedRequest> given = Optional.empty();
    for (CompletedRequest request : directives.completed()) {
      if (request.command().equals(end)) {
        given = Optional.empty();
      } else if (given.isEmpty() && request.command().equals(begin)) {
        given = Optional.of(request);
      }
    }
    return given;
  }
}
