package io.understudy.controller.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WordsTest {
  @ParameterizedTest
  @CsvSource({
    "Größe,        5",
    "'e\u0301',    1",
    "計画,         4",
    "ｶﾅ,           2",
    "ＡＢ。,        6",
    "한국,         4",
    "'\u1112\u1161\u11ab\u1100\u116e\u11a8', 4",
    "🇩🇪,           2",
    "🙂,           2",
    "→ …,          3",
  })
  void widthsAreThoseOfATerminal(String text, int columns) {
    assertThat(Words.width(text)).isEqualTo(columns);
  }

  @Test
  void linesBreakAtBlanksAndWithinWordsThatAreTooLong() {
    assertThat(Words.broken("one two 計画的な切り替え", 8)).containsExactly("one two", "計画的な", "切り替え");
    assertThat(Words.broken("", 8)).containsExactly("");
  }

  @Test
  void whatIsTextStays() {
    String text = "50 % of <b>\\n</b> שלום 👨‍👩‍👧 e\u0301";
    assertThat(Words.visible(text)).isEqualTo(text);
  }
}
