package io.understudy.node.driver.monitoring;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import com.google.common.net.HostAndPort;
import io.understudy.node.spi.DriverException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Calls over plain HTTP, each limited in its whole time and in the size of its answer. */
final class JsonCalls {
  private static final int ANSWER_BYTES_MAX = 2 << 20;
  private static final int QUOTE_MAX = 120;

  private final JsonMapper json = new JsonMapper();
  private final Duration patience;
  private final HttpClient client =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  JsonCalls(Duration patience) {
    this.patience = patience;
  }

  Program to(String name, HostAndPort address) {
    return new Program(name, address);
  }

  /** One program that is called. */
  final class Program {
    private final String name;
    private final HostAndPort address;

    private Program(String name, HostAndPort address) {
      this.name = name;
      this.address = address;
    }

    JsonNode get(String path) throws DriverException {
      try {
        return json.readTree(call(request(path).GET()));
      } catch (JsonProcessingException _) {
        throw failure("sent no JSON");
      }
    }

    void post(String path, JsonNode body) throws DriverException {
      var _ =
          call(
              request(path)
                  .header("Content-Type", "application/json")
                  .POST(BodyPublishers.ofString(body.toString())));
    }

    void delete(String path) throws DriverException {
      var _ = call(request(path).DELETE());
    }

    DriverException failure(String what) {
      return DriverException.transientError(name + " at " + address + " " + what);
    }

    private HttpRequest.Builder request(String path) throws DriverException {
      try {
        return HttpRequest.newBuilder(URI.create("http://" + address + path));
      } catch (IllegalArgumentException _) {
        throw failure("has no usable address");
      }
    }

    private String call(HttpRequest.Builder request) throws DriverException {
      Future<HttpResponse<String>> pending =
          client.sendAsync(
              request.build(), BodyHandlers.limiting(BodyHandlers.ofString(), ANSWER_BYTES_MAX));
      try {
        HttpResponse<String> response = pending.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        if (response.statusCode() != 200) {
          throw failure("answered " + response.statusCode() + ": " + quoted(response.body()));
        }
        return response.body();
      } catch (TimeoutException _) {
        throw failure("did not answer within " + patience.toSeconds() + " s");
      } catch (ExecutionException e) {
        throw failure(
            e.getCause() instanceof ConnectException
                ? "cannot be reached"
                : "sent no usable answer: "
                    + quoted(String.valueOf(Throwables.getRootCause(e).getMessage())));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw failure("had not answered when the node stopped");
      } finally {
        // This closes the connection of a call that has not ended.
        pending.cancel(true);
      }
    }
  }

  private static String quoted(String text) {
    return Ascii.truncate(text.strip(), QUOTE_MAX, "...").replaceAll("\\p{Cntrl}", " ");
  }
}
