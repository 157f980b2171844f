package io.understudy.lab.trading;

import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/**
 * A trading program that places one limit order after the other through the relay of one node. Owns
 * one thread; closing ends it.
 */
public final class OrderStream implements AutoCloseable {
  /** Both kinds together stay within the daemon's budget, so that no order waits for it. */
  private static final Duration ORDER_PAUSE = Duration.ofMillis(200);

  private static final Duration ORDER_WITH_ID_PAUSE = Duration.ofSeconds(1);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(50);
  private static final Duration ANSWER_LIMIT = Duration.ofMinutes(1);
  private static final int TWS_TIMEOUT_MILLIS = 5_000;

  private final LabNode through;
  private final boolean withIds;
  private final String prefix = Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
  private final List<Placed> placed = new CopyOnWriteArrayList<>();
  private volatile String lastFailure = "none";
  private volatile boolean closed;
  private int count;

  /** Both times by {@link System#nanoTime}. */
  private record Placed(long sent, long answered) {}

  /** The time between two answered orders. */
  public record Gap(Instant from, Duration length) {
    public Instant end() {
      return from.plus(length);
    }
  }

  private interface Way {
    boolean place(String id) throws IOException;
  }

  private OrderStream(LabNode through, boolean withIds) {
    this.through = through;
    this.withIds = withIds;
  }

  /** Orders without a {@code cOID}. */
  public static OrderStream start(Driver driver, LabNode through) {
    return start(driver, new OrderStream(through, false));
  }

  /** Orders with a {@code cOID}; empty for the TWS API, which has none. */
  public static Optional<OrderStream> startWithIds(Driver driver, LabNode through) {
    return driver.speaksTws()
        ? Optional.empty()
        : Optional.of(start(driver, new OrderStream(through, true)));
  }

  private static OrderStream start(Driver driver, OrderStream stream) {
    var _ = Thread.ofPlatform().daemon().name("orders").start(() -> stream.run(driver));
    return stream;
  }

  /** Waits for the answer to an order that is sent from now on. */
  public void awaitNext() {
    long now = System.nanoTime();
    if (!Waiting.until(
        ANSWER_LIMIT, () -> !placed.isEmpty() && placed.getLast().sent() - now > 0)) {
      throw new LabException(
          "No order passed through node "
              + through.id()
              + "; the last failure: "
              + lastFailure
              + through.daemon().last());
    }
  }

  /** The longest gap that ended after the given time by {@link System#nanoTime}. */
  public Gap longestGap(long after) {
    Instant wall = Instant.now();
    long now = System.nanoTime();
    return IntStream.range(1, placed.size())
        .filter(i -> placed.get(i).answered() - after > 0)
        .mapToObj(i ->
            new Gap(
                wall.plusNanos(placed.get(i - 1).answered() - now),
                Duration.ofNanos(placed.get(i).answered() - placed.get(i - 1).answered())))
        .max(Comparator.comparing(Gap::length))
        .orElseThrow();
  }

  @Override
  public void close() {
    closed = true;
  }

  private void run(Driver driver) {
    while (!closed) {
      try {
        if (driver.speaksTws()) {
          overTwsApi();
        } else {
          overWebApi();
        }
      } catch (IOException e) {
        lastFailure = e.toString();
        Waiting.pause(RETRY_PAUSE);
      }
    }
  }

  private void overTwsApi() throws IOException {
    try (Socket socket = new Socket(through.host().address(), through.endpoints().relay())) {
      socket.setSoTimeout(TWS_TIMEOUT_MILLIS);
      socket.setTcpNoDelay(true);
      TwsApi.Connection connection = TwsApi.placing(socket);
      trade(id -> connection.place(id, 1));
    }
  }

  private void overWebApi() throws IOException {
    try (RestProgram program = new RestProgram()) {
      trade(id -> {
        RestProgram.Answer answer =
            withIds ? program.place(through, id) : program.placeWithoutId(through);
        if (answer.orderNumber().isEmpty()) {
          lastFailure = answer.toString();
        }
        return answer.orderNumber().isPresent();
      });
    }
  }

  private void trade(Way way) throws IOException {
    Duration pause = withIds ? ORDER_WITH_ID_PAUSE : ORDER_PAUSE;
    while (!closed) {
      long sent = System.nanoTime();
      count++;
      boolean answered = way.place(prefix + "-" + count);
      if (answered) {
        placed.add(new Placed(sent, System.nanoTime()));
      }
      Waiting.pause(answered ? pause : RETRY_PAUSE);
    }
  }
}
