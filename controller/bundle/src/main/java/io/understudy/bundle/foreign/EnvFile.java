package io.understudy.bundle.foreign;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import io.understudy.settings.ConfigException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A file of variables such as {@code .env}. Compose and {@code docker run} read it differently. */
final class EnvFile {
  private static final String BLANK = "[\\t\\x0B\\f\\r \\x85\\xA0]";
  private static final String NAME = "[\\p{L}\\p{N}_.\\[\\]-]++";
  private static final Pattern IGNORED = Pattern.compile("(?U)\\s++|#[^\\n]*+");
  private static final Pattern START =
      Pattern.compile(
          "(?:export%1$s++)?(?<name>%2$s)%1$s*+(?:(?<assigned>[=:])%1$s*+|(?=\\n)|\\z)"
              .formatted(BLANK, NAME));
  private static final Pattern LITERAL = Pattern.compile("(?s)(" + NAME + ")(?:=(.*))?");
  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:[abfnrtv$\"\\\\]|0\\d{0,3})");
  private static final Pattern BYTE = Pattern.compile("[0-3][0-7]{2}");
  private static final Pattern SPECIAL = Pattern.compile("[\"'$#]|^\\s|\\s$");
  private static final int VARIABLES_MAX = 2000;

  private final Path file;
  private final String text;
  private final Map<String, Setting> read = new LinkedHashMap<>();
  private int position;
  private int line = 1;

  private EnvFile(Path file, String text) {
    this.file = file;
    this.text = text;
  }

  /**
   * As compose reads it. A reference takes the first value that it finds.
   *
   * @param first come before the file's own earlier lines
   * @param last come after them
   */
  static Settings asCompose(
      Path file, String text, Variables first, Variables last, Map<String, String> shell)
      throws ConfigException {
    EnvFile reader = new EnvFile(file, text);
    reader.statements(first.or(Variables.of(reader.read)).or(last).under(shell));
    return Settings.of(reader.read.values());
  }

  /** As {@code docker run --env-file} reads it: all that follows the equals sign is the value. */
  static Settings literally(Path file, String text, Variables variables) throws ConfigException {
    EnvFile reader = new EnvFile(file, text);
    for (String whole : Splitter.onPattern("\\r?\\n").split(text)) {
      String statement = whole.stripLeading();
      if (!statement.isEmpty() && !statement.startsWith("#")) {
        Matcher parts = LITERAL.matcher(statement);
        if (!parts.matches()) {
          throw reader.malformed();
        }
        if (parts.group(2) == null) {
          reader.inherit(parts.group(1), variables);
        } else {
          reader.put(parts.group(1), Value.of(parts.group(2)));
        }
      }
      reader.line++;
    }
    return Settings.of(reader.read.values());
  }

  /**
   * A file whose reader is not known. Only a password is in doubt where the readings differ: no
   * other setting works with quotes or a comment in it.
   */
  static Settings alone(Path file, String saved, Variables earlier) throws ConfigException {
    String text = saved.replaceAll("\r\n?", "\n");
    Settings literal;
    try {
      literal = literally(file, text, Variables.NONE);
    } catch (ConfigException _) {
      return asCompose(file, text, Variables.NONE, earlier, Map.of());
    }
    Settings composed;
    try {
      composed = asCompose(file, text, Variables.NONE, earlier, Map.of());
    } catch (ConfigException e) {
      // Either docker run reads it, or it is damaged. Plain values mean the same in both cases.
      List<Setting> special =
          literal.values().values().stream()
              .filter(setting -> SPECIAL.matcher(setting.text()).find())
              .toList();
      if (special.stream()
          .map(Setting::name)
          .anyMatch(name -> ForeignProgram.isOfLogin(name) && !ForeignProgram.isPassword(name))) {
        throw e;
      }
      return literal.and(Settings.of(special.stream().map(EnvFile::doubted).toList()));
    }
    return withDoubts(composed, literal);
  }

