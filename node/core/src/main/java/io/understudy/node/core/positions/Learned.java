package io.understudy.node.core.positions;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.Immutable;
import java.util.stream.Stream;

/**
 * What a leader's comparisons hand on to the next leader.
 *
 * @param allowances the differences that operators have accepted, or fills have explained, and
 *     those that have stopped orders
 * @param lastDays as {@link Expiries} remembers them
 */
@Immutable
public record Learned(
    ImmutableList<Allowance> allowances,
    ImmutableMap<String, String> lastDays,
    ClosedNames closed,
    InterimExplanations interim) {
  public static final Learned NOTHING =
      new Learned(
          ImmutableList.of(), ImmutableMap.of(), ClosedNames.NONE, InterimExplanations.NONE);

  /** With what a comparison has left. Its doubts and its trust end with the epoch. */
  public Learned after(ImmutableList<Allowance> left) {
    return keeping(
        left.stream()
            .filter(one -> one.trust().isEmpty())
            .filter(one -> one.doubt().isEmpty())
            .collect(toImmutableList()),
        interim);
  }

  /** Without copies of a comparison's explanations, which would outlive their correction. */
  public Learned with(InterimExplanations next) {
    ImmutableList<Allowance> own =
        next.all().stream().filter(one -> !allowances.contains(one)).collect(toImmutableList());
    return keeping(allowances, InterimExplanations.of(next.books(), own));
  }

  public Learned with(Expiries expiries) {
    return new Learned(allowances, expiries.toRemember(), closed, interim);
  }

  public Learned with(ClosedNames more) {
    return new Learned(allowances, lastDays, closed.and(more), interim);
  }

  private Learned keeping(ImmutableList<Allowance> kept, InterimExplanations next) {
    ImmutableList<Allowance> both =
        ImmutableList.<Allowance>builder().addAll(kept).addAll(next.all()).build();
    return new Learned(kept, lastDays, closed.keptFor(both), next);
  }

  /**
   * Its allowances, and the doubts and the trust of this epoch. Stops of this epoch replace its
   * own.
   */
  public ImmutableList<Allowance> besides(ImmutableList<Allowance> ofEpoch) {
    boolean inherits = ofEpoch.stream().allMatch(one -> one.stop().isEmpty());
    return Stream.concat(
            allowances.stream().filter(one -> inherits || one.allows()),
            ofEpoch.stream().filter(one -> !one.allows()))
        .collect(toImmutableList());
  }
}
