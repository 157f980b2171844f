package io.understudy.node.core.account;

/** What is counted about {@link OrderIds}. */
public enum OrderIdEvent {
  /** A client was given a higher id than the gateway offered. */
  RAISED,
  /** An order waited for its reservation. */
  WAITED,
  /** A single node passed an order before its reservation was written. */
  UNRESERVED,
  /** A client that has no ids left was given the gateway's id. */
  EXHAUSTED
}
