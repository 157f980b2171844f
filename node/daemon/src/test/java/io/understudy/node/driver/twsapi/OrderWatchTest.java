package io.understudy.node.driver.twsapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import io.understudy.node.core.account.OrderCounts;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.OrderHold;
import io.understudy.node.spi.RelayTap.Conversation;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Orders are counted from what real gateways sent, however the network has cut it. */
final class OrderWatchTest {
  private final OrderWatch watch = new OrderWatch();

  /** On a single node, no order waits. */
  private final TwsTap tap =
      new TwsTap(
          watch,
          new OrderIdKeeper(new GatewayId("live"), marks -> marks, () -> true, false),
          () -> false,
          OrderHold.NONE,
          new RequestAllowance(Integer.MAX_VALUE),
          new BacklogMemory(),
          new AdmissionWatch());

  private static void send(Conversation talk, boolean toGateway, byte[] bytes, int piece) {
    for (int at = 0; at < bytes.length; at += piece) {
      ByteBuffer next = ByteBuffer.wrap(bytes, at, Math.min(piece, bytes.length - at));
      if (toGateway) {
        var _ = talk.toGateway(next);
      } else {
        var _ = talk.toClient(next);
      }
    }
  }

  /** A program that has said hello and has started its session. */
  private Conversation begun(String version, int client, int piece) {
    Conversation talk = tap.begin();
    byte[] hello = "v100..225".getBytes(StandardCharsets.US_ASCII);
    send(
        talk,
        true,
        Bytes.concat(
            "API\0".getBytes(StandardCharsets.US_ASCII),
            com.google.common.primitives.Ints.toByteArray(hello.length),
            hello,
            Recording.frame("71|2|" + client + "||")),
        piece);
    send(talk, false, Recording.frame(version + "|20260102 10:00:00 GMT|"), piece);
    return talk;
  }

  private static String placed(int order) {
    return "3|" + order + "|76792991|TSLA|STK|";
  }

  @Test
  void anOrderIsCountedWhenItIsPlacedAndWhenItIsFilled() {
    Recording recording = Recording.load("tws-165-orders");
    for (int piece : new int[] {1, 7, 100_000}) {
      Conversation talk = begun("165", piece, piece);
      send(talk, true, Recording.frame(placed(13)), piece);
      send(talk, true, Recording.frame(placed(13)), piece);
      send(talk, false, Recording.frames(recording.messages().stream()), piece);
      talk.end();
    }
    assertThat(watch.counts())
        .as("three clients with an order each, and one order at the broker")
        .isEqualTo(new OrderCounts(3, 1, 0));
    assertThat(watch.isComplete()).isTrue();
  }

  @Test
  void oneThatIsRefusedIsCountedOnce() {
    Conversation talk = begun("187", 5, 50);
    send(talk, true, Recording.frame(placed(1)), 50);
    for (int i = 0; i < 2; i++) {
      send(talk, false, Recording.frame("4|2|1|201|Order rejected - reason:margin||"), 50);
    }
    send(talk, false, Recording.frame("4|2|9|201|Order rejected - reason:not ours||"), 50);
    assertThat(watch.counts()).isEqualTo(new OrderCounts(1, 0, 1));
  }

  @Test
  void whatWasFilledBeforeTheProgramCameIsNotCounted() {
    Conversation talk = begun("173", 5, 50);
    send(talk, false, Recording.frame("3|5|Filled|100|0|201.94|600745656|0|201.94|100||0|"), 50);
    assertThat(watch.counts()).isEqualTo(OrderCounts.NONE);
  }

  @Test
  void aProgramThatCannotBeReadMakesTheCountsIncompleteWhileItIsThere() {
    Conversation garbled = begun("225", 5, 50);
    assertThat(watch.isComplete()).isTrue();
    send(garbled, false, new byte[100], 100);
    assertThat(watch.isComplete()).isFalse();
    garbled.end();
    garbled.end();
    assertThat(watch.isComplete()).isTrue();

    for (String other : Stream.of("GET / HTTP/1.1\r\n\r\n", "API\0\0\0\0\0").toList()) {
      Conversation talk = tap.begin();
      send(talk, true, other.getBytes(StandardCharsets.US_ASCII), 3);
      assertThat(watch.isComplete()).isFalse();
      talk.end();
    }
    assertThat(watch.isComplete()).isTrue();
  }
}
