package io.understudy.node.driver.relay;

import static io.understudy.node.driver.relay.Sockets.assertReset;
import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Stopwatch;
import com.google.common.primitives.Ints;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.spi.OrderIntake;
import io.understudy.node.spi.OrderIntake.Undelivered;
import io.understudy.node.testing.LogLines;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Programs send orders faster than IB Gateway takes them. The tests count what reaches the
 * gateway's sockets: a slow machine only raises what the gateway could have taken by then.
 */
@Timeout(60)
final class RunawayTest extends TappedRelay {
  /** About as long as a real one. */
  private static String order(int id) {
    return "3|" + id + "|756733|SPY|STK|" + "0|".repeat(170);
  }

  private void sendOrders(Ends ends, int count) throws IOException {
    sendOrders(ends, count, "");
  }

  /** Returns when the relay has read them all. It reports a wait for each one that has a copy. */
  private void sendOrders(Ends ends, int count, String padding) throws IOException {
    AtomicInteger read = new AtomicInteger();
    relay.onWait(_ -> read.incrementAndGet());
    hold = () -> Optional.of(CompletableFuture.completedFuture(null));
    send(
        ends.client(),
        IntStream.rangeClosed(1, count)
            .mapToObj(id -> frame(order(id) + padding))
            .toArray(byte[][]::new));
    await("the relay has read the orders").until(() -> read.get() == count);
  }

  private static void expectOrders(Socket server, int first, int last) throws IOException {
    for (int id = first; id <= last; id++) {
      assertThat(next(server)).isEqualTo(order(id));
    }
  }

  /** Returns when the client has the answers. */
  private static void answerOrders(Ends ends, int count) throws IOException {
    for (int id = 1; id <= count; id++) {
      expectOrders(ends.server(), id, id);
      send(ends.server(), status(id, "Submitted"));
      assertThat(next(ends.client())).startsWith("3|" + id + "|");
    }
  }

  /** Linux lets a program read what had arrived before a reset. */
  private static int lastBeforeReset(Socket server, int read) throws IOException {
    for (int id = read + 1; ; id++) {
      try {
        expectOrders(server, id, id);
      } catch (SocketException _) {
        return id - 1;
      }
    }
  }

  @Test
  void aHaltDropsAllThatTheGatewayCouldNotHaveTakenAndCountsAllWithoutAnAnswer() throws Exception {
    Ends loop = connect(187);
    Ends basket = connect(187);
    Stopwatch running = Stopwatch.createStarted();
    sendOrders(loop, 1_000);
    sendOrders(basket, 500);
    answerOrders(loop, PER_SECOND);
    answerOrders(basket, 10);

    relay.openForReads(new Epoch(1));

    long takenByThen = PER_SECOND + running.elapsed().multipliedBy(PER_SECOND).toSeconds();
    int arrived = lastBeforeReset(loop.server(), PER_SECOND) + lastBeforeReset(basket.server(), 10);
    assertThat(arrived).isLessThanOrEqualTo((int) takenByThen);
    // The relay begins to refuse orders just before it shuts the gate.
    assertThat(relay.undelivered(Undelivered.HALT) + relay.undelivered(Undelivered.GATE_SHUT))
        .isEqualTo(1_500 - PER_SECOND - 10);
  }

  @Test
  void ordersThatArriveDuringTheHaltAreCountedToo() throws Exception {
    Ends ends = connect(187);
    CompletableFuture<Void> busy = new CompletableFuture<>();
    CompletableFuture<Void> goOn = new CompletableFuture<>();
    hold =
        () -> {
          busy.complete(null);
          goOn.join();
          return Optional.empty();
        };
    send(ends.client(), frame(order(1)));
    busy.get();
    send(ends.client(), frame(order(2)), frame(order(3)));

    Thread halt = Thread.ofPlatform().start(relay::shut);
    await("the gate is shut").until(() -> relay.servingOpening() == 0);
    goOn.complete(null);
    halt.join();

    assertReset(ends.server());
    assertThat(relay.undelivered(Undelivered.GATE_SHUT)).isEqualTo(3);
  }

  @Test
  void aBasketArrivesWholeAfterItsProgramHasGone() throws Exception {
    Ends ends = connect(187);
    sendOrders(ends, 2 * PER_SECOND);
    ends.client().close();

    for (int id = 1; id <= 2 * PER_SECOND; id++) {
      expectOrders(ends.server(), id, id);
      send(ends.server(), status(id, "Submitted"));
    }
    assertThat(ends.server().getInputStream().read()).isEqualTo(-1);
  }

  @Test
  void aKilledRunawayLosesWhatNoSocketWouldHaveHeld() throws Exception {
    Ends ends = connect(187);
    int count = 200;
    sendOrders(ends, count, "x".repeat(8_000));
    // The kernel's buffers may not hold all orders of the first second.
    for (int id = 1; id <= PER_SECOND; id++) {
      assertThat(next(ends.server())).startsWith(order(id));
    }
    ends.client().close();

    int arrived = answerUntilTheEnd(ends.server(), PER_SECOND);

    assertThat(arrived).isBetween(PER_SECOND + 4, count - PER_SECOND);
    assertThat(relay.undelivered(Undelivered.PROGRAM_GONE)).isEqualTo(count - arrived);
  }

