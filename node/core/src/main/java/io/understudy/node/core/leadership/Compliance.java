package io.understudy.node.core.leadership;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;

/**
 * What one cell knows of prohibitions, and what it has done about them.
 *
 * @param known the request ids of the newest prohibitions that are in force
 * @param obeyed those of them that the cell has carried out
 * @param held those that it has not yet seen in coordination
 * @param saved all that it holds are in its state directory
 * @param saveFailure why they could not be saved; empty unless that failed
 */
@Immutable
public record Compliance(
    ImmutableList<String> known,
    ImmutableList<String> obeyed,
    ImmutableList<Prohibition> held,
    boolean saved,
    String saveFailure) {
  /** Nothing is forbidden. */
  public static final Compliance NONE =
      new Compliance(ImmutableList.of(), ImmutableList.of(), ImmutableList.of(), true, "");

  /** Whether the cell will still know this request after a restart. */
  public boolean remembers(String requestId) {
    return known.contains(requestId)
        && (saved || held.stream().noneMatch(one -> one.requestId().equals(requestId)));
  }
}
