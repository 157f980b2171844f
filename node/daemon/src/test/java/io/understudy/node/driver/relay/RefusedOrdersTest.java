package io.understudy.node.driver.relay;

import static io.understudy.node.driver.relay.Sockets.assertEndOfStream;
import static io.understudy.node.driver.relay.Sockets.assertReset;
import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Stopwatch;
import com.google.common.primitives.Ints;
import com.google.protobuf.UnknownFieldSet;
import io.understudy.node.core.account.OrderIdEvent;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.spi.OrderIntake;
import io.understudy.node.spi.OrderIntake.Undelivered;
import io.understudy.node.testing.LogLines;
import io.understudy.testing.SystemTier;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The relay and its tap between a client of the TWS API and a gateway, while positions differ. */
@Timeout(60)
final class RefusedOrdersTest extends TappedRelay {
  private static final Path CLIENTS = Path.of("../../target/clients").toAbsolutePath().normalize();
  private static final String READ_ONLY = "The API interface is currently in Read-Only mode.";
  private static final String ORDER = "3|41|265598|AAPL|STK|";
  private static final String POSITIONS = "61|1|";

  @BeforeEach
  void refuse() {
    refuses = true;
  }

  @ParameterizedTest
  @CsvSource({
    "144, 3|45|41|265598|, 4\\|2\\|41\\|2109\\|[^|]+\\|",
    "165, 3|41|265598|, 4\\|2\\|41\\|2109\\|[^|]+\\|",
    "187, 4|1|41||, 4\\|2\\|41\\|2109\\|[^|]+\\|\\|",
    "193, 4|41||||, 4\\|2\\|41\\|2109\\|[^|]+\\|\\|",
    "187, 21|2|41|265598|, 4\\|2\\|41\\|321\\|[^|]+\\|\\|",
    "200, 58|||, 4\\|-1\\|321\\|[^|]+\\|\\|\\d{13}\\|",
    "200, 19|1|1|<xml/>|, 4\\|-1\\|321\\|[^|]+\\|\\|\\d{13}\\|",
    "200, 110|1|, 4\\|-1\\|321\\|[^|]+\\|\\|\\d{13}\\|",
    "200, 3|x|, 4\\|-1\\|2109\\|[^|]+\\|\\|\\d{13}\\|"
  })
  void whatMayTradeIsAnsweredAndReadsPass(int version, String request, String answer)
      throws Exception {
    Ends ends = connect(version);

    send(ends.client(), frame(request), frame(request), frame(POSITIONS));

    assertThat(next(ends.client())).matches(answer).contains(READ_ONLY);
    assertThat(next(ends.client())).matches(answer);
    assertThat(next(ends.server())).isEqualTo(POSITIONS);
    assertThat(orders.counts().submitted()).isZero();

    refuses = false;
    send(ends.client(), frame(request));
    assertThat(next(ends.server())).isEqualTo(request);
  }

  @ParameterizedTest
  @CsvSource({"3, 41, 2109", "4, 41, 2109", "21, 41, 321", "58, -1, 321", "109, -1, 321"})
  void aRequestInProtobufIsAnsweredInProtobuf(int kind, long id, long code) throws Exception {
    Ends ends = connect(225);
    byte[] positions = binary(261);

    send(ends.client(), binary(200 + kind, (byte) 8, (byte) 41), positions);

    byte[] answer = nextBytes(ends.client());
    assertThat(Ints.fromByteArray(answer)).isEqualTo(204);
    UnknownFieldSet fields =
        UnknownFieldSet.parseFrom(Arrays.copyOfRange(answer, 4, answer.length));
    assertThat(fields.getField(1).getVarintList()).containsExactly(id);
    assertThat(fields.getField(3).getVarintList()).containsExactly(code);
    assertThat(fields.getField(4).getLengthDelimitedList().getFirst().toStringUtf8())
        .contains(READ_ONLY);
    assertThat(ends.server().getInputStream().readNBytes(8)).isEqualTo(positions);

    send(ends.client(), binary(3, bytes("42|265598|")));
    assertThat(next(ends.client())).startsWith("|||\u000442|2109|");
  }

