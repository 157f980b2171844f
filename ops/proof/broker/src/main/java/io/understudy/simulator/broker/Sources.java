package io.understudy.simulator.broker;

import io.understudy.simulator.http.HttpRequest;
import java.net.InetAddress;
import java.net.URI;
import java.util.Optional;

/** Tells which gateway a call comes from, and from which address IBKR would see it. */
final class Sources {
  /** What a stand-in calls itself. */
  static final String HEADER = "X-Simulator-Source";

  /** The address that a stand-in wants to be counted by. */
  static final String ADDRESS_HEADER = "X-Simulator-Address";

  private Sources() {}

  /**
   * The stand-in's name; else the source that logged in with this cookie; else, for the login page
   * behind a genuine gateway, the address under which the browser reached that gateway; else the
   * address and program of the caller.
   */
  static String of(HttpRequest request, Optional<SsoSession> session) {
    return named(request, session)
        .orElseGet(() ->
            request.remote().getHostAddress()
                + " "
                + request.header("User-Agent").orElse("unnamed"));
  }

  private static Optional<String> named(HttpRequest request, Optional<SsoSession> session) {
    return request
        .header(HEADER)
        .or(() -> session.map(SsoSession::source))
        .or(() ->
            request.header("Origin").or(() -> request.header("Referer")).flatMap(Sources::host));
  }

  /** Whether a stand-in passed the call on, which reports its end by other means. */
  static boolean isStandIn(HttpRequest request) {
    return request.header(HEADER).isPresent();
  }

  /**
   * The address that the stand-in was given; else that of the connection. On one machine all
   * connections come from the same one, so there each source that has a name stands for an address
   * of its own.
   */
  static String address(HttpRequest request, Optional<SsoSession> session) {
    InetAddress remote = request.remote();
    return request
        .header(ADDRESS_HEADER)
        .or(() -> named(request, session).filter(_ -> remote.isLoopbackAddress()))
        .orElse(remote.getHostAddress());
  }

  private static Optional<String> host(String address) {
    try {
      String authority = URI.create(address).getAuthority();
      return Optional.ofNullable(authority).map(found -> "gateway at " + found);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
