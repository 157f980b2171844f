package io.understudy.node.driver.twsapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.spi.DriverException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads what real gateways sent, at the version that they had. */
final class RecordedMessagesTest {
  private static final OpenOrder.Key OPTION = new OpenOrder.Key(9000, 0, 0);

  private static ImmutableList<TwsResponse> read(Recording recording) throws DriverException {
    Dialect dialect = new Dialect(recording.version());
    ImmutableList.Builder<TwsResponse> answers = ImmutableList.builder();
    for (String message : recording.messages()) {
      if (!recording.isGreeting(message)) {
        answers.add(dialect.read(Recording.bytes(message)));
      }
    }
    return answers.build();
  }

  private static <T extends TwsResponse> ImmutableList<T> only(
      Class<T> kind, ImmutableList<TwsResponse> answers) {
    return answers.stream()
        .filter(kind::isInstance)
        .map(kind::cast)
        .collect(ImmutableList.toImmutableList());
  }

  /** The last column counts the kinds that this client never asks for, such as commissions. */
  @ParameterizedTest
  @CsvSource({
    "tws-151-derived,           10, 0",
    "tws-165-handshake-advisor,  2, 0",
    "tws-165-orders,             9, 1",
    "tws-166-notices,            5, 0",
    "tws-173-positions-summary,  9, 0",
    "tws-173-session-order,     10, 0",
    "tws-187-derived,           10, 0",
    "tws-193-derived,           10, 0",
    "tws-200-session,           19, 4",
  })
  void readsEveryMessageAtItsVersion(String name, int messages, int unasked) throws Exception {
    ImmutableList<TwsResponse> answers = read(Recording.load(name));
    assertThat(answers).hasSize(messages);
    assertThat(only(TwsResponse.Unrequested.class, answers)).hasSize(unasked);
  }

  @ParameterizedTest
  @CsvSource({"tws-151-derived", "tws-187-derived", "tws-193-derived", "tws-200-session"})
  void readsTheSameFromTheLayoutsOfAllVersions(String name) throws Exception {
    assertThat(read(Recording.load(name)))
        .contains(
            new TwsResponse.Accounts(ImmutableSet.of("DU1234567")),
            new TwsResponse.NextOrderId(1),
            new TwsResponse.Notified(
                new Notice(-1, 2104, "Market data farm connection is OK:usfarm")),
            new TwsResponse.PositionReport(
                new Position(
                    "DU1234567",
                    "3691937",
                    "STK",
                    new BigDecimal("15"),
                    new Instrument("AMZN", "STK", "USD", "", "", ""))),
            new TwsResponse.Ordered(
                new OpenOrder(
                    OPTION,
                    "DU1234567",
                    "853200900",
                    "SELL",
                    Optional.of(BigDecimal.ONE),
                    OpenOrder.Status.UNKNOWN,
                    "",
                    new Instrument("OBDC", "OPT", "USD", "20261120", "10", "P").sized("100"))),
            new TwsResponse.OrderStatus(OPTION, OpenOrder.Status.PRE_SUBMITTED),
            new TwsResponse.Summed(
                1001, new AccountValue("DU1234567", "BuyingPower", "300000.00", "EUR")));
  }

  /** Rebuilt from a report (QuantConnect/Lean 5083), not recorded. */
  @Test
  void readsAContractThatTheGatewayHasNotLoaded() throws Exception {
    String sent = "SPY    JUN2031 345 P [SPY   310620P00345000 100]|OPT|0|0.0|0|100||USD|||";
    Fields fields = new Fields(sent.replace('|', '\0').getBytes(StandardCharsets.UTF_8));

    assertThat(Dialect.description(fields, "a contract"))
        .isEqualTo(new Instrument("SPY", "OPT", "USD", "20310620", "345", "P").sized("100"));
  }

  @Test
  void readsShortPositionsAndFutures() throws Exception {
    ImmutableList<TwsResponse> answers = read(Recording.load("tws-173-positions-summary"));
    assertThat(only(TwsResponse.PositionReport.class, answers))
        .extracting(TwsResponse.PositionReport::position)
        .containsExactly(
            new Position(
                "DU1234567",
                "265598",
                "STK",
                new BigDecimal("-110"),
                new Instrument("AAPL", "STK", "USD", "", "", "")),
            new Position(
                "DU1234567",
                "637533641",
                "FUT",
                BigDecimal.ONE,
                new Instrument("ES", "FUT", "USD", "20250919", "", "").sized("50")));
    assertThat(answers).contains(new TwsResponse.Time(Instant.parse("2025-07-15T19:05:07Z")));
  }

