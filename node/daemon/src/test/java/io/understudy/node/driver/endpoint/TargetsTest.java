package io.understudy.node.driver.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TargetsTest {
  @ParameterizedTest
  @CsvSource({
    "/v1/api/tickle?a=/b, /v1/api/tickle",
    "/v1/portal/tickle, /v1/api/tickle",
    "/v1/portals/tickle, /v1/portals/tickle",
    "//v1//api/./x/../tickle/, /v1/api/tickle",
    "/v1/api/%74ickle;a=1, /v1/api/tickle",
    "/../v1/api%2Ftickle, /v1/api/tickle",
    "https://localhost:4001/v1/api/tickle, /v1/api/tickle",
    "@localhost/v1/api/tickle, /@localhost/v1/api/tickle",
    "/, /"
  })
  void aPageIsRecognisedHoweverItIsTyped(String typed, String page) {
    assertThat(Targets.page(Targets.escaped(typed))).isEqualTo(page);
  }

  @Test
  void everyByteIsValidInPathAndQuery() {
    for (char each = 0; each < 256; each++) {
      assertThat(Targets.page(Targets.escaped("/a" + each + "?" + each))).startsWith("/a");
    }
  }
}
