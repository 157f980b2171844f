package io.understudy.node.driver.clientportal;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.driver.endpoint.Caller;
import io.understudy.node.driver.endpoint.Request;
import io.understudy.node.driver.endpoint.RequestStage;
import io.understudy.node.driver.endpoint.Response;
import io.understudy.node.driver.endpoint.Upstream;
import io.understudy.node.driver.rest.IbkrLimits;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.util.Optional;

/** Leads the requests of trading programs to the gateway program, which adds its cookies. */
record ProgramUpstream(GatewayCalls calls) implements Upstream {
  private static final ImmutableList<String> STREAM_HEADERS =
      ImmutableList.of("Cookie", "Origin", "User-Agent");

  @Override
  public Optional<Response> intercept(Request request) {
    return switch (Ascii.toLowerCase(request.page())) {
      // Programs call it when they end, and fail if it is refused. The cluster would only log in
      // again, and all other programs would lose their session meanwhile.
      case IbkrLimits.LOGOUT ->
          Optional.of(
              Response.of(
                  200,
                  Response.JSON,
                  "{\"status\":true,\"message\":\"" + Response.CLUSTERS_SESSION + "\"}"));
      case "/clear", "/sso/logout" -> Optional.of(Response.problem(403, Response.CLUSTERS_SESSION));
      default -> Optional.empty();
    };
  }

  @Override
  public HttpClient client() {
    return calls.client();
  }

  @Override
  public boolean authorise(Request request, HttpRequest.Builder builder) {
    builder.uri(calls.address(request.target()));
    return true;
  }

  @Override
  public Optional<Stream> stream(Request request, RequestStage stages, Caller caller) {
    if (calls.awaitTurn(request.page(), () -> !caller.isWanted()).isPresent()) {
      return Optional.empty();
    }
    ImmutableMap.Builder<String, String> headers = ImmutableMap.builder();
    STREAM_HEADERS.forEach(name -> request.header(name).ifPresent(it -> headers.put(name, it)));
    URI address =
        URI.create(calls.address(request.target()).toString().replaceFirst("^http", "ws"));
    return Optional.of(new Stream(address, headers.buildOrThrow(), Optional.empty()));
  }
}
