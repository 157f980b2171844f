package io.understudy.node.driver.rest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.rest.IbkrLimits.Urgency;
import io.understudy.node.program.AbortSignal;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends requests to IBKR, within its limits. Each call has a deadline of its own that covers
 * everything from the connection to the last byte. The time for which it waits for its turn does
 * not count. Any thread.
 */
public final class RestCalls implements AutoCloseable {
  private static final ObjectMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();
  private static final long BODY_BYTES_MAX = 8L << 20;

  /** How long status and login wait for their turn: longer than an order question holds them. */
  private static final Duration URGENT_WAIT_MAX = Duration.ofSeconds(15);

  /** The status waits for a validation, whose page has one turn in a minute. */
  private static final Duration VALIDATION_WAIT_MAX = Duration.ofSeconds(2);

  private final GatewayId gateway;
  private final HttpClient client;
  private final IbkrLimits limits;
  private final Function<Throwable, Reply.Failed> failures;
  private final AbortSignal waits = new AbortSignal();

  /**
   * @param limits shared by all gateways of this node
   * @param failures says what it means that a connection failed
   */
  public RestCalls(
      GatewayId gateway,
      HttpClient client,
      IbkrLimits limits,
      Function<Throwable, Reply.Failed> failures) {
    this.gateway = gateway;
    this.client = client;
    this.limits = limits;
    this.failures = failures;
  }

  /**
   * For status and login.
   *
   * @param request made when its turn has come
   */
  public Reply urgent(String path, Supplier<HttpRequest> request, Duration timeout) {
    return urgent(path, request, timeout, () -> false);
  }

  /**
   * For status and login.
   *
   * @param request made when its turn has come
   * @param isAborted asked while the call waits, and immediately before it leaves; ends the call
   */
  public Reply urgent(
      String path, Supplier<HttpRequest> request, Duration timeout, BooleanSupplier isAborted) {
    Duration waitMax =
        switch (path) {
          case IbkrLimits.LOGOUT -> timeout;
          case RestSession.VALIDATE -> VALIDATION_WAIT_MAX;
          default -> URGENT_WAIT_MAX;
        };
    return sendInTurn(
        awaitTurn(path, Urgency.URGENT, waitMax, isAborted),
        () -> guarded(path, request.get()),
        timeout,
        isAborted);
  }

  /**
   * For calls that are not urgent: takes turns with the reads of trading programs.
   *
   * @param request made when its turn has come
   * @param waitMax for its turn
   * @param isAborted asked while the call waits; ends the wait
   */
  public Reply bulk(
      String path,
      Supplier<HttpRequest> request,
      Duration timeout,
      Duration waitMax,
      BooleanSupplier isAborted) {
    return sendInTurn(
        awaitTurn(path, Urgency.BULK, waitMax, isAborted),
        () -> guarded(path, request.get()),
        timeout,
        isAborted);
  }

  /**
   * Waits until the browser may ask IBKR for a page of the login, or a trading program may open a
   * WebSocket.
   *
   * @param isAborted asked while it waits; ends the wait
   * @return empty when it may, and then it must at once; otherwise the reason
   */
  public Optional<Reply.Failed> awaitTurn(String path, BooleanSupplier isAborted) {
    Turn turn =
        path.startsWith("/sso/")
            ? awaitTurn(path, Urgency.URGENT, URGENT_WAIT_MAX, isAborted)
            : limits.await(gateway, "GET", path, Optional.empty(), isAborted);
    if (turn instanceof Turn.Granted granted) {
      granted.handOver();
    }
    return turn instanceof Turn.Refused refused ? Optional.of(refused.failure()) : Optional.empty();
  }

  /** Sends a request that does not reach IBKR, and so has no turn. */
  public Reply send(HttpRequest request, Duration timeout) {
    return send(request, timeout, Duration.ZERO);
  }

  private Reply send(HttpRequest request, Duration timeout, Duration waited) {
    CompletableFuture<HttpResponse<String>> call =
        client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofString(), BODY_BYTES_MAX));
    try {
      return answered(call.get(Math.max(1, timeout.toMillis()), TimeUnit.MILLISECONDS), waited);
    } catch (TimeoutException _) {
      return new Reply.Failed(
          Reply.Failure.TIMEOUT, "no answer within " + timeout.toMillis() + " ms");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new Reply.Failed(Reply.Failure.BROKEN, "interrupted");
    } catch (ExecutionException e) {
      return failures.apply(e.getCause() == null ? e : e.getCause());
    } finally {
      var _ = call.cancel(true);
    }
  }

  /** Drops the calls that wait for their turn. */
  public void cutWaiting() {
    waits.abort();
  }

  /** Interrupts every call in progress. */
  @Override
  public void close() {
    waits.abort();
    client.shutdownNow();
  }

  /** The lease may end while the connection is being made. */
  private HttpRequest guarded(String path, HttpRequest request) {
    return request
        .bodyPublisher()
        .map(body -> new GuardedBody(body, () -> limits.permits(gateway, path)))
        .map(body -> HttpRequest.newBuilder(request, (_, _) -> true).method(request.method(), body))
        .map(HttpRequest.Builder::build)
        .orElse(request);
  }

  private Reply sendInTurn(
      Turn turn, Supplier<HttpRequest> request, Duration timeout, BooleanSupplier isAborted) {
    return switch (turn) {
      case Turn.Refused refused -> refused.failure();
      case Turn.Shared(String text, Duration waited) ->
          new Reply.Answered(200, parse(text), text, Optional.empty(), waited);
      case Turn.Granted granted -> {
        try (granted) {
          Reply reply =
              isAborted.getAsBoolean()
                  ? new Reply.Failed(Reply.Failure.BROKEN, "it was cut short before it was sent")
                  : send(request.get(), timeout, granted.waited());
          if (reply instanceof Reply.Answered answered) {
            granted.share(() -> answered.ok() ? answered.text() : "");
            granted.answered(answered.status(), () -> false);
          }
          yield reply;
        }
      }
    };
  }

  private Turn awaitTurn(
      String path, Urgency urgency, Duration waitMax, BooleanSupplier isAborted) {
    AbortSignal.Work work = waits.begin();
    return limits.await(
        new IbkrLimits.Request(gateway, path, urgency),
        waitMax,
        () -> work.isAborted() || isAborted.getAsBoolean());
  }

  private static Reply.Answered answered(HttpResponse<String> response, Duration waited) {
    String text = response.body();
    return new Reply.Answered(
        response.statusCode(),
        parse(text),
        text,
        response.headers().firstValue("Date").flatMap(RestCalls::date),
        waited);
  }

  static JsonNode parse(String text) {
    try {
      JsonNode node = JSON.readTree(text);
      return node == null ? MissingNode.getInstance() : node;
    } catch (JsonProcessingException | NumberFormatException _) {
      // Jackson throws the latter for an exponent that is too large.
      return MissingNode.getInstance();
    }
  }

  private static Optional<Instant> date(String header) {
    try {
      return Optional.of(
          ZonedDateTime.parse(header, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant());
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }
}
