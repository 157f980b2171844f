package io.understudy.node.driver.twsapi;

import static io.understudy.node.driver.twsapi.Recording.frame;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.OrderHold;
import io.understudy.node.spi.RelayTap.Conversation;
import io.understudy.node.spi.RelayTap.Passage;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When the tap passes the requests of several programs, by a clock that the test moves. */
final class RequestAllowanceTest {
  private static final String ORDER = "3|1|756733|SPY|STK|" + "0|".repeat(170);
  private static final String SUBSCRIPTION = "1|11|9|756733|";

  private final NavigableMap<Long, CompletableFuture<Void>> timers = new TreeMap<>();
  private long now;
  private final RequestAllowance allowance =
      new RequestAllowance(
          50,
          () -> now,
          wait -> timers.computeIfAbsent(now + wait, _ -> new CompletableFuture<>()));
  private final OrderIdKeeper ids =
      new OrderIdKeeper(new GatewayId("live"), marks -> marks, () -> true);
  private boolean refuses;
  private final TwsTap tap =
      new TwsTap(
          new OrderWatch(),
          ids,
          () -> refuses,
          OrderHold.NONE,
          allowance,
          new BacklogMemory(),
          new AdmissionWatch());

  /** A connection, driven as the relay drives it. */
  private final class Program {
    final Conversation talk = tap.begin();

    /** When each request reached the gateway. */
    final List<Long> passedAtMillis = new ArrayList<>();

    private Optional<CompletableFuture<Void>> pause = Optional.empty();

    Program() {
      var _ =
          talk.toGateway(
              ByteBuffer.wrap(Bytes.concat(Recording.bytes("API|"), frame("v100..187"))));
      var _ = talk.toClient(ByteBuffer.wrap(frame("187|20260102 10:00:00 GMT|")));
      send(1, "71|2|7||");
      passMillis(1_000);
      passedAtMillis.clear();
    }

    void send(int times, String request) {
      for (int i = 0; i < times; i++) {
        forward(ByteBuffer.wrap(frame(request)));
      }
    }

    private void forward(ByteBuffer read) {
      Passage passage = talk.toGateway(read);
      for (ByteBuffer out = passage.bytes(); out.hasRemaining(); ) {
        out.position(out.position() + Integer.BYTES + out.getInt(out.position()));
        passedAtMillis.add(nowMillis());
      }
      talk.delivered();
      if (!passage.pause().equals(pause)) {
        pause = passage.pause();
        pause.ifPresent(until -> {
          var _ = until.thenRun(() -> forward(ByteBuffer.allocate(0)));
        });
      }
    }
  }

  @AfterEach
  void stop() {
    ids.close();
  }

  private long nowMillis() {
    return Duration.ofNanos(now).toMillis();
  }

  private void passMillis(long millis) {
    long end = now + Duration.ofMillis(millis).toNanos();
    while (!timers.isEmpty() && timers.firstKey() <= end) {
      now = timers.firstKey();
      Objects.requireNonNull(timers.remove(now)).complete(null);
    }
    now = end;
  }

  @Test
  void aProgramWithinTheLimitWaitsForNothing() {
    Program program = new Program();
    for (int second = 1; second <= 60; second++) {
      program.send(50, ORDER);
      assertThat(program.passedAtMillis).hasSize(second * 50);
      passMillis(1_000);
    }
  }

  @Test
  void aBasketPassesAsFastAsTheGatewayTakesIt() {
    Program program = new Program();
    passMillis(60_000);
    long begun = nowMillis();
    program.send(500, ORDER);
    assertThat(program.passedAtMillis).hasSize(50);
    passMillis(60_000);
    assertThat(program.passedAtMillis).hasSize(500).endsWith(begun + 8_980, begun + 9_000);
  }

  @Test
  void anOrderAfterHundredsOfSubscriptionsWaitsInTheRelay() {
    Program program = new Program();
    long begun = nowMillis();
    program.send(299, SUBSCRIPTION);
    program.send(1, ORDER);
    passMillis(60_000);
    assertThat(program.passedAtMillis).hasSize(300).endsWith(begun + 5_000);
  }

  @Test
  void anotherProgramWaitsForOneRequestOfEachRunaway() {
    Program ordering = new Program();
    Program reading = new Program();
    Program other = new Program();
    ordering.send(1_000, ORDER);
    reading.send(1_000, SUBSCRIPTION);
    passMillis(3_000);
    long sent = nowMillis();
    other.send(2, ORDER);
    passMillis(1_000);
    assertThat(other.passedAtMillis).containsExactly(sent + 60, sent + 120);
    assertThat(ordering.passedAtMillis.size() + reading.passedAtMillis.size()).isEqualTo(248);
  }

  @Test
  void theNodesOwnRequestsPassARunawayWhichMakesUpForThem() throws Exception {
    Program program = new Program();
    program.send(1_000, ORDER);
    try (PlayedTws gateway = new PlayedTws(Recording.load("tws-173-positions-summary"))) {
      ApiSession session =
          new ApiSession(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), gateway.port()),
              Duration.ofSeconds(10));
      session.onRequest(allowance::countOwn);
      assertThat(session.probe().answers()).isTrue();
      session.close();
      passMillis(1_000);
      int helloAndRequests = 1 + gateway.requests().size();
      assertThat(program.passedAtMillis).hasSize(100 - helloAndRequests);
    }
  }

  @Test
  void refusedOrdersUseNoTurn() {
    Program program = new Program();
    refuses = true;
    program.send(500, ORDER);
    program.send(50, SUBSCRIPTION);
    assertThat(program.passedAtMillis).hasSize(50);
  }

  @Test
  void aFloodIsReadOnlyAsFarAsTheMemoryAllows() {
    Program flooding = new Program();
    Program other = new Program();
    int first = flood(flooding);
    assertThat(first).isBetween(5_000, 10_000);
    assertThat(flood(other)).isBetween(200, 500);

    passMillis(10_000);
    assertThat(flooding.talk.readsAhead()).isTrue();
    flooding.talk.end();
    assertThat(flood(other)).isGreaterThan(first - 500);
  }

  private static int flood(Program program) {
    int sent = 0;
    for (; program.talk.readsAhead() && sent < 20_000; sent++) {
      program.send(1, ORDER);
    }
    return sent;
  }
}
