package io.understudy.node.driver.webapi;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.driver.rest.Reply;
import io.understudy.node.driver.webapi.TokenRequest.Outcome;
import io.understudy.node.program.Redaction;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Secret;
import io.understudy.oauth.BearerToken;
import io.understudy.oauth.ClientKey;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Asks IBKR for the token of a session by OAuth 2.0: first for access, then for the session. */
final class BearerRequest {
  private BearerRequest() {}

  /**
   * @param isAborted asked until each request leaves
   */
  static Outcome run(
      ClientKey key,
      WebApiSettings settings,
      InstantSource clock,
      SignedCalls calls,
      BooleanSupplier isAborted) {
    if (settings.publicAddress().isEmpty()) {
      return Outcome.failed(
          Kind.LOCAL_FAILURE,
          "OAuth 2.0 needs the address from which IBKR sees this machine: set web-api.public-address");
    }
    Reply access =
        calls.claim(
            ClientKey.TOKEN_PATH,
            "application/x-www-form-urlencoded",
            Optional.empty(),
            key.tokenForm(clock.instant()),
            settings.timings().call(),
            isAborted);
    Optional<String> accessToken = token(access);
    if (accessToken.isEmpty()) {
      return refused(access, "access");
    }
    String request;
    try (Secret user = settings.username().read()) {
      request = key.sessionRequest(user.reveal(), settings.publicAddress().get(), clock.instant());
    } catch (DriverException | IllegalArgumentException e) {
      return Outcome.failed(Kind.LOCAL_FAILURE, String.valueOf(e.getMessage()));
    }
    Reply session =
        calls.claim(
            ClientKey.SESSION_PATH,
            "application/jwt",
            Optional.of("Bearer " + accessToken.get()),
            request,
            settings.timings().call(),
            isAborted);
    return token(session)
        .map(token -> Outcome.agreed(calls, BearerToken.given(token, clock.instant())))
        .orElseGet(() -> refused(session, "a session"));
  }

  private static Optional<String> token(Reply reply) {
    return reply instanceof Reply.Answered answered && answered.ok()
        ? Optional.of(answered.json().path("access_token").asText("")).filter(it -> !it.isEmpty())
        : Optional.empty();
  }

  private static Outcome refused(Reply reply, String wanted) {
    if (!(reply instanceof Reply.Answered answered)) {
      return TokenRequest.unanswered((Reply.Failed) reply);
    }
    JsonNode problem = answered.json();
    String reason = problem.path("detail").asText(problem.path("title").asText("no reason given"));
    String sentence =
        "IBKR refused %s (%d: %s)".formatted(wanted, answered.status(), Redaction.line(reason));
    return switch (answered.status()) {
      case 400, 401 -> Outcome.failed(Kind.CREDENTIALS_REFUSED, sentence);
      case 403 -> Outcome.failed(Kind.ADDRESS_REFUSED, sentence);
      default -> Outcome.noToken(sentence);
    };
  }
}