  @ParameterizedTest
  @ValueSource(strings = {ORDER, "4|1|41||"})
  void aMessageThatIsHalfSentAtTheChangeIsRefusedAsAWhole(String request) throws Exception {
    refuses = false;
    Ends ends = connect(187);
    byte[] whole = frame(request);
    send(ends.client(), frame(POSITIONS), Arrays.copyOf(whole, 10));
    assertThat(next(ends.server())).isEqualTo(POSITIONS);

    refuses = true;
    send(ends.client(), Arrays.copyOfRange(whole, 10, whole.length), frame("49|1|"));

    assertThat(next(ends.client())).startsWith("4|2|41|2109|");
    assertThat(next(ends.server())).isEqualTo("49|1|");
  }

  @Test
  void anOrderThatWaitsForItsIdAtTheChangeIsRefused() throws Exception {
    refuses = false;
    reserved = new CompletableFuture<>();
    Ends ends = connect(187);
    send(ends.client(), frame(ORDER), frame(POSITIONS));
    reserving.join();
    await("the order waits").until(() -> ids.counted(OrderIdEvent.WAITED) == 1);

    refuses = true;
    reserved.complete(null);

    assertThat(next(ends.client())).startsWith("4|2|41|2109|");
    assertThat(next(ends.server())).isEqualTo(POSITIONS);
  }

  @Test
  void aRefusalWaitsForTheEndOfTheGatewaysMessage() throws Exception {
    Ends ends = connect(187);
    byte[] tick = frame("1|6|7|4|180.25|100|0|");
    send(ends.server(), Arrays.copyOf(tick, 12));
    assertThat(ends.client().getInputStream().readNBytes(12)).hasSize(12);
    send(ends.client(), frame(POSITIONS), frame(ORDER));
    assertThat(next(ends.server())).isEqualTo(POSITIONS);

    send(ends.server(), Arrays.copyOfRange(tick, 12, tick.length));

    assertThat(ends.client().getInputStream().readNBytes(tick.length - 12))
        .isEqualTo(Arrays.copyOfRange(tick, 12, tick.length));
    assertThat(next(ends.client())).startsWith("4|2|41|2109|");
  }

  @Test
  void aHugeOrderIsRefusedOrNeverCompleted() throws Exception {
    Ends ends = connect(187);
    byte[] huge = frame(ORDER + "x".repeat(100_000));
    send(ends.client(), huge, frame(POSITIONS));
    assertThat(next(ends.client())).startsWith("4|2|41|2109|");
    assertThat(next(ends.server())).isEqualTo(POSITIONS);

    refuses = false;
    send(ends.client(), Arrays.copyOf(huge, 70_000));
    assertThat(ends.server().getInputStream().readNBytes(70_000)).hasSize(70_000);
    refuses = true;
    send(ends.client(), Arrays.copyOfRange(huge, 70_000, 70_010));

    assertReset(ends.server());
  }

  @Test
  void whatCannotBeClassifiedIsReset() throws Exception {
    Ends broken = connect(187);
    send(broken.client(), Ints.toByteArray(-1), frame(ORDER));
    assertReset(broken.server());

    Socket early = client();
    send(early, bytes("API|"), frame("v100..187"), frame(ORDER));
    assertEndOfStream(early);
    gateway.nextConnection().close();

    refuses = false;
    Socket old = client();
    send(old, bytes("63|"));
    Socket server = gateway.nextConnection();
    sockets.add(server);
    assertThat(server.getInputStream().readNBytes(3)).isEqualTo(bytes("63|"));
    refuses = true;
    send(old, bytes(ORDER));
    assertReset(server);
  }

