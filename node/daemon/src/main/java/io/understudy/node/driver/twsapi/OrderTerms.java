package io.understudy.node.driver.twsapi;

/**
 * What decides whether the gateway answers a request to place or change an order.
 *
 * @param transmits false if the order stays in the gateway, until it or its bracket is transmitted
 * @param parent 0 for none
 */
record OrderTerms(long id, boolean transmits, long parent) {
  /** For a request whose terms cannot be read. It may well reach IBKR. */
  static OrderTerms plain(long id) {
    return new OrderTerms(id, /* transmits= */ true, 0);
  }

  /** Whether that untransmitted order leaves for IBKR with this one. */
  boolean releases(OrderTerms held) {
    return parent != 0 && (held.id == parent || held.parent == parent);
  }
}
