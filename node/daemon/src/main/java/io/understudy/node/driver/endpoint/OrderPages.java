package io.understudy.node.driver.endpoint;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises the requests that concern orders. */
final class OrderPages {
  static final String LIST = "/v1/api/iserver/account/orders";

  private static final String ACCOUNT = "/v1/api/iserver/account/([\\w.-]{1,64})";
  private static final Pattern PLACING = Pattern.compile(ACCOUNT + "/orders");
  private static final Pattern ORDERING = Pattern.compile(ACCOUNT + "/orders?(/[^/]+)?");
  private static final Pattern TRADING =
      Pattern.compile("/v1/api/iserver/(account/([^/]+/)?orders?|reply)(/.*)?");
  private static final Pattern REPLY = Pattern.compile("/v1/api/iserver/reply/([^/]+)");
  private static final Pattern WITHOUT_ACCOUNT =
      Pattern.compile("/v1/api/iserver/account/(orders?|trades)(/.*)?");

  private OrderPages() {}

  /** The account for which a request places orders. */
  static Optional<String> placedAccount(Request request) {
    return posted(PLACING, request);
  }

  /** The id of the question that a request answers. */
  static Optional<String> answeredQuestion(Request request) {
    return posted(REPLY, request);
  }

  /** Whether a request places, changes or previews an order in an account that it names. */
  static boolean mayRaiseQuestion(Request request) {
    return posted(ORDERING, request).isPresent();
  }

  /** Whether a request places, changes, confirms or cancels an order. */
  static boolean trades(Request request) {
    return TRADING.matcher(request.page()).matches() && !ReadsOnly.isHarmless(request);
  }

  static boolean cancels(Request request) {
    return request.method().equals("DELETE") && ORDERING.matcher(request.page()).matches();
  }

  /** Whether the selected account decides what a request reads or does. */
  static boolean usesSelectedAccount(Request request) {
    boolean namesAccount =
        request.page().equals(LIST) && parameter(request, "accountId").isPresent();
    return !request.method().equals("DELETE")
        && WITHOUT_ACCOUNT.matcher(request.page()).matches()
        && !namesAccount;
  }

  /** A parameter of the query, as it was written. */
  static Optional<String> parameter(Request request, String name) {
    Matcher found = Pattern.compile("[?&]" + name + "=([^&]+)").matcher(request.target());
    return found.find() ? Optional.of(found.group(1)) : Optional.empty();
  }

  private static Optional<String> posted(Pattern page, Request request) {
    Matcher found = page.matcher(request.page());
    return request.method().equals("POST") && found.matches()
        ? Optional.of(found.group(1))
        : Optional.empty();
  }
}
