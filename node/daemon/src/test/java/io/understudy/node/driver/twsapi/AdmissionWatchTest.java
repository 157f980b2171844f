package io.understudy.node.driver.twsapi;

import static io.understudy.node.driver.twsapi.Recording.bytes;
import static io.understudy.node.driver.twsapi.Recording.frame;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import io.understudy.node.core.gateway.ConnectionTrouble;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.spi.OrderHold;
import io.understudy.node.spi.RelayTap.Conversation;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tap and the node's real connections, in played time. */
final class AdmissionWatchTest {
  private static final String GREETING = "187|20260102 10:00:00 GMT|";
  private static final String ACCOUNTS = "15|1|U1234567|";
  private static final String ORDER_ID = "9|1|1|";

  private MonotonicTime now = new MonotonicTime(0);
  private final AdmissionWatch watch =
      new AdmissionWatch(
          () -> now, () -> Instant.EPOCH.plus(now.since(new MonotonicTime(0))), Runnable::run);
  private final OrderIdKeeper ids =
      new OrderIdKeeper(new GatewayId("live"), marks -> marks, () -> true, false);
  private final TwsTap tap =
      new TwsTap(
          new OrderWatch(),
          ids,
          () -> false,
          OrderHold.NONE,
          new RequestAllowance(Integer.MAX_VALUE),
          new BacklogMemory(),
          watch);
  private final AtomicInteger connections = new AtomicInteger();
  private volatile String withheld = "";
  private boolean withOrderId = true;
  private PlayedTws gateway;
  private ApiSession api;

  @BeforeEach
  void open() throws IOException {
    gateway = new PlayedTws(this::answer);
    api =
        new ApiSession(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), gateway.port()),
            Duration.ofMillis(500));
    api.watchedBy(watch);
  }

  @AfterEach
  void close() throws IOException {
    api.close();
    ids.close();
    gateway.checkNothingLeft();
    gateway.close();
  }

  private void answer(String request, OutputStream out) throws IOException {
    if (request.equals("hello")) {
      connections.incrementAndGet();
      if (withheld.equals("a place")) {
        throw new IOException("full");
      }
      out.write(Recording.frames(unless("greeting", GREETING)));
    } else if (request.startsWith("71|")) {
      out.write(Recording.frames(unless("accounts", ACCOUNTS)));
      out.write(Recording.frames(unless("order id", ORDER_ID)));
    } else if (request.startsWith("49|")) {
      out.write(frame("49|1|1752606307|"));
    }
  }

  private Stream<String> unless(String name, String message) {
    return withheld.equals(name) ? Stream.of() : Stream.of(message);
  }

  /** What the last of these probes finds. */
  private Optional<ConnectionTrouble> after(int seconds) {
    Optional<ConnectionTrouble> found = Optional.empty();
    for (int i = 0; i < seconds; i++) {
      now = now.plus(Duration.ofSeconds(1));
      found = api.connectionTrouble(withOrderId);
    }
    return found;
  }

  private Conversation program(String... answers) {
    Conversation talk = tap.begin();
    send(talk, Bytes.concat(bytes("API|"), frame("v100..187")));
    for (String answer : answers) {
      var _ = talk.toClient(ByteBuffer.wrap(frame(answer)));
      if (answer.equals(GREETING)) {
        send(talk, frame("71|2|7||"));
      }
    }
    return talk;
  }

  private Conversation admitted() {
    return program(GREETING, ACCOUNTS, ORDER_ID);
  }

  private static void send(Conversation talk, byte[] bytes) {
    var _ = talk.toGateway(ByteBuffer.wrap(bytes));
  }

  private static void order(Conversation talk) {
    send(talk, frame("3|1|76792991|TSLA|STK|"));
  }

  @Test
  void aHealthyGatewayIsCheckedEveryFiveMinutes() {
    assertThat(after(3600)).isEmpty();
    assertThat(connections).hasValue(12);
  }

  @ParameterizedTest
  @CsvSource({
    "greeting, no greeting, false",
    "accounts, no accounts, false",
    "order id, no order id, false",
    "a place, may be full, true"
  })
  void withoutProgramsTheNodeFindsItByItselfAndKeepsItsSession(
      String what, String said, boolean full) {
    var _ = admitted();
    assertThat(api.probe().answers()).isTrue();
    withheld = what;

    assertThat(after(305)).as("one failure proves nothing").isEmpty();
    ConnectionTrouble trouble = after(5).orElseThrow();
    assertThat(trouble.sentence()).endsWith(said);
    assertThat(trouble.mayBeFull()).isEqualTo(full);
    assertThat(trouble.turnsAway()).isFalse();
    assertThat(api.probe().answers()).isTrue();
    assertThat(connections).hasValue(3);

    withheld = "";
    assertThat(after(300)).isEmpty();
  }

  @Test
  void aReadOnlyGatewayNeedsToGiveNoOrderId() {
    withOrderId = false;
    withheld = "order id";
    assertThat(after(60)).isEmpty();
  }

  @Test
  void onlyOrdersSinceTheTroubleBeganOfProgramsThatAreStillConnectedCount() {
    Conversation old = admitted();
    order(old);
    assertThat(after(60)).isEmpty();
    withheld = "greeting";
    var _ = program();

    ConnectionTrouble trouble = after(20).orElseThrow();
    assertThat(trouble.turnsAway()).isTrue();
    assertThat(trouble.turnsAwaySince()).contains(Instant.ofEpochSecond(60));
    assertThat(trouble.othersTrade()).isFalse();
    order(old);
    assertThat(after(1).orElseThrow().othersTrade()).isTrue();
    old.end();
    assertThat(after(1).orElseThrow().othersTrade()).isFalse();

    var _ = admitted();
    assertThat(after(1)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"gives up", "gets no order id", "finds no port"})
  void aProgramIsTurnedAwayIfIt(String fate) {
    withheld = "a place";
    switch (fate) {
      case "gives up" -> program().end();
      case "gets no order id" -> program(GREETING, ACCOUNTS).end();
      default -> tap.notConnected(ByteBuffer.wrap(bytes("API|")));
    }
    assertThat(after(40).orElseThrow().turnsAway()).isTrue();
    assertThat(after(600).orElseThrow().turnsAway()).as("ten minutes later").isFalse();
  }

  @Test
  void aClientsOwnMistakeAndAUsedIdAreNotBeingTurnedAway() {
    withheld = "a place";
    Conversation browser = tap.begin();
    send(browser, bytes("GET / HTTP/1.1"));
    tap.notConnected(ByteBuffer.wrap(bytes("GET / HTTP/1.1")));
    var _ = program().toClient(ByteBuffer.wrap(frame(GREETING)));
    program(GREETING, "4|2|-1|326|Unable to connect as the client id is already in use.||").end();

    assertThat(after(40).orElseThrow().turnsAway()).isFalse();
  }

  @Test
  void aProgramThatFailsAloneIsNoTrouble() {
    for (int i = 0; i < 100; i++) {
      program().end();
      assertThat(after(1)).isEmpty();
    }
    assertThat(connections).hasValue(3);
  }

  @Test
  void theCheckNeverTakesTheLastPlace() {
    for (int i = 0; i < 30; i++) {
      var _ = admitted();
    }
    program().end();

    assertThat(after(600)).isEmpty();
    assertThat(connections).hasValue(0);
  }

  @Test
  void theTroubleEndsWithItsGateway() {
    withheld = "a place";
    assertThat(after(40)).isPresent();
    api.close();
    assertThat(after(1)).isEmpty();
  }
}
