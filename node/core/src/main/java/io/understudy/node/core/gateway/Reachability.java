package io.understudy.node.core.gateway;

/** What a probe without credentials says of IBKR. It may be wrong, so it only delays a login. */
public enum Reachability {
  /** There was no probe, or it showed nothing. */
  UNKNOWN,
  UP,
  /** IBKR was reached, and is out of order. Another node would find the same. */
  OUTAGE,
  /** No answer: the fault may lie with IBKR, or with this node's route to it. */
  UNREACHABLE;

  public boolean failed() {
    return this == OUTAGE || this == UNREACHABLE;
  }
}