  @Test
  void readsTheAccountsOfAnAdvisorWhoseListEndsWithAComma() throws Exception {
    ImmutableList<TwsResponse> answers = read(Recording.load("tws-165-handshake-advisor"));
    assertThat(only(TwsResponse.Accounts.class, answers).getFirst().accounts())
        .hasSize(6)
        .startsWith("DF1234567")
        .endsWith("DU1234572");
  }

  @Test
  void knowsWhatNoticesMean() throws Exception {
    assertThat(only(TwsResponse.Notified.class, read(Recording.load("tws-166-notices"))))
        .extracting(told -> told.notice().kind())
        .containsExactly(
            Notice.Kind.CONNECTION_LOST,
            Notice.Kind.CONNECTION_RESTORED,
            Notice.Kind.CONNECTION_RESTORED,
            Notice.Kind.READ_ONLY,
            Notice.Kind.DUPLICATE_CLIENT_ID);
    assertThat(only(TwsResponse.Notified.class, read(Recording.load("tws-173-session-order"))))
        .extracting(told -> told.notice().kind())
        .containsOnly(Notice.Kind.INFORMATIONAL);
  }

  /** Below 131 and 145 the messages of orders have a version of their own; from no recording. */
  @Test
  void readsOrdersOfVersionsBeforeTheRecordings() throws Exception {
    Recording recorded = Recording.load("tws-151-derived");
    Dialect old = new Dialect(130);
    for (String message : recorded.messages()) {
      if (message.startsWith("5|") || message.startsWith("3|")) {
        String versioned = message.replaceFirst("\\|", "|34|");
        assertThat(old.read(Recording.bytes(versioned)))
            .isEqualTo(new Dialect(151).read(Recording.bytes(message)));
      }
    }
  }

  @Test
  void unescapesTheTextOfANoticeAndKeepsItOnOneLine() throws Exception {
    assertThat(new Dialect(187).read(Recording.bytes("4|2|-1|399|Gr\\u00fc\\u00dfe\n$1||")))
        .isEqualTo(new TwsResponse.Notified(new Notice(-1, 399, "Grüße $1")));
  }

  @Test
  void refusesEveryMessageInProtobuf() {
    for (String line : Recording.load("tws-225-protobuf").messages()) {
      byte[] frame = Base64.getDecoder().decode(line.substring(2));
      assertThatThrownBy(() -> new Dialect(187).read(Arrays.copyOfRange(frame, 4, frame.length)))
          .isInstanceOf(DriverException.class)
          .hasMessage("IB Gateway's API sent a message in which its kind cannot be read");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "61|3|DU1|0|AAPL|STK||0.0|||NASDAQ|USD|AAPL|NMS|5|2.5|; the contract of a position",
        "61|3|DU1|7|AAPL|STK||0.0|||NASDAQ|USD|AAPL|NMS||2.5|; the quantity of a position",
        "61|3|DU1|7|AAPL|STK||0.0|||NASDAQ|USD|AAPL|NMS|1.7976931348623157E308|2.5|; the quantity",
        "61|3|DU1|7|AAPL|STK||0.0|||NASDAQ|USD|AAPL|NMS|5|2.5|1|; the end of a position",
        "61|3|DU1|7|AAPL|STK||0.0|||NASDAQ|USD|AAPL|NMS|5|2.; the average cost of a position",
        "61|3||7|AAPL|STK||0.0|||NASDAQ|USD|AAPL|NMS|5|2.5|; the account of a position",
        "49|1|99999999999999|; the time",
        "99999999999|; its kind",
      })
  void neverGuessesWhatCannotBeRead(String message, String named) {
    assertThatThrownBy(() -> new Dialect(187).read(Recording.bytes(message)))
        .isInstanceOf(DriverException.class)
        .hasMessageContaining(named);
  }
}
