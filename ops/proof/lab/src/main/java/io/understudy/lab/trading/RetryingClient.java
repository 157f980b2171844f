package io.understudy.lab.trading;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A trading program that places a number of orders by the Web API, one after the other, each with
 * an id of its own. It sends one again, through the next relay, until IBKR's answer names the
 * order's number. It leaves IBKR's limits to the cluster. Owns one thread; closing ends it.
 */
public final class RetryingClient implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(25);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(250);

  private final ImmutableList<LabNode> relays;
  private final int orders;
  private final RestProgram program = new RestProgram();

  /** The numbers that IBKR gave the orders, by their ids. */
  private final Map<String, String> placed = new ConcurrentHashMap<>();

  private final AtomicInteger repeated = new AtomicInteger();
  private final AtomicLong longestPause = new AtomicLong();
  private final Thread thread;
  private volatile String lastAnswer = "none";
  private volatile boolean closed;

  private RetryingClient(ImmutableList<LabNode> relays, int orders) {
    this.relays = relays;
    this.orders = orders;
    this.thread = Thread.ofPlatform().daemon().name("retrying-client").unstarted(this::run);
  }

  /** Begins with the relay of the first node. */
  public static RetryingClient start(LabCluster cluster, int orders) {
    RetryingClient client = new RetryingClient(cluster.nodes(), orders);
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

  private boolean place(LabNode through, String id) {
    RestProgram.Answer answer = program.place(through, id);
    lastAnswer = answer.toString();
    answer.orderNumber().ifPresent(number -> placed.put(id, number));
    return answer.orderNumber().isPresent();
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
    program.close();
  }
}
