package io.understudy.node.core.model;

import com.google.errorprone.annotations.Immutable;

/** Identifies an effect within this run, so that its end finds the decision that asked for it. */
@Immutable
public record EffectId(long number) implements Comparable<EffectId> {
  @Override
  public int compareTo(EffectId other) {
    return Long.compare(number, other.number);
  }
}
