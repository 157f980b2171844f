package io.understudy.node.page;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Limits wrong tokens: a few a minute from one address, and not many more from all of them. Beyond
 * the limit no token is checked, so that a right guess among many wrong ones is not noticed. Any
 * thread.
 */
final class TokenAttemptLimit {
  static final int PER_ADDRESS_MAX = 5;
  static final int IN_ALL_MAX = 40;
  static final Duration WINDOW = Duration.ofMinutes(1);
  private static final int ADDRESSES_MAX = 256;

  private final LongSupplier nanos;
  private final Map<String, Integer> byAddress = new LinkedHashMap<>();
  private long windowBegan;
  private int inAll;

  TokenAttemptLimit(LongSupplier nanos) {
    this.nanos = nanos;
    this.windowBegan = nanos.getAsLong();
  }

  /** Whether a token from this address may be checked now. */
  synchronized boolean allows(String address) {
    beginWindow();
    return inAll < IN_ALL_MAX && byAddress.getOrDefault(address, 0) < PER_ADDRESS_MAX;
  }

  /** Whether an operator's pass from this address may be checked now. */
  synchronized boolean allowsPass(String address) {
    beginWindow();
    return byAddress.getOrDefault(address, 0) < IN_ALL_MAX;
  }

  synchronized void note(String address) {
    beginWindow();
    inAll++;
    if (byAddress.size() < ADDRESSES_MAX || byAddress.containsKey(address)) {
      byAddress.merge(address, 1, Integer::sum);
    }
  }

  private void beginWindow() {
    if (nanos.getAsLong() - windowBegan >= WINDOW.toNanos()) {
      windowBegan = nanos.getAsLong();
      inAll = 0;
      byAddress.clear();
    }
  }
}
