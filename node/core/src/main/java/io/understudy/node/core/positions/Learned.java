package io.understudy.node.core.positions;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.Immutable;
import java.util.stream.Stream;

/**
 * What a leader's comparisons hand on to the next leader.
 *
 * @param accepted the differences that operators have accepted
 * @param lastDays as {@link Expiries} remembers them
 */
@Immutable
public record Learned(ImmutableList<Allowance> accepted, ImmutableMap<String, String> lastDays) {
  public static final Learned NOTHING = new Learned(ImmutableList.of(), ImmutableMap.of());

  /** With the acceptances that a comparison has left. */
  public Learned after(ImmutableList<Allowance> allowances) {
    return new Learned(
        allowances.stream().filter(Allowance::accepted).collect(toImmutableList()), lastDays);
  }

  public Learned with(Expiries expiries) {
    return new Learned(accepted, expiries.toRemember());
  }

  /** The allowances of this epoch, and the acceptances of earlier ones. */
  public ImmutableList<Allowance> besides(ImmutableList<Allowance> allowances) {
    return Stream.concat(allowances.stream(), accepted.stream())
        .distinct()
        .collect(toImmutableList());
  }
}
