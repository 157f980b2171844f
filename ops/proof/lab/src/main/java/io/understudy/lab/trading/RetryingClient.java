package io.understudy.lab.trading;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A trading program that places a number of orders by the Web API, one after the other, each with
 * an id of its own. It sends one again, through the next relay, until IBKR's answer names the
 * order's number. Owns one thread; closing ends it.
 */
public final class RetryingClient implements AutoCloseable {
  private static final Pattern NUMBER = Pattern.compile("\"order_id\":\"([0-9]+)\"");
  private static final Duration ANSWER_MAX = Duration.ofSeconds(45);
  private static final Duration PAUSE = Duration.ofMillis(25);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(250);

  private final ImmutableList<URI> relays;
  private final int orders;
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .sslContext(AnyCertificate.context())
          .connectTimeout(Duration.ofSeconds(2))
          .build();

  /** The numbers that IBKR gave the orders, by their ids. */
  private final Map<String, String> placed = new ConcurrentHashMap<>();

  private final AtomicInteger repeated = new AtomicInteger();
  private final AtomicLong longestPause = new AtomicLong();
  private final Thread thread;
  private volatile String lastAnswer = "none";
  private volatile boolean closed;

  private RetryingClient(ImmutableList<URI> relays, int orders) {
    this.relays = relays;
    this.orders = orders;
    this.thread = Thread.ofPlatform().daemon().name("retrying-client").unstarted(this::run);
  }

  /** Begins with the relay of the first node. */
  public static RetryingClient start(LabCluster cluster, int orders) {
    RetryingClient client =
        new RetryingClient(
            cluster.nodes().stream()
                .map(node -> URI.create("https://" + node.endpoints().relayAddress()))
                .collect(ImmutableList.toImmutableList()),
            orders);
    client.thread.start();
    return client;
  }

  /** Waits until so many orders were answered. */
  public void await(int count) {
    if (!Waiting.until(Waiting.PATIENCE.multipliedBy(3), () -> placed.size() >= count)) {
      throw new LabException(
          "Only %d of %d orders were answered; the last answer was: %s"
              .formatted(placed.size(), count, lastAnswer));
    }
  }

  public ImmutableMap<String, String> placed() {
    return ImmutableMap.copyOf(placed);
  }

  /** How many requests were sent again. */
  public int repeated() {
    return repeated.get();
  }

  /** The id of an order, which IBKR shows again as {@code order_ref}. */
  public static String id(int number) {
    return "lab-" + number;
  }

  /** The longest time between the answers to two orders that follow each other. */
  public Duration longestPause() {
    return Duration.ofNanos(longestPause.get());
  }

  /** Sends an order again, as if its answer had been lost; after all were answered. */
  public void repeat(int number) {
    if (!Waiting.until(Waiting.PATIENCE, RETRY_PAUSE, () -> place(relays.getLast(), id(number)))) {
      throw new LabException("An order that was sent again was answered with: " + lastAnswer);
    }
  }

  private void run() {
    int relay = 0;
    for (int i = 0; i < orders && !closed; i++) {
      long before = System.nanoTime();
      rest(PAUSE);
      while (!place(relays.get(relay), id(i)) && !closed) {
        repeated.incrementAndGet();
        relay = (relay + 1) % relays.size();
        rest(RETRY_PAUSE);
      }
      longestPause.accumulateAndGet(System.nanoTime() - before, Math::max);
    }
  }

  private boolean place(URI relay, String id) {
    String order =
        """
        {"orders": [{"conid": 265598, "cOID": "%s", "orderType": "LMT", "side": "BUY", "tif": "DAY",
        "quantity": 1, "price": 1.5}]}
        """
            .formatted(id);
    try {
      HttpResponse<String> answer =
          http.send(
              HttpRequest.newBuilder(
                      relay.resolve("/v1/api/iserver/account/" + LabCluster.ACCOUNT + "/orders"))
                  .timeout(ANSWER_MAX)
                  .header("Content-Type", "application/json")
                  .POST(HttpRequest.BodyPublishers.ofString(order))
                  .build(),
              HttpResponse.BodyHandlers.ofString());
      lastAnswer = answer.statusCode() + " " + answer.body();
      Matcher number = NUMBER.matcher(answer.body());
      boolean known = answer.statusCode() == 200 && number.find();
      if (known) {
        placed.put(id, number.group(1));
      }
      return known;
    } catch (IOException e) {
      lastAnswer = e.toString();
      return false;
    } catch (InterruptedException _) {
      closed = true;
      return false;
    }
  }

  private void rest(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException _) {
      closed = true;
    }
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
    http.shutdownNow();
  }
}
