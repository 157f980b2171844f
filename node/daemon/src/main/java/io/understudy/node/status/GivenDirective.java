package io.understudy.node.status;

import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Directives.CompletedRequest;
import io.understudy.node.core.leadership.Prohibition.Kind;
import io.understudy.node.core.model.Sentence;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Pattern;

/** A directive that stays until an operator ends it, or its time is over. */
enum GivenDirective {
  HALTED("halted", Kind.HALT),
  PAUSED("paused", Kind.PAUSE),
  LOGGED_OUT("logged out", Kind.LOGOUT);

  private static final int REASON_MAX = 120;
  private static final Pattern UNPRINTED = Pattern.compile("[\\p{Cc}\\p{Z}]+");

  private final String word;
  private final Kind kind;

  GivenDirective(String word, Kind kind) {
    this.word = word;
    this.kind = kind;
  }

  /** What was done, who did it and when, and the reason of a halt. Times are ISO 8601. */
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
            .orElse("")
        + request(directives)
            .filter(request -> this == HALTED && !request.reason().isBlank())
            .map(request -> ", with the reason \"" + quoted(request.reason()) + "\"")
            .orElse("");
  }

  /** One short line. Readers would set text between backticks as a command that we advise. */
  private static String quoted(String reason) {
    String line = UNPRINTED.matcher(reason).replaceAll(" ").strip().replace('`', '\'');
    return Sentence.cut(line, REASON_MAX);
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
