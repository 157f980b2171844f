package io.understudy.node.supervisor.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Patterns as {@code .dockerignore} has them. One that matches a folder matches all in it, one that
 * begins with "!" is an exception, and the last one that matches decides. Paths are relative, and
 * do not begin with a dot folder.
 */
public final class PathPatterns {
  private static final Pattern PART = Pattern.compile("\\*\\*/?|\\[\\^?(\\\\.|[^]])+]|\\\\?.");

  /**
   * One line.
   *
   * @param literal what comes before its first wildcard
   */
  private record Line(boolean exception, Pattern path, String literal) {}

  private final List<Line> lines;

  public PathPatterns(List<String> patterns) {
    lines = patterns.stream().map(PathPatterns::parse).toList();
  }

  /** The patterns of such a file, whose text has one character for each byte. */
  public static List<String> inIgnoreFile(String text) {
    return text.replaceFirst("^\\xEF\\xBB\\xBF", "")
        .lines()
        .filter(line -> !line.startsWith("#") && !line.isBlank())
        .map(String::strip)
        .toList();
  }

  private static Line parse(String text) {
    boolean exception = text.startsWith("!");
    String pattern = clean(exception ? text.substring(1).strip() : text);
    String regex =
        PART.matcher(pattern)
            .replaceAll(part ->
                Matcher.quoteReplacement(regexOf(part.group(), part.end() == pattern.length())));
    // Docker takes "**.log" for any path with that end.
    if (pattern.matches("\\*\\*[^/*?\\[\\\\][^*?\\[\\\\]*")) {
      regex = ".*" + Pattern.quote(pattern.substring(2));
    }
    String literal = pattern.replaceFirst("[*?\\[\\\\].*", "");
    try {
      return new Line(exception, Pattern.compile(regex, Pattern.DOTALL), literal);
    } catch (PatternSyntaxException _) {
      // Docker refuses such a build.
      return new Line(exception, Pattern.compile(pattern, Pattern.LITERAL), literal);
    }
  }

  private static String regexOf(String part, boolean last) {
    return switch (part) {
      case "**", "**/" -> last ? ".*" : "(.*/)?";
      case "*" -> "[^/]*";
      case "?" -> "[^/]";
      default -> part.matches("\\[.+") ? part : Pattern.quote(part.substring(part.length() - 1));
    };
  }

  /** Without empty parts and dots. The root itself becomes the empty text. */
  static String clean(String path) {
    List<String> parts = new ArrayList<>();
    for (String part : path.split("/", -1)) {
      if (part.equals("..") && !parts.isEmpty() && !parts.getLast().equals("..")) {
        parts.removeLast();
      } else if (!part.isEmpty() && !part.equals(".")) {
        parts.add(part);
      }
    }
    return String.join("/", parts);
  }

  public boolean matches(String path) {
    for (Line line : lines.reversed()) {
      for (int end = path.length(); end > 0; end = path.lastIndexOf('/', end - 1)) {
        if (line.path.matcher(path).region(0, end).matches()) {
          return !line.exception;
        }
      }
    }
    return false;
  }

  /** Whether a pattern names that very path, with more than wildcards. */
  public boolean names(String path) {
    return lines.stream()
        .anyMatch(line -> !line.literal.isEmpty() && line.path.matcher(path).matches());
  }

  boolean mayMatchBelow(String folder) {
    return lines.stream().anyMatch(line -> !line.exception && reaches(line, folder));
  }

  boolean matchesAllBelow(String folder) {
    return matches(folder)
        && lines.stream().noneMatch(line -> line.exception && reaches(line, folder));
  }

  private static boolean reaches(Line line, String folder) {
    return line.literal.startsWith(folder + "/") || (folder + "/").startsWith(line.literal);
  }
}
