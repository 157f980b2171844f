package io.understudy.node.driver.endpoint;

import io.understudy.node.spi.OrderIntake.Undelivered;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * While orders are refused, passes on only what is known to be harmless. It stands behind {@link
 * RepeatedOrders}, so a program that repeats an order still learns that IBKR has it.
 */
record ReadsOnly(Endpoint.Gate gate, RequestStage next) implements RequestStage {

  /** They read, preview, keep the session alive, or choose something in it. */
  private static final Pattern HARMLESS_POSTS =
      Pattern.compile(
          Targets.API
              + "(tickle|sso/validate|trsrv/secdef|hmds/(auth/init|scanner(/run)?)"
              + "|pa/(allperiods|performance|summary|transactions)"
              + "|portfolio/(allocation|[\\w.-]+/positions/invalidate)"
              + "|fa/(fa-preset/get|model/(accounts-details|list|positions|summary))"
              + "|iserver/(auth/(status|ssodh/init)|account|dynaccount|questions/suppress(/reset)?"
              + "|account/allocation/group/single|contract/rules|marketdata/unsubscribe"
              + "|account/[\\w.-]+/orders?/whatif|scanner/run|secdef/search))");

  /** The start and the end of each subscription, the signs of life, and the session's id. */
  private static final Pattern HARMLESS_MESSAGES =
      Pattern.compile(
          "(?s)\\s*([su](md|mh|bd|or|tr|pl|sd|ld)([+{].*)?|tic|ech\\+hb"
              + "|\\{\\s*\"session\"\\s*:\\s*\"[^\"]*\"\\s*})\\s*");

  /**
   * Why orders are refused at this instant, if they are. {@code GATE_SHUT} stands for the wait for
   * the first verdict.
   */
  static Optional<Undelivered> reason(Endpoint.Gate gate) {
    return gate.intake().readsOnly()
        ? Optional.of(gate.isHalted() ? Undelivered.HALT : Undelivered.GATE_SHUT)
        : Optional.of(Undelivered.DIFFERENCE).filter(_ -> gate.refusesOrders());
  }

  /**
   * After a 503 programs send the same order again, so that is only for a refusal that is not
   * final.
   */
  static Response refusal(Undelivered reason) {
    return reason == Undelivered.GATE_SHUT
        ? Response.problem(503, "Not passed on: this node is comparing positions.")
            .withRetryAfter(Duration.ofSeconds(1))
        : Response.problem(403, "Not passed on: " + reason.refusal() + " Programs can only read.");
  }

  /** The answer to a request that is refused now, or was at its arrival. */
  static Optional<Response> refusal(Endpoint.Gate gate, Request request, Caller caller) {
    return caller
        .refusal()
        .or(() -> reason(gate))
        .filter(_ -> !isHarmless(request))
        .map(ReadsOnly::refusal);
  }

  static boolean refuses(Endpoint.Gate gate, Request request) {
    return gate.refusesOrders() && !isHarmless(request);
  }

  static boolean isHarmless(Request request) {
    return switch (request.method()) {
      case "GET", "HEAD", "OPTIONS" -> true;
      case "POST" -> HARMLESS_POSTS.matcher(request.page()).matches();
      default -> false;
    };
  }

  /** For a message on the WebSocket. */
  static boolean refuses(Endpoint.Gate gate, String message) {
    return gate.refusesOrders() && !HARMLESS_MESSAGES.matcher(message).matches();
  }

  @Override
  public Response send(Request request, Caller caller) {
    return refusal(gate, request, caller).orElseGet(() -> next.send(request, caller));
  }
}
