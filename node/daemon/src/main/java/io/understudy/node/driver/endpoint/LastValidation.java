package io.understudy.node.driver.endpoint;

import io.understudy.node.driver.rest.RestSession;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Answers a request for {@code /sso/validate} that gets no turn with IBKR's last answer. IBKR
 * allows it once a minute, and many programs begin with it. The answer only describes the login.
 */
final class LastValidation implements RequestStage {
  /** A little longer than the page has no turn. */
  private static final Duration KEPT = Duration.ofSeconds(65);

  private static final int UNAUTHORIZED = 401;

  private record Kept(Response answer, long at) {}

  private final RequestStage next;
  private final LongSupplier nanoTime;
  private volatile Optional<Kept> last = Optional.empty();

  LastValidation(RequestStage next, LongSupplier nanoTime) {
    this.next = next;
    this.nanoTime = nanoTime;
  }

  /** IBKR has answered a program or the daemon. A 429 or an error says nothing about the login. */
  void note(int status, String json) {
    Response answer = Response.of(status, Response.JSON, json);
    if (answer.ok() && answer.json().path("RESULT").asBoolean(true)) {
      last = Optional.of(new Kept(answer, nanoTime.getAsLong()));
    } else if (answer.ok() || status == UNAUTHORIZED) {
      last = Optional.empty();
    }
  }

  @Override
  public Response send(Request request, Caller caller) {
    Response response = next.send(request, caller);
    if (response.isFromIbkr() && response.status() == UNAUTHORIZED) {
      // On any page: a program that validates now wants to know whether the login is over.
      last = Optional.empty();
    }
    if (!request.page().equals(RestSession.VALIDATE)) {
      return response;
    }
    if (response.source() == Response.Source.IBKR) {
      note(response.status(), response.text());
    }

    return last.filter(
            kept -> response.asksForRetry() && nanoTime.getAsLong() - kept.at() < KEPT.toNanos())
        .map(Kept::answer)
        .orElse(response);
  }
}
