package io.understudy.controller.output;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * Colour and weight of words, or none at all. In a text it is a mark, a character that Unicode
 * reserves for internal use; {@link Canvas} turns it into an escape sequence.
 */
public enum Style {
  PLAIN('\ufdd0', "0"),
  BOLD('\ufdd1', "1"),
  DIM('\ufdd2', "2"),
  GOOD('\ufdd3', "32"),
  BUSY('\ufdd4', "33"),
  BAD('\ufdd5', "1;31");

  private static final Style[] STYLES = values();

  private final char mark;
  private final String code;

  Style(char mark, String code) {
    this.mark = mark;
    this.code = code;
  }

  /** The text between marks. */
  String marked(String text) {
    return text.isEmpty() || this == PLAIN ? text : mark() + text + PLAIN.mark();
  }

  /** Begins this style. */
  String mark() {
    return String.valueOf(mark);
  }

  /** Which style begins here, if the character is a mark. */
  static Optional<Style> of(char character) {
    if (character >= PLAIN.mark && character <= BAD.mark) {
      return Arrays.stream(STYLES).filter(style -> style.mark == character).findFirst();
    }
    return Optional.empty();
  }

  /** The escape sequence for a screen. */
  String sequence() {
    return "\u001b[" + code + "m";
  }

  /** Whether colours are wanted: on a screen, unless {@code NO_COLOR} is set or it is dumb. */
  public static boolean wanted(boolean screen, Map<String, String> environment) {
    return screen && environment.getOrDefault("NO_COLOR", "").isEmpty() && movable(environment);
  }

  /** Whether the screen can redraw a line. */
  public static boolean movable(Map<String, String> environment) {
    return !environment.getOrDefault("TERM", "").equals("dumb");
  }
}
