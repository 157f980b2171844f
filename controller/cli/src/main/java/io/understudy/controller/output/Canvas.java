package io.understudy.controller.output;

import io.understudy.controller.text.Words;
import java.io.PrintStream;
import java.time.ZoneId;
import java.util.Optional;

/**
 * Shows text on a screen or in a pipe. All text passes through here, and none of it can control the
 * screen, whatever its origin.
 *
 * @param colour whether escape sequences may be written
 * @param columns the width to keep to, where there is one
 * @param zone for the display of times
 */
public record Canvas(PrintStream stream, boolean colour, Optional<Integer> columns, ZoneId zone) {
  /** The least, however narrow the screen is. */
  private static final int ROOM_MIN = 20;

  String paint(Style style, String text) {
    return style.marked(text);
  }

  /** One line; line breaks in it are made visible. */
  public void println(String line) {
    StringBuilder shown = new StringBuilder();
    Style style = Style.PLAIN;
    int from = 0;
    for (int at = 0; at < line.length(); at++) {
      Optional<Style> mark = Style.of(line.charAt(at));
      if (mark.isPresent()) {
        style = mark.get();
        shown.append(Words.visible(line.substring(from, at)));
        shown.append(colour ? style.sequence() : "");
        from = at + 1;
      }
    }
    shown.append(Words.visible(line.substring(from)));
    shown.append(colour && style != Style.PLAIN ? Style.PLAIN.sequence() : "");
    stream.println(shown);
  }

  /** A text of our own that has several lines. */
  public void text(String lines) {
    lines.lines().forEach(this::println);
  }

  /** A labelled text that continues below itself if the screen is too narrow. */
  void println(String label, String text) {
    int margin = Words.width(label);
    int room = columns.map(width -> Math.max(ROOM_MIN, width - margin)).orElse(Integer.MAX_VALUE);
    String start = label;
    for (String part : Words.broken(text, room)) {
      String line = start + part;
      println(line.stripTrailing());
      start = " ".repeat(margin) + openStyle(line);
    }
  }

  /** The mark of the style that is still on at the end of the line. */
  private static String openStyle(String line) {
    for (int at = line.length() - 1; at >= 0; at--) {
      Optional<Style> mark = Style.of(line.charAt(at));
      if (mark.isPresent()) {
        return mark.get() == Style.PLAIN ? "" : mark.get().mark();
      }
    }
    return "";
  }
}
