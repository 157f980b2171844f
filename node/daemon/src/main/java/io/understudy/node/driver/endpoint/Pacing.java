package io.understudy.node.driver.endpoint;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.ListRequest;
import io.understudy.node.driver.rest.Turn;
import io.understudy.node.driver.rest.WaitingRequests;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** Keeps the requests of trading programs within IBKR's limits. */
final class Pacing implements RequestStage {
  /** The gateway program answers these itself. It passes on much more than the pages of the API. */
  private static final Pattern PROGRAMS_OWN = Pattern.compile("/|/status|/demo(/.*)?");

  private final GatewayId gateway;
  private final IbkrLimits limits;
  private final RequestStage next;
  private final WaitingRequests waiting;
  private final SharedReads reads;

  /**
   * @param connections how many the relay takes
   */
  Pacing(GatewayId gateway, int connections, IbkrLimits limits, RequestStage next) {
    this.waiting = new WaitingRequests(connections);
    this.gateway = gateway;
    this.limits = limits;
    this.next = next;
    this.reads = new SharedReads(this::sendInTurn, () -> limits.countShared(gateway));
  }

  @Override
  public Response send(Request request, Caller caller) {
    if (PROGRAMS_OWN.matcher(request.page()).matches()) {
      return next.send(request, caller);
    }
    return waiting.serve(
        request.method(),
        request.page(),
        () -> sendOrShare(request, caller),
        wait -> {
          limits.countRefused(gateway, request.method(), request.page());
          return refusal("too many requests already wait for IBKR's limits", wait);
        });
  }

  private Response sendOrShare(Request request, Caller caller) {
    return IbkrLimits.isShareable(request.method(), request.page())
        ? reads.send(request, caller)
        : sendInTurn(request, caller, () -> {});
  }

  private Response sendInTurn(Request request, Caller caller, Runnable beforeSending) {
    // A browser needs the headers that answer its own Origin.
    Optional<ListRequest> list =
        Optional.of(
                new ListRequest(
                    request.target(),
                    caller.outlet().isEmpty(),
                    caller.cameBeforeVerdict(),
                    beforeSending))
            .filter(_ -> request.method().equals("GET") && request.header("Origin").isEmpty());
    Turn turn =
        limits.await(gateway, request.method(), request.page(), list, () -> !caller.isWanted());
    return switch (turn) {
      case Turn.Refused _ when !caller.isAdmitted() -> Response.notServing();
      case Turn.Refused refused -> refusal(refused.failure().sentence(), refused.retryAfter());
      case Turn.Shared shared -> Response.shared(shared.text());
      case Turn.Granted granted -> {
        try (granted) {
          beforeSending.run();
          Response response = next.send(request, caller);
          if (response.isFromIbkr()) {
            granted.share(() -> response.ok() ? response.text() : "");
            granted.answered(response.status(), () -> isQuestion(response));
          }
          yield response;
        }
      }
    };
  }

  private static Response refusal(String reason, Duration wait) {
    return Response.problem(503, "Not passed on: " + reason + ".").withRetryAfter(wait);
  }

  private static boolean isQuestion(Response response) {
    JsonNode first = response.json().path(0);
    return first.has("id") && first.has("message");
  }
}
