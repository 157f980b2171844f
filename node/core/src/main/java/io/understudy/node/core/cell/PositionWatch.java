package io.understudy.node.core.cell;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.positions.Allowance;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.Doubt;
import io.understudy.node.core.positions.Stop;
import io.understudy.node.core.positions.Trust;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * What a cell remembers of its comparisons in this epoch, for {@code RecheckRules}.
 *
 * @param last the one that began last
 * @param endedAt when the last one ended
 * @param round how many in a row have failed or found a difference
 * @param suspects what the last one found
 */
@Immutable
@RecordBuilder
public record PositionWatch(
    Begun last,
    Absence absence,
    MonotonicTime endedAt,
    int round,
    ImmutableList<Discrepancy> suspects,
    ImmutableList<Allowance> allowances)
    implements PositionWatchBuilder.With {
  static final PositionWatch NONE =
      new PositionWatch(
          new Begun(Optional.empty(), false, 0, new MonotonicTime(0)),
          Absence.NONE,
          new MonotonicTime(0),
          0,
          ImmutableList.of(),
          ImmutableList.of());

  /**
   * How a comparison began.
   *
   * @param recheck its effect, if it is in flight and no phase or operator waits for it
   * @param books their digest at that time
   */
  @Immutable
  public record Begun(Optional<EffectId> recheck, boolean strict, long books, MonotonicTime at) {}

  /** How long the last one took, once it has ended. */
  public Duration took() {
    return endedAt.since(last.at());
  }

  public boolean doubts(Predicate<Doubt> which) {
    return allowances.stream().flatMap(one -> one.doubt().stream()).anyMatch(which);
  }

  public boolean trusts(Predicate<Trust> which) {
    return allowances.stream().flatMap(one -> one.trust().stream()).anyMatch(which);
  }

  /** Whether the last one found that the engine has not booked what passed on trust. */
  public boolean overdue() {
    return allowances.stream().flatMap(one -> one.stop().stream()).anyMatch(Stop::overdue);
  }

  public PositionWatch withTrust(UnaryOperator<Trust> change) {
    return withAllowances(
        allowances.stream()
            .map(one -> one.trust().map(change).map(one::with).orElse(one))
            .collect(toImmutableList()));
  }

  public PositionWatch away(MonotonicTime probe) {
    return with().absence(absence.seenAt(probe)).round(0).build();
  }

  public PositionWatch back() {
    return withAbsence(absence.over());
  }

  public PositionWatch begun(Begun next, boolean established) {
    Absence now = established ? absence.comparing() : absence;
    return with().last(next).absence(now).build();
  }

  public PositionWatch ended(Observation.PositionsCompared end, MonotonicTime now) {
    boolean clean = end.report().filter(report -> report.clean()).isPresent();
    return new PositionWatch(
        new Begun(Optional.empty(), last.strict(), last.books(), last.at()),
        absence,
        now,
        clean ? 0 : round + 1,
        end.report().map(report -> report.discrepancies()).orElse(suspects),
        end.report().isPresent() ? end.allowances() : withTrust(Trust::tried).allowances());
  }

  /** The comparison that has just ended had a clear result. */
  public PositionWatch concluded() {
    return withAbsence(absence.concluded());
  }

  /** The gate shuts: the pauses begin short again. */
  public PositionWatch shut() {
    return withRound(1);
  }
}
