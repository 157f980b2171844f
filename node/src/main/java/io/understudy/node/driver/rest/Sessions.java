package io.understudy.node.driver.rest;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Numbers the brokerage sessions of one gateway on this node. IBKR forgets what was chosen in a
 * session when the next one begins. Any thread.
 */
public final class Sessions {
  private final AtomicLong number = new AtomicLong();

  /** Grows whenever a session has begun, or may have. */
  public long number() {
    return number.get();
  }

  /** After a login, a reopening or a renewal, and when a session is up that was seen down. */
  public void begin() {
    number.incrementAndGet();
  }
}
