package io.understudy.node.driver.rest;

import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.model.GatewayId;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;

/**
 * A web server of IBKR, asked without credentials and without the gateway program, whose cookies
 * therefore stay as they are. Any thread.
 *
 * @param limits shared by all gateways of this node
 */
public record WebServer(GatewayId gateway, URI address, IbkrLimits limits) {
  private static final Duration PROBE_MAX = Duration.ofSeconds(3);

  /** What the status call of the Web API says of IBKR. */
  public Reachability apiReach() {
    return RestSession.reach(ask("POST", RestSession.STATUS, PROBE_MAX));
  }

  /** Whether the page answers with a fault of the server. */
  public boolean fails(String page) {
    return RestSession.reach(ask("GET", page, PROBE_MAX)) == Reachability.OUTAGE;
  }

  /** One request on a connection of its own. None is sent while IBKR bans this address. */
  public Reply ask(String method, String path, Duration timeout) {
    if (limits.shutOut().isPresent()) {
      return new Reply.Failed(Reply.Failure.SHUT_OUT, "IBKR refuses this machine's address");
    }
    HttpClient client =
        HttpClient.newBuilder()
            .followRedirects(HttpClient.Redirect.NEVER)
            .connectTimeout(timeout)
            .build();
    URI target =
        path.isEmpty() ? address : URI.create(address.toString().replaceFirst("/$", "") + path);
    try (RestCalls calls =
        new RestCalls(
            gateway,
            client,
            limits,
            _ -> new Reply.Failed(Reply.Failure.BROKEN, "IBKR does not answer"))) {
      return calls.send(
          HttpRequest.newBuilder(target).method(method, BodyPublishers.noBody()).build(), timeout);
    }
  }
}
