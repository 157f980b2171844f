package io.understudy.lab.fault;

import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.HaltedOrders;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** An operator's halt, and whether it holds. */
final class Halting {
  private static final String REASON = "stay stopped";

  private static final Duration ORDER_PAUSE = Duration.ofMillis(100);

  /** A gate that is going to open does so within this time after its node serves. */
  private static final Duration WATCHED = Duration.ofSeconds(8);

  private final ScenarioWorld world;
  private final HaltedOrders orders;

  Halting(ScenarioWorld world) {
    this.world = world;
    this.orders = new HaltedOrders(world.cluster());
  }

  void halt() {
    var _ = world.operator().types(0, Waiting.PATIENCE, "halt", "--reason", REASON, "--yes");
    sendOrders();
  }

  /** A node is logged in and answers reads, but no order has passed since the halt. */
  void expectToHold() {
    if (orders.count() == 0) {
      throw new LabException("There was no halt before");
    }
    // Closing ends the repetition, and waits for the last order.
    try (ScheduledExecutorService sender = Executors.newSingleThreadScheduledExecutor()) {
      var _ =
          sender.scheduleWithFixedDelay(
              this::sendOrders, 0, ORDER_PAUSE.toMillis(), TimeUnit.MILLISECONDS);
      awaitLogin();
      Waiting.pause(WATCHED);
    }
    for (LabNode node : world.cluster().nodes()) {
      var _ = orders.expectOnlyReads(node);
    }
    expectInHistory();
  }

  void expectNoLateOrder() {
    Waiting.pause(WATCHED);
    orders.expectNoneAtBroker();
  }

  private void sendOrders() {
    for (LabNode node : world.cluster().nodes()) {
      var _ = orders.send(node);
    }
  }

  private void awaitLogin() {
    var _ =
        world
            .operator()
            .waits(
                Waiting.PATIENCE,
                "A leader that is logged in",
                view ->
                    view.leader()
                        .flatMap(view::cell)
                        .filter(cell -> cell.phase().equals("SERVING"))
                        .isPresent());
  }

  private void expectInHistory() {
    String history = world.operator().types(0, Waiting.PATIENCE, "history").output();
    if (history.lines().filter(line -> line.contains("halt: " + REASON)).count() != 1) {
      throw new LabException("The history does not have the halt exactly once: " + history);
    }
  }
}
