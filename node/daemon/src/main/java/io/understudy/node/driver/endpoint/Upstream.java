package io.understudy.node.driver.endpoint;

import com.google.common.collect.ImmutableMap;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.util.Optional;

/** How a driver's requests reach IBKR: where they go, and what authorises them. Any thread. */
public interface Upstream {
  /** The answer to a request that this driver does not pass on; empty for all others. */
  Optional<Response> intercept(Request request);

  HttpClient client();

  /**
   * Gives a request that leaves now its address and its authorisation.
   *
   * @param builder has the request's headers
   * @return false if there is no session
   */
  boolean authorise(Request request, HttpRequest.Builder builder);

  /**
   * Where a program's WebSocket leads; empty if there is no session, or IBKR's limits forbid it
   * now. May block.
   *
   * @param stages for a call that the driver needs first
   */
  Optional<Stream> stream(Request request, RequestStage stages, Caller caller);

  /** Address and headers with which a WebSocket is opened, and the local address, if one is set. */
  record Stream(URI address, ImmutableMap<String, String> headers, Optional<String> localAddress) {
    /** Both may hold secrets. */
    @Override
    public String toString() {
      return "stream at " + address.getPath();
    }
  }
}
