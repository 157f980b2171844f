package io.understudy.node.driver.clientportal;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.rest.GuardedBody;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.Reply;
import io.understudy.node.driver.rest.RestCalls;
import io.understudy.node.driver.rest.RestSession;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLException;

/**
 * The gateway's REST interface. A call may have no answer at all, because the gateway never answers
 * while IBKR is away. Any thread.
 *
 * <p>A call that the gateway passes on to IBKR first waits for its turn; that time does not count.
 */
final class GatewayCalls implements RestSession.Calls, AutoCloseable {
  /** Calls that the gateway answers by itself. */
  private static final ImmutableSet<String> LOCAL = ImmutableSet.of("/", "/clear");

  private final RestCalls calls;
  private final HttpClient client;
  private final URI base;
  private final GatewayId gateway;
  private final IbkrLimits limits;

  GatewayCalls(ClientPortalSettings settings, GatewayCertificate certificate, IbkrLimits limits) {
    this(
        settings.gateway(),
        URI.create("https://127.0.0.1:" + settings.port()),
        HttpClient.newBuilder().sslContext(certificate.clientContext()),
        limits);
  }

  /**
   * @param base the program's address, without a path
   */
  GatewayCalls(GatewayId gateway, URI base, HttpClient.Builder client, IbkrLimits limits) {
    this.gateway = gateway;
    this.limits = limits;
    this.base = base;
    this.client =
        client
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .build();
    this.calls = new RestCalls(gateway, this.client, limits, GatewayCalls::failed);
  }

  HttpClient client() {
    return client;
  }

  URI address(String target) {
    return URI.create(base + target);
  }

  Reply get(String path, Duration timeout) {
    return urgent(path, request(path).GET(), timeout);
  }

  @Override
  public Reply post(String path, Duration timeout) {
    return urgent(path, request(path).POST(BodyPublishers.noBody()), timeout);
  }

  @Override
  public Reply post(String path, String json, Duration timeout, BooleanSupplier isAborted) {
    HttpRequest request =
        request(path)
            .header("Content-Type", "application/json")
            .POST(
                new GuardedBody(
                    json.getBytes(StandardCharsets.UTF_8), () -> !isAborted.getAsBoolean()))
            .build();
    return calls.urgent(path, () -> request, timeout, isAborted);
  }

  @Override
  public Reply bulk(
      String method, String path, Duration timeout, Duration waitMax, BooleanSupplier isAborted) {
    HttpRequest request = request(path).method(method, BodyPublishers.noBody()).build();
    return calls.bulk(path, () -> request, timeout, waitMax, isAborted);
  }

  /**
   * Waits until another client, such as a browser, may ask IBKR for a page.
   *
   * @param isAborted asked while it waits; ends the wait
   * @return empty when it may, and then it must at once; otherwise the reason
   */
  Optional<Reply.Failed> awaitTurn(String path, BooleanSupplier isAborted) {
    return calls.awaitTurn(path, isAborted);
  }

  /** Counts a submission that another client sends to IBKR without waiting for its turn. */
  void countSubmission() {
    limits.loginGoesOn(gateway);
  }

  /** IBKR answered 429 to another client. */
  void tooMany() {
    limits.tooMany();
  }

  /** Drops the calls that wait for their turn. */
  void cutWaiting() {
    calls.cutWaiting();
  }

  /** Interrupts every call in progress. */
  @Override
  public void close() {
    calls.close();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(address(path)).header("User-Agent", "understudyd");
  }

  private Reply urgent(String path, HttpRequest.Builder builder, Duration timeout) {
    HttpRequest request = builder.build();
    return LOCAL.contains(path)
        ? calls.send(request, timeout)
        : calls.urgent(path, () -> request, timeout);
  }

  private static Reply.Failed failed(Throwable cause) {
    return switch (cause) {
      case ConnectException _ ->
          new Reply.Failed(Reply.Failure.REFUSED, "nothing listens on the port");
      case SSLException _ ->
          new Reply.Failed(Reply.Failure.NOT_OURS, "another program listens on the port");
      default -> new Reply.Failed(Reply.Failure.BROKEN, "the connection broke");
    };
  }
}
