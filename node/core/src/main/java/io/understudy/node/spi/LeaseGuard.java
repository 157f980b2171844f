package io.understudy.node.spi;

import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import java.time.Duration;

/**
 * The last check before something guarded happens at an edge. Backed by the lease clock itself (not
 * by a flag that must be cleared), so the answer is right even on the first instruction after the
 * process was frozen. Any thread; never blocks; nanoseconds.
 */
@FunctionalInterface
public interface LeaseGuard {
  /**
   * Whether this node may act for the gateway under the epoch at this instant: lease running, epoch
   * still ours.
   */
  boolean permits(GatewayId gateway, Epoch epoch);

  /**
   * Whether the node has given that epoch up, so that a missing permission is expected. For
   * messages only, never for decisions.
   */
  default boolean givenUp(GatewayId gateway, Epoch epoch) {
    return false;
  }

  /**
   * How long the lease for the gateway still runs, whatever its cell may do; zero without one. For
   * parts outside this process that must stop by themselves when it dies.
   */
  default Duration left(GatewayId gateway) {
    return Duration.ZERO;
  }

  /**
   * Registers a listener that is called whenever a permission may have ended, or will end, before
   * the time that {@link #left} has named. A guard that names such times must implement this. The
   * listener must not block.
   */
  default void onWithdrawal(Runnable listener) {}

  /**
   * Whether this is the only node of its cluster, and no other one can claim the gateway. Orders
   * must then pass even while coordination takes no write.
   */
  default boolean alone(GatewayId gateway) {
    return false;
  }

  /** Whether trading programs may only read at this instant, because positions differ. */
  default boolean refusesOrders(GatewayId gateway) {
    return false;
  }
}
