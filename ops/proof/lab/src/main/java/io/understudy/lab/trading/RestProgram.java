package io.understudy.lab.trading;

import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The requests of a trading program that uses the Web API. It knows nothing of IBKR's limits, and
 * opens another connection whenever all are busy. Safe for threads.
 */
public final class RestProgram implements AutoCloseable {
  /** Where orders are placed, without the prefix of the Web API. */
  public static final String ORDERS = "/iserver/account/" + LabCluster.ACCOUNT + "/orders";

  private static final Duration ANSWER_MAX = Duration.ofSeconds(45);
  private static final Pattern NUMBER = Pattern.compile("\"order_id\":\"([0-9]+)\"");

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .sslContext(AnyCertificate.context())
          .connectTimeout(Duration.ofSeconds(10))
          .build();

  /**
   * What came of a request.
   *
   * @param status 0 when there was no answer; the text then says why
   */
  public record Answer(int status, String text) {
    /** The number that IBKR gave the order, if it was placed. */
    public Optional<String> orderNumber() {
      Matcher number = NUMBER.matcher(text);
      return status == 200 && number.find() ? Optional.of(number.group(1)) : Optional.empty();
    }

    @Override
    public String toString() {
      return status == 0 ? text : status + " " + text;
    }
  }

  /** Places an order that rests, with that id of its own. */
  public Answer place(LabNode through, String id) {
    return place(through, id, 1);
  }

  /** Places an order that rests and has no id, so that no duplicate check holds it back. */
  public Answer placeWithoutId(LabNode through) {
    return send(through, "POST", ORDERS, order("", 1)).join();
  }

  Answer place(LabNode through, String id, int shares) {
    return send(through, "POST", ORDERS, order(id, shares)).join();
  }

  public static String order(String id, int shares) {
    return """
    {"orders": [{"conid": 265598, %s"orderType": "LMT", "side": "BUY", "tif": "DAY",
    "quantity": %d, "price": 1.5}]}
    """
        .formatted(id.isEmpty() ? "" : "\"cOID\": \"" + id + "\", ", shares);
  }

  public Answer cancel(LabNode through, String number) {
    String page = "/iserver/account/" + LabCluster.ACCOUNT + "/order/" + number;
    return send(through, "DELETE", page, "").join();
  }

  public Answer suppress(LabNode through, String messageId) {
    String body = "{\"messageIds\": [\"" + messageId + "\"]}";
    return send(through, "POST", "/iserver/questions/suppress", body).join();
  }

  public Answer select(LabNode through, String account) {
    return send(through, "POST", "/iserver/account", "{\"acctId\": \"" + account + "\"}").join();
  }

  /** Does not wait for the answer. */
  public CompletableFuture<Answer> read(LabNode through, String page) {
    return send(through, "GET", page, "");
  }

  private CompletableFuture<Answer> send(LabNode through, String method, String page, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create("https://" + through.endpoints().relayAddress() + "/v1/api" + page))
            .timeout(ANSWER_MAX)
            .header("Content-Type", "application/json")
            .method(method, BodyPublishers.ofString(body))
            .build();
    return http.sendAsync(request, BodyHandlers.ofString())
        .thenApply(response -> new Answer(response.statusCode(), response.body()))
        .exceptionally(failure -> new Answer(0, String.valueOf(failure.getMessage())));
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
