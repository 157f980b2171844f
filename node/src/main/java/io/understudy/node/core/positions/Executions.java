package io.understudy.node.core.positions;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * The executions that the broker listed.
 *
 * @param all oldest first; a corrected execution appears once, as corrected
 * @param completeSince no execution of an API order from this moment on is missing; empty if any
 *     may be
 */
@Immutable
public record Executions(ImmutableList<Execution> all, Optional<Instant> completeSince) {
  public static final Executions UNKNOWN = new Executions(ImmutableList.of(), Optional.empty());

  /**
   * Sorts them, and keeps the last version of each. The id of a correction differs from that of the
   * original only in the digits after the last full stop.
   */
  public static Executions of(List<Execution> reported, Optional<Instant> completeSince) {
    Map<String, Execution> latest = new TreeMap<>();
    for (Execution execution : reported) {
      String original = execution.id().replaceFirst("\\.\\d+$", "");
      latest.merge(
          original + " " + execution.account(),
          execution,
          BinaryOperator.maxBy(Comparator.comparing(Execution::id)));
    }
    return new Executions(
        ImmutableList.sortedCopyOf(Comparator.comparing(Execution::time), latest.values()),
        completeSince);
  }

  /** Whether no execution at or after that moment is missing. */
  public boolean covers(Instant since) {
    return completeSince.filter(start -> !start.isAfter(since)).isPresent();
  }
}
