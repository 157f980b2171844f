package io.understudy.lab.trading;

import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Orders that the lab sends during a halt. None is repeated, so the broker must never have one, not
 * even after the halt. Safe for threads.
 */
public final class HaltedOrders {
  private static final String PREFIX = "halted-";
  private static final String REFUSAL = "Understudy refuses orders while";
  private static final Duration RETRY_PAUSE = Duration.ofMillis(500);
  private static final int TWS_TIMEOUT_MILLIS = 5_000;

  private final LabCluster cluster;
  private final AtomicInteger count = new AtomicInteger();

  public HaltedOrders(LabCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the answer, or why there was none. */
  public String send(LabNode through) {
    String reference = PREFIX + count.incrementAndGet();
    if (speaksTws()) {
      try (Socket socket = connect(through)) {
        return TwsApi.placing(socket).noticeFor(reference);
      } catch (IOException e) {
        return e.toString();
      }
    }
    try (RestProgram program = new RestProgram()) {
      return program.place(through, reference).toString();
    }
  }

  /** Expects an answer to a read, and the final refusal of an order, which it returns. */
  public String expectOnlyReads(LabNode through) {
    if (!Waiting.until(Waiting.PATIENCE, RETRY_PAUSE, () -> reads(through))) {
      throw new LabException("Node " + through.id() + " answers no read during a halt");
    }
    // IB Gateway may need a moment to free the client id of the read.
    List<String> answers = new ArrayList<>();
    boolean refused =
        Waiting.until(
            Waiting.PATIENCE,
            RETRY_PAUSE,
            () -> {
              answers.add(send(through));
              expectNoneAtBroker();
              return answers.getLast().contains(REFUSAL);
            });
    if (!refused || !answers.getLast().startsWith(speaksTws() ? "201 " : "403 ")) {
      throw new LabException(
          "Node %s gave an order no final refusal: %s".formatted(through.id(), answers.getLast()));
    }
    return answers.getLast();
  }

  /** Expects that neither an order nor a read passes, and that no order is asked to try again. */
  public void expectShut(LabNode through) {
    String answer = send(through);
    expectNoneAtBroker();
    if (answer.startsWith("503 ")) {
      throw new LabException("Node " + through.id() + " invites an order to return: " + answer);
    }
    if (reads(through)) {
      throw new LabException("Node " + through.id() + " answers a read with on-halt: shut");
    }
  }

  public void expectNoneAtBroker() {
    List<String> arrived =
        cluster.broker().orders(LabCluster.USER).keySet().stream()
            .filter(reference -> reference.startsWith(PREFIX))
            .toList();
    if (!arrived.isEmpty()) {
      throw new LabException("Orders that were sent during a halt reached IBKR: " + arrived);
    }
  }

  public int count() {
    return count.get();
  }

  private boolean reads(LabNode through) {
    if (speaksTws()) {
      try (Socket socket = connect(through)) {
        return TwsApi.placing(socket).query();
      } catch (IOException _) {
        return false;
      }
    }
    try (RestProgram program = new RestProgram()) {
      return program.read(through, "/iserver/accounts").join().status() == 200;
    }
  }

  private boolean speaksTws() {
    return cluster.settings().drivers().getFirst().speaksTws();
  }

  private static Socket connect(LabNode through) throws IOException {
    Socket socket = new Socket(through.host().address(), through.endpoints().relay());
    socket.setSoTimeout(TWS_TIMEOUT_MILLIS);
    return socket;
  }
}
