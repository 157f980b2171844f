package io.understudy.node.driver.twsapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.spi.DriverException;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A session with a gateway that answers as real ones did. */
@SystemTier
final class TwsClientTest {
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final String ACCOUNT = "DU1234567";

  private static final Recording POSITIONS = Recording.load("tws-173-positions-summary");
  private static final Recording ORDERS = Recording.load("tws-187-derived");

  @Test
  void readsPositionsAndSummaryOfARecordedSession() throws Exception {
    try (PlayedTws gateway = new PlayedTws(POSITIONS.and("9|1|5|"))) {
      try (TwsClient client = TextClient.connect(gateway.port(), 7, LIMIT)) {
        client.checkReady(ACCOUNT);
        assertThat(client.accounts()).containsExactly(ACCOUNT);
        assertThat(client.nextOrderId()).hasValue(5);
        assertThat(client.currentTime()).isEqualTo(Instant.parse("2025-07-15T19:05:07Z"));
        assertThat(client.positions())
            .containsExactly(
                new Position(
                    ACCOUNT,
                    "265598",
                    "STK",
                    new BigDecimal("-110"),
                    new Instrument("AAPL", "STK", "USD", "", "", "")),
                new Position(
                    ACCOUNT,
                    "637533641",
                    "FUT",
                    BigDecimal.ONE,
                    new Instrument("ES", "FUT", "USD", "20250919", "", "").sized("50")));
        assertThat(client.openOrders()).isEmpty();
        assertThat(client.accountSummary(ImmutableList.of("NetLiquidation", "TotalCashValue")))
            .contains(new AccountValue(ACCOUNT, "NetLiquidation", "246447.83", "USD"))
            .allMatch(value -> value.amount().isPresent());
      }
      gateway.checkNothingLeft();
      assertThat(gateway.requests())
          .filteredOn(request -> !request.equals("49|1|"))
          .containsExactly(
              "71|2|7||", "61|1|", "64|1|", "16|1|", "62|1|1|All|NetLiquidation,TotalCashValue|");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1101, 1102})
  void subscribesToTheSummaryOnceAndAgainOnlyAfterAnOutage(int code) throws Exception {
    ImmutableList<String> tags = ImmutableList.of("NetLiquidation");
    AtomicReference<String> pushed = new AtomicReference<>("");
    PlayedTws.Play play =
        (request, out) -> {
          if (request.startsWith("16|")) {
            out.write(Recording.frame(pushed.get()));
          }
          out.write(POSITIONS.answer(request));
        };
    try (PlayedTws gateway = new PlayedTws(play);
        TwsClient client = TextClient.connect(gateway.port(), 7, LIMIT)) {
      assertThat(client.accountSummary(tags)).isEqualTo(client.accountSummary(tags)).hasSize(3);
      pushed.set("63|1|1|DU1234567|NetLiquidation|5.00|USD|");
      var _ = client.openOrders();
      assertThat(client.accountSummary(tags))
          .hasSize(3)
          .contains(new AccountValue(ACCOUNT, "NetLiquidation", "5.00", "USD"));

      pushed.set("4|2|-1|" + code + "|Connectivity has been restored.||");
      var _ = client.openOrders();
      assertThat(client.accountSummary(tags))
          .contains(new AccountValue(ACCOUNT, "NetLiquidation", "246447.83", "USD"));
      assertThat(gateway.requests())
          .filteredOn(request -> request.matches("6[23]\\|.*"))
          .containsExactly("62|1|1|All|NetLiquidation|", "63|1|1|", "62|1|2|All|NetLiquidation|");
    }
  }

  @Test
  void readsTheOpenOrdersOfAllClientsByTheirPermanentId() throws Exception {
    Recording withSecond =
        ORDERS.and(
            ORDERS.messages().stream()
                .filter(message -> message.startsWith("5|"))
                .findFirst()
                .orElseThrow()
                .replace("|0|9000|", "|3|1790000000000001|"));
    try (PlayedTws gateway = new PlayedTws(withSecond);
        TwsClient client = TextClient.connect(gateway.port(), 7, LIMIT)) {
      assertThat(client.openOrders())
          .extracting(order -> order.key().permanentId(), OpenOrder::status)
          .containsExactly(
              tuple(9000L, OpenOrder.Status.PRE_SUBMITTED),
              tuple(1_790_000_000_000_001L, OpenOrder.Status.UNKNOWN));
      assertThat(client.openOrders().getFirst().shown())
          .extracting("id", "account", "side", "quantity", "status")
          .containsExactly("9000", ACCOUNT, "SELL", "1", "PreSubmitted");
    }
  }

