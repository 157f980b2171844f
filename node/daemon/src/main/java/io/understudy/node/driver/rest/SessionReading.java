package io.understudy.node.driver.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.program.Redaction;

/**
 * Interprets an answer about the session, by the table in the gateway's reference. Pure.
 *
 * <p>Only 401 and "no session" mean logged out. An answer that is not understood is UNKNOWN, which
 * is never a reason for a login.
 */
public record SessionReading(SessionState state, String sentence) {
  private static final int QUOTE_MAX = 80;
  private static final String NOTHING_UP =
      "The brokerage session is not up and IBKR is not connected";

  /** From the answer to {@code /iserver/auth/status} or {@code ssodh/init}. */
  public static SessionReading of(Reply reply) {
    return switch (reply) {
      case Reply.Failed failed -> unknown("IBKR cannot be asked: " + failed.sentence());
      case Reply.Answered answered -> ofAnswer(answered, answered.json());
    };
  }

  /**
   * Whether a gateway that is logged out gives the same answer, which only says that nothing is up.
   * The single sign-on shows which case it is.
   */
  public boolean mayBeLoggedOut() {
    return sentence.equals(NOTHING_UP);
  }

  /**
   * Combines this reading with the answer to {@code /sso/validate}. An inconclusive answer, or
   * none, changes nothing.
   */
  public SessionReading with(Reply validation) {
    boolean refused =
        validation instanceof Reply.Answered answered
            && (answered.status() == 401
                || (answered.ok() && !answered.json().path("RESULT").asBoolean(true)));
    return refused
        ? new SessionReading(
            SessionState.LOGGED_OUT, "IBKR says: not connected and no longer signed on")
        : this;
  }

  /** From the answer to {@code /tickle}, which wraps the same status. */
  public static SessionReading ofTickle(Reply reply) {
    return switch (reply) {
      case Reply.Failed failed -> unknown("IBKR cannot be asked: " + failed.sentence());
      case Reply.Answered answered -> {
        JsonNode status = answered.json().path("iserver").path("authStatus");
        yield ofAnswer(answered, status.isObject() ? status : answered.json());
      }
    };
  }

  private static SessionReading ofAnswer(Reply.Answered answered, JsonNode status) {
    return switch (answered.status()) {
      case 200 -> ofOk(answered, status);
      case 400 -> of400(answered);
      case 401 ->
          new SessionReading(
              SessionState.LOGGED_OUT, "IBKR says: not logged in (401)" + reason(answered));
      case 404 ->
          answered.text().contains("Access Denied")
              ? unknown("The gateway refuses our address (ips.allow)")
              : unknown("IBKR answered 404" + reason(answered));
      case 429 -> unknown("IBKR answered 429: too many requests from this address");
      default -> unknown("IBKR answered " + answered.status() + reason(answered));
    };
  }

  private static SessionReading of400(Reply.Answered answered) {
    String text = answered.text();
    return text.contains("Init session first") || text.contains("no bridge")
        ? new SessionReading(
            SessionState.NOT_ESTABLISHED, "IBKR says: logged in without a brokerage session")
        : unknown("IBKR answered 400" + reason(answered));
  }

  private static SessionReading ofOk(Reply.Answered answered, JsonNode status) {
    String error = answered.error();
    if (error.equals("no session")) {
      return new SessionReading(SessionState.LOGGED_OUT, "IBKR says: no session");
    }
    if (!error.isEmpty()) {
      return unknown("IBKR answered with an error: " + quote(error));
    }
    if (status.path("wait").asBoolean(false)) {
      return new SessionReading(
          SessionState.NOT_ESTABLISHED, "IBKR says: wait for the brokerage session");
    }
    if (!status.path("authenticated").isBoolean()) {
      return unknown("IBKR answered 200 with a body that is not a status");
    }
    return ofFlags(
        status.path("authenticated").booleanValue(),
        status.path("connected").asBoolean(false),
        status.path("competing").asBoolean(false),
        status.path("established").asBoolean(true));
  }

  private static SessionReading ofFlags(
      boolean authenticated, boolean connected, boolean competing, boolean established) {
    if (competing) {
      return new SessionReading(
          SessionState.COMPETING,
          authenticated
              ? "Another login of the same username contends for the brokerage session"
              : "Another login of the same username took the brokerage session");
    }
    if (!authenticated) {
      return new SessionReading(
          SessionState.NOT_ESTABLISHED,
          connected ? "Logged in, the brokerage session is not up" : NOTHING_UP);
    }
    if (!connected) {
      return new SessionReading(SessionState.NOT_ESTABLISHED, "Authenticated but not connected");
    }
    return established
        ? new SessionReading(SessionState.ESTABLISHED, "The brokerage session is established")
        : new SessionReading(
            SessionState.NOT_ESTABLISHED, "Authenticated, the accounts are still loading");
  }

  private static SessionReading unknown(String sentence) {
    return new SessionReading(SessionState.UNKNOWN, sentence);
  }

  private static String reason(Reply.Answered answered) {
    return answered.error().isEmpty() ? "" : ": " + quote(answered.error());
  }

  private static String quote(String text) {
    String masked = Redaction.line(text);
    return masked.length() <= QUOTE_MAX ? masked : masked.substring(0, QUOTE_MAX) + "...";
  }
}
