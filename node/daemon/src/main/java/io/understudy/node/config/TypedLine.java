package io.understudy.node.config;

import io.understudy.settings.Format;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;

/**
 * What a login types: the one line of a secret file. A text that no user can have chosen or typed
 * is refused, because IBKR allows only few failed logins. The sentences lack their subject, the
 * file, and never repeat a visible character of it.
 */
final class TypedLine {
  private static final int REPLACEMENT = 0xFFFD;

  private TypedLine() {}

  /** The line as it stands, with its blanks. */
  static String secret(String text) throws Format.Rejected {
    checkOneLine(text);
    checkVisible(text);
    return text;
  }

  /**
   * The name as IBKR wants it: in lower case, without the blanks and invisible characters around
   * it.
   */
  static String username(String text) throws Format.Rejected {
    checkOneLine(text);
    int begin = 0;
    int end = text.length();
    while (begin < end && isNothing(text.codePointAt(begin))) {
      begin += Character.charCount(text.codePointAt(begin));
    }
    while (end > begin && isNothing(text.codePointBefore(end))) {
      end -= Character.charCount(text.codePointBefore(end));
    }
    String name = text.substring(begin, end);
    if (name.isEmpty()) {
      throw new Format.Rejected("holds only invisible characters (expected: a user name)");
    }
    checkVisible(name);
    if (first(name, TypedLine::isBlank).isPresent()) {
      throw new Format.Rejected("contains a space (expected: only the user name)");
    }
    return name.toLowerCase(Locale.ROOT);
  }

  /** Reports a possible mistake in a usable line. */
  static Optional<String> remark(String line) {
    return isBlank(line.codePointAt(0)) || isBlank(line.codePointBefore(line.length()))
        ? Optional.of("begins or ends with a space, which is typed too")
        : Optional.empty();
  }

  private static void checkOneLine(String text) throws Format.Rejected {
    long lines = text.lines().count();
    if (lines > 1) {
      throw new Format.Rejected("has " + lines + " lines (expected: one, with nothing else)");
    }
  }

  private static void checkVisible(String text) throws Format.Rejected {
    OptionalInt found = first(text, TypedLine::isInvisible);
    if (found.isPresent()) {
      throw new Format.Rejected(
          "holds the invisible character U+%04X (type the text again instead of copying it)"
              .formatted(found.getAsInt()));
    }
    if (first(text, character -> character == REPLACEMENT).isPresent()) {
      throw new Format.Rejected(
          "holds U+FFFD, which stands for a character that was lost (type the text again and save"
              + " it as UTF-8)");
    }
  }

  private static OptionalInt first(String text, IntPredicate wanted) {
    return text.codePoints().filter(wanted).findFirst();
  }

  private static boolean isNothing(int character) {
    return isBlank(character) || isInvisible(character);
  }

  private static boolean isBlank(int character) {
    return Character.isSpaceChar(character);
  }

  private static boolean isInvisible(int character) {
    return switch (Character.getType(character)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          true;
      default -> false;
    };
  }
}
