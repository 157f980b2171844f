package io.understudy.node.driver.endpoint;

import io.understudy.node.driver.rest.RestSession;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Answers a request for {@code /sso/validate} that gets no turn with IBKR's last answer. IBKR
 * allows it once a minute, and many programs begin with it. The answer only describes the login.
 */
final class LastValidation implements Stage {
  /** A little longer than the page has no turn. */
  private static final Duration KEPT = Duration.ofSeconds(65);

  private record Kept(String json, long at) {}

  private final Stage next;
  private final LongSupplier nanoTime;
  private volatile Optional<Kept> last = Optional.empty();

  LastValidation(Stage next, LongSupplier nanoTime) {
    this.next = next;
    this.nanoTime = nanoTime;
  }

  /** IBKR has answered a program or the daemon. */
  void note(int status, String json) {
    last = status == 200 ? Optional.of(new Kept(json, nanoTime.getAsLong())) : Optional.empty();
  }

  @Override
  public Response send(Request request, Caller caller) {
    Response response = next.send(request, caller);
    if (!request.page().equals(RestSession.VALIDATE)) {
      return response;
    }
    if (response.source() == Response.Source.IBKR) {
      note(response.status(), response.text());
    }
    boolean hadNoTurn = response.source() == Response.Source.ENDPOINT && response.status() == 503;
    return last.filter(kept -> hadNoTurn && nanoTime.getAsLong() - kept.at() < KEPT.toNanos())
        .map(kept -> Response.of(200, Response.JSON, kept.json()))
        .orElse(response);
  }
}
