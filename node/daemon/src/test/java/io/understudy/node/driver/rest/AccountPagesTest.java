package io.understudy.node.driver.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.account.AccountFigures;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A poll of sixteen accounts. */
class AccountPagesTest {
  private final OrderLists orderLists = new OrderLists(Duration.ofHours(1), _ -> {});

  private AccountPages accounts = new AccountPages(orderLists, new OrderTally(), () -> true);
  private final PlayedPages ibkr = new PlayedPages();

  @BeforeEach
  void know() {
    accounts.know(
        IntStream.rangeClosed(1, 16)
            .mapToObj("U%02d"::formatted)
            .collect(ImmutableSet.toImmutableSet()));
    for (int account = 1; account <= 16; account++) {
      String path = "/portfolio/U%02d".formatted(account);
      ibkr.answer(path + "/summary", "{'netliquidation': {'amount': 5, 'currency': 'USD'}}");
      positions("U%02d".formatted(account), "");
    }
  }

  private void positions(String account, String rows) {
    String path = "/portfolio/" + account + "/positions/";
    ibkr.answer(path + "0?waitForSecDef=true", "[" + rows + "]");
    ibkr.answer(path + "1?waitForSecDef=true", "[]");
  }

  private int poll() throws DriverException {
    return accounts.read(ibkr.pages(), () -> true).accounts().size();
  }

  @Test
  void sixteenAccountsAreReadInFourPollsAndStayKnown() throws Exception {
    assertThat(poll()).isEqualTo(4);
    assertThat(ibkr.calls).hasSize(9);
    assertThat(poll()).isEqualTo(8);
    assertThat(poll()).isEqualTo(12);
    assertThat(poll()).isEqualTo(16);
    assertThat(poll()).isEqualTo(16);
  }

  @Test
  void theOrdersOfOneAccountAreReadWithEachPoll() throws Exception {
    ibkr.answer("/iserver/account/orders?accountId=U01", "{'orders': [{'orderId': 1}]}")
        .answer("/iserver/account/orders?accountId=U02", "{'orders': []}");
    assertThat(accounts.read(ibkr.pages(), () -> true).ordersKnown()).isTrue();
    assertThat(accounts.read(ibkr.pages(), () -> true).ordersKnown()).isFalse();

    assertThat(ibkr.calls.stream().filter(call -> call.contains("/orders")))
        .containsExactly(
            "GET /iserver/account/orders?accountId=U01",
            "GET /iserver/account/orders?accountId=U02");
  }

  @Test
  void noOrdersAreReadWhereNobodyWantsThemCounted() throws Exception {
    accounts = new AccountPages(orderLists, new OrderTally(), () -> false);
    know();
    assertThat(poll()).isEqualTo(4);
    assertThat(ibkr.calls).noneMatch(call -> call.contains("/orders"));
  }

  @Test
  void anAccountThatCannotBeReadKeepsNoOtherFromIt() throws Exception {
    ibkr.refuse("/portfolio/U02/summary", 503);
    assertThat(poll()).isEqualTo(3);
  }

  @Test
  void holdingsInOtherCurrenciesCountInTheAccountsOwn() throws Exception {
    positions(
        "U01",
        "{'conid': 1, 'currency': 'USD', 'mktValue': 100, 'baseMktValue': 100},"
            + "{'conid': 2, 'currency': 'EUR', 'mktValue': -50, 'baseMktValue': -60}");
    positions("U02", "{'conid': 2, 'currency': 'EUR', 'mktValue': 50}");

    var figures = accounts.read(ibkr.pages(), () -> true).accounts();
    AccountFigures known = figures.getFirst();
    assertThat(known.grossExposure().orElseThrow()).isEqualByComparingTo("160");
    assertThat(known.netExposure().orElseThrow()).isEqualByComparingTo("40");
    assertThat(figures.get(1).grossExposure()).as("no value in dollars").isEmpty();
  }

  @Test
  void aPollThatMayNotGoOnReadsNoFurtherAccount() {
    assertThatThrownBy(() -> accounts.read(ibkr.pages(), () -> ibkr.calls.size() < 3))
        .hasMessageContaining("was interrupted");
    assertThat(ibkr.calls).hasSize(3);
  }
}
