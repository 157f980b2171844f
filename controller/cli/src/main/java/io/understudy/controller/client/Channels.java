package io.understudy.controller.client;

import io.grpc.ManagedChannel;
import java.io.IOException;
import java.util.Optional;

/**
 * Opens connections to nodes. Opening does not wait; an unreachable node is noticed at the first
 * call.
 */
@FunctionalInterface
public interface Channels {
  ManagedChannel open(Endpoint endpoint);

  /**
   * Opens a separate connection to find out why calls fail without a reason. Waits a few seconds at
   * most.
   */
  default Optional<IOException> examine(Endpoint endpoint) {
    return Optional.empty();
  }
}
