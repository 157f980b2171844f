package io.understudy.node.supervisor.core;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * What the node remembers about gateways that it has not started.
 *
 * @param announced by id, the first scan after Docker has reported that container's start
 * @param hasUnreportedKill it has killed one on a standby, which its daemon is to record
 * @param wasCleared this host has had a stop since its boot, so what runs is no run of its owner's
 * @param endedAt when the node's last container was seen to end
 */
@RecordBuilder
record Guard(
    Map<String, Long> announced,
    boolean hasUnreportedKill,
    boolean wasCleared,
    Optional<Duration> endedAt)
    implements GuardBuilder.With {
  static Guard restore(RunRecord record) {
    return new Guard(Map.of(), false, record.wasCleared(), record.endedAt());
  }
}
