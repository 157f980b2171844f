package io.understudy.node.driver.webapi;

import io.understudy.node.program.Countdown;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Sends requests of trading programs to IBKR, each only while its gate stays open, with an end and
 * within the memory that the daemon can spare. Any thread; blocks.
 */
final class GuardedExchange {
  private static final Duration ANSWER_MAX = Duration.ofSeconds(60);

  /** How soon a request ends after its gate was shut. */
  private static final long LOOK_MILLIS = 50;

  /** An answer to an order is never refused for what others have asked. */
  private static final int SMALL_BYTES = 64 << 10;

  private static final int BODY_BYTES_MAX = 4 << 20;
  private static final int BODIES_BYTES_MAX = 12 << 20;

  private final HttpClient client;

  /** The size of all answers that are read or were not written yet. */
  private final AtomicInteger held = new AtomicInteger();

  GuardedExchange(HttpClient client) {
    this.client = client;
  }

  /**
   * Sends one request and reads the whole answer.
   *
   * @param admitted asked until the request leaves, and until the answer has come
   */
  Answer send(HttpRequest.Builder request, String method, byte[] body, BooleanSupplier admitted) {
    ByteArrayOutputStream read = new ByteArrayOutputStream();
    CompletableFuture<HttpResponse<Void>> call =
        client.sendAsync(
            request.method(method, new GuardedBody(body, admitted)).build(),
            BodyHandlers.ofByteArrayConsumer(part -> part.ifPresent(bytes -> keep(read, bytes))));
    try {
      return await(call, admitted)
          .map(response ->
              new Answer(
                  response.statusCode(),
                  response.headers().firstValue("Content-Type").orElse(Answer.JSON),
                  read.toByteArray(),
                  Optional.empty()))
          .orElseGet(() ->
              Answer.problem(
                  504,
                  "This node has just stopped to serve: whether IBKR has the request is not known."));
    } catch (TimeoutException _) {
      return Answer.problem(
          504, "IBKR did not answer in time: whether it has the request is not known.");
    } catch (ExecutionException e) {
      return Answer.problem(
          502,
          read.size() > 0
              ? "IBKR's answer broke off, or was too large for this node."
              : unanswered(e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Answer.notServing();
    } finally {
      var _ = call.cancel(true);
      var _ = held.addAndGet(-read.size());
    }
  }

  private static String unanswered(ExecutionException failure) {
    return failure.getCause() instanceof ConnectException
        ? "IBKR cannot be reached."
        : "The connection broke: whether IBKR has the request is not known.";
  }

  /** The answer is being written, which lasts as long as the trading program likes. */
  void writing(Answer answer) {
    var _ = held.addAndGet(answer.body().length);
  }

  /** It has left, or never will. */
  void written(Answer answer) {
    var _ = held.addAndGet(-answer.body().length);
  }

  /** Empty when the gate was shut meanwhile. */
  private static Optional<HttpResponse<Void>> await(
      CompletableFuture<HttpResponse<Void>> call, BooleanSupplier admitted)
      throws ExecutionException, InterruptedException, TimeoutException {
    Countdown deadline = Countdown.of(ANSWER_MAX);
    while (admitted.getAsBoolean()) {
      try {
        return Optional.of(call.get(LOOK_MILLIS, TimeUnit.MILLISECONDS));
      } catch (TimeoutException e) {
        if (deadline.isOver()) {
          throw e;
        }
      }
    }
    return Optional.empty();
  }

  /** Ends the call when it, or all of them together, would take too much memory. */
  private void keep(ByteArrayOutputStream read, byte[] part) {
    read.writeBytes(part);
    boolean large = read.size() > SMALL_BYTES;
    if ((held.addAndGet(part.length) > BODIES_BYTES_MAX && large) || read.size() > BODY_BYTES_MAX) {
      throw new UncheckedIOException(new IOException("IBKR's answer is too large"));
    }
  }
}
