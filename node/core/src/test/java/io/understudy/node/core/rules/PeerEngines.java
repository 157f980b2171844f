package io.understudy.node.core.rules;

import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineRecord.Condition;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.EngineStatus.Activity;
import io.understudy.node.core.engine.EngineStatus.Health;
import java.util.Optional;

/** What another node publishes about its engine. */
final class PeerEngines {
  static final EngineRecord IDLE =
      of(Condition.IDLE, new EngineStatus(Activity.STOPPED, Health.UNKNOWN, ""), false);
  static final EngineRecord RUNNING =
      of(Condition.RUNNING, new EngineStatus(Activity.RUNNING, Health.UNCHECKED, ""), false);

  /** On a standby that has handed over because its engine kept failing. */
  static final EngineRecord FAILED_THERE = of(Condition.IDLE, EngineStatus.UNSEEN, true);

  private PeerEngines() {}

  private static EngineRecord of(Condition condition, EngineStatus status, boolean failed) {
    return new EngineRecord(
        condition, "", status, Optional.empty(), 0, Optional.empty(), Optional.empty(), failed);
  }
}