  /** The library reports each message that is longer or shorter than its version allows. */
  @SystemTier
  @ParameterizedTest
  @ValueSource(ints = {151, 187, 193})
  void aForeignLibraryShowsItsUserTheRefusal(int version) throws Exception {
    assumeTrue(
        Files.isDirectory(CLIENTS.resolve("node_modules/@stoqey/ib")),
        "skipped without the client: npm install --prefix " + CLIENTS + " @stoqey/ib@1.6.10");
    String program =
        """
        const { IBApi } = require('@stoqey/ib');
        const ib = new IBApi({ host: '127.0.0.1', port: %d, clientId: 7 });
        ib.on('error', (e, code, id) => console.log('error', id, code, e.message));
        ib.on('orderStatus', (id, status, filled, remaining) => console.log(id, status, filled, remaining));
        ib.on('positionEnd', () => { console.log('positions'); ib.disconnect(); });
        ib.once('nextValidId', () => {
          const stock = { symbol: 'AAPL', secType: 'STK', exchange: 'SMART', currency: 'USD' };
          ib.placeOrder(41, stock, { action: 'BUY', totalQuantity: 10, orderType: 'MKT' });
          ib.cancelOrder(40);
          ib.reqPositions();
        });
        ib.connect();
        """
            .formatted(port);
    Process node =
        new ProcessBuilder("node", "-e", program)
            .directory(CLIENTS.toFile())
            .redirectErrorStream(true)
            .start();
    try (Socket server = gateway.nextConnection()) {
      assertThat(server.getInputStream().readNBytes(4)).isEqualTo(bytes("API|"));
      assertThat(next(server)).startsWith("v100..");
      send(server, frame(version + "|20260102 10:00:00 GMT|"));
      assertThat(next(server)).startsWith("71|");
      send(server, frame("9|1|1|"));
      assertThat(next(server)).isEqualTo(POSITIONS);
      send(server, frame("62|1|"));
      assertThat(node.inputReader().lines().limit(4))
          .satisfiesExactly(
              line -> assertThat(line).isEqualTo("41 Inactive 0 10"),
              line -> assertThat(line).startsWith("error 41 201 ").contains("positions"),
              line -> assertThat(line).startsWith("error 40 2109 "),
              line -> assertThat(line).isEqualTo("positions"));
    } finally {
      node.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
    }
  }

  /** The client was given the id 30, and has used 41. */
  @ParameterizedTest
  @CsvSource({
    "3|42|265598|, 3|42|Inactive|0|0|",
    "3|41|265598|, 4|2|41|2109|",
    "3|35|265598|, 4|2|35|2109|",
    "3|-4|265598|, 4|2|-4|2109|",
    "4|1|42||, 4|2|42|2109|"
  })
  void onlyAnOrderThatIsCertainlyNewIsRejected(String request, String answer) throws Exception {
    refuses = false;
    Ends ends = connect(187, 30);
    send(ends.client(), frame(ORDER));
    assertThat(next(ends.server())).isEqualTo(ORDER);
    refuses = true;
    send(ends.client(), frame(request));
    assertThat(next(ends.client())).startsWith(answer);
    assertThat(relay.undelivered(Undelivered.DIFFERENCE)).isOne();
  }

  @ParameterizedTest
  @CsvSource({
    "130, 3|45|, 3|6|31|Inactive|0|2.5|0|0|0|0|7||",
    "131, 3|45|, 3|31|Inactive|0|2.5|0|0|0|0|7||0|",
    "176, 3|, 3|31|Inactive|0|2.5|0|0|0|0|7||0|"
  })
  void aHaltEndsANewOrderAndLeavesAWorkingOneInTheProgramsBooks(
      int version, String place, String status) throws Exception {
    String terms = "|756733|SPY|STK||0.0|||SMART||USD|||||SELL|2.5|STP|";
    refuses = false;
    Ends before = connect(version, 30);
    send(before.client(), frame(place + 30 + terms));
    assertThat(next(before.server())).isEqualTo(place + 30 + terms);
    relay.openForReads(new Epoch(1));
    Ends ends = connect(version, 31);

    send(ends.client(), frame(place + 31 + terms), frame(place + 30 + terms), frame("4|1|30||"));

    assertThat(next(ends.client())).isEqualTo(status);
    assertThat(next(ends.client())).startsWith("4|2|31|201|");
    assertThat(next(ends.client())).startsWith("4|2|30|2109|");
    assertThat(next(ends.client())).startsWith("4|2|30|2109|");
    assertThat(relay.undelivered(Undelivered.HALT)).isEqualTo(3);
  }

