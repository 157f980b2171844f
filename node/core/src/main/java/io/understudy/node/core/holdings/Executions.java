package io.understudy.node.core.holdings;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.errorprone.annotations.Immutable;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The executions that the broker listed.
 *
 * @param all oldest first; a corrected execution appears once, as corrected
 * @param completeSince no execution of an API order from this moment on is missing; empty if any
 *     may be
 * @param unlisted the accounts for which that does not hold, because the broker has answered with
 *     the executions of another one
 * @param delay from the call that returned them until the broker was asked for this list
 */
@Immutable
public record Executions(
    ImmutableList<Execution> all,
    Optional<Instant> completeSince,
    ImmutableSet<String> unlisted,
    Duration delay) {
  public static final Executions UNKNOWN = new Executions(ImmutableList.of(), Optional.empty());

  public Executions(ImmutableList<Execution> all, Optional<Instant> completeSince) {
    this(all, completeSince, ImmutableSet.of(), Duration.ZERO);
  }

  public Executions requestedAfter(Duration wait) {
    return new Executions(all, completeSince, unlisted, wait);
  }

  public Executions without(Set<String> accounts) {
    return new Executions(all, completeSince, ImmutableSet.copyOf(accounts), delay);
  }

  /**
   * Sorts them, and keeps the last version of each. The id of a correction differs from that of the
   * original only in the digits after the last full stop.
   */
  public static Executions of(List<Execution> reported, Optional<Instant> completeSince) {
    Map<String, Execution> latest = new TreeMap<>();
    for (Execution execution : reported) {
      latest.merge(
          original(execution.id()) + " " + execution.account(),
          execution,
          BinaryOperator.maxBy(Comparator.comparing(Execution::id)));
    }
    return new Executions(
        ImmutableList.sortedCopyOf(Comparator.comparing(Execution::time), latest.values()),
        completeSince);
  }

  private static String original(String id) {
    return id.replaceFirst("\\.\\d+$", "");
  }

  /** The place in the list of the execution with this id, or of its correction. */
  public OptionalInt place(String id) {
    String wanted = original(id);
    return IntStream.range(0, all.size())
        .filter(i -> all.get(i).id().startsWith(wanted))
        .filter(i -> original(all.get(i).id()).equals(wanted))
        .max();
  }

  /** This list, and what a later one adds up to that moment. */
  public Executions completedBy(Executions later, Instant until) {
    return of(
            Stream.concat(
                    all.stream(), later.all.stream().filter(one -> !one.time().isAfter(until)))
                .toList(),
            completeSince.or(later::completeSince))
        .without(Sets.union(unlisted, later.unlisted));
  }

  /** Whether no execution of that account is missing at or after that moment. */
  public boolean covers(String account, Instant since) {
    return !unlisted.contains(account)
        && completeSince.filter(start -> !start.isAfter(since)).isPresent();
  }
}