  private static Settings withDoubts(Settings composed, Settings literal) throws ConfigException {
    Map<String, Setting> all = new LinkedHashMap<>(composed.values());
    for (Setting other : literal.values().values()) {
      Setting own = all.get(other.name());
      if (own == null && ForeignProgram.isOfLogin(other.name())) {
        throw other.refused("is inside the quotes of another value (close them before it)");
      }
      if (own != null && !own.text().equals(other.text())) {
        all.put(own.name(), doubted(own));
      }
    }
    return Settings.of(all.values());
  }

  private static Setting doubted(Setting setting) {
    return ForeignProgram.isPassword(setting.name())
        ? new Setting(
            setting.file(), setting.name(), setting.value().with(Value.Doubt.TWO_READINGS))
        : setting;
  }

  private void statements(Variables variables) throws ConfigException {
    Matcher ignored = IGNORED.matcher(text);
    Matcher start = START.matcher(text);
    while (position < text.length()) {
      if (ignored.region(position, text.length()).lookingAt()) {
        advance(ignored.end());
        continue;
      }
      if (!start.region(position, text.length()).lookingAt()) {
        throw malformed();
      }
      advance(start.end());
      if (start.group("assigned") != null) {
        boolean quoted = text.startsWith("\"", position) || text.startsWith("'", position);
        put(start.group("name"), quoted ? quoted(variables) : unquoted(variables));
      } else if (position < text.length()) {
        // Compose overlooks a name without a value if no line break follows.
        inherit(start.group("name"), variables);
      }
    }
  }

  private Value unquoted(Variables variables) throws ConfigException {
    int end = text.indexOf('\n', position);
    String written = text.substring(position, end < 0 ? text.length() : end);
    advance(position + written.length());
    int comment = written.indexOf(" #");
    String value = comment < 0 ? written : written.substring(0, comment);
    return Interpolation.of(
        CharMatcher.whitespace().trimTrailingFrom(value), variables, file, line);
  }

  /**
   * A backslash protects the quote in both kinds. Only double quotes know escapes and variables.
   */
  private Value quoted(Variables variables) throws ConfigException {
    char quote = text.charAt(position);
    int firstLine = line;
    StringBuilder value = new StringBuilder();
    int next = position + 1;
    while (next < text.length() && text.charAt(next) != quote) {
      if (text.charAt(next) == '\\' && next + 1 < text.length()) {
        next++;
        value.append(text.charAt(next) == quote ? "" : "\\");
      }
      value.append(text.charAt(next++));
    }
    if (next == text.length()) {
      throw Refusal.at(file, line, "opens a quote that is never closed");
    }
    advance(next + 1);
    if (quote == '\'') {
      return Value.of(value.toString());
    }
    String unescaped =
        ESCAPE.matcher(value).replaceAll(escape -> Matcher.quoteReplacement(meaning(escape)));
    return Interpolation.of(unescaped, variables, file, firstLine);
  }

  private static String meaning(MatchResult escape) {
    char letter = escape.group().charAt(1);
    if (letter == '0') {
      String digits = escape.group().substring(2);
      return BYTE.matcher(digits).matches()
          ? Character.toString(Integer.parseInt(digits, 8))
          : "\\" + digits;
    }
    int index = "abfnrtv\"\\".indexOf(letter);
    return index < 0 ? "$$" : String.valueOf("\007\b\f\n\r\t\013\"\\".charAt(index));
  }

  private void inherit(String name, Variables variables) throws ConfigException {
    put(name, variables.or(Variables.of(read)).get(name).orElseGet(() -> Value.fromShell(name)));
  }

  private void put(String name, Value value) throws ConfigException {
    read.put(name, new Setting(file, name, value));
    if (read.size() > VARIABLES_MAX) {
      throw Refusal.of(
          file, "", "has more than " + VARIABLES_MAX + " variables (expected: a file like .env)");
    }
  }

  private void advance(int end) {
    line += CharMatcher.is('\n').countIn(text.subSequence(position, end));
    position = end;
  }

  private ConfigException malformed() {
    return Refusal.at(file, line, "is not NAME=VALUE");
  }
}
