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
      return next.send(request, caller);
    }
    Optional<OrderIntake.Taken> taken = gate.intake().take(OrderPages.cancels(request));
    if (taken.isEmpty()) {
      report(request, Undelivered.SWITCHOVER);
      return Response.problem(503, "Not passed on: this node is handing over.");
    }
    try (var _ = taken.get()) {
      Response response = next.send(request, caller);
      // The program would repeat the order until the halt is over.
      if (!response.isFromIbkr()
          && response.status() == 503
          && (gate.haltRefuses() || caller.refusal().equals(Optional.of(Undelivered.HALT)))) {
        report(request, Undelivered.HALT);
        return Response.problem(
            403,
            "Not passed on: "
                + Undelivered.HALT.refusal()
                + " If this repeats an order that got no answer, IBKR may have that one.");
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
