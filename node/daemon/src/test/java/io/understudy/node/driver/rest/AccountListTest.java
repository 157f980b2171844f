package io.understudy.node.driver.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.node.spi.DriverException;
import io.understudy.settings.gateway.Mode;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AccountListTest {
  private final PlayedPages ibkr =
      new PlayedPages()
          .answer("/portfolio/accounts", "[{'accountId': 'U1'}]")
          .answer("/portfolio/subaccounts", "[{'accountId': 'U1'}]")
          .answer("/iserver/accounts", "{'accounts': ['U1'], 'isPaper': false}");

  private static String rows(int from, int to) {
    return IntStream.range(from, to)
        .mapToObj(number -> "{'accountId': 'U%d'}".formatted(number))
        .collect(Collectors.joining(",", "[", "]"));
  }

  @Test
  void aSingleAccountIsFoundOnceInTheOrderThatIbkrWants() throws Exception {
    assertThat(new AccountList(ibkr.pages()).read(Mode.LIVE)).containsExactly("U1");
    assertThat(ibkr.calls)
        .containsExactly(
            "GET /portfolio/accounts", "GET /portfolio/subaccounts", "GET /iserver/accounts");
  }

  @Test
  void theAccountsOfAnAdvisorsClientsAreFound() throws Exception {
    ibkr.answer("/portfolio/accounts", "[{'accountId': 'F7'}]")
        .answer("/portfolio/subaccounts", "[{'accountId': 'U1'}, {'accountId': 'U2'}]")
        .answer(
            "/iserver/accounts",
            "{'accounts': ['All', 'F7', 'U1', 'U3', 'Growth'], 'groups': ['Growth']}");

    assertThat(new AccountList(ibkr.pages()).read(Mode.LIVE))
        .containsExactly("F7", "U1", "U2", "U3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", "{'metadata': {'total': 130}, 'subaccounts': %s}"})
  void moreThanAHundredClientsAreFoundPageByPage(String form) throws Exception {
    ibkr.answer("/portfolio/accounts", "[{'accountId': 'F7'}]")
        .answer("/portfolio/subaccounts", rows(0, 100))
        .answer("/iserver/accounts", "{'accounts': ['F7']}");
    for (int page = 0; page < 8; page++) {
      ibkr.answer(
          "/portfolio/subaccounts2?page=" + page,
          form.formatted(rows(page * 20, Math.max(page * 20, Math.min(130, page * 20 + 20)))));
    }

    assertThat(new AccountList(ibkr.pages()).read(Mode.LIVE)).hasSize(131).contains("U129");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/portfolio/accounts", "/portfolio/subaccounts", "/iserver/accounts"})
  void aListThatCannotBeReadLeavesNobodyOutButFails(String path) {
    ibkr.refuse(path, 500);

    assertThatThrownBy(() -> new AccountList(ibkr.pages()).read(Mode.LIVE))
        .isInstanceOf(DriverException.class)
        .hasMessageContaining("did not return the accounts")
        .hasMessageContaining("500");
  }

  @Test
  void aSessionWithoutTradableAccountsIsNotBelieved() {
    ibkr.answer("/iserver/accounts", "{}");

    assertThatThrownBy(() -> new AccountList(ibkr.pages()).read(Mode.LIVE))
        .hasMessageContaining("names no account");
  }
}
