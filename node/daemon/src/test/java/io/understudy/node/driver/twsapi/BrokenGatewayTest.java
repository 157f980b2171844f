package io.understudy.node.driver.twsapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import io.understudy.node.spi.DriverException;
import io.understudy.simulator.ports.FreePorts;
import io.understudy.testing.IndependentTest;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Whatever is wrong with the gateway, the client says so in time and keeps nothing. */
@SystemTier
final class BrokenGatewayTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  /** Long enough for the answers that come, also on a busy machine. */
  private static final Duration SHORT = Duration.ofSeconds(3);

  private static final Recording RECORDING = Recording.load("tws-187-derived");

  /** Everything that a driver asks. */
  static void askAll(int port, Duration limit) throws DriverException {
    try (TwsClient client = TextClient.connect(port, 7, limit)) {
      client.checkReady("DU1234567");
      var _ = client.positions();
      var _ = client.openOrders();
      var _ = client.accountSummary(ImmutableList.of("BuyingPower"));
    }
  }

  private static void checkSentence(PlayedTws.Play play, Duration limit, String sentence)
      throws Exception {
    try (PlayedTws gateway = new PlayedTws(play)) {
      long before = System.nanoTime();
      assertThatThrownBy(() -> askAll(gateway.port(), limit))
          .isInstanceOf(DriverException.class)
          .hasMessage(sentence.replace("PORT", Integer.toString(gateway.port())));
      assertThat(Duration.ofNanos(System.nanoTime() - before)).isLessThan(LONG);
      gateway.checkNothingLeft();
    }
  }

  @Test
  void saysThatNothingListens() throws Exception {
    int port = FreePorts.next();
    assertThatThrownBy(() -> askAll(port, LONG))
        .hasMessage(
            "IB Gateway's API cannot be reached on port "
                + port
                + " of this host (Connection refused): the gateway is not logged in, or its API has"
                + " another port");
  }

  @IndependentTest
  void saysThatAnAcceptedConnectionStaysSilent() throws Exception {
    checkSentence(
        (request, out) -> {},
        SHORT,
        "IB Gateway's API on port PORT did not report its version within 3 s: the gateway may still"
            + " be starting, or one of its windows waits for an answer");
  }

  @IndependentTest
  void saysThatHalfAMessageIsNoAnswer() throws Exception {
    checkSentence(
        (request, out) -> {
          byte[] answer = RECORDING.answer(request);
          out.write(answer, 0, request.startsWith("61|") ? answer.length / 2 : answer.length);
        },
        SHORT,
        "IB Gateway's API on port PORT did not report the positions within 3 s: the gateway may still"
            + " be starting, or one of its windows waits for an answer");
  }

  /** Each byte comes in time, all of them do not. */
  @IndependentTest
  void doesNotWaitLongerForASlowGateway() throws Exception {
    checkSentence(
        (request, out) -> {
          for (byte one : RECORDING.answer(request)) {
            out.write(one);
            pause();
          }
        },
        SHORT,
        "IB Gateway's API on port PORT did not report its version within 3 s: the gateway may still"
            + " be starting, or one of its windows waits for an answer");
  }

  private static void pause() throws IOException {
    try {
      Thread.sleep(100);
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  @Test
  void saysThatAnotherProgramAnswers() throws Exception {
    checkSentence(
        (request, out) ->
            out.write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII)),
        LONG,
        "A program other than IB Gateway's API announced a message of 1213486160 bytes"
            + " (expected: 1 to 1048576): check that the configured port is the gateway's API"
            + " port");
  }

  @Test
  void refusesANegativeLength() throws Exception {
    checkSentence(
        (request, out) -> out.write(new byte[] {-1, -1, -1, -1}),
        LONG,
        "A program other than IB Gateway's API announced a message of 4294967295 bytes"
            + " (expected: 1 to 1048576): check that the configured port is the gateway's API"
            + " port");
  }

  @Test
  void endsAListWithoutEnd() throws Exception {
    checkSentence(
        (request, out) -> {
          if (!request.startsWith("61|")) {
            out.write(RECORDING.answer(request));
            return;
          }
          for (int conid = 1; true; conid++) {
            out.write(
                Recording.frame(
                    "61|3|DU1|" + conid + "|AAPL|STK||0.0|||NASDAQ|USD|AAPL|NMS|5|2.5|"));
          }
        },
        LONG,
        "IB Gateway's API sent more than 50000 positions: restart the gateway");
  }

  @Test
  void failsClearlyAfterWhicheverByteTheConnectionEnds() throws Exception {
    Recording recording = Recording.load("tws-173-positions-summary");
    int whole =
        Arrays.stream(new String[] {"hello", "71|2|7||", "49|1|", "61|1|", "16|1|", "62|1|1|All||"})
            .mapToInt(request -> recording.answer(request).length)
            .sum();
    AtomicInteger left = new AtomicInteger();
    try (PlayedTws gateway =
        new PlayedTws((request, out) -> writeAtMost(left, recording.answer(request), out))) {
      for (int bytes = 0; bytes < whole; bytes++) {
        left.set(bytes);
        assertThatThrownBy(() -> askAll(gateway.port(), LONG))
            .as("closed after %d of %d bytes", bytes, whole)
            .isInstanceOf(DriverException.class)
            .message()
            .containsAnyOf("closed the API connection on port", "broke: connect again");
      }
      left.set(whole);
      askAll(gateway.port(), LONG);
      gateway.checkNothingLeft();
    }
  }

  @Test
  void onlyAnEndByTheGatewayIsALoss() throws Exception {
    Recording recording = Recording.load("tws-173-positions-summary");
    AtomicInteger left = new AtomicInteger(Integer.MAX_VALUE);
    AtomicInteger losses = new AtomicInteger();
    try (PlayedTws gateway =
        new PlayedTws((request, out) ->
            writeAtMost(left, recording.answer(request.replaceFirst("^71.*", "71|2|7||")), out))) {
      ApiSession api =
          new ApiSession(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), gateway.port()), LONG);
      api.onLoss(losses::incrementAndGet);
      assertThat(api.probe().answers()).isTrue();
      api.close();
      gateway.checkNothingLeft();
      assertThat(losses).hasValue(0);

      assertThat(api.probe().answers()).isTrue();
      left.set(0);
      assertThatThrownBy(() -> api.use(TwsClient::positions)).isInstanceOf(DriverException.class);
      assertThat(losses).hasValue(1);
    }
  }

  private static void writeAtMost(AtomicInteger left, byte[] answer, OutputStream out)
      throws IOException {
    int length = Math.min(left.get(), answer.length);
    out.write(answer, 0, length);
    if (left.addAndGet(-length) == 0 && length < answer.length) {
      throw new IOException("ends the connection");
    }
  }

  @Test
  void closingEndsACallOfAnotherThread() throws Exception {
    CountDownLatch asked = new CountDownLatch(1);
    PlayedTws.Play play =
        (request, out) -> {
          if (request.startsWith("61|")) {
            asked.countDown();
          } else {
            out.write(RECORDING.answer(request));
          }
        };
    try (PlayedTws gateway = new PlayedTws(play)) {
      TwsClient client = TextClient.connect(gateway.port(), 7, LONG);
      CompletableFuture<Object> positions = new CompletableFuture<>();
      var _ =
          Thread.ofVirtual()
              .start(() -> {
                try {
                  positions.complete(client.positions());
                } catch (DriverException e) {
                  positions.completeExceptionally(e);
                }
              });
      assertThat(asked.await(10, TimeUnit.SECONDS)).isTrue();
      client.checkReady("DU1234567");
      client.close();
      assertThatThrownBy(() -> positions.get(10, TimeUnit.SECONDS))
          .isInstanceOf(ExecutionException.class)
          .hasMessageContaining("The connection to IB Gateway's API was closed");
      assertThatThrownBy(client::currentTime)
          .hasMessage("The connection to IB Gateway's API was closed");
      gateway.checkNothingLeft();
    }
  }

  @Test
  void anInterruptEndsACallAndStaysSet() throws Exception {
    PlayedTws.Play withoutTime =
        (request, out) -> {
          if (!request.startsWith("49|")) {
            out.write(RECORDING.answer(request));
          }
        };
    try (PlayedTws gateway = new PlayedTws(withoutTime);
        TwsClient client = TextClient.connect(gateway.port(), 7, LONG)) {
      Thread.currentThread().interrupt();
      assertThatThrownBy(client::positions).isInstanceOf(DriverException.class);
      assertThat(Thread.interrupted()).isTrue();
      Thread.currentThread().interrupt();
      assertThatThrownBy(client::currentTime).isInstanceOf(DriverException.class);
      assertThat(Thread.interrupted()).isTrue();
      gateway.checkNothingLeft();
    }
  }
}
