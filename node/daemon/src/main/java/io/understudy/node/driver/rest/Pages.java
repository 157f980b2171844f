package io.understudy.node.driver.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.node.program.Redaction;
import io.understudy.node.spi.DriverException;
import java.time.Duration;

/** Reads the gateway's pages; one without the expected content is an error. */
final class Pages {
  /** Requests a page. */
  @FunctionalInterface
  interface Source {
    Reply ask(String method, String path);
  }

  private final Source source;
  private Duration lastWait = Duration.ZERO;

  Pages(Source source) {
    this.source = source;
  }

  /**
   * @param what the content, in words for messages
   * @throws DriverException (transient) when IBKR does not return it
   */
  JsonNode get(String path, String what) throws DriverException {
    Reply reply = source.ask("GET", path);
    lastWait = reply instanceof Reply.Answered answered ? answered.waited() : Duration.ZERO;
    return answer(reply, what);
  }

  /** How long the last GET waited until the request left that answered it. */
  Duration lastWait() {
    return lastWait;
  }

  /** As {@link #get}, where a list is expected. */
  JsonNode list(String path, String what) throws DriverException {
    JsonNode node = get(path, what);
    if (!node.isArray()) {
      throw unusable("expected a list of " + what);
    }
    return node;
  }

  /** As {@link #get}, by a POST without a body. */
  JsonNode post(String path, String what) throws DriverException {
    return answer(source.ask("POST", path), what);
  }

  static DriverException unusable(String what) {
    return DriverException.transientError("IBKR's answer cannot be used: " + what);
  }

  private static JsonNode answer(Reply reply, String what) throws DriverException {
    return switch (reply) {
      case Reply.Failed failed when failed.kind() == Reply.Failure.TIMEOUT ->
          throw DriverException.unanswered(
              "IBKR did not return " + what + ": " + failed.sentence());
      case Reply.Failed failed ->
          throw DriverException.transientError(
              "IBKR did not return " + what + ": " + failed.sentence());
      case Reply.Answered answered when !answered.ok() ->
          throw DriverException.transientError(
              "IBKR did not return " + what + " (" + answered.status() + ")");
      case Reply.Answered answered when !answered.error().isEmpty() ->
          throw DriverException.transientError(
              "IBKR did not return " + what + ": " + Redaction.line(answered.error()));
      case Reply.Answered answered -> answered.json();
    };
  }
}
