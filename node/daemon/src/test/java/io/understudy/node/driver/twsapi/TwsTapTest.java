package io.understudy.node.driver.twsapi;

import static io.understudy.node.driver.twsapi.Recording.frame;
import static io.understudy.node.testing.DriverWaits.await;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import io.understudy.node.core.account.OrderCounts;
import io.understudy.node.core.account.OrderIdEvent;
import io.understudy.node.core.account.OrderIdMarks;
import io.understudy.node.core.account.OrderIds;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.OrderIntake;
import io.understudy.node.spi.RelayTap.Conversation;
import io.understudy.node.spi.RelayTap.Passage;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Order ids as clients and gateways see them, on nodes that share nothing but the record. */
@Timeout(60)
final class TwsTapTest {
  private static final int WHOLE = 1_000_000;
  private static final int PROTOBUF = 200;

  private final List<Node> nodes = new ArrayList<>();
  private OrderIdMarks record = OrderIdMarks.NONE;
  private volatile boolean answers = true;
  private boolean single;
  private boolean manual;
  private Optional<CompletableFuture<Void>> copied = Optional.empty();
  private int piece = WHOLE;

  private synchronized OrderIdMarks raise(OrderIdMarks marks) throws DriverException {
    if (!answers) {
      throw DriverException.transientError("ZooKeeper stands still");
    }
    record = record.merged(marks);
    return record;
  }

  private synchronized int reserved(int client) {
    return record.of(client);
  }

  /** A node that has just taken over. */
  private final class Node {
    final OrderWatch orders = new OrderWatch();
    final OrderIdKeeper ids =
        new OrderIdKeeper(
            new GatewayId("live"), TwsTapTest.this::raise, () -> single || manual, manual);
    final TwsTap tap =
        new TwsTap(
            orders,
            ids,
            () -> false,
            () -> copied,
            new RequestAllowance(Integer.MAX_VALUE),
            new BacklogMemory(),
            new AdmissionWatch());

    Node() {
      nodes.add(this);
      tap.opened(new Epoch(nodes.size()), OrderIntake.NONE);
    }

    Conversation connect(int version, byte[] start) {
      Conversation talk = tap.begin();
      unchanged(talk::toGateway, Bytes.concat(Recording.bytes("API|"), frame("v100..225")));
      unchanged(talk::toClient, frame(version + "|20260102 10:00:00 GMT|"));
      unchanged(talk::toGateway, start);
      return talk;
    }

    Conversation connect(int client) {
      return connect(187, frame("71|2|" + client + "||"));
    }
  }

  @AfterEach
  void stop() {
    nodes.forEach(node -> node.ids.close());
  }

