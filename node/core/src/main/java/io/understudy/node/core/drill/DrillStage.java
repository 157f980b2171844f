package io.understudy.node.core.drill;

/** The stages of a drill. */
public enum DrillStage {
  /** Recorded; the fault was not injected yet. */
  ACCEPTED,
  /** The fault is about to be injected, or was. */
  FAULT,
  /** A node serves again. */
  RECOVERED,
  /** On the way back to the node that led before. */
  FALLING_BACK,
  /** An operator has aborted it; the gateway is still to be handed back. */
  ABORTING,
  PASSED,
  FAILED,
  ABORTED;

  public boolean ended() {
    return switch (this) {
      case ACCEPTED, FAULT, RECOVERED, FALLING_BACK, ABORTING -> false;
      case PASSED, FAILED, ABORTED -> true;
    };
  }
}
