package io.understudy.node.driver.rest;

import com.google.common.collect.ImmutableSet;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What the daemon and the endpoint share about the brokerage sessions of one gateway on this node:
 * when one begins, and which orders it has. Any thread.
 */
public final class Sessions {
  /** Must not block. */
  public interface Watcher {
    /**
     * A session has begun, or may have.
     *
     * @param afterLogin whether another node may have served since the last one
     */
    void began(boolean afterLogin);

    /** The daemon has read a list of orders. */
    void listed(OrderList list);

    /** The daemon has read a list of executions. */
    void listed(ExecutionList list);
  }

  private final AtomicLong number = new AtomicLong();
  private final OrderTally tally = new OrderTally();
  private final RelayedOrders relayed = new RelayedOrders();
  private volatile Optional<Watcher> watcher = Optional.empty();
  private volatile ImmutableSet<String> accounts = ImmutableSet.of();
  private boolean loggingIn = true;

  public void watch(Watcher only) {
    watcher = Optional.of(only);
  }

  /** Grows whenever a session has begun, or may have. */
  public long number() {
    return number.get();
  }

  public OrderTally tally() {
    return tally;
  }

  public RelayedOrders relayed() {
    return relayed;
  }

  /**
   * Empty until the daemon has read the accounts of this login, and found them live or paper as
   * configured.
   */
  public ImmutableSet<String> accounts() {
    return accounts;
  }

  public void accounts(ImmutableSet<String> found) {
    accounts = found;
  }

  /** The next session is the first of a login. */
  public synchronized void beginLogin() {
    loggingIn = true;
  }

  /** After a login, a reopening or a renewal, and when a session is up that was seen down. */
  public synchronized void begin() {
    number.incrementAndGet();
    boolean afterLogin = loggingIn;
    loggingIn = false;
    if (afterLogin) {
      Thread.ofVirtual().name("load-orders").start(relayed::load);
    }
    watcher.ifPresent(each -> each.began(afterLogin));
  }

  void listed(OrderList list) {
    relayed.learn(list.rows());
    watcher.ifPresent(each -> each.listed(list));
  }

  void listed(ExecutionList list) {
    watcher.ifPresent(each -> each.listed(list));
  }
}
