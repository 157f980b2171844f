package io.understudy.bundle.render;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Writes YAML in which every text stays the text that it was. */
final class YamlText {
  /** Words, paths, numbers and durations that every reader of YAML takes as they are written. */
  private static final Pattern PLAIN =
      Pattern.compile(
          "(?!(?:null|yes|no|on|off|y|n)$)[a-z/][a-z0-9/._-]*|(?:0|[1-9][0-9]*)(?:\\.[0-9]+|ms|s|m|h)?");

  private YamlText() {}

  /** A document from maps, lists and texts. */
  static String of(Map<?, ?> tree) {
    StringBuilder text = new StringBuilder();
    tree.forEach((key, value) ->
        text.append(inline(key))
            .append(
                value instanceof Map<?, ?> below && !below.isEmpty()
                    ? ":\n" + of(below).indent(2)
                    : ": " + inline(value) + "\n"));
    return text.toString();
  }

  private static String inline(Object value) {
    return switch (value) {
      case List<?> list -> list.stream().map(YamlText::inline).collect(joining(", ", "[", "]"));
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(entry -> inline(entry.getKey()) + ": " + inline(entry.getValue()))
              .collect(joining(", ", "{", "}"));
      default ->
          PLAIN.matcher(value.toString()).matches() ? value.toString() : quoted(value.toString());
    };
  }

  /** In double quotes, with characters that are not printable escaped, so any text is possible. */
  static String quoted(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    text.codePoints()
        .forEach(character -> {
          if (character == '"' || character == '\\') {
            quoted.append('\\').appendCodePoint(character);
          } else if (isPrintable(character)) {
            quoted.appendCodePoint(character);
          } else {
            quoted.append("\\U%08X".formatted(character));
          }
        });
    return quoted.append('"').toString();
  }

  /** Stricter than YAML: nothing that ends a line or is invisible. */
  private static boolean isPrintable(int character) {
    return switch (Character.getType(character)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE,
          Character.UNASSIGNED ->
          false;
      default -> true;
    };
  }
}
