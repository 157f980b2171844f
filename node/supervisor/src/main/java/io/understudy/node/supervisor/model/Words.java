package io.understudy.node.supervisor.model;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The words and lines of what programs print. */
public final class Words {
  private static final Pattern WORD = Pattern.compile("\\S+");
  private static final int LAST_LINE_MAX = 300;

  private Words() {}

  public static List<String> of(String text) {
    return text.isEmpty()
        ? List.of()
        : WORD.matcher(text).results().map(MatchResult::group).toList();
  }

  public static String lastLine(String text) {
    String line = text.lines().filter(not(String::isBlank)).reduce("", (_, last) -> last);
    return line.substring(Math.max(0, line.length() - LAST_LINE_MAX));
  }

  public static String sorted(Stream<String> words) {
    return words.distinct().sorted().collect(joining(" "));
  }
}
