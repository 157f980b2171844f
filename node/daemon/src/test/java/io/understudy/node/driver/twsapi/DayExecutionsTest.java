package io.understudy.node.driver.twsapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.spi.DriverException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DayExecutionsTest {
  private static final ZoneId LONDON = ZoneId.of("Europe/London");
  private static final Instant NOW = Instant.parse("2025-04-15T18:38:32Z");

  /** As recorded at version 173. */
  private static final String BOUGHT =
      "11|7|5|265598|AAPL|STK||0.0|||IEX|USD|AAPL|NMS|0000e0d5.67fe667b.01.01|20250415  19:38:31"
          + "|DU1234567|IEX|BOT|100|201.94|600745656|100|0|100|201.94|||||2|";

  private static Executions read(String... messages) throws DriverException {
    DayExecutions day = new DayExecutions(LONDON);
    for (String message : messages) {
      var _ =
          day.add(
              ((TwsResponse.Executed) new Dialect(173).read(Recording.bytes(message))).report());
    }
    return day.all(NOW, true);
  }

  @Test
  void anExecutionWithoutAZoneIsInThatOfTheGatewayWhoseDayBeginsAtItsMidnight() throws Exception {
    Executions day = read(BOUGHT);

    assertThat(day.all())
        .containsExactly(
            new Execution(
                "0000e0d5.67fe667b.01.01",
                Instant.parse("2025-04-15T18:38:31Z"),
                "DU1234567",
                "265598",
                "STK",
                new BigDecimal("100"),
                new BigDecimal("201.94"),
                "600745656",
                "",
                Execution.Origin.API,
                new Instrument("AAPL", "STK", "USD", "", "", "")));
    assertThat(day.completeSince()).contains(Instant.parse("2025-04-14T23:00:00Z"));
  }

  @Test
  void aCorrectionReplacesTheOriginalInWhicheverOrderTheyCome() throws Exception {
    String corrected = BOUGHT.replace(".01.01", ".01.02").replace("BOT|100", "SLD|60");

    assertThat(read(corrected, BOUGHT).all())
        .isEqualTo(read(BOUGHT, corrected).all())
        .singleElement()
        .satisfies(only -> assertThat(only.quantity()).isEqualByComparingTo("-60"));
  }

  @Test
  void aCombinationCountsByItsLegs() throws Exception {
    Executions day =
        read(
            BOUGHT.replace("265598|AAPL|STK", "28812380|AAPL|BAG"),
            BOUGHT.replace(".01.01", ".02.01"),
            BOUGHT.replace(".01.01", ".03.01").replace("265598", "8314"));

    assertThat(day.all()).extracting(Execution::instrument).containsExactly("265598", "8314");
    assertThat(day.completeSince()).isPresent();
  }

  @ParameterizedTest
  @CsvSource({
    "5, 100, 0, API",
    "5, 0, 0, API",
    "0, 0, 0, OTHER",
    "-3, 0, 0, OTHER",
    "5, 9, 1, OTHER"
  })
  void theIdsShowWhoPlacedTheOrder(int order, int client, int liquidation, Execution.Origin origin)
      throws Exception {
    String message =
        BOUGHT
            .replace("11|7|5|", "11|7|" + order + "|")
            .replace("600745656|100|0|", "600745656|" + client + "|" + liquidation + "|");

    assertThat(read(message).all().getFirst().origin()).isEqualTo(origin);
  }

  @Test
  void aListThatIsEmptyOrNotUnderstoodIsNotKnownToBeComplete() throws Exception {
    assertThat(read().completeSince()).isEmpty();
    assertThat(read(BOUGHT, "11|7|5|265598|AAPL|").completeSince()).isEmpty();
    assertThat(read(BOUGHT, BOUGHT.replace("19:38:31", "19:38:31 Mars")).completeSince()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"20260413 15:27:04 US/Eastern", "20260413-19:27:04", "20260413  20:27:04"})
  void allFormsOfATimeAreRead(String text) {
    assertThat(Timestamps.instant(text, LONDON)).contains(Instant.parse("2026-04-13T19:27:04Z"));
  }

  @Test
  void theZoneComesFromTheTimeOfDayInTheGreeting() {
    String greeted = "20250415 19:38:30 British Summer Time";

    assertThat(Timestamps.zone(greeted, NOW, LONDON)).contains(LONDON);
    assertThat(Timestamps.zone(greeted, NOW, ZoneOffset.UTC)).contains(ZoneOffset.ofHours(1));
    assertThat(Timestamps.zone("20200101 00:00:00 GMT", NOW, LONDON)).isEmpty();
  }

  /** The layout is that of a recording by rust-ibapi, shortened in the middle. */
  @Test
  void theStatusOfACompletedOrderIsNotTakenFromItsReference() throws Exception {
    String message =
        "101|265598|AAPL|STK||0|?||SMART|USD|AAPL|NMS|BUY|0|MKT|0.0|0.0|DAY||DU1234567||0|Cancelled"
            + "|1824933227|0|0|0||IB|0|0||0|Filled|0|20230306 12:28:30|Filled Size: 100|";

    assertThat(new Dialect(173).read(Recording.bytes(message)))
        .isEqualTo(new TwsResponse.Completed(1824933227, OpenOrder.Status.FILLED));
  }
}
