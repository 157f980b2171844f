package io.understudy.node.status;

import io.understudy.v1.HealthLevel;

/** How urgent something is, the most urgent first. */
enum Level {
  /** An operator has to act. */
  CRITICAL,
  /** An operator should check it. */
  WARNING,
  /** Worth knowing. */
  INFO,
  /** All is well. */
  WELL;

  /** The more urgent one. */
  Level or(Level other) {
    return compareTo(other) < 0 ? this : other;
  }

  HealthLevel message() {
    return switch (this) {
      case CRITICAL -> HealthLevel.HEALTH_LEVEL_CRITICAL;
      case WARNING -> HealthLevel.HEALTH_LEVEL_WARNING;
      case INFO -> HealthLevel.HEALTH_LEVEL_INFO;
      case WELL -> HealthLevel.HEALTH_LEVEL_WELL;
    };
  }
}
