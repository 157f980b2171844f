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
    ClosedNames closed) {
  public static final Learned NOTHING =
      new Learned(ImmutableList.of(), ImmutableMap.of(), ClosedNames.NONE);

  /** With what a comparison has left. Its doubts end with the epoch. */
  public Learned after(ImmutableList<Allowance> left) {
    return new Learned(
        left.stream().filter(one -> one.doubt().isEmpty()).collect(toImmutableList()),
        lastDays,
        closed.keptFor(left));
  }

  public Learned with(Expiries expiries) {
    return new Learned(allowances, expiries.toRemember(), closed);
  }

  public Learned with(ClosedNames more) {
    return new Learned(allowances, lastDays, closed.and(more));
  }

  /** Its allowances, and the doubts of this epoch. Stops of this epoch replace its own. */
  public ImmutableList<Allowance> besides(ImmutableList<Allowance> ofEpoch) {
    boolean inherits = ofEpoch.stream().allMatch(one -> one.stop().isEmpty());
    return Stream.concat(
            allowances.stream().filter(one -> inherits || one.allows()),
            ofEpoch.stream().filter(one -> !one.allows()))
        .collect(toImmutableList());
  }
}
