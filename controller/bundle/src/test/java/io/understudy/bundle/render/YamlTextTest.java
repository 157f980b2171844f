package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YamlTextTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "a \"b\" \\c \\n # : {d} %s $(e)",
        "\u001b[2J\r\n\t\u0000\u009b",
        "ümlaut \u00a0 \u2028 \u200b \uFEFF 計画 \uD83D\uDE00"
      })
  void everyTextIsReadBackAsItWas(String text) {
    String quoted = YamlText.quoted(text);

    assertThat(quoted).doesNotContainPattern("[\\p{Cntrl}\\v]");
    assertThat(RuleFile.yaml("key: " + quoted)).containsEntry("key", text);
  }
}
