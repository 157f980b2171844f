package io.understudy.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Test;

final class MainTest {
  @Test
  void digitsAreTheSameInEveryLanguage() {
    Locale before = Locale.getDefault();
    try {
      Locale.setDefault(Locale.forLanguageTag("ar-EG"));
      var _ = Main.system();
      assertThat("%d %s".formatted(500, "I".toLowerCase(Locale.getDefault()))).isEqualTo("500 i");
    } finally {
      Locale.setDefault(before);
    }
  }
}
