package io.understudy.bundle.authority;

/** A request for a rotation. */
public enum Signal {
  /** Begin it, or take the next stage. */
  ADVANCE,
  /** Undo the last stage. */
  ABORT,
  /** Revoke everything that was issued. */
  REVOKE
}
