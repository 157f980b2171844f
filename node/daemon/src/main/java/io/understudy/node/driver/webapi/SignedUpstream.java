package io.understudy.node.driver.webapi;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.driver.endpoint.Caller;
import io.understudy.node.driver.endpoint.Request;
import io.understudy.node.driver.endpoint.RequestStage;
import io.understudy.node.driver.endpoint.Response;
import io.understudy.node.driver.endpoint.Upstream;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.RestSession;
import io.understudy.oauth.Handshake;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.util.Optional;

/** Leads the requests of trading programs to IBKR's Web API, and signs each when it leaves. */
record SignedUpstream(SignedCalls calls) implements Upstream {
  private static final String API = "/v1/api/";
  private static final String STREAM = API + "ws";

  /** What a public client of this interface calls itself there. */
  private static final String STREAM_AGENT = "ClientPortalGW/1";

  private static final ImmutableSet<String> CLUSTERS_OWN =
      ImmutableSet.of(IbkrLimits.LOGOUT, Handshake.PATH);

  @Override
  public Optional<Response> intercept(Request request) {
    if (request.target().equals("/")) {
      return Optional.of(Response.of(200, "text/plain", "Understudy passes on IBKR's Web API.\n"));
    }
    if (!request.page().startsWith(API) || !address(request).getPath().startsWith(API)) {
      return Optional.of(
          Response.problem(
              404, "Understudy passes on IBKR's Web API, which begins with " + API + "."));
    }
    return CLUSTERS_OWN.contains(Ascii.toLowerCase(request.page()))
        ? Optional.of(Response.problem(403, Response.CLUSTERS_SESSION))
        : Optional.empty();
  }

  @Override
  public HttpClient client() {
    return calls.client();
  }

  @Override
  public boolean authorise(Request request, HttpRequest.Builder builder) {
    URI address = address(request);
    Optional<String> authorization = calls.authorization(request.method(), address);
    authorization.ifPresent(header ->
        builder
            .uri(address)
            .setHeader("Authorization", header)
            .setHeader("User-Agent", request.header("User-Agent").orElse("trading-program"))
            .setHeader("Content-Type", request.header("Content-Type").orElse(Response.JSON)));
    return authorization.isPresent();
  }

  /** It is opened with the name of the session, not with a signature. */
  @Override
  public Optional<Stream> stream(Request request, RequestStage stages, Caller caller) {
    String session =
        stages
            .send(Request.of("POST", RestSession.TICKLE), caller)
            .json()
            .path("session")
            .asText("");
    if (session.isEmpty() || calls.awaitTurn(STREAM, () -> !caller.isWanted()).isPresent()) {
      return Optional.empty();
    }
    return calls
        .token()
        .map(token -> calls.address(STREAM + "?" + token.streamQuery()))
        .map(address ->
            new Stream(
                URI.create(address.toString().replaceFirst("^http", "ws")),
                ImmutableMap.of("Cookie", "api=" + session, "User-Agent", STREAM_AGENT),
                calls.localAddress()));
  }

  private URI address(Request request) {
    return calls
        .address(request.target().replaceFirst("^/+(v1/portal/)", API).replaceFirst("^/+", "/"))
        .normalize();
  }
}
