package io.understudy.node.loop;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.drill.Drill;
import io.understudy.node.core.holdings.Cancellation;
import io.understudy.node.core.holdings.Holdings;
import io.understudy.node.core.interruptions.InterruptionRecord;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.peers.ServerView;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.desk.RestartDesk;
import io.understudy.node.desk.WindowDesk;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Secret;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * What the API may ask of the loop. Any thread; nothing here waits for the loop except through the
 * futures.
 */
public interface NodeControl {
  NodeStatus status();

  /**
   * The coordination servers as of the last few seconds, for a decision. May ask them, and block.
   */
  default ImmutableList<ServerView> freshServers() {
    return status().servers();
  }

  /**
   * Calls the listener with each new status, on the loop's thread: it must only hand over. Close to
   * end it.
   */
  Subscription subscribe(Consumer<NodeStatus> listener);

  /** Completes with the core's answer; never exceptionally, except when the loop ends. */
  CompletableFuture<CommandAnswer> submit(Command command);

  /** Hands over prohibitions that a peer holds. The status shows when they are obeyed. */
  void hold(ImmutableList<Prohibition> prohibitions);

  /** Hands a one-time code from an operator to the login that waits for it; false if none waits. */
  boolean provideCode(GatewayId gateway, Secret code);

  /**
   * A new leader asks this node to stop. Completes with the highest epoch that this node acted
   * under, when the gateway is harmless and the relay shut; exceptionally with {@link
   * DriverException} when refused (a higher epoch is known here).
   */
  CompletableFuture<Epoch> relinquish(NodeId from, GatewayId gateway, Epoch epoch);

  /**
   * Every discrepancy of this node's last comparison, by account and instrument, of which the
   * status shows the first. Empty while positions are compared again.
   */
  ImmutableList<Discrepancy> discrepancies(GatewayId gateway);

  /**
   * What the gateway's program shows on this node, as PNG, without the contents of fields. Blocks
   * for a few seconds at most.
   *
   * @throws DriverException if there is nothing to see; the message says why
   */
  byte[] picture(GatewayId gateway) throws DriverException;

  /**
   * The windows of the gateway's program on this node.
   *
   * @throws DriverException if it has none
   */
  WindowDesk windows(GatewayId gateway) throws DriverException;

  /**
   * Restarts the gateway's program on this node.
   *
   * @throws DriverException if this node does not have the gateway
   */
  RestartDesk restarts(GatewayId gateway) throws DriverException;

  /**
   * Positions, open orders and executions from the broker. Blocks for a few minutes at most.
   *
   * @throws DriverException if this node does not hold the gateway's session
   */
  Holdings holdings(GatewayId gateway) throws DriverException;

  /**
   * Cancels the open orders at the broker, and records that in the history. Blocks for a few
   * minutes at most.
   *
   * @throws DriverException if nothing was asked of the broker: this node does not hold the
   *     gateway's session, or trading is not halted
   */
  Cancellation cancelOrders(GatewayId gateway, String operator, String reason)
      throws DriverException;

  /** Adds a line to the history. Blocks for a write to coordination. */
  void recordDeployment(GatewayId gateway, String operator, String sentence) throws DriverException;

  /** Newest first. Blocks for a read of coordination. */
  ImmutableList<HistoryEntry> history(GatewayId gateway, int limit) throws DriverException;

  /**
   * The times in which orders could not pass, up to now. Never blocks.
   *
   * @throws DriverException before this node has read them
   */
  InterruptionRecord interruptions(GatewayId gateway) throws DriverException;

  /** The drills before the current or last one, newest first. Blocks for a read of coordination. */
  ImmutableList<Drill> pastDrills(GatewayId gateway, int limit) throws DriverException;

  /** Ends a subscription. */
  interface Subscription extends AutoCloseable {
    @Override
    void close();
  }
}
