package io.understudy.node.driver.twsapi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The contract month in a local symbol. */
final class ContractMonthTest {
  @ParameterizedTest
  @CsvSource({
    "CLF2, 20211220, 202201",
    "CLZ6, 20261120, 202612",
    "CLK20, 20200421, 202005",
    "ESU5, 20250919, 202509",
    "CLZ7, 20261120, ''",
    "FGBL MAR 23, 20230308, ''",
    "CLZ6, 20269920, ''",
    "AAPL, '', ''"
  })
  void isNearTheLastDayOrUnknown(String localSymbol, String lastDay, String month) {
    assertThat(ContractMonth.of(localSymbol, lastDay)).isEqualTo(month);
  }
}
