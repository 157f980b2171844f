package io.understudy.node.core.cell;

/** What moves a cell from one phase to another; {@link PhaseTable} says where to. */
public enum Signal {
  /** First in the election, and nothing prevents leading. */
  ELECTED,
  /** The claim is written. */
  CLAIMED,
  /** Another node claimed first, or the election was lost before anything guarded happened. */
  CLAIM_LOST,
  /** The former holder is known to have stopped, and custody is ours. */
  CUSTODY_TAKEN,
  /** The login page reported success, or the session is to be opened again without credentials. */
  SESSION_EXPECTED,
  /** The gateway's own status says that the brokerage session is established. */
  SESSION_ESTABLISHED,
  /** The brokerage session is gone, and a login is needed. */
  SESSION_LOST,
  /** The brokerage session is lost or taken, and can be opened again on the same single sign-on. */
  SESSION_REOPENING,
  /** Positions agree, or every discrepancy was accepted. */
  RECONCILED,
  /** Positions are to be compared (again). */
  RECONCILE_WANTED,
  /** An operator must act first. */
  OPERATOR_NEEDED,
  /** The operator has acted, or the lock that an operator could have ended is over. */
  OPERATOR_ACTED,
  /** Give up cleanly. */
  CEDE_ORDERED,
  /** Logged out, confirmed, custody cleared. */
  CEDED,
  /** The right to lead ends, has ended, or was claimed by another node with a higher epoch. */
  LEASE_ENDING,
  /** The gateway is confirmed to be harmless. */
  FENCED,
  /** A gateway is logged in although this node does not lead. */
  STRAY_SESSION
}
