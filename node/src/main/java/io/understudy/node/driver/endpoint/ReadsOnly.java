package io.understudy.node.driver.endpoint;

import java.util.regex.Pattern;

/**
 * While orders are refused, passes on only what is known to be harmless. It stands behind {@link
 * RepeatedOrders}, so a program that repeats an order still learns that IBKR has it.
 */
record ReadsOnly(Endpoint.Gate gate, RequestStage next) implements RequestStage {
  /** Not 503, after which programs send the same order again. */
  static final Response REFUSAL =
      Response.problem(
          403,
          "Not passed on: Understudy refuses orders while positions differ from the books. Programs"
              + " can only read.");

  /** They read, keep the session alive, or choose something in it. */
  private static final Pattern HARMLESS_POSTS =
      Pattern.compile(
          Targets.API
              + "(tickle|sso/validate|trsrv/secdef|hmds/(auth/init|scanner)"
              + "|pa/(allperiods|performance|summary|transactions)"
              + "|portfolio/(allocation|[\\w.-]+/positions/invalidate)"
              + "|fa/(fa-preset/get|model/(accounts-details|list|positions|summary))"
              + "|iserver/(auth/(status|ssodh/init)|account|dynaccount|questions/suppress(/reset)?"
              + "|account/allocation/group/single|contract/rules|marketdata/unsubscribe"
              + "|scanner/run|secdef/search))");

  /** The start and the end of each subscription, the signs of life, and the session's id. */
  private static final Pattern HARMLESS_MESSAGES =
      Pattern.compile(
          "(?s)\\s*([su](md|mh|bd|or|tr|pl|sd|ld)([+{].*)?|tic|ech\\+hb"
              + "|\\{\\s*\"session\"\\s*:\\s*\"[^\"]*\"\\s*})\\s*");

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
    return refuses(gate, request) ? REFUSAL : next.send(request, caller);
  }
}
