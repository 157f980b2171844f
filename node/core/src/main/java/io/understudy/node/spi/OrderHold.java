package io.understudy.node.spi;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Keeps an order back until the standbys have the engine's state. Any thread; never blocks. */
@FunctionalInterface
public interface OrderHold {
  OrderHold NONE = Optional::empty;

  /**
   * Empty if an order that has arrived by now may pass at once. Otherwise it may when this
   * completes, if the gate is still open. The caller must not complete it.
   */
  Optional<CompletableFuture<Void>> hold();
}
