package io.understudy.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.node.driver.totp.TotpVerify;
import io.understudy.settings.Format;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code install.sh} is told of a secret before it is kept. */
final class SecretKindTest {
  private static Optional<String> remark(SecretKind kind, String text) throws Format.Rejected {
    return kind.remark(
        text.translateEscapes().getBytes(StandardCharsets.UTF_8), TotpVerify::remark);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "USERNAME | '\uFEFF Anna \r\n'",
        "PASSWORD | 'correct horse\r\n'",
        "TOTP | '\uFEFFJBSW Y3DP EHPK 3PXP JBSW Y3DP EHPK 3PXP\r\n'",
        "TELEGRAM_TOKEN | '\uFEFF123456789:AAExample_Example-Example\r\n'",
        "LINE | ' x '"
      })
  void whatCanBeUsedIsNotRemarked(SecretKind kind, String text) throws Exception {
    assertThat(remark(kind, text)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "PASSWORD | 'hunter2 ' | begins or ends with a space",
        "TOTP | JBSWY3DPEHPK3PXP | has 16 characters"
      })
  void whatMayBeAMistakeIsRemarked(SecretKind kind, String text, String remark) throws Exception {
    assertThat(remark(kind, text)).get().asString().contains(remark);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "USERNAME | 'hunter two' | contains a space",
        "PASSWORD | 'hunter\n2' | has 2 lines",
        "PASSWORD | '\n' | empty",
        "TOTP | totp=JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP | without a label",
        "TELEGRAM_TOKEN | '123: hunter' | is not a Telegram bot token",
        "LINE | 'hunter\t' | holds the invisible character U+0009"
      })
  void whatCannotBeUsedIsRefusedWithItsCause(SecretKind kind, String text, String cause) {
    assertThatThrownBy(() -> remark(kind, text))
        .isInstanceOf(Format.Rejected.class)
        .hasMessageContaining(cause)
        .hasMessageNotContaining("hunter")
        .hasMessageNotContaining("JBSW");
  }
}