  /** What comes out, after all pauses. */
  private byte[] through(Function<ByteBuffer, Passage> direction, byte[] bytes) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int at = 0;
    do {
      ByteBuffer in = ByteBuffer.wrap(bytes, at, Math.min(piece, bytes.length - at));
      Passage passage;
      do {
        passage = direction.apply(in);
        out.writeBytes(bytesOf(passage));
        passage.pause().ifPresent(pause -> pause.join());
      } while (passage.pause().isPresent());
      at += piece;
    } while (at < bytes.length);
    return out.toByteArray();
  }

  private static byte[] bytesOf(Passage passage) {
    byte[] bytes = new byte[passage.bytes().remaining()];
    passage.bytes().get(bytes);
    return bytes;
  }

  private void unchanged(Function<ByteBuffer, Passage> direction, byte[] bytes) {
    assertThat(through(direction, bytes)).isEqualTo(bytes);
  }

  private int given(Conversation talk, int offered) {
    byte[] frame = through(talk::toClient, frame("9|1|" + offered + "|"));
    return Integer.parseInt(new String(frame, 8, frame.length - 9, US_ASCII));
  }

  private static byte[] order(long id) {
    return frame("3|" + id + "|76792991|TSLA|STK|");
  }

  private static byte[] binary(int kind, byte[] body) {
    return Bytes.concat(Ints.toByteArray(4 + body.length), Ints.toByteArray(kind), body);
  }

  private static byte[] protobuf(int kind, String hex) {
    return binary(PROTOBUF + kind, HexFormat.of().parseHex(hex.replace(" ", "")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOrderAndWhatCannotBeReadWaitForTheCopyButACancellationDoesNot(boolean readable) {
    Conversation talk = new Node().connect(7);
    int id = given(talk, 1);
    byte[] bytes = readable ? order(id) : new byte[] {-1, -1, -1, -1, 3};
    copied = Optional.of(new CompletableFuture<>());
    assertThat(talk.toGateway(ByteBuffer.wrap(frame("4|1|5|"))).pause()).isEmpty();

    ByteBuffer in = ByteBuffer.wrap(bytes);
    Passage held = talk.toGateway(in);
    byte[] before = bytesOf(held);

    assertThat(held.pause()).isEqualTo(copied);
    assertThat(before).hasSize(readable ? 0 : 4);
    copied.orElseThrow().complete(null);
    copied = Optional.of(new CompletableFuture<>());
    assertThat(Bytes.concat(before, bytesOf(talk.toGateway(in)))).isEqualTo(bytes);
    assertThat(talk.toGateway(ByteBuffer.wrap(order(id + 1))).pause()).isEqualTo(copied);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 7, WHOLE})
  void theNextLeaderGivesAnIdAboveTheReservation(int pieces) {
    piece = pieces;
    Conversation first = new Node().connect(0);
    unchanged(first::toClient, frame("9|1|1|"));
    unchanged(first::toGateway, order(1));

    Node next = new Node();
    Conversation second = next.connect(0);
    byte[] tick = frame("1|6|9|4|185.10|100|0|");
    assertThat(through(second::toClient, Bytes.concat(tick, frame("9|1|1|"), tick)))
        .isEqualTo(Bytes.concat(tick, frame("9|1|1000000|"), tick));
    unchanged(second::toGateway, order(1_000_000));
    assertThat(given(second, 1)).as("after reqIds").isEqualTo(1_000_001);
    assertThat(given(next.connect(8), 1)).as("another client").isEqualTo(1);
    assertThat(given(next.connect(0), 5_000_000)).as("the gateway is ahead").isEqualTo(5_000_000);
    assertThat(next.ids.counted(OrderIdEvent.RAISED)).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 9, 61, 2_047, 2_053, 16_384, WHOLE})
  void noAnswerIsOverlookedInAStreamOfMarketData(int pieces) {
    Conversation first = new Node().connect(0);
    unchanged(first::toClient, frame("9|1|1|"));
    unchanged(first::toGateway, order(1));
    Conversation second = new Node().connect(0);
    Random random = new Random(pieces);
    List<byte[]> others =
        List.of(
            frame("1|6|9|4|185.10|100|0|"),
            frame("46|6|9|45|1799073000|"),
            frame("73|1|"),
            frame("2|"),
            frame("17|" + "9|1|1|".repeat(1_000)),
            binary(1, frame("9|1|1|")),
            protobuf(1, "08 01"));
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    ByteArrayOutputStream expected = new ByteArrayOutputStream();
    for (int i = 0; i < 500; i++) {
      boolean offersId = random.nextInt(20) == 0;
      byte[] other = others.get(random.nextInt(others.size()));
      sent.writeBytes(offersId ? frame("9|1|1|") : other);
      expected.writeBytes(offersId ? frame("9|1|1000000|") : other);
    }

    piece = pieces;

    assertThat(through(second::toClient, sent.toByteArray())).isEqualTo(expected.toByteArray());
  }

  @Test
  void ordinaryOrdersDoNotWaitAndTheReservationStaysAhead() {
    Node node = new Node();
    Conversation talk = node.connect(7);
    assertThat(given(talk, 1)).isEqualTo(1);
    answers = false;
    for (int id = 1; id <= OrderIds.BLOCK; id += 99) {
      unchanged(talk::toGateway, order(id));
    }
    answers = true;
    await().until(() -> reserved(7) > OrderIds.BLOCK * 3 / 2);
    assertThat(node.ids.counted(OrderIdEvent.WAITED)).isZero();
  }

  @Test
  void anOrderThatLeapsWaitsForItsReservationAndWhatCameBeforeItDoesNot() {
    Node node = new Node();
    Conversation talk = node.connect(7);
    assertThat(given(talk, 1)).isEqualTo(1);
    answers = false;
    byte[] cancellation = frame("4|1|1||");
    byte[] leap = Bytes.concat(order(1_798_000_000), frame("4|1|1798000000||"));
    ByteBuffer in = ByteBuffer.wrap(Bytes.concat(cancellation, leap));
    Passage passage = talk.toGateway(in);
    assertThat(bytesOf(passage)).isEqualTo(cancellation);
    passage.pause().orElseThrow().join();
    assertThat(bytesOf(talk.toGateway(in))).as("after a write that failed").isEmpty();

    answers = true;
    assertThat(through(talk::toGateway, bytesOf(new Passage(in, passage.pause())))).isEqualTo(leap);
    assertThat(given(new Node().connect(7), 1)).isGreaterThan(1_798_000_000);
    assertThat(node.ids.counted(OrderIdEvent.WAITED)).isEqualTo(1);
    assertThat(node.orders.counts().submitted()).isEqualTo(1);
  }

  @Test
  void aSingleNodeTradesWithoutZooKeeperAndRecordsItLater() {
    single = true;
    answers = false;
    Node node = new Node();
    Conversation talk = node.connect(7);
    assertThat(given(talk, 40)).isEqualTo(40);
    assertThat(talk.toGateway(ByteBuffer.wrap(order(500_000))).pause()).isEmpty();
    assertThat(given(talk, 40)).isEqualTo(500_001);
    assertThat(node.ids.counted(OrderIdEvent.UNRESERVED)).isEqualTo(1);
    answers = true;
    await().until(() -> reserved(7) > 500_000);
  }

  @Test
  void aLeaderWithAManualTakeoverReservesIdsUntilZooKeeperFails() {
    manual = true;
    Node node = new Node();
    Conversation talk = node.connect(7);
    assertThat(given(talk, 40)).isEqualTo(40);
    assertThat(reserved(7)).isGreaterThan(40);
    unchanged(talk::toGateway, order(500_000));
    assertThat(reserved(7)).isGreaterThan(500_000);
    assertThat(node.ids.counted(OrderIdEvent.UNRESERVED)).isZero();

    answers = false;
    unchanged(talk::toGateway, order(900_000));
    assertThat(given(node.connect(8), 1)).isEqualTo(1);
    assertThat(node.ids.counted(OrderIdEvent.UNRESERVED)).isEqualTo(1);
    answers = true;
    await().until(() -> reserved(7) > 900_000);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void oneOfTwoNodesGivesNoIdBeforeItHasReadTheRecord(boolean manualTakeover) {
    manual = manualTakeover;
    answers = false;
    Conversation talk = new Node().connect(7);
    talk.toClient(ByteBuffer.wrap(frame("9|1|1|"))).pause().orElseThrow().join();
    assertThat(bytesOf(talk.toClient(ByteBuffer.allocate(0)))).isEmpty();
  }

  @Test
  void numbersThatAreNoOrderIdsReserveNothing() {
    Conversation talk = new Node().connect(0);
    answers = false;
    for (long id : new long[] {-3, 0, Integer.MAX_VALUE, 1_798_000_000_000L}) {
      unchanged(talk::toGateway, order(id));
    }
    answers = true;
    assertThat(given(talk, 1)).isEqualTo(1);
  }

  @Test
  void blocksShrinkNearTheLastIdAndAClientWithoutIdsStillConnects() {
    unchanged(new Node().connect(7)::toGateway, order(OrderIds.LAST - 160));
    Node node = new Node();
    Conversation talk = node.connect(7);
    assertThat(given(talk, 1)).isEqualTo(OrderIds.LAST - 149);
    unchanged(talk::toGateway, order(OrderIds.LAST));
    assertThat(given(talk, 1)).isEqualTo(1);
    assertThat(node.ids.counted(OrderIdEvent.EXHAUSTED)).isEqualTo(1);
  }

  @Test
  void anExerciseAndAnOrderFromBeforeTheRecordCountAsUsed() {
    Conversation talk = new Node().connect(7);
    assertThat(given(talk, 1)).as("once the record was read").isEqualTo(1);
    unchanged(talk::toClient, frame("3|900|Submitted|0|1|0|600745656|0|0|8||0|"));
    unchanged(talk::toClient, frame("3|300|Submitted|0|1|0|600745657|0|0|7||0|"));
    assertThat(given(talk, 1)).isEqualTo(301);
    unchanged(talk::toGateway, frame("21|2|400|265598|AAPL|OPT|"));
    assertThat(given(talk, 1)).isEqualTo(401);
  }

  /** The requests are written by hand from the API's definitions; the answers are recorded. */
  @ParameterizedTest
  @ValueSource(ints = {1, WHOLE})
  void protobufIsReadAndRaised(int pieces) {
    piece = pieces;
    Node node = new Node();
    Conversation talk = node.connect(225, protobuf(71, "08 01"));
    for (String line : Recording.load("tws-225-protobuf").messages()) {
      unchanged(
          line.startsWith("S") ? talk::toClient : talk::toGateway,
          Base64.getDecoder().decode(line.substring(2)));
    }
    // Order 581, with a stop loss 582 and a profit taker 2000000.
    unchanged(talk::toGateway, protobuf(3, "08 c504 1204 08fe9a10 2207 08c604 1880897a"));
    // The recorded order is filled, and order 582 is refused.
    unchanged(talk::toClient, protobuf(3, "08 fd03 1206 46696c6c6564 30 fdd593ad03 48 01"));
    unchanged(talk::toClient, protobuf(4, "08 c604 18 c901"));
    assertThat(node.orders.counts()).isEqualTo(new OrderCounts(3, 1, 1));
    assertThat(node.orders.isComplete()).isTrue();

    Conversation next = new Node().connect(226, protobuf(71, "08 01"));
    assertThat(through(next::toClient, protobuf(9, "08 01 10 05")))
        .as("2010001, and a field of a later version")
        .isEqualTo(protobuf(9, "08 91d77a 10 05"));
  }

  @Test
  void textAfterABinaryKindIsReadAndRaised() {
    Conversation talk = new Node().connect(202, binary(71, Recording.bytes("2|7||")));
    unchanged(talk::toGateway, binary(3, Recording.bytes("1000099|76792991|TSLA|")));
    assertThat(new Node().connect(202, binary(71, Recording.bytes("2|7||"))))
        .satisfies(next ->
            assertThat(through(next::toClient, binary(9, Recording.bytes("1|1|"))))
                .isEqualTo(binary(9, Recording.bytes("1|1010100|"))));
  }

  @Test
  void whatCannotBeReadPassesUnchangedAndLaterIdsAreStillRaised() {
    Node node = new Node();
    Conversation talk = node.connect(7);
    unchanged(talk::toGateway, frame("3|5|" + "long|".repeat(30_000)));
    for (byte[] odd :
        List.of(frame("9|1|x|"), frame("9|1|1"), frame("9|"), frame("|"), protobuf(9, "0a"))) {
      unchanged(talk::toClient, odd);
    }
    assertThat(node.orders.isComplete()).isFalse();
    assertThat(given(talk, 1)).isGreaterThan(5);
    unchanged(talk::toClient, Bytes.concat(new byte[] {-1, 0, 0, 0}, frame("9|1|1|")));
    unchanged(node.tap.begin()::toGateway, Recording.bytes("GET / HTTP/1.1\r\n\r\n"));
    unchanged(node.connect(76, frame("71|2|7||"))::toClient, frame("9|1|1|"));
  }

  @Test
  void damagedRequestsPassUnchanged() {
    Random random = new Random(1);
    Conversation talk = new Node().connect(7);
    for (int i = 0; i < 500; i++) {
      byte[] whole = i % 2 == 0 ? order(5) : protobuf(3, "08 05 1204 08fe9a10 2202 0806");
      byte[] message = Arrays.copyOfRange(whole, 4, 5 + random.nextInt(whole.length - 4));
      message[random.nextInt(message.length)] = (byte) random.nextInt(256);
      piece = 1 + random.nextInt(20);
      unchanged(talk::toGateway, Bytes.concat(Ints.toByteArray(message.length), message));
    }
  }

  @Test
  void aBugInReadingOneMessageLetsItPass() {
    List<String> missed = new ArrayList<>();
    Frames frames =
        new Frames(
            0,
            new Frames.Reader() {
              @Override
              public boolean wants(Message start) {
                return true;
              }

              @Override
              public Frames.Verdict read(Message message) {
                throw new IllegalStateException("a bug");
              }

              @Override
              public void missed() {
                missed.add("one");
              }
            });
    unchanged(frames::pass, order(1));
    assertThat(missed).hasSize(1);
  }
}
