package io.understudy.node.copier;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What {@code engine.state-except} leaves out of the state's folders. A folder that matches still
 * moves, without its contents, because the engine may expect it.
 */
final class Exclusions {
  static final Exclusions NONE = new Exclusions(List.of(), List.of());

  /** Only the owner knows what a file is: the busiest one is often the journal of a database. */
  static final String ADVICE = "name it in engine.state-except if it is market data or a text log";

  private static final Pattern PART = Pattern.compile("\\*\\*/|\\*+|\\?|[^*?]+");

  final List<String> patterns;
  private final List<String> prefixes;
  private final Pattern any;

  Exclusions(List<String> folders, List<String> patterns) {
    this.patterns = patterns;
    prefixes = patterns.isEmpty() ? List.of() : folders.stream().map(each -> each + "/").toList();
    any =
        Pattern.compile(
            patterns.stream().map(Exclusions::regex).collect(Collectors.joining("|")),
            Pattern.DOTALL);
  }

  private static String regex(String pattern) {
    return PART.matcher(
            pattern.startsWith("/") ? pattern : "/**/" + pattern.replaceAll("\\*+", "*"))
        .replaceAll(part ->
            switch (part.group()) {
              case "**/" -> "(.*/)?";
              case "*" -> "[^/]*";
              case "?" -> "[^/]";
              case String stars when stars.startsWith("*") -> ".*";
              case String text -> Matcher.quoteReplacement(Pattern.quote(text));
            });
  }

  boolean hides(String path, boolean folder) {
    return matches(folder ? Entry.parent(path) : path);
  }

  /** Whether it matches, or a folder above it does. The state's own folders never match. */
  boolean matches(String path) {
    for (String prefix : prefixes) {
      for (String part = path; part.startsWith(prefix); part = Entry.parent(part)) {
        if (any.matcher(part).matches()) {
          return true;
        }
      }
    }
    return false;
  }
}
