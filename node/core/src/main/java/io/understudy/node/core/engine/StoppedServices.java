package io.understudy.node.core.engine;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Epoch;
import java.time.Instant;
import java.util.Optional;

/**
 * The services and units of an engine that their owner has stopped.
 *
 * @param at the last of these stops, to the second, by the clock of the node that saw it
 */
@Immutable
public record StoppedServices(Instant at, ImmutableList<String> names) {
  /** What an agent knows since its last start, which was under that epoch. It may name none. */
  @Immutable
  public record Report(Epoch epoch, StoppedServices stopped) {}

  public Optional<StoppedServices> ifAny() {
    return names.isEmpty() ? Optional.empty() : Optional.of(this);
  }
}
