package io.understudy.node.driver.rest;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Limits how many requests of trading programs wait or are under way. Each holds one of the relay's
 * connections, and an order or a cancellation must always find one that is free. Any thread.
 */
public final class WaitingRequests {
  /** So many are under way at once without any flood. */
  private static final int ALWAYS = 8;

  private static final Duration SOON = Duration.ofSeconds(1);
  private static final Duration PAGE_WAIT_MAX = Duration.ofSeconds(5);

  private final int readsOfPageMax;
  private final int readsMax;
  private final int readsAndOrdersMax;

  /** By the name of their page. */
  private final Multiset<String> reads = HashMultiset.create();

  private int orders;

  /**
   * @param connections how many the relay takes
   */
  public WaitingRequests(int connections) {
    this.readsOfPageMax = Math.max(ALWAYS, connections / 2);
    this.readsMax = Math.max(ALWAYS, connections * 5 / 8);
    this.readsAndOrdersMax = Math.max(2 * ALWAYS, connections * 3 / 4);
  }

  /**
   * Serves a request if there is room for it.
   *
   * @param path in its normal form
   * @param refuse gets the time after which there may be room
   */
  public <T> T serve(String method, String path, Supplier<T> serve, Function<Duration, T> refuse) {
    IbkrPage page = IbkrPage.of(path);
    RequestKind kind = RequestKind.of(method, page);
    if (kind == RequestKind.CANCELLATION || kind == RequestKind.REPLY) {
      return serve.get();
    }
    if (!enter(kind, page)) {
      boolean isSlow =
          page.limit()
              .filter(limit -> limit.count() == 1 && limit.period().compareTo(SOON) > 0)
              .isPresent();
      return refuse.apply(isSlow ? PAGE_WAIT_MAX : SOON);
    }
    try {
      return serve.get();
    } finally {
      leave(kind, page);
    }
  }

  private synchronized boolean enter(RequestKind kind, IbkrPage page) {
    if (reads.size() + orders >= readsAndOrdersMax) {
      return false;
    }
    if (kind.isTrading()) {
      orders++;
      return true;
    }
    return reads.size() < readsMax
        && reads.count(page.name()) < readsOfPageMax
        && reads.add(page.name());
  }

  private synchronized void leave(RequestKind kind, IbkrPage page) {
    if (kind.isTrading()) {
      orders--;
    } else {
      reads.remove(page.name());
    }
  }
}
