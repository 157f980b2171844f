package io.understudy.node.driver.engine;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks an engine whether it is healthy. Only the status of the answer counts. */
final class HealthUrl implements AutoCloseable {
  private static final long BODY_MAX = 1 << 16;

  private final URI url;
  private final Duration timeout;
  private volatile HttpClient client = newClient();

  HealthUrl(URI url, Duration timeout) {
    this.url = url;
    this.timeout = timeout;
  }

  private static HttpClient newClient() {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .proxy(HttpClient.Builder.NO_PROXY)
        .build();
  }

  /** What is wrong; empty if it is healthy. */
  Optional<String> complaint() {
    CompletableFuture<Integer> status = new CompletableFuture<>();
    CompletableFuture<?> call =
        client.sendAsync(
            HttpRequest.newBuilder(url).build(),
            head -> {
              status.complete(head.statusCode());
              // A short body is read, because some servers log an error if it is not.
              return BodyHandlers.limiting(BodyHandlers.discarding(), BODY_MAX).apply(head);
            });
    try {
      var _ = call.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException _) {
      if (status.isDone()) {
        // The body was cut off. Its connection must not keep a server with one thread busy.
        client.shutdownNow();
        client = newClient();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      call.cancel(true);
    }
    if (!status.isDone()) {
      return Optional.of(url + " does not answer");
    }
    return Optional.of(status.join())
        .filter(code -> code / 100 != 2)
        .map(code -> url + " answers with status " + code);
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
