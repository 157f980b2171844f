package io.understudy.node.driver.rest;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The outcome of one call to the gateway. */
public sealed interface Reply {
  /**
   * An answer with any status.
   *
   * @param json a missing node when the body is not JSON
   * @param date IBKR's clock, where the answer carries one
   * @param waited until the request left that fetched it
   */
  record Answered(int status, JsonNode json, String text, Optional<Instant> date, Duration waited)
      implements Reply {
    public boolean ok() {
      return status == 200;
    }

    /** The text of a field {@code error}, or empty. */
    public String error() {
      return json.path("error").asText("");
    }
  }

  /** No usable answer. */
  record Failed(Failure kind, String sentence) implements Reply {}

  /** Why there was no answer. */
  enum Failure {
    /** Nothing listens on the port. */
    REFUSED,
    /** The listener does not have our certificate, or is broken. */
    NOT_OURS,
    /** No answer in time: for calls to IBKR this means that IBKR is unavailable. */
    TIMEOUT,
    /** The connection broke or the answer was too large. */
    BROKEN,
    /** Not asked: IBKR refuses this machine's address for some minutes. */
    SHUT_OUT
  }
}
