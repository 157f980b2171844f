package io.understudy.node.driver.endpoint;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import io.understudy.node.spi.OrderIntake;
import io.understudy.node.spi.OrderIntake.Undelivered;
import java.util.Optional;

/**
 * NoSilentLoss for REST: a switchover waits for the orders that are under way, and each order or
 * cancellation without an answer of IBKR is reported.
 */
record AccountedOrders(Endpoint.Gate gate, RequestStage next) implements RequestStage {
  private static final int PAGE_SHOWN_MAX = 120;
  private static final CharMatcher SHOWN = CharMatcher.inRange('#', '~');

  @Override
  public Response send(Request request, Caller caller) {
    if (!OrderPages.trades(request)) {
      Response response = next.send(request, caller);
      return finalInHalt(request, response, caller.refusal()).orElse(response);
    }
    Optional<OrderIntake.Taken> taken = gate.intake().take(OrderPages.cancels(request));
    if (taken.isEmpty()) {
      return refuse(
          request,
          Response.problem(503, "Not passed on: this node is handing over."),
          Undelivered.SWITCHOVER);
    }
    try (var _ = taken.get()) {
      Response response = next.send(request, caller);
      Optional<Response> refusal = finalInHalt(request, response, caller.refusal());
      if (refusal.isPresent()) {
        report(request, Undelivered.HALT);
        return refusal.get();
      }
      if (!response.isFromIbkr() && (response.status() == 502 || response.status() == 504)) {
        report(request, gate.intake().cutOff(), OrderIntake.MAY_HAVE_ARRIVED);
      } else if (!response.isFromIbkr() && !response.ok()) {
        report(request, reason(request, response, caller));
      } else if (response.isFromIbkr() && !OrderPages.cancels(request)) {
        gate.intake().passed();
      }
      return response;
    }
  }

  /** Reports a request that reaches no further stage, and returns its answer. */
  Response refuse(Request request, Response answer, Undelivered reason) {
    Optional<Response> refusal = finalInHalt(request, answer, Optional.empty());
    report(request, refusal.isPresent() ? Undelivered.HALT : reason);
    return refusal.orElse(answer);
  }

  /**
   * Replaces "try again" in a halt, because a program would repeat its order until the halt is
   * over.
   *
   * @param atArrival why orders were refused when the request arrived
   */
  private Optional<Response> finalInHalt(
      Request request, Response answer, Optional<Undelivered> atArrival) {
    boolean invitesRetry = !answer.isFromIbkr() && answer.status() == 503;
    return invitesRetry
            && !ReadsOnly.isHarmless(request)
            && !Forwarder.concernsSession(request)
            && (gate.isHalted() || atArrival.equals(Optional.of(Undelivered.HALT)))
        ? Optional.of(
            Response.problem(
                403,
                "Not passed on: "
                    + Undelivered.HALT.refusal()
                    + " If this repeats an order that got no answer, IBKR may have that one."))
        : Optional.empty();
  }

  private Undelivered reason(Request request, Response response, Caller caller) {
    if (response.status() == 403) {
      return caller.refusal().or(() -> ReadsOnly.reason(gate)).orElse(Undelivered.REJECTED);
    }

    if (!caller.isAdmitted() || caller.cameBeforeVerdict()) {
      return Undelivered.GATE_SHUT;
    }
    return caller.isWaiting() || OrderPages.cancels(request)
        ? Undelivered.REJECTED
        : Undelivered.PROGRAM_GONE;
  }

  /** Reports a request that is not sent, if it trades. */
  void report(Request request, Undelivered reason) {
    report(request, reason, "");
  }

  private void report(Request request, Undelivered reason, String doubt) {
    if (OrderPages.trades(request)) {
      gate.intake()
          .undelivered(
              reason,
              "request=%s page=%s%s"
                  .formatted(
                      OrderPages.cancels(request) ? "cancellation" : "order",
                      SHOWN
                          .negate()
                          .replaceFrom(Ascii.truncate(request.page(), PAGE_SHOWN_MAX, ""), '?'),
                      doubt));
    }
  }
}