  /** The last message of that order is an open order again, with its commission. */
  @Test
  void anOrderThatIsFilledMeanwhileIsNotOpen() throws Exception {
    try (PlayedTws gateway = new PlayedTws(Recording.load("tws-165-orders").and("15|1|DU1|"));
        TwsClient client = TextClient.connect(gateway.port(), 7, LIMIT)) {
      assertThat(client.openOrders()).isEmpty();
    }
  }

  @Test
  void aClosedPositionIsNone() throws Exception {
    Recording closed =
        ORDERS.and("61|3|DU1234567|3691937|AMZN|STK||0.0|||NASDAQ|USD|AMZN|NMS|0|0.0|");
    try (PlayedTws gateway = new PlayedTws(closed);
        TwsClient client = TextClient.connect(gateway.port(), 7, LIMIT)) {
      assertThat(client.positions()).isEmpty();
    }
  }

  @Test
  void takesOpenOrdersThatComeBeforeTheAccounts() throws Exception {
    PlayedTws.Play play =
        (request, out) -> {
          if (request.startsWith("71|")) {
            out.write(ORDERS.answer("16|1|"));
          }
          out.write(ORDERS.answer(request));
        };
    try (PlayedTws gateway = new PlayedTws(play);
        TwsClient client = TextClient.connect(gateway.port(), 7, LIMIT)) {
      client.checkReady(ACCOUNT);
      assertThat(client.openOrders()).hasSize(1);
    }
  }

  /** The gateway ends the list of orders that it sends by itself, after the accounts. */
  @Test
  void anEndOfOrdersThatNobodyAskedForEndsNoList() throws Exception {
    AtomicBoolean sent = new AtomicBoolean();
    PlayedTws.Play play =
        (request, out) -> {
          if (!request.equals("hello") && !request.startsWith("71|") && !sent.getAndSet(true)) {
            out.write(Recording.frame("53|1|"));
          }
          out.write(ORDERS.answer(request));
        };
    try (PlayedTws gateway = new PlayedTws(play);
        TwsClient client = TextClient.connect(gateway.port(), 7, LIMIT)) {
      assertThat(client.openOrders()).hasSize(1);
    }
  }

  @Test
  void readsMessagesThatArriveByteByByte() throws Exception {
    PlayedTws.Play play =
        (request, out) -> {
          for (byte one : ORDERS.answer(request)) {
            out.write(one);
          }
        };
    try (PlayedTws gateway = new PlayedTws(play);
        TwsClient client = TextClient.connect(gateway.port(), 7, LIMIT)) {
      assertThat(client.positions()).hasSize(1);
      assertThat(client.openOrders()).hasSize(1);
    }
  }

  @Test
  void isNotReadyWithoutTheExpectedAccount() throws Exception {
    try (PlayedTws gateway = new PlayedTws(ORDERS);
        TwsClient client = TextClient.connect(gateway.port(), 7, LIMIT)) {
      assertThatThrownBy(() -> client.checkReady("DU7654321"))
          .isInstanceOf(DriverException.class)
          .hasMessage(
              "IB Gateway is logged in, but the configured account is not among its 1 accounts:"
                  + " correct the account or the user");
    }
  }

  @Test
  void isNotReadyWhileTheTimeIsNotAnswered() throws Exception {
    PlayedTws.Play play =
        (request, out) -> {
          if (!request.startsWith("49|")) {
            out.write(ORDERS.answer(request));
          }
        };
    try (PlayedTws gateway = new PlayedTws(play);
        TwsClient client = TextClient.connect(gateway.port(), 7, Duration.ofSeconds(3))) {
      assertThatThrownBy(() -> client.checkReady(ACCOUNT))
          .isInstanceOf(DriverException.class)
          .hasMessageContaining("did not report the time within 3 s");
      gateway.checkNothingLeft();
    }
  }

