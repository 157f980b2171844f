package io.understudy.bundle.doctor.machine;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import java.util.List;
import java.util.Optional;

/**
 * A route as {@code ip -o route} prints it.
 *
 * @param local whether the target is an address of this host
 * @param target a network, an address, {@code default}, or the type of a route that leads to no
 *     network, such as {@code blackhole}
 * @param device empty when it has none
 */
@Immutable
public record RouteFacts(boolean local, String target, String device, String table) {
  public static final String MAIN = "main";

  /** Lists the routes of all tables. Each address of the host has one too. */
  public static final ImmutableList<String> ALL =
      ImmutableList.of("ip", "-4", "-o", "route", "show", "table", "all");

  private static final Splitter WORDS = Splitter.on(CharMatcher.whitespace()).omitEmptyStrings();

  public static ImmutableList<RouteFacts> parse(String output) {
    return output
        .lines()
        .map(WORDS::splitToList)
        .filter(words -> words.size() > 1)
        .map(RouteFacts::of)
        .collect(ImmutableList.toImmutableList());
  }

  private static RouteFacts of(List<String> words) {
    boolean local = words.getFirst().equals("local");
    return new RouteFacts(
        local,
        words.get(local ? 1 : 0),
        after(words, "dev").orElse(""),
        after(words, "table").orElse(MAIN));
  }

  private static Optional<String> after(List<String> words, String word) {
    int at = words.indexOf(word);
    return at < 0 || at + 1 == words.size() ? Optional.empty() : Optional.of(words.get(at + 1));
  }
}