  /** Returns how many orders have arrived, with those that were read before. */
  private static int answerUntilTheEnd(Socket server, int read) throws IOException {
    InputStream in = server.getInputStream();
    int orders = 0;
    while (orders < read) {
      send(server, status(++orders, "Submitted"));
    }
    for (byte[] length = in.readNBytes(4); length.length > 0; length = in.readNBytes(4)) {
      in.skipNBytes(Ints.fromByteArray(length));
      send(server, status(++orders, "Submitted"));
    }
    return orders;
  }

  @Test
  void aLongWaitForThePaceIsLoggedWithItsKey() {
    try (LogLines log = LogLines.of(ClientLog.class)) {
      relay.intake().delayed(OrderIntake.Delay.PACE, Duration.ofSeconds(3));
      assertThat(log.warnings())
          .singleElement()
          .asString()
          .contains("waited_ms=3000", "relay.requests-per-second");
    }
  }

  @Test
  void aBasketPassesWhileASwitchoverWaitsForItAndNothingIsCutOff() throws Exception {
    Ends ends = connect(187);
    int count = 3 * PER_SECOND;
    sendOrders(ends, count);
    expectOrders(ends.server(), 1, PER_SECOND);
    CompletableFuture<Void> passed = relay.awaitBacklog();
    for (int id = 1; id <= count; id++) {
      if (id > PER_SECOND) {
        expectOrders(ends.server(), id, id);
      }
      if (id <= count - PER_SECOND) {
        assertThat(passed).isNotDone();
      }
      send(ends.server(), status(id, "Submitted"));
    }
    passed.get();
    relay.drain().get();
    relay.shut();
    assertThat(relay.cutOffByDrain()).isZero();
  }

  @Test
  void aDrainCountsEachOrderOnceWhetherUnansweredWaitingOrLate() throws Exception {
    Ends ends = connect(187);
    sendOrders(ends, 3 * PER_SECOND);
    answerOrders(ends, 10);
    CompletableFuture<Void> passed = relay.awaitBacklog();
    var _ = relay.drain();
    send(ends.client(), frame(order(1_000)), frame("4|1|1||"));
    relay.shut();
    assertThat(passed).isDone();
    assertThat(relay.cutOffByDrain()).isEqualTo(3 * PER_SECOND - 10 + 2);
    assertThat(relay.undelivered(Undelivered.SWITCHOVER)).isEqualTo(relay.cutOffByDrain());
  }

  @Test
  void aSwitchoverLooksForAPauseButDoesNotNeedOne() throws Exception {
    assertThat(relay.awaitBacklog()).isDone();
    OrderIntake.Taken order = relay.intake().take(false).orElseThrow();
    CompletableFuture<Boolean> drainedAtOnce =
        relay.awaitBacklog().thenApply(_ -> relay.drain().isDone());
    order.close();
    assertThat(drainedAtOnce.get()).isTrue();

    try (var _ = relay.intake().awaitAnswers()) {
      assertThat(relay.awaitBacklog()).succeedsWithin(Duration.ofSeconds(20));
    }
  }

  @Test
  void aDrainCountsWhatTheEndpointHasTakenButNotWhatItRefuses() {
    OrderIntake.Taken answered = relay.intake().take(false).orElseThrow();
    OrderIntake.Taken waiting = relay.intake().take(false).orElseThrow();
    var _ = relay.drain();
    assertThat(relay.intake().take(false)).isEmpty();
    answered.close();
    relay.shut();
    waiting.close();
    assertThat(relay.cutOffByDrain()).isOne();
  }

  @Test
  void aSwitchoverStopsPassingBeforeItsWaitEndsAndCountsTheRest() throws Exception {
    Ends ends = connect(187);
    sendOrders(ends, 1_000);
    answerOrders(ends, PER_SECOND + 10);
    // From here on, only the pace holds the orders back.
    send(ends.server(), frame("4|2|-1|1100|Connectivity has been lost.||"));

    CompletableFuture<Void> drained = relay.drain();
    await("the wait is nearly over").until(relay.intake()::isAboutToShut);
    // Another program's requests take turns that the runaway could have had.
    Ends other = connect(187);
    int passedBytes = ends.server().getInputStream().available();
    for (int i = 0; i < 10; i++) {
      send(other.client(), frame("4|1|1||"));
      assertThat(next(other.server())).isEqualTo("4|1|1||");
      send(other.server(), status(1, "Cancelled"));
      assertThat(next(other.client())).contains("Cancelled");
    }
    assertThat(ends.server().getInputStream().available()).isEqualTo(passedBytes);
    assertThat(drained).isNotDone();

    try (LogLines log = LogLines.of(ClientLog.class)) {
      relay.close();
      int left = 1_000 - PER_SECOND - 10;
      assertThat(relay.undelivered(Undelivered.SWITCHOVER)).isEqualTo(left);
      assertThat(log.warnings())
          .anyMatch(
              line -> line.endsWith("reason=Switchover more=" + (left - OrderIntake.NAMED_MAX)));
    }
    assertThat(relay.drain())
        .as("nothing is still under way")
        .succeedsWithin(Duration.ofSeconds(20));
  }
}
