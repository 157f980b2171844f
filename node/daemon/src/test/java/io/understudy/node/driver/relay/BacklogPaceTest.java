package io.understudy.node.driver.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How long programs of each kind delay a switchover, on a clock that the test moves. */
final class BacklogPaceTest {
  private static final int END_MILLIS = 60_000;

  private int millis;

  /** An order finishes at each step of the gateway, and a new one comes at each of the program. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "no order, 0, 20, 0, 0",
    "one REST order, 1, 700, 0, 700",
    "a busy program with quick answers, 4, 25, 25, 100",
    "a busy program with the slowest recorded answers, 29, 25, 25, 725",
    "three threads of a REST program, 3, 300, 300, 900",
    "a basket, 390, 20, 0, 7800",
    "a basket of a busy program, 390, 20, 100, 9360",
    "a basket for a slow gateway, 50, 200, 0, 10000",
    "a runaway program, 390, 20, 10, 60000"
  })
  void theWaitLastsUntilADrainCouldDeliverTheRest(
      String kind, int underWay, int gatewayStep, int programStep, int waitedMillis) {
    Backlog backlog = new Backlog(() -> TimeUnit.MILLISECONDS.toNanos(millis));
    Queue<Long> orders = new ArrayDeque<>();
    while (orders.size() < underWay) {
      orders.add(backlog.add());
    }
    CompletableFuture<Void> fits = backlog.awaitFit();
    while (!fits.isDone() && millis < END_MILLIS) {
      millis++;
      if (programStep > 0 && millis % programStep == 0) {
        orders.add(backlog.add());
      }
      if (millis % gatewayStep == 0) {
        backlog.remove(orders.remove());
      }
    }
    assertThat(millis).as(kind).isEqualTo(waitedMillis);
  }
}
