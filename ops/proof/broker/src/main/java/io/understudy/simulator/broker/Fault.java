package io.understudy.simulator.broker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** One thing that goes wrong on command, for a number of times or for a while. */
final class Fault {
  enum Kind {
    /** Accepts the call and never answers. */
    HANG,
    /** Answers with {@code status}, after {@code delay}. */
    STATUS,
    /** Closes the connection without an answer. */
    DROP,
    /** Carries out the call and never answers. */
    ANSWER_WITHHELD,
    /** Carries out the call and closes the connection without an answer. */
    ANSWER_DROPPED,
    /** Carries out the call at once and answers after {@code delay}. */
    ANSWER_DELAYED,
    /** The edge in front of IBKR refuses the address: 403 with a page "Access Denied". */
    ACCESS_DENIED,
    /** Never answers a submission of credentials. */
    LOGIN_HANG,
    /** The single sign-on works, the brokerage session never comes. */
    NEVER_AUTHENTICATED,
    /** The single sign-on works, every call afterwards is 401. */
    LOGIN_THEN_401,
    /** The answer to every challenge is {@code passed: false}. */
    NEVER_PASSED,
    /** A variant of the login page, named by {@code variant}. */
    PAGE,
    /** A reset window: brokerage sessions gone, 500 and 503, logins refused. */
    MAINTENANCE,
    /** A long absence, see {@link Outage}: every login has ended, and no new one comes about. */
    OUTAGE,
    /** Lists of orders, executions and positions are up to {@code delay} old. */
    LAGGING_LISTS,
    /** More than {@code perSecond} calls of a source shut its address out. */
    PACING,
    /** The holder that was kicked sees authenticated, connected and competing all true. */
    KICKED_TRUE,
    /** Logging out ends the single sign-on too. */
    LOGOUT_ENDS_SSO,
    /** The cookie USERID follows only after {@code delay}. */
    SLOW_USERID,
    /** A push without an answer is not counted as a failure. */
    MISSED_PUSH_FREE,
    /** The session of a gateway that died without a logout stays, as long as this holds. */
    STRANDED_SESSION,
    /** {@code established} is missing in the status. */
    WITHOUT_ESTABLISHED,
    /** Positions come in pages of 30. */
    SMALL_PAGES,
    /** Each order is answered with a question first. */
    ORDER_QUESTION,
    /** Confirming a question also places the orders of the void questions before it. */
    REVIVED_QUESTIONS,
    /**
     * The list of orders, in both APIs, is empty and marked as loaded; of {@code account}, or of
     * all.
     */
    BLANK_ORDER_LIST,
    /** The list of orders is that of the selected account, whichever one the call names. */
    SELECTED_ORDER_LIST,
    /**
     * A brokerage session knows of earlier ones only the orders that still work, and accepts their
     * {@code cOID} again.
     */
    FORGETFUL_SESSIONS,
    /**
     * While a gateway holds the session, a password gets no answer, and no other login takes it.
     */
    UNYIELDING_SESSION,
    /** Positions cannot be listed. */
    UNREADABLE_POSITIONS,
    /** IB Gateway ignores a request for the time within four seconds of the last one. */
    SLOW_TIME,
    /** The {@code filters} of a list of orders apply to later lists too, until {@code force}. */
    STICKY_FILTERS,
    /** Other calls leave a question about an order open. */
    PATIENT_QUESTIONS,
    /** The {@code cOID} of a void question counts as registered. */
    SPENT_QUESTION_IDS,
    /** An order of an earlier session cannot be changed. */
    FOREIGN_ORDERS,
    /** IB Gateway refuses an order id that is more than 1,000 above the next one. */
    DENSE_ORDER_IDS,
    /** IB Gateway sends and answers orders without the recorded delays. */
    INSTANT_ORDERS,
    /** A request to cancel all orders cancels none. */
    NO_CANCEL_ALL,
    /** The lists of executions are empty. */
    UNLISTED_FILLS,
    /** The master client sees only its own executions. */
    NO_MASTER_CLIENT,
    /** WebSocket connections stay open and say nothing. */
    SILENT_STREAM;

    String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Kind parse(String text) {
      String labels = Arrays.stream(values()).map(Kind::label).collect(Collectors.joining(", "));
      return Arrays.stream(values())
          .filter(kind -> kind.label().equals(text))
          .findFirst()
          .orElseThrow(
              () -> new BadInputException("kind: " + text + " (expected one of: " + labels + ")"));
    }
  }

  private final Kind kind;
  private final String path;
  private final String source;
  private final String user;
  private final String account;
  private final int status;
  private final String body;
  private final Duration delay;
  private final String variant;
  private final int perSecond;
  private final boolean unseen;
  private final Instant since;
  private final Instant until;
  private int remaining;

  private Fault(JsonNode node, Instant now) {
    kind = Kind.parse(node.path("kind").asText(""));
    path = node.path("path").asText("");
    source = node.path("source").asText("");
    user = node.path("user").asText("");
    account = node.path("account").asText("");
    status = node.path("status").asInt(503);
    body = node.path("body").asText("");
    delay = Json.duration(node.path("delay").asText("0s"));
    variant = node.path("variant").asText("");
    perSecond = node.path("perSecond").asInt(10);
    unseen = node.path("unseen").asBoolean(false);
    remaining = node.path("count").asInt(countOf(kind, variant));
    since = now;
    until = node.has("for") ? now.plus(Json.duration(node.get("for").asText())) : Instant.MAX;
  }

  private static int countOf(Kind kind, String variant) {
    return kind == Kind.PAGE ? PageVariant.parse(variant).defaultCount() : Integer.MAX_VALUE;
  }

  static Fault parse(JsonNode node, Instant now) {
    return new Fault(node, now);
  }

  Kind kind() {
    return kind;
  }

  int status() {
    return status;
  }

  String body() {
    return body;
  }

  Duration delay() {
    return delay;
  }

  String variant() {
    return variant;
  }

  int perSecond() {
    return perSecond;
  }

  /** Whether an outage shows only to those who try to log in. */
  boolean unseen() {
    return unseen;
  }

  Instant since() {
    return since;
  }

  boolean spent(Instant now) {
    return remaining <= 0 || !now.isBefore(until);
  }

  /** A caller that has no name yet is known by its address and its program; the first suffices. */
  boolean concerns(String fromSource) {
    return source.isEmpty() || source.equals(fromSource) || fromSource.startsWith(source + " ");
  }

  boolean concernsUser(String name) {
    return user.isEmpty() || user.equals(name);
  }

  boolean concernsAccount(String id) {
    return account.isEmpty() || account.equals(id);
  }

  /** Whether the path, with or without its prefix /v1/api or /v1/portal, is meant. */
  boolean concernsPath(String fullPath, String relativePath) {
    return fullPath.startsWith(path) || relativePath.startsWith(path);
  }

  /** Uses the fault once. */
  void use() {
    remaining--;
  }

  ObjectNode toJson() {
    ObjectNode node = Json.object();
    node.put("kind", kind.label());
    node.put("path", path);
    node.put("source", source);
    node.put("user", user);
    if (kind == Kind.STATUS) {
      node.put("status", status);
    }
    if (!variant.isEmpty()) {
      node.put("variant", variant);
    }
    if (remaining != Integer.MAX_VALUE) {
      node.put("remaining", remaining);
    }
    return node;
  }
}
