package io.understudy.node.driver.totp;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.spi.Secret;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The key and the code are those of RFC 6238, appendix B, for the time 1234567890. */
class TotpVerifyTest {
  private static final String KEY = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
  private static final Instant SHOWN = Instant.ofEpochSecond(1_234_567_890);

  @ParameterizedTest
  @CsvSource({
    "005924, 0, true, the clocks agree",
    "'005 924 ', 29, true, the clocks agree",
    "005924, 30, true, the previous time step",
    "005924, -1, false, 1 time step (30 s) behind",
    "005924, 90, false, 3 time steps (90 s) ahead of",
    "005924, -3600, false, 120 time steps (3600 s) behind",
    "005924, 7200, false, No match",
    "005925, 0, false, No match",
    "5924, 0, false, not a code",
    "'', 0, false, not a code"
  })
  void aTypedCodeIsCompared(String code, int secondsAhead, boolean usable, String words) {
    TotpVerify.Result result =
        TotpVerify.compare(() -> Secret.of(KEY), Secret.of(code), SHOWN.plusSeconds(secondsAhead));

    assertThat(result.usable()).isEqualTo(usable);
    assertThat(result.sentence()).contains(words).doesNotContain("5924");
  }
}
