package io.understudy.node.driver.endpoint;

import java.util.Optional;

/**
 * Answers a request for the scanner's parameters that gets no turn with IBKR's last answer. IBKR
 * allows it once in 15 minutes, and a scanner that restarts begins with it.
 */
final class LastScannerParameters implements RequestStage {
  private static final String PAGE = Targets.API + "iserver/scanner/params";

  private final RequestStage next;
  private volatile Optional<Response> last = Optional.empty();

  LastScannerParameters(RequestStage next) {
    this.next = next;
  }

  @Override
  public Response send(Request request, Caller caller) {
    Response response = next.send(request, caller);
    if (!request.page().equals(PAGE)) {
      return response;
    }
    // Unpacked, because the next program may not accept gzip.
    String parameters = response.ok() ? response.text() : "";
    if (!parameters.isEmpty()) {
      last = Optional.of(Response.of(200, Response.JSON, parameters));
    }
    return last.filter(_ -> response.asksForRetry()).orElse(response);
  }
}
