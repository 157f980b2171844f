package io.understudy.node.driver.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.RestSession;
import io.understudy.node.driver.rest.Sessions;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Secret;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which requests of trading programs go on to IBKR. The session belongs to the cluster:
 * programs neither end it nor take it from another login. Any thread; blocks.
 */
final class Forwarder {
  private static final Logger LOG = LoggerFactory.getLogger(Forwarder.class);
  private static final String REAUTHENTICATE = Targets.API + "iserver/reauthenticate";

  private final EndpointSettings settings;
  private final Supplier<Optional<Upstream>> upstream;
  private final RequestStage stages;
  private final Sessions sessions;

  /** When a request was last passed on, on the nano clock. */
  private volatile Optional<Long> lastUse = Optional.empty();

  Forwarder(
      EndpointSettings settings,
      Supplier<Optional<Upstream>> upstream,
      RequestStage stages,
      Sessions sessions) {
    this.settings = settings;
    this.upstream = upstream;
    this.stages = stages;
    this.sessions = sessions;
  }

  Response pass(Request request, Caller caller) {
    return refusal(request, caller).orElseGet(() -> send(withoutToken(request), caller));
  }

  /** Drills ask for this to see which node serves. It needs no token and never reaches IBKR. */
  private static boolean isProbe(Request request) {
    return request.target().equals("/");
  }

  /** Libraries send these when they start and end. They never reach IBKR. */
  static boolean concernsSession(Request request) {
    String page = Ascii.toLowerCase(request.page());
    return page.equals(REAUTHENTICATE) || page.equals(IbkrLimits.LOGOUT);
  }

  private Response send(Request request, Caller caller) {
    if (request.page().startsWith(Targets.API)) {
      lastUse = Optional.of(System.nanoTime());
    }
    return switch (Ascii.toLowerCase(request.page())) {
      // Libraries call both when they start. This one would take the session from another login,
      // and the cluster opens a lost session again by itself.
      case REAUTHENTICATE -> Response.of(200, Response.JSON, "{\"message\":\"triggered\"}");
      case RestSession.INIT -> {
        Request harmless = Request.of("POST", RestSession.INIT, RestSession.opening(false));
        Response response = stages.send(harmless, caller);
        sessions.begin();
        yield response;
      }
      // A program may cancel its orders and exit at once.
      default ->
          stages.send(
              request, OrderPages.cancels(request) ? caller.waitingWhile(() -> true) : caller);
    };
  }

  boolean usedWithin(Duration time) {
    return lastUse.filter(use -> System.nanoTime() - use < time.toNanos()).isPresent();
  }

  /** The answer to a request that is not passed on. */
  private Optional<Response> refusal(Request request, Caller caller) {
    Optional<Response> stranger = isProbe(request) ? Optional.empty() : checkToken(request);
    if (stranger.isPresent()) {
      return stranger;
    }
    Optional<Upstream> present = upstream.get();
    return present.isPresent()
            && caller.isAdmitted()
            && !(isProbe(request) && caller.cameBeforeVerdict())
        ? present.get().intercept(request)
        : Optional.of(Response.notServing());
  }

  private Optional<Response> checkToken(Request request) {
    if (settings.token().isEmpty()) {
      return Optional.empty();
    }
    try (Secret wanted = settings.token().get().read()) {
      byte[] right = ("Bearer " + wanted.reveal()).getBytes(UTF_8);
      return MessageDigest.isEqual(
              right, request.header("Authorization").orElse("").getBytes(UTF_8))
          ? Optional.empty()
          : Optional.of(
              Response.problem(
                  401, "Trading programs need this relay's token: Authorization: Bearer TOKEN."));
    } catch (DriverException e) {
      LOG.warn(
          "Refused a trading program gateway={} reason=\"{}\"", settings.gateway(), e.getMessage());
      return Optional.of(Response.problem(500, "This node cannot read the relay's token."));
    }
  }

  private Request withoutToken(Request request) {
    return settings.token().isPresent() ? request.withoutHeader("Authorization") : request;
  }

  /**
   * Opens a WebSocket at IBKR.
   *
   * @param bridge gets the WebSocket and its messages
   * @return why there is none; empty when it is open
   */
  Optional<Response> openStream(Request request, StreamBridge bridge, Caller caller) {
    Optional<Response> refusal = refusal(request, caller);
    if (refusal.isPresent()) {
      return refusal;
    }
    // The opening passes no stage, so it must not reach any other page.
    if (!request.page().equals(Targets.API + "ws")) {
      return Optional.of(Response.problem(404, "IBKR's WebSocket is at " + Targets.API + "ws."));
    }
    Optional<Upstream> present = upstream.get();
    Optional<Upstream.Stream> stream =
        present.flatMap(way -> way.stream(withoutToken(request), stages, caller));
    if (present.isEmpty() || !caller.isWanted()) {
      return Optional.of(Response.notServing());
    }
    if (stream.isEmpty()) {
      return Optional.of(
          Response.problem(
              503, "Not passed on: IBKR's limits or its session allow no WebSocket now."));
    }
    return bridge.connect(stream.get(), present.get().client().sslContext());
  }
}
