package io.understudy.node.driver.webapi;

import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.driver.rest.Reply;
import io.understudy.node.program.Redaction;
import io.understudy.node.spi.DriverException;
import io.understudy.oauth.AccessKeys;
import io.understudy.oauth.ClientKey;
import io.understudy.oauth.ConsumerKeys;
import io.understudy.oauth.Handshake;
import io.understudy.oauth.LiveToken;
import io.understudy.oauth.SessionToken;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Asks IBKR for a live session token, and says what came of it. */
final class TokenRequest {
  private static final int FORBIDDEN = 403;
  private static final int UNAUTHORIZED = 401;

  private TokenRequest() {}

  /**
   * The end of a request.
   *
   * @param agreed whether the calls are signed with a new token now
   */
  record Outcome(boolean agreed, LoginResult result) {
    /** The next calls show the token. */
    static Outcome agreed(SignedCalls calls, SessionToken token) {
      calls.sign(Optional.of(token));
      return new Outcome(
          true, LoginResult.of(Kind.SUBMITTED, "IBKR and this node agreed on a session token"));
    }

    static Outcome failed(Kind kind, String detail) {
      return new Outcome(false, LoginResult.of(kind, detail));
    }

    /** IBKR has answered, with neither a token nor a refusal. */
    static Outcome noToken(String detail) {
      return new Outcome(
          false, LoginResult.of(Kind.PAGE_NOT_LOADED, detail).causedBy(LoginCause.IBKR));
    }
  }

  /**
   * @param isAborted asked until the request leaves
   */
  static Outcome run(
      WebApiSettings settings, InstantSource clock, SignedCalls calls, BooleanSupplier isAborted) {
    AccessKeys keys;
    try {
      keys = settings.keys().read();
    } catch (DriverException e) {
      return Outcome.failed(Kind.LOCAL_FAILURE, e.getMessage());
    }
    return switch (keys) {
      case ConsumerKeys consumer -> shake(consumer, settings, clock, calls, isAborted);
      case ClientKey client -> BearerRequest.run(client, settings, clock, calls, isAborted);
    };
  }

  private static Outcome shake(
      ConsumerKeys keys,
      WebApiSettings settings,
      InstantSource clock,
      SignedCalls calls,
      BooleanSupplier isAborted) {
    Handshake handshake = Handshake.begin(keys, new SecureRandom());
    return switch (calls.shake(handshake, settings.timings().call(), isAborted)) {
      case Reply.Failed failed -> unanswered(failed);
      case Reply.Answered answered when answered.ok() -> agree(answered, handshake, clock, calls);
      case Reply.Answered answered -> refused(answered);
    };
  }

  static Outcome unanswered(Reply.Failed failed) {
    return switch (failed.kind()) {
      case SHUT_OUT -> Outcome.failed(Kind.SHUT_OUT, failed.sentence());
      case REFUSED, NOT_OURS -> Outcome.failed(Kind.PAGE_NOT_LOADED, failed.sentence());
      case TIMEOUT, BROKEN ->
          Outcome.failed(
              Kind.PAGE_NOT_LOADED,
              "IBKR did not answer the request for a token: " + failed.sentence());
    };
  }

  private static Outcome agree(
      Reply.Answered answered, Handshake handshake, InstantSource clock, SignedCalls calls) {
    String response = answered.json().path("diffie_hellman_response").asText("");
    String signature = answered.json().path("live_session_token_signature").asText("");
    if (response.isEmpty() || signature.isEmpty()) {
      // Such as a notice about maintenance. It says nothing about the keys.
      return Outcome.noToken("IBKR's answer holds no token");
    }
    Optional<LiveToken> token =
        handshake.accept(
            response,
            signature,
            answered.json().path("live_session_token_expiration").asLong(0),
            clock.instant());
    if (token.isEmpty()) {
      return Outcome.failed(
          Kind.CREDENTIALS_REFUSED,
          "IBKR's answer does not fit our keys: dhparam.pem and access-token-secret must be those"
              + " that IBKR has");
    }
    return Outcome.agreed(calls, token.get());
  }

  private static Outcome refused(Reply.Answered answered) {
    String reason = answered.error().isEmpty() ? "" : ": " + Redaction.line(answered.error());
    return switch (answered.status()) {
      case UNAUTHORIZED ->
          Outcome.failed(
              Kind.CREDENTIALS_REFUSED,
              "IBKR refused the keys (401"
                  + reason
                  + "); IBKR activates a new consumer key overnight at the earliest, and has taken up to two weeks");
      case FORBIDDEN ->
          Outcome.failed(Kind.ADDRESS_REFUSED, "IBKR refuses this machine's address (403)");
      default -> Outcome.noToken("IBKR gave no token (" + answered.status() + reason + ")");
    };
  }
}
