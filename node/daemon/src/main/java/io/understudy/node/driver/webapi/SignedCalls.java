package io.understudy.node.driver.webapi;

import io.understudy.node.driver.rest.GuardedBody;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.Reply;
import io.understudy.node.driver.rest.RestCalls;
import io.understudy.node.driver.rest.RestSession;
import io.understudy.oauth.Handshake;
import io.understudy.oauth.RequestStamp;
import io.understudy.oauth.SessionToken;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLException;

/**
 * The daemon's own calls of the Web API, each signed when it leaves. Any thread.
 *
 * <p>A request without a token is not signed, and IBKR refuses it.
 */
final class SignedCalls implements RestSession.Calls, AutoCloseable {
  static final String AGENT = "understudyd";

  private final URI upstream;
  private final Optional<String> localAddress;
  private final boolean signQuery;
  private final InstantSource clock;
  private final SecureRandom random = new SecureRandom();
  private final HttpClient client;
  private final RestCalls calls;
  private volatile Optional<SessionToken> token = Optional.empty();

  SignedCalls(WebApiSettings settings, InstantSource clock, IbkrLimits limits)
      throws UnknownHostException {
    this.upstream = settings.upstream();
    this.localAddress = settings.localAddress();
    this.signQuery = settings.signQuery();
    this.clock = clock;
    this.client = client(settings);
    this.calls = new RestCalls(settings.gateway(), client, limits, SignedCalls::failed);
  }

  /** A client that calls IBKR from the configured address. */
  static HttpClient client(WebApiSettings settings) throws UnknownHostException {
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .connectTimeout(settings.timings().call());
    if (settings.localAddress().isPresent()) {
      builder = builder.localAddress(InetAddress.getByName(settings.localAddress().get()));
    }
    return builder.build();
  }

  HttpClient client() {
    return client;
  }

  Optional<String> localAddress() {
    return localAddress;
  }

  /** Signs with this token from now on; empty forgets the last one. */
  void sign(Optional<SessionToken> next) {
    token = next;
  }

  Optional<SessionToken> token() {
    return token;
  }

  /** The header Authorization for a request that leaves now; empty without a token. */
  Optional<String> authorization(String method, URI address) {
    return token.map(live -> live.authorization(method, signed(address), moment()));
  }

  /** What the signature covers: whether the query is part of it is disputed. */
  private URI signed(URI address) {
    return signQuery || address.getRawQuery() == null
        ? address
        : URI.create(address.toString().substring(0, address.toString().indexOf('?')));
  }

  URI address(String target) {
    return upstream.resolve(target);
  }

  /**
   * Asks for a token; such a request is signed by the handshake itself.
   *
   * @param isAborted asked until the request leaves
   */
  Reply shake(Handshake handshake, Duration timeout, BooleanSupplier isAborted) {
    URI address = address(Handshake.PATH);
    return calls.urgent(
        Handshake.PATH,
        () ->
            request(address, "POST", BodyPublishers.noBody())
                .header("Authorization", handshake.authorization(address, moment()))
                .build(),
        timeout,
        isAborted);
  }

  /**
   * Asks for a token by OAuth 2.0.
   *
   * @param authorization that the request shows, if any
   * @param isAborted asked until the request leaves
   */
  Reply claim(
      String path,
      String contentType,
      Optional<String> authorization,
      String body,
      Duration timeout,
      BooleanSupplier isAborted) {
    return calls.urgent(
        path,
        () -> {
          HttpRequest.Builder request =
              HttpRequest.newBuilder(address(path))
                  .header("User-Agent", AGENT)
                  .header("Content-Type", contentType)
                  .POST(BodyPublishers.ofString(body));
          authorization.ifPresent(header -> {
            var _ = request.header("Authorization", header);
          });
          return request.build();
        },
        timeout,
        isAborted);
  }

  @Override
  public Reply post(String path, Duration timeout) {
    return calls.urgent(path, () -> signed("POST", path, BodyPublishers.noBody()), timeout);
  }

  @Override
  public Reply post(String path, String json, Duration timeout, BooleanSupplier isAborted) {
    return calls.urgent(
        path,
        () ->
            signed(
                "POST",
                path,
                new GuardedBody(
                    json.getBytes(StandardCharsets.UTF_8), () -> !isAborted.getAsBoolean())),
        timeout,
        isAborted);
  }

  @Override
  public Reply bulk(
      String method, String path, Duration timeout, Duration waitMax, BooleanSupplier isAborted) {
    return calls.bulk(
        path, () -> signed(method, path, BodyPublishers.noBody()), timeout, waitMax, isAborted);
  }

  /**
   * Waits until a trading program may ask IBKR for a page.
   *
   * @return empty when it may, and then it must at once; otherwise the reason
   */
  Optional<Reply.Failed> awaitTurn(String page, BooleanSupplier isAborted) {
    return calls.awaitTurn(page, isAborted);
  }

  /** Interrupts every call in progress. */
  @Override
  public void close() {
    calls.close();
  }

  private RequestStamp moment() {
    return RequestStamp.of(clock.instant(), random);
  }

  private HttpRequest signed(String method, String path, BodyPublisher body) {
    URI address = address(path);
    HttpRequest.Builder request = request(address, method, body);
    authorization(method, address)
        .ifPresent(header -> {
          var _ = request.header("Authorization", header);
        });
    return request.build();
  }

  private static HttpRequest.Builder request(URI address, String method, BodyPublisher body) {
    return HttpRequest.newBuilder(address)
        .header("User-Agent", AGENT)
        .header("Content-Type", "application/json")
        .method(method, body);
  }

  private static Reply.Failed failed(Throwable cause) {
    return switch (cause) {
      case ConnectException _ -> new Reply.Failed(Reply.Failure.REFUSED, "IBKR cannot be reached");
      case SSLException _ ->
          new Reply.Failed(Reply.Failure.NOT_OURS, "IBKR's certificate cannot be verified");
      default -> new Reply.Failed(Reply.Failure.BROKEN, "the connection to IBKR broke");
    };
  }
}
