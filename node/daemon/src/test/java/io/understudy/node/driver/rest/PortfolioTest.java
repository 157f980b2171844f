package io.understudy.node.driver.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.spi.DriverException;
import java.math.BigDecimal;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class PortfolioTest {
  private final PlayedPages ibkr = new PlayedPages();

  @BeforeEach
  void invalidateWorks() {
    for (String account : new String[] {"U1", "U2"}) {
      ibkr.answer("/portfolio/" + account + "/positions/invalidate", "{'message': 'success'}");
      page(account, 0, "[]");
      page(account, 1, "[]");
    }
  }

  private void page(String account, int number, String... answers) {
    ibkr.answer("/portfolio/" + account + "/positions/" + number + "?waitForSecDef=true", answers);
  }

  private ImmutableList<Position> positions(String... accounts) throws DriverException {
    return new Portfolio(ibkr.pages()).positions(ImmutableSet.copyOf(accounts));
  }

  private static String row(String contract, String quantity, String more) {
    return "{'conid': %s, 'assetClass': 'STK', 'position': %s%s}"
        .formatted(contract, quantity, more);
  }

  private static Position position(String account, String contract, String quantity) {
    return new Position(
        account,
        contract,
        "STK",
        new BigDecimal(quantity),
        new Instrument("", "STK", "", "", "", ""));
  }

  @Test
  void aHoldingOfSeveralModelPortfoliosIsTheirSum() throws Exception {
    page("U1", 0, "[" + row("1", "10", ", 'model': 'Growth'") + "," + row("1", "5", "") + "]");
    page("U2", 0, "[" + row("1", "0.25", "") + "]");

    assertThat(positions("U1", "U2"))
        .containsExactly(position("U1", "1", "15"), position("U2", "1", "0.25"));
  }

  @Test
  void pagesThatShiftWhileTheyAreReadAreReadAgain() throws Exception {
    page("U1", 0, "[" + row("1", "1", "") + "," + row("2", "2", "") + "]");
    page("U1", 1, "[" + row("2", "2", "") + "]", "[" + row("3", "3", "") + "]");
    page("U1", 2, "[]");

    assertThat(positions("U1"))
        .containsExactly(
            position("U1", "1", "1"), position("U1", "2", "2"), position("U1", "3", "3"));
  }

  @Test
  void pagesThatNeverStandStillFailTheReading() {
    page("U1", 0, "[" + row("1", "1", "") + "]");
    page("U1", 1, "[" + row("1", "1", "") + "]");

    assertThatThrownBy(() -> positions("U1")).hasMessageContaining("the positions of U1 moved");
  }

  @Test
  void whatAnAdvisorsAccountShowsOfAClientCountsOnce() throws Exception {
    page("U1", 0, "[" + row("1", "10", ", 'acctId': 'U2'") + "]");
    page("U2", 0, "[" + row("1", "10", ", 'acctId': 'U2'") + "]");

    assertThat(positions("U1", "U2")).containsExactly(position("U2", "1", "10"));
  }

  @Test
  void anAccountThatCannotBeReadFailsTheReading() {
    ibkr.refuse("/portfolio/U2/positions/0?waitForSecDef=true", 503);

    assertThatThrownBy(() -> positions("U1", "U2"))
        .isInstanceOf(DriverException.class)
        .hasMessageContaining("did not return the positions of U2 (503)");
  }

  @Test
  void anAccountMayHoldFiftyThousandPositions() throws Exception {
    for (int number = 0; number < 500; number++) {
      page(
          "U1",
          number,
          IntStream.rangeClosed(number * 100 + 1, number * 100 + 100)
              .mapToObj(contract -> row("" + contract, "1", ""))
              .toList()
              .toString());
    }
    page("U1", 500, "[]");

    assertThat(positions("U1")).hasSize(50_000);
  }
}