  @Test
  void asksForTheTimeAtMostOnceASecond() throws Exception {
    try (PlayedTws gateway = new PlayedTws(ORDERS);
        TwsClient client = TextClient.connect(gateway.port(), 7, LIMIT)) {
      long before = System.nanoTime();
      for (int i = 0; i < 2; i++) {
        client.checkReady(ACCOUNT);
        assertThat(client.positions()).hasSize(1);
        assertThat(client.openOrders()).hasSize(1);
      }
      long asked = gateway.requests().stream().filter("49|1|"::equals).count();
      assertThat(asked).isBetween(2L, 1 + Duration.ofNanos(System.nanoTime() - before).toSeconds());
    }
  }

  @Test
  void asksForTheTimeAgainWhenTheGatewayIgnoresTheRequest() throws Exception {
    AtomicBoolean ignored = new AtomicBoolean();
    PlayedTws.Play play =
        (request, out) -> {
          if (!request.startsWith("49|") || ignored.getAndSet(true)) {
            out.write(ORDERS.answer(request));
          }
        };
    try (PlayedTws gateway = new PlayedTws(play);
        TwsClient client = TextClient.connect(gateway.port(), 7, LIMIT)) {
      assertThat(client.currentTime()).isEqualTo(Instant.parse("2025-07-15T19:05:07Z"));
    }
  }

  @Test
  void saysThatTheClientIdIsInUse() throws Exception {
    String refusal = Recording.load("tws-166-notices").messages().getLast();
    PlayedTws.Play play =
        (request, out) -> {
          if (request.equals("hello")) {
            out.write(ORDERS.answer(request));
          } else {
            out.write(Recording.frame(refusal));
            throw new IOException("ends the connection");
          }
        };
    try (PlayedTws gateway = new PlayedTws(play)) {
      assertThatThrownBy(() -> TextClient.connect(gateway.port(), 7, LIMIT))
          .hasMessage(
              "IB Gateway's API already has a client with the id 7: connect with another one");
      gateway.checkNothingLeft();
    }
  }

  @Test
  void saysThatTheGatewayIsReadOnly() throws Exception {
    String refusal = Recording.load("tws-166-notices").messages().get(3);
    PlayedTws.Play play =
        (request, out) ->
            out.write(
                request.startsWith("16|") ? Recording.frame(refusal) : ORDERS.answer(request));
    try (PlayedTws gateway = new PlayedTws(play);
        TwsClient client = TextClient.connect(gateway.port(), 7, LIMIT)) {
      assertThatThrownBy(client::openOrders)
          .hasMessage(
              "IB Gateway's API is read-only and does not report the open orders: set"
                  + " ib-gateway.read-only to false");
    }
  }

  @Test
  void followsTheConnectionToTheBrokerAndKeepsAWarningAboutTheVersion() throws Exception {
    byte[] lost = Recording.frame(Recording.load("tws-166-notices").messages().getFirst());
    PlayedTws.Play play =
        (request, out) -> {
          if (request.startsWith("49|")) {
            out.write(Recording.frame("4|2|-1|2172|It will be desupported on 20261215.||"));
            out.write(lost);
          }
          out.write(ORDERS.answer(request));
        };
    try (PlayedTws gateway = new PlayedTws(play);
        TwsClient client = TextClient.connect(gateway.port(), 7, LIMIT)) {
      assertThat(client.isBrokerConnected()).isTrue();
      var _ = client.currentTime();
      assertThat(client.isBrokerConnected()).isFalse();
      assertThat(client.versionWarning()).contains("It will be desupported on 20261215.");
    }
  }

  @ParameterizedTest
  @CsvSource({"99", "188", "225", "-1"})
  void refusesAVersionThatItCannotRead(int version) throws Exception {
    try (PlayedTws gateway =
        new PlayedTws(
            (request, out) -> out.write(Recording.frame(version + "|20260102 10:00:00 GMT|")))) {
      assertThatThrownBy(() -> TextClient.connect(gateway.port(), 7, LIMIT))
          .isInstanceOfSatisfying(
              DriverException.class,
              e -> assertThat(e.kind()).isEqualTo(DriverException.Kind.PERMANENT))
          .hasMessageContaining("speaks version " + version + " (expected: 100 to 187)");
      gateway.checkNothingLeft();
    }
  }
}
