package io.understudy.node.driver.rest;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A page of IBKR's Web API, and IBKR's limit for it. Pure.
 *
 * @param path in lower case, without a query and without {@code /v1/api/}
 * @param name the same for all requests that share a limit or a pause; it has no ids
 */
record IbkrPage(String path, String name, Optional<Limit> limit) {
  /** At most {@code count} requests in any such period, and {@code atOnce} without an answer. */
  record Limit(int count, Duration period, int atOnce) {
    static Limit once(Duration period) {
      return new Limit(1, period, Integer.MAX_VALUE);
    }
  }

  private static final Limit EACH_SECOND = Limit.once(Duration.ofSeconds(1));
  private static final Limit FIVE_SECONDS = Limit.once(Duration.ofSeconds(5));
  private static final Limit QUARTER_HOUR = Limit.once(Duration.ofMinutes(15));

  /**
   * IBKR's table, apart from {@code /fyi}. Its ten requests a second for snapshots and history are
   * no stricter than the limit for all pages.
   */
  private static final ImmutableMap<String, Limit> LIMITS =
      ImmutableMap.<String, Limit>builder()
          .put("iserver/account/orders", FIVE_SECONDS)
          .put("iserver/account/trades", FIVE_SECONDS)
          .put("iserver/account/pnl/partitioned", FIVE_SECONDS)
          .put("iserver/marketdata/history", new Limit(50, Duration.ofMinutes(1), 5))
          .put("iserver/scanner/params", QUARTER_HOUR)
          .put("iserver/scanner/run", EACH_SECOND)
          .put("pa/performance", QUARTER_HOUR)
          .put("pa/summary", QUARTER_HOUR)
          .put("pa/transactions", QUARTER_HOUR)
          .put("portfolio/accounts", FIVE_SECONDS)
          .put("portfolio/subaccounts", FIVE_SECONDS)
          .put("sso/validate", Limit.once(Duration.ofMinutes(1)))
          .put("tickle", EACH_SECOND)
          .buildOrThrow();

  /** One edition of IBKR's table uses these names. */
  private static final ImmutableMap<String, String> ALIASES =
      ImmutableMap.of(
          "iserver/orders", "iserver/account/orders", "iserver/trades", "iserver/account/trades");

  private static final Pattern AROUND_PATH = Pattern.compile("^/(v1/api/)?|\\?.*");
  private static final CharMatcher DIGIT = CharMatcher.inRange('0', '9');

  /**
   * @param target a path in its normal form, with or without a query
   */
  static IbkrPage of(String target) {
    String path = Ascii.toLowerCase(AROUND_PATH.matcher(target).replaceAll(""));
    List<String> segments = Splitter.on('/').splitToList(path);
    String listed = ALIASES.getOrDefault(path, path);
    if (LIMITS.containsKey(listed)) {
      return new IbkrPage(path, listed, Optional.of(LIMITS.get(listed)));
    }
    if (path.startsWith("fyi/")) {
      return new IbkrPage(path, "fyi/" + segments.get(1), Optional.of(EACH_SECOND));
    }
    String name =
        segments.stream()
            .map(segment -> DIGIT.matchesAnyOf(segment) ? "*" : segment)
            .collect(Collectors.joining("/"));
    return new IbkrPage(path, name, Optional.empty());
  }

  /** Whether IBKR answers it with the state of the session. */
  boolean isStatus() {
    return path.equals("iserver/auth/status") || path.equals("tickle");
  }

  /** Whether it needs the brokerage session, or opens it. */
  boolean usesSession() {
    return path.startsWith("iserver/") && !isStatus();
  }

  /** Whether the gateway program answers it without asking IBKR. */
  boolean isAnsweredByGateway() {
    return path.equals("iserver/reauthenticate");
  }

  /** Whether IBKR gives it once in five seconds. */
  boolean isList() {
    return limit.equals(Optional.of(FIVE_SECONDS));
  }

  boolean isExecutionList() {
    return name.equals("iserver/account/trades");
  }

  boolean isPositions() {
    return name.equals("portfolio/*/positions/*");
  }

  boolean isOrderList() {
    return name.equals("iserver/account/orders");
  }

  boolean isValidation() {
    return path.equals("sso/validate");
  }
}
