package io.understudy.bundle.foreign;

import io.understudy.settings.ConfigException;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.regex.Pattern;

/** IBC's {@code config.ini}: a backslash begins an escape, and quotes belong to the value. */
final class IbcFile {
  /** Names that only this file has. */
  private static final Pattern OWN_NAME =
      Pattern.compile("(?m)^[ \\t]*(IbLoginId|IbPassword|TradingMode|ReadOnlyApi)[ \\t]*[=:]");

  private IbcFile() {}

  static boolean is(String text) {
    return OWN_NAME.matcher(text).find();
  }

  static Settings read(Path file, String text) throws ConfigException {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(text));
    } catch (IllegalArgumentException _) {
      throw Refusal.of(file, "", "has a \\u without a character code");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Settings.of(
        properties.stringPropertyNames().stream()
            .sorted()
            .map(name -> new Setting(file, name, Value.of(properties.getProperty(name).strip())))
            .toList());
  }
}
