package io.understudy.node.spi;

import com.google.common.collect.ImmutableSet;

/**
 * Keeps IBKR's numbers of orders that have passed a relay of one gateway, for the nodes that serve
 * later. Any thread; every call returns within a timeout.
 */
@FunctionalInterface
public interface RelayedOrderStore {
  /** The oldest are forgotten beyond this. */
  int NUMBERS_MAX = 7_000;

  /** Adds these, which may be none, and returns all that it has, oldest first. */
  ImmutableSet<Long> add(ImmutableSet<Long> numbers) throws DriverException;

  /** Both, within the limit. */
  static ImmutableSet<Long> joined(ImmutableSet<Long> older, ImmutableSet<Long> newer) {
    var all = ImmutableSet.<Long>builder().addAll(older).addAll(newer).build().asList();
    return ImmutableSet.copyOf(all.subList(Math.max(0, all.size() - NUMBERS_MAX), all.size()));
  }
}
