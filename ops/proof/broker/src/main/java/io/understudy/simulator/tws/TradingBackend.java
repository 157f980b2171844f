package io.understudy.simulator.tws;

import java.io.IOException;

/** The gateway's own connection to IBKR, as far as API clients need it. */
public interface TradingBackend {
  /**
   * Reads the current state.
   *
   * @param use the client's request that needs it; empty where the gateway asks on its own
   */
  Book read(String use) throws IOException;

  /** The state that the list of that name shows, which may be older than the present one. */
  default Book listed(String list, Book present) {
    return present;
  }

  /** Whether the broker's fault of that kind was in force at the last reading. */
  default boolean plays(String fault) {
    return false;
  }

  /**
   * Places an order; returns IBKR's number for it.
   *
   * @throws IOException with IBKR's reason if it is refused
   */
  int place(OrderRequest order) throws IOException;

  /**
   * Changes a working order.
   *
   * @throws IOException with IBKR's reason if it is refused
   */
  void change(int permId, OrderRequest order) throws IOException;

  /** Cancels an order; returns whether it was working. */
  boolean cancel(int permId) throws IOException;
}
