package io.understudy.node.core.interruptions;

import com.google.errorprone.annotations.Immutable;
import java.time.Instant;
import java.util.Optional;

/**
 * A time in which one node has seen a gateway in one state.
 *
 * @param cause empty while orders passed
 */
@Immutable
public record Stretch(Instant from, Instant to, Optional<Cause> cause, String sentence) {
  public Stretch until(Instant end) {
    return new Stretch(from, end, cause, sentence);
  }
}
