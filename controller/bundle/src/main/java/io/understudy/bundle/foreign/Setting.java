package io.understudy.bundle.foreign;

import io.understudy.settings.ConfigException;
import java.nio.file.Path;
import java.util.Locale;

/** What one file says about one name. */
record Setting(Path file, String name, Value value) {
  String text() {
    return value.text();
  }

  /** The text, for comparing it with known words. */
  String word() {
    return text().strip().toLowerCase(Locale.ROOT);
  }

  /** An empty value counts as none, as in those programs, unless it may really be another one. */
  boolean isSet() {
    return !text().isBlank() || !value.isCertain();
  }

  boolean needsShell() {
    return value.doubt() == Value.Doubt.SHELL;
  }

  /** For a message, as in "TRADING_MODE in .env". */
  String place() {
    return name + " in " + file;
  }

  ConfigException refused(String sentence) {
    return Refusal.of(file, name, sentence);
  }

  /** Only for a setting that is no secret, because the message names the variable. */
  Setting withoutShell() throws ConfigException {
    if (needsShell()) {
      throw refused(Refusal.shell(value.variable()));
    }
    return this;
  }
}