  /** The status has the fields of the recorded one in {@code tws-225-protobuf.txt}. */
  @Test
  void aNewOrderInProtobufEndsInProtobuf() throws Exception {
    Ends ends = connect(225, 30);

    send(ends.client(), binary(203, HexFormat.of().parseHex("081e" + "1a04" + "32023130")));

    byte[] status = nextBytes(ends.client());
    assertThat(Ints.fromByteArray(status)).isEqualTo(203);
    assertThat(UnknownFieldSet.parseFrom(Arrays.copyOfRange(status, 4, status.length)).toString())
        .isEqualToIgnoringWhitespace(
            """
            1: 30  2: "Inactive"  3: "0"  4: "10"  5: 0x0000000000000000  6: 0  7: 0
            8: 0x0000000000000000  9: 7  11: 0x0000000000000000
            """);
    assertThat(Ints.fromByteArray(nextBytes(ends.client()))).isEqualTo(204);
  }

  @Test
  void aProgramHasTimeToNoteItsOrderBeforeTheRejection() throws Exception {
    Ends ends = connect(187, 30);
    for (int i = 0; i < 3; i++) {
      Stopwatch sinceSending = Stopwatch.createStarted();
      send(ends.client(), frame(ORDER));
      assertThat(next(ends.client())).startsWith("3|41|Inactive|");
      // No machine is too slow for this.
      assertThat(sinceSending.elapsed()).isGreaterThanOrEqualTo(Duration.ofMillis(100));
      assertThat(next(ends.client())).startsWith("4|2|41|201|");
    }
  }

  private Ends connect(int version, int nextId) throws Exception {
    Ends ends = connect(version);
    send(ends.server(), frame("9|1|" + nextId + "|"));
    assertThat(next(ends.client())).isEqualTo("9|1|" + nextId + "|");
    return ends;
  }

  @Test
  void anOrderFromBeforeAnyRelayCountsAsAChange() throws Exception {
    Ends ends = connect(187, 50);
    send(ends.client(), frame(ORDER));
    assertThat(next(ends.client())).startsWith("4|2|41|2109|");
  }

  @Test
  void aHaltResetsOnceAndItsEndKeepsTheConnection() throws Exception {
    refuses = false;
    Ends before = connect(187);
    relay.openForReads(new Epoch(1));
    assertEndOfStream(before.client());
    Ends ends = connect(187);
    send(ends.client(), frame(ORDER), frame(POSITIONS));
    assertThat(next(ends.client())).contains("an operator has halted trading");
    assertThat(next(ends.server())).isEqualTo(POSITIONS);
    relay.open(new Epoch(1));
    send(ends.client(), frame("3|42|265598|"));
    assertThat(next(ends.server())).isEqualTo("3|42|265598|");
    assertThat(relay.undelivered(Undelivered.HALT)).isOne();
  }

  @Test
  void whatCannotBeClassifiedStaysShutInAHalt() throws Exception {
    refuses = false;
    relay.openForReads(new Epoch(1));
    Ends ends = connect(187);
    send(ends.client(), Ints.toByteArray(-1), frame(ORDER));
    assertReset(ends.server());
  }

  @Test
  void aFloodOfRefusalsIsCountedButDoesNotFillTheLog() throws Exception {
    Ends ends = connect(187);
    try (LogLines log = LogLines.of(ClientLog.class)) {
      for (int i = 0; i < 1_000; i++) {
        send(ends.client(), frame(ORDER));
        assertThat(next(ends.client())).startsWith("4|");
      }
      relay.close();
      assertThat(log.warnings())
          .hasSize(OrderIntake.NAMED_MAX + 1)
          .last()
          .asString()
          .endsWith("reason=Difference more=900");
    }
    assertThat(relay.undelivered(Undelivered.DIFFERENCE)).isEqualTo(1_000);
  }
}
