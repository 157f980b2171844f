package io.understudy.node.supervisor.core;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/**
 * Why Docker may still start a container after its run has ended.
 *
 * @param isUnsure a start was cut short, which Docker may complete
 * @param isUnconfirmed Docker has not yet shown that nothing runs, and nothing has a restart policy
 * @param since when that began to matter
 */
@RecordBuilder
record Doubt(boolean isUnsure, boolean isUnconfirmed, Duration since) implements DoubtBuilder.With {
  static final Doubt NONE = new Doubt(false, false, Duration.ZERO);

  boolean exists() {
    return isUnsure || isUnconfirmed;
  }
}
