package io.understudy.node.core.positions;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import java.time.Instant;
import java.util.Optional;

/**
 * The executions that the broker listed.
 *
 * @param all oldest first; a corrected execution appears once, as corrected
 * @param completeSince no execution from this moment on is missing; empty if any may be
 */
@Immutable
public record Executions(ImmutableList<Execution> all, Optional<Instant> completeSince) {
  public static final Executions UNKNOWN = new Executions(ImmutableList.of(), Optional.empty());

  /** Whether no execution at or after that moment is missing. */
  public boolean covers(Instant since) {
    return completeSince.filter(start -> !start.isAfter(since)).isPresent();
  }
}
