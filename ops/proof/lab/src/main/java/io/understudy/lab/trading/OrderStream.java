package io.understudy.lab.trading;

import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;

/**
 * A trading program that places one limit order after the other through the relay of one node. Owns
 * one thread; closing ends it.
 */
public final class OrderStream implements AutoCloseable {
  /** Within the daemon's budget, so that no order waits for it. */
  private static final Duration ORDER_PAUSE = Duration.ofMillis(200);

  private static final Duration RETRY_PAUSE = Duration.ofMillis(50);
  private static final Duration ANSWER_LIMIT = Duration.ofMinutes(1);
  private static final int TWS_TIMEOUT_MILLIS = 5_000;

  private final LabNode through;

  private final String prefix = Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);

  /** When the last answered order was sent, by {@link System#nanoTime}. */
  private volatile long lastPassed = System.nanoTime();

  private volatile String lastFailure = "none";
  private volatile boolean closed;
  private int count;

  private interface Way {
    boolean place(String id) throws IOException;
  }

  private OrderStream(LabNode through) {
    this.through = through;
  }

  /** Orders without a {@code cOID}. */
  public static OrderStream start(Driver driver, LabNode through) {
    OrderStream stream = new OrderStream(through);
    var _ = Thread.ofPlatform().daemon().name("orders").start(() -> stream.run(driver));
    return stream;
  }

  /** Waits for the answer to an order that is sent from now on. */
  public void awaitNext() {
    long now = System.nanoTime();
    if (!Waiting.until(ANSWER_LIMIT, () -> lastPassed - now > 0)) {
      throw new LabException(
          "No order passed through node "
              + through.id()
              + "; the last failure: "
              + lastFailure
              + through.daemon().last());
    }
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
      trade(_ -> {
        RestProgram.Answer answer = program.placeWithoutId(through);
        if (answer.orderNumber().isEmpty()) {
          lastFailure = answer.toString();
        }
        return answer.orderNumber().isPresent();
      });
    }
  }

  private void trade(Way way) throws IOException {

    while (!closed) {
      long sent = System.nanoTime();
      count++;
      boolean answered = way.place(prefix + "-" + count);
      if (answered) {
        lastPassed = sent;
      }
      Waiting.pause(answered ? ORDER_PAUSE : RETRY_PAUSE);
    }
  }
}
