package io.understudy.node.driver.relay;

import static io.understudy.node.driver.relay.Sockets.assertEndOfStream;
import static io.understudy.node.driver.relay.Sockets.assertReset;
import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.node.core.model.Epoch;
import io.understudy.node.driver.relay.SocketTable.Ends;
import io.understudy.node.spi.OrderHold;
import io.understudy.node.spi.OrderIntake.Undelivered;
import io.understudy.node.testing.LogLines;
import io.understudy.simulator.tws.OrderDelay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Orders of the TWS API that wait for the state's copy, in a basket, a halt and a switchover. */
@Timeout(60)
final class WaitingOrdersTest extends TappedRelay {
  private static final String CANCEL = "4|1|1||";

  private final BlockingQueue<CompletableFuture<Void>> copies = new LinkedBlockingQueue<>();

  @BeforeEach
  void holdOrders() {
    hold =
        () -> {
          CompletableFuture<Void> copy = new CompletableFuture<>();
          copies.add(copy);
          return Optional.of(copy);
        };
  }

  private static String order(int id) {
    return "3|" + id + "|265598|";
  }

  @Test
  void eachOrdersCopyBeginsAtItsArrivalAndNotAtItsTurn() throws Exception {
    AtomicInteger waits = new AtomicInteger();
    relay.onWait(_ -> waits.incrementAndGet());
    Ends ends = connect(187);
    List<CompletableFuture<Void>> begun = new ArrayList<>();
    for (int id = 1; id <= 40; id += 4) {
      send(
          ends.client(),
          IntStream.range(id, id + 4).mapToObj(each -> frame(order(each))).toArray(byte[][]::new));
      begun.add(copies.take());
    }
    send(ends.client(), frame(CANCEL));
    assertThat(ends.server().getInputStream().available()).isZero();
    begun.forEach(copy -> copy.complete(null));
    for (int id = 1; id <= 40; id++) {
      assertThat(next(ends.server())).isEqualTo(order(id));
    }
    assertThat(next(ends.server())).isEqualTo(CANCEL);
    assertThat(copies).isEmpty();
    await("each wait is recorded").until(() -> waits.get() == 40);
  }

  @Test
  void aHaltDropsAndReportsAllThatWaitsEvenForAClientThatHasGone() throws Exception {
    Ends ends = connect(187);
    send(ends.client(), frame(order(1)), frame(order(2)), frame(CANCEL));
    CompletableFuture<Void> copy = copies.take();
    ends.client().close();
    try (LogLines log = LogLines.of(ClientLog.class)) {
      relay.shut();
      assertThat(log.warnings())
          .hasSize(3)
          .last()
          .asString()
          .endsWith("reason=GateShut request=cancellation client_id=7 order_id=1");
    }
    copy.complete(null);
    assertReset(ends.server());
    assertThat(relay.undelivered(Undelivered.GATE_SHUT)).isEqualTo(3);
  }

  @Test
  void aGatewayThatBreaksEndsTheConnectionAndIsReported() throws Exception {
    Ends ends = connect(187);
    send(ends.client(), frame(order(1)));
    var _ = copies.take();
    ends.server().setSoLinger(true, 0);
    ends.server().close();
    assertEndOfStream(ends.client());
    await("the order is reported").until(() -> relay.undelivered(Undelivered.CONNECTION_LOST) == 1);
  }

  @Test
  void aSwitchoverWaitsForTakenOrdersAndPassesOnlyCancellationsAfterThem() throws Exception {
    Ends ends = connect(187);
    send(ends.client(), frame(order(1)));
    CompletableFuture<Void> copy = copies.take();
    CompletableFuture<Void> drained = relay.drain();
    send(ends.client(), frame(CANCEL), frame(order(2)));
    assertThat(drained).isNotDone();
    copy.complete(null);
    assertThat(next(ends.server())).isEqualTo(order(1));
    assertThat(next(ends.server())).isEqualTo(CANCEL);
    Duration slowest = OrderDelay.RECORDED.getLast().untilAnswer();
    assertThatThrownBy(() -> drained.get(slowest.toMillis(), TimeUnit.MILLISECONDS))
        .as("it waits for the answers")
        .isInstanceOf(TimeoutException.class);
    send(ends.server(), status(1, "Cancelled"));
    drained.get();
    relay.shut();
    assertReset(ends.server());
    assertThat(relay.undelivered(Undelivered.SWITCHOVER)).isOne();

    hold = OrderHold.NONE;
    relay.open(new Epoch(2));
    Ends later = connect(187);
    send(later.client(), frame(order(2)));
    assertThat(next(later.server())).isEqualTo(order(2));
  }
}
