package io.understudy.node.driver.twsapi;

import static io.understudy.node.driver.twsapi.Recording.frame;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.primitives.Bytes;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.OrderHold;
import io.understudy.node.spi.OrderIntake;
import io.understudy.node.spi.RelayTap.Conversation;
import io.understudy.node.spi.RelayTap.Passage;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** The tap with a pace of 50 requests a second, by a clock that the test moves. */
abstract class PacedTap {
  private final NavigableMap<Long, List<CompletableFuture<Void>>> timers = new TreeMap<>();
  private long now;
  final RequestAllowance allowance = new RequestAllowance(50, new MovedClock());
  private final OrderIdKeeper ids =
      new OrderIdKeeper(new GatewayId("live"), marks -> marks, () -> true, false);
  boolean refuses;
  private final TwsTap tap =
      new TwsTap(
          new OrderWatch(),
          ids,
          () -> refuses,
          OrderHold.NONE,
          allowance,
          new BacklogMemory(),
          new AdmissionWatch());

  // What the tap has told the relay.
  int underWay;
  final List<String> reports = new ArrayList<>();
  final List<String> delays = new ArrayList<>();

  private final class MovedClock implements PaceClock {
    @Override
    public long nanos() {
      return now;
    }

    @Override
    public CompletableFuture<Void> after(long nanos) {
      CompletableFuture<Void> timer = new CompletableFuture<>();
      timers.computeIfAbsent(now + nanos, _ -> new ArrayList<>()).add(timer);
      return timer;
    }
  }

  private final class Account implements OrderIntake {
    @Override
    public Optional<Taken> take(boolean cancels) {
      return Optional.of(awaitAnswers());
    }

    @Override
    public Taken awaitAnswers() {
      underWay++;
      return () -> underWay--;
    }

    @Override
    public void undelivered(Undelivered reason, String request) {
      reports.add(reason + " " + request);
    }

    @Override
    public void undeliveredUnnamed(Undelivered reason, int requests) {
      reports.addAll(Collections.nCopies(requests, reason.name()));
    }

    @Override
    public void delayed(Delay cause, Duration time) {
      delays.add(cause + " " + time.toMillis());
    }
  }

  /** A connection of client 7, driven as the relay drives it. */
  final class Program {
    final Conversation talk = tap.begin();

    /** When each request reached the gateway. */
    final List<Long> passedAtMillis = new ArrayList<>();

    Consumer<String> gateway = _ -> {};
    private Optional<CompletableFuture<Void>> pause = Optional.empty();

    Program() {
      var _ =
          talk.toGateway(
              ByteBuffer.wrap(Bytes.concat(Recording.bytes("API|"), frame("v100..187"))));
      hear("187|20260102 10:00:00 GMT|");
      send(1, "71|2|7||");
      passMillis(1_000);
      passedAtMillis.clear();
    }

    void send(int times, String request) {
      send(1, times, _ -> request);
    }

    void send(int first, int last, IntFunction<String> request) {
      for (int id = first; id <= last; id++) {
        forward(ByteBuffer.wrap(frame(request.apply(id))));
      }
    }

    void hear(String answer) {
      var _ = talk.toClient(ByteBuffer.wrap(frame(answer)));
    }

    void reset() {
      pause = Optional.empty();
      talk.cutOff(() -> ByteBuffer.allocate(0));
      talk.end();
    }

    private void forward(ByteBuffer read) {
      Passage passage = talk.toGateway(read);
      for (ByteBuffer out = passage.bytes(); out.hasRemaining(); ) {
        byte[] request = new byte[out.getInt()];
        out.get(request);
        passedAtMillis.add(nowMillis());
        gateway.accept(new String(request, ISO_8859_1).replace('\0', '|'));
      }
      talk.delivered();
      if (!passage.pause().equals(pause)) {
        pause = passage.pause();
        pause.ifPresent(until -> {
          var _ = until.thenRun(() -> at(nowMillis(), () -> resume(until)));
        });
      }
    }

    private void resume(CompletableFuture<Void> ended) {
      if (pause.equals(Optional.of(ended))) {
        forward(ByteBuffer.allocate(0));
      }
    }
  }

  @BeforeEach
  void open() {
    tap.opened(new Epoch(1), new Account());
  }

  @AfterEach
  void stop() {
    ids.close();
  }

  long nowMillis() {
    return Duration.ofNanos(now).toMillis();
  }

  void at(long millis, Runnable task) {
    var _ = allowance.clock().after(Duration.ofMillis(millis).toNanos() - now).thenRun(task);
  }

  void passMillis(long millis) {
    long end = now + Duration.ofMillis(millis).toNanos();
    while (!timers.isEmpty() && timers.firstKey() <= end) {
      now = timers.firstKey();
      Objects.requireNonNull(timers.remove(now)).forEach(timer -> timer.complete(null));
    }
    now = end;
  }
}
