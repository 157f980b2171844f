package io.understudy.node.core.engine;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Epoch;
import java.time.Instant;
import java.util.Comparator;

/**
 * Names one instant of the engine's state, and travels with it.
 *
 * @param epoch under which the engine last ran on these folders
 * @param sequence grows with each copy under that epoch, also across restarts
 * @param begunAt by the clock of the node that took it: all that was written before is in it
 * @param last the engine had ended before it began
 */
@Immutable
public record StateStamp(Epoch epoch, long sequence, Instant begunAt, boolean last) {
  /** By time before sequence: an epoch is used again after coordination has lost its data. */
  public static final Comparator<StateStamp> OLDEST_FIRST =
      Comparator.comparing(StateStamp::epoch)
          .thenComparing(StateStamp::begunAt)
          .thenComparingLong(StateStamp::sequence);
}
