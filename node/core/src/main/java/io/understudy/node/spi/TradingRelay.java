package io.understudy.node.spi;

import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.ports.Route;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The port that trading clients connect to. On a node that serves it leads to the gateway, and on a
 * standby to the relay of the node that serves. Closed (nothing listens, connections reset) until
 * opened under an epoch; while open it asks the {@link LeaseGuard} between each read and the write
 * that follows, and resets every connection the moment it says no. A client takes a place, and is
 * connected onward, only when it has sent something.
 */
public interface TradingRelay extends AutoCloseable {
  /** Listens and forwards to the gateway's port under the epoch. Idempotent for the same epoch. */
  void open(Epoch epoch) throws DriverException;

  /**
   * The same for a halt or a comparison: it resets all connections, and then refuses orders until
   * the next {@link #open}, which keeps the connections.
   */
  void openForReads(Epoch epoch) throws DriverException;

  /**
   * Changes nothing for programs, and does not block.
   *
   * @return completes when a drain could deliver the orders that are under way, when it is shut, or
   *     at the next call
   */
  CompletableFuture<Void> awaitBacklog();

  /**
   * Takes no further order until it is shut and opened again. Does not block.
   *
   * @return completes when those that it has taken are delivered, or it is shut
   */
  CompletableFuture<Void> drain();

  /** How many orders and cancellations its last drain has cut off; final once it is shut. */
  int cutOffByDrain();

  /** For the endpoint behind it, which sees the orders of REST. */
  OrderIntake intake();

  /** How many orders and cancellations it has not delivered since the start. */
  long undelivered(OrderIntake.Undelivered reason);

  /** Sets the one listener that hears how long each order has waited for the state's copy. */
  void onWait(Consumer<Duration> listener);

  /**
   * Listens and passes clients on to the relay of another node, once at most for each connection.
   * Empty: no longer; a relay whose gateway can say so itself then tells clients that no node
   * serves. Idempotent; changes nothing while the relay leads to this node's gateway, unless there
   * is a route. Where an engine is declared, every route counts as empty.
   */
  void passOn(Optional<Route> route) throws DriverException;

  /**
   * Stops listening and resets all connections; returns when no further byte can pass. Idempotent.
   */
  void shut();

  /**
   * The number of the opening by which it leads to this node's gateway now; 0 while it does not, or
   * its gate forbids it. No two openings have the same.
   */
  long servingOpening();

  /**
   * Whether programs may only read, after {@link #openForReads} or by {@link
   * LeaseGuard#refusesOrders}.
   */
  boolean refusesOrders();

  /** Whether its port is open, wherever it leads. Waits for an attempt to open it. */
  boolean listens();

  /**
   * Frees its port for this time, if it leads to the gateway. Gate and connections stay as they
   * are. Returns at once.
   */
  default void lendPort(Duration time) {}

  /** A copy of the counters. */
  Traffic traffic();

  @Override
  void close();

  /**
   * Counters since start. Connections and bytes cover what this node's gateway received. A client
   * that finds the gate shut does not count as refused.
   *
   * @param passedOn connections that lead to another node now, which counts them
   * @param refusedAsFull connections that found all places taken
   * @param refusedAsSilent connections that were closed because their client sent nothing
   * @param lost connections that were reset because a peer no longer answered
   * @param refusedAsFenced connections from another node, where an engine is declared
   */
  record Traffic(
      long connections,
      long bytesToGateway,
      long bytesToClients,
      int openConnections,
      int passedOn,
      long refusedAsFull,
      long refusedAsSilent,
      long lost,
      long refusedAsFenced) {}
}
